//! The commands that servers have applied, and the key/value service on top of them. All servers
//! must apply the same, so one copy of the service is enough: a server's state is its index.

use super::disk::{STORAGE_MAX, size_of_entry};
use super::failure::{self, Failure, Result, at_most, ensure};
use super::naming::Naming;
use kvraft_engine::kv::{Answer, Op, Request, Seen, Sessions, Store};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::LogIndex;
use std::collections::BTreeMap;

#[derive(Default)]
pub struct Ledger {
    /// Whether the nodes have their own service. Then commands and snapshots are theirs, too.
    pub is_foreign: bool,
    /// The commands that a server has accepted, each with its client's request, if any.
    accepted: BTreeMap<String, Option<Op>>,
    /// The index that each command of a hunt has got. A test may offer one command several times.
    promised: BTreeMap<String, u64>,
    /// The applied commands from index 1 on; none for a no-op.
    commands: Vec<Option<String>>,
    /// The size of `commands`. Never above [`STORAGE_MAX`] while the run goes on.
    bytes: usize,
    /// What each snapshot has beside its index. A service of the nodes gets it as a value.
    pub padding: String,
    store: Store,
    sessions: Sessions,
}

impl Ledger {
    /// Gives each snapshot this many bytes more.
    pub fn pad_snapshots(&mut self, bytes: usize, dice: &mut Rng) {
        self.padding = (0..bytes)
            .filter_map(|_| dice.pick(b"0123456789abcdef").copied().map(char::from))
            .collect();
    }

    /// The data of the service's snapshot. Its padding differs by index, so that parts of two make no third.
    fn snapshot_data(&self, index: u64) -> String {
        let shift = usize::try_from(index).unwrap_or(0).min(self.padding.len());
        let (end, start) = self.padding.split_at(shift);
        format!("{start}{end}state after {index}")
    }

    /// The input that gives a node that snapshot, as JSON without its braces.
    pub fn snapshot_input(&self, index: u64) -> String {
        format!(
            r#""snapshot":{}"#,
            serde_json::json!({ "index": index, "data": self.snapshot_data(index) })
        )
    }

    pub fn accept(&mut self, command: &str, request: Option<&Op>) {
        self.accepted.insert(command.to_owned(), request.cloned());
    }

    /// Notes the only index at which a command may be applied.
    pub fn promise(&mut self, command: &str, index: u64) {
        self.promised.insert(command.to_owned(), index);
    }

    /// The highest index that a server has applied.
    pub fn last(&self) -> u64 {
        self.commands.len() as u64
    }

    /// The command that was applied at an index; none also for a no-op.
    pub fn command(&self, index: u64) -> Option<&str> {
        self.commands.get(usize::try_from(index.checked_sub(1)?).ok()?)?.as_deref()
    }

    /// Notes that a server has applied an entry. Its index is at most one after the last.
    pub fn apply(&mut self, index: u64, command: Option<&str>, naming: Naming) -> Result {
        let wrong = |text| Failure::new(text).with("found", &naming.text_of(command));
        if index <= self.last() {
            let expected = self.command(index);
            return ensure(expected == command, || {
                wrong(failure::APPLY_DIFFERS)
                    .with("index", &index)
                    .with("expected", &naming.text_of(expected))
            });
        }
        if let Some(expected) = command.and_then(|one| self.promised.get(one))
            && *expected != index
        {
            let moved = Failure::new(failure::MOVED).with("command", &naming.text_of(command));
            return Err(moved.with("index", &index).with("expected", expected));
        }
        if let Some(command) = command.filter(|_| !self.is_foreign)
            && let Some(request) =
                self.accepted.get(command).ok_or_else(|| wrong(failure::INVENTED))?
        {
            let execute = || self.store.execute(&request.command);
            // A duplicate changes nothing.
            let _ = self.sessions.execute_once(
                request.client,
                request.number,
                LogIndex(index),
                execute,
            );
        }
        self.bytes += size_of_entry(command);
        self.commands.push(command.map(str::to_owned));
        at_most(self.bytes, STORAGE_MAX, failure::STORAGE_FULL)
    }

    pub fn check_snapshot(&self, index: u64, data: &str) -> Result {
        let is_made =
            index <= self.last() && (self.is_foreign || data == self.snapshot_data(index));
        ensure(is_made, || Failure::new(failure::WRONG_SNAPSHOT).with("index", &index))
    }

    /// The answer to a request, if it was applied at this index and is its client's last.
    pub fn answer(&self, index: u64, request: &Request) -> Option<Answer> {
        let applied = self.accepted.get(self.command(index)?)?.as_deref()?;
        match self.sessions.look_up(request.client, request.number) {
            Seen::Answered(answer) if applied == request => Some(answer),
            Seen::Answered(_) | Seen::New | Seen::Outdated => None,
        }
    }
}
