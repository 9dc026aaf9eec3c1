//! A key that an ingestion deleted returns after a clean close. Exits 1 if the bug shows.
//! All settings are the defaults.

use fjall::{Database, KeyspaceCreateOptions};
use std::process::ExitCode;
use std::thread;
use std::time::Duration;

fn main() -> ExitCode {
    run().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::from(2) // 1 is for the bug
    })
}

fn run() -> fjall::Result<ExitCode> {
    let folder = tempfile::tempdir()?;
    {
        let db = Database::builder(&folder).open()?;
        let items = db.keyspace("items", KeyspaceCreateOptions::default)?;
        items.insert("key", "value")?;
        // A few tables start a background compaction, which drops the value and its tombstones.
        for _ in 0..10 {
            let mut ingestion = items.start_ingestion()?;
            ingestion.write_tombstone("key")?;
            ingestion.finish()?;
            thread::sleep(Duration::from_millis(500));
            if items.disk_space() == 0 {
                break;
            }
        }
        println!("the key exists before the close: {}", items.contains_key("key")?);
    }
    let db = Database::builder(&folder).open()?;
    let returned = db.keyspace("items", KeyspaceCreateOptions::default)?.contains_key("key")?;
    println!("the key exists after reopening: {returned}");
    Ok(ExitCode::from(u8::from(returned)))
}
