//! A store in memory with every operation, for EngineTemplatesTest. Only the folder named copy is undamaged.

use crate::{Batch, Engine, Entries, NotTaken, Result, Settings, Snapshot};
use std::path::Path;
use std::sync::Mutex;

pub struct Store(Mutex<Batch>);

impl Engine for Store {
    const OPERATIONS: &'static [&'static str] = &["scan", "snapshot", "verify", "backup"];
    const MAINTENANCE: &'static [&'static str] = &["clear"];

    fn open(folder: &Path, settings: &Settings) -> Result<Self> {
        let opened = format!("{}{}", folder.display(), settings["size"]);
        Ok(Store(Mutex::new([("opened".into(), Some(opened))].into())))
    }

    fn write(&self, batch: Batch, sync: bool) -> Result<()> {
        if !sync {
            return Err(NotTaken("busy".into()).into());
        }
        self.0.lock().unwrap().extend(batch);
        Ok(())
    }

    fn get(&self, key: &str) -> Result<Option<String>> {
        Ok(self.0.lock().unwrap().get(key).cloned().flatten())
    }

    fn scan(&self, from: &str, to: &str) -> Result<Entries> {
        let data = self.0.lock().unwrap();
        Ok(data
            .range(from.to_string()..to.to_string())
            .filter_map(|(key, value)| Some((key.clone(), value.clone()?)))
            .collect())
    }

    fn snapshot(&self) -> Result<Snapshot<'_>> {
        Ok(Box::new(|from, to| self.scan(from, to)))
    }

    fn verify(&mut self) -> Result<()> {
        match self.get("opened")?.as_deref() {
            Some("copy8") => Ok(()),
            _ => Err("damaged".into()),
        }
    }

    fn backup_to(&self, folder: &Path) -> Result<()> {
        let name = folder.display().to_string();
        self.write([("backup".into(), Some(name))].into(), true)
    }

    fn maintain(&self, _task: &str) -> Result<()> {
        self.0.lock().unwrap().clear();
        Ok(())
    }
}
