//! What a node has saved. It gets all of it back with each `init`.

use super::failure::{self, Failure, Result, at_most, ensure};
use super::json::{List, OrNull, Quoted};
use super::member::{Member, NUMBER_MAX};
use super::message::LogEntry;
use std::collections::BTreeMap;

/// The maximum size of a saved log, and of all applied commands, in bytes.
pub const STORAGE_MAX: usize = 16 << 20;

/// The size at which an entry is counted.
pub fn size_of_entry(command: Option<&str>) -> usize {
    32 + command.map_or(0, str::len)
}

#[derive(Clone, Debug)]
pub struct SavedSnapshot {
    pub index: u64,
    pub term: u64,
    pub data: String,
}

impl SavedSnapshot {
    pub fn to_json(&self) -> String {
        let Self { index, term, data } = self;
        format!(r#"{{"index":{index},"term":{term},"data":{}}}"#, Quoted(data))
    }
}

#[derive(Clone, Debug, Default)]
pub struct Saved {
    /// Whether the node has saved anything in this run.
    pub is_written: bool,
    pub term: u64,
    pub vote: Option<u32>,
    pub snapshot: Option<SavedSnapshot>,
    /// The entries after the snapshot. None until the node saves a log: then its log is unknown, not empty.
    pub log: Option<Vec<LogEntry<'static>>>,
    /// By index, the member `own` of each entry that has one, as JSON. Only the node reads it.
    own: BTreeMap<u64, String>,
}

impl Saved {
    /// The index of the last entry in the snapshot.
    pub fn base(&self) -> u64 {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.index)
    }

    pub fn entries(&self) -> &[LogEntry<'static>] {
        self.log.as_deref().unwrap_or_default()
    }

    /// The index of its last entry, which may be in the snapshot.
    pub fn last(&self) -> u64 {
        self.base() + self.entries().len() as u64
    }

    /// None also for an index in the snapshot.
    pub fn entry(&self, index: u64) -> Option<&LogEntry<'static>> {
        self.entries().get(usize::try_from(index.checked_sub(self.base() + 1)?).ok()?)
    }

    /// Carries out a `save`. If it writes the log, returns the number of entries that keep their place in the list.
    pub fn write(&mut self, save: Member<'_, '_>, servers: u32) -> Result<Option<usize>> {
        save.only(&["term", "vote", "snapshot", "log", "from"])?;
        self.is_written = true;
        self.term = save.get("term").optional(Member::number)?.unwrap_or(self.term);
        if save.names("vote") {
            self.vote = save.get("vote").server_or_nobody(servers)?;
        }
        let base = self.base();
        save.get("snapshot").optional(|snapshot| self.write_snapshot(snapshot))?;
        let kept = save.names("log").then(|| self.write_log(save)).transpose()?;
        Ok(if base == self.base() { kept } else { Some(0) })
    }

    fn write_snapshot(&mut self, snapshot: Member<'_, '_>) -> Result {
        snapshot.only(&["index", "term", "data"])?;
        let index = snapshot.get("index").number()?;
        ensure(index >= self.base(), || {
            Failure::new(failure::SNAPSHOT_BACK).with("index", &index).with("base", &self.base())
        })?;
        if index == 0 {
            return Ok(());
        }
        let covered = usize::try_from(index - self.base()).unwrap_or(usize::MAX);
        if let Some(log) = &mut self.log {
            log.drain(..covered.min(log.len()));
        }
        self.own.retain(|&at, _| at > index);
        let (term, data) = (snapshot.get("term").number()?, snapshot.get("data").text()?);
        self.snapshot = Some(SavedSnapshot { index, term, data: data.into() });
        Ok(())
    }

    fn write_log(&mut self, save: Member<'_, '_>) -> Result<usize> {
        let first = self.base() + 1;
        let log = self.log.get_or_insert_default();
        let from =
            save.get("from").optional(|from| from.between(first, first + log.len() as u64))?;
        let at = usize::try_from(from.unwrap_or(first) - first).expect("it is in the list");
        let entries = save.get("log").list(|entry| {
            // Any other member would be gone after a restart. Term 0 is that of a dummy entry, which has no index here.
            entry.only(&["term", "command", "own"])?;
            entry.get("term").between(1, NUMBER_MAX)?;
            let own = entry.get("own").optional(Member::compact)?;
            Ok((LogEntry::read(entry)?, own))
        })?;
        let (entries, own): (Vec<_>, Vec<_>) = entries.into_iter().unzip();
        let written = first + at as u64;
        self.own.split_off(&written);
        self.own.extend((written..).zip(own).filter_map(|(index, own)| Some((index, own?))));
        let equal = log[at..].iter().zip(&entries).take_while(|(old, new)| old == new).count();
        log.truncate(at + equal);
        log.extend(entries.into_iter().skip(equal).map(LogEntry::into_owned));
        let sizes = log.iter().map(|entry| size_of_entry(entry.command.as_deref()));
        let size = sizes.chain(self.own.values().map(String::len)).sum();
        at_most(size, STORAGE_MAX, failure::STORAGE_FULL)?;
        Ok(at + equal)
    }

    pub fn to_json(&self) -> String {
        let snapshot = OrNull(self.snapshot.as_ref().map(SavedSnapshot::to_json));
        let entries = (self.base() + 1..).zip(self.entries()).map(|(index, entry)| {
            let own = self.own.get(&index).map(|own| format!(r#","own":{own}"#));
            let (term, command) = (entry.term, OrNull(entry.command.as_deref().map(Quoted)));
            format!(r#"{{"term":{term},"command":{command}{}}}"#, own.unwrap_or_default())
        });
        let entries: Vec<_> = entries.collect();
        let (term, vote, log) = (self.term, OrNull(self.vote), List(&entries));
        format!(r#"{{"term":{term},"vote":{vote},"snapshot":{snapshot},"log":{log}}}"#)
    }
}
