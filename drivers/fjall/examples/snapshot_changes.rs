//! A snapshot shows a part of a batch, and changes later. All settings are the defaults. Exits 1 if the bug shows.

use fjall::{Database, KeyspaceCreateOptions, Readable};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;

const KEYS: u32 = 10_000;
const BATCHES: u8 = 100;

fn main() -> ExitCode {
    run().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::from(2) // 1 is for the bug
    })
}

fn run() -> fjall::Result<ExitCode> {
    let folder = tempfile::tempdir()?;
    let db = Database::builder(&folder).open()?;
    let items = db.keyspace("items", KeyspaceCreateOptions::default)?;
    let found = AtomicBool::new(false);
    let read = |snapshot: &fjall::Snapshot| {
        [0, KEYS - 1].map(|key| snapshot.get(&items, key.to_be_bytes()).unwrap().map_or(0, |value| value[0]))
    };
    let torn = thread::scope(|scope| {
        // Each batch sets all keys to its number. The memtable is flushed after about seven batches.
        let writer = scope.spawn(|| {
            for number in (1..=BATCHES).take_while(|_| !found.load(Ordering::Relaxed)) {
                let mut batch = db.batch();
                for key in 0..KEYS {
                    batch.insert(&items, key.to_be_bytes(), [number; 1000]);
                }
                batch.commit().unwrap();
            }
        });
        while !writer.is_finished() {
            let snapshot = db.snapshot();
            let seen = read(&snapshot);
            if seen[0] != seen[1] {
                found.store(true, Ordering::Relaxed);
                return Some((snapshot, seen));
            }
        }
        None
    });
    let Some((snapshot, seen)) = torn else {
        println!("all snapshots showed whole batches");
        return Ok(ExitCode::SUCCESS);
    };
    println!("batches of the first and last key in one snapshot: {seen:?}, and later {:?}", read(&snapshot));
    Ok(ExitCode::FAILURE)
}
