//! The user's calls as the workload of a simulated cluster. Each server is compared with a copy that
//! has had the same commands, and no queries or snapshots.

use super::equality::{look_alike, same};
use super::failure::{Failure, FailureKind, contrasted};
use super::history::{Ended, History};
use super::model::{self, Returned, Step, Testable};
use super::panics::{fail, users};
use super::recorded::{RELEASE, Recorded};
use crate::call::{Caller, Trouble};
use crate::own::Own;
use crate::own::calls::{Call, Done};
use crate::wire::Origin;
use crate::world::{Process, Workload};
use kvraft_engine::rng::Rng;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Range;

/// The queries with which each server is asked at the end.
const LAST_QUERIES: usize = 5;

pub type Generator<'a, M, T> = dyn Fn(&mut Rng, &M) -> T + Sync + 'a;

pub struct Calls<'a, M: Testable> {
    command: &'a Generator<'a, M, M::Command>,
    query: &'a Generator<'a, M, M::Query>,
    pub history: History<M>,
    /// The calls that have had a result.
    pub count: u64,
    /// For each process, the copy with the number of its commands.
    copies: BTreeMap<Origin, (usize, M)>,
    /// The copy that the generators see.
    latest: Option<(usize, M)>,
    /// By the number of commands, the sum of the releases at the first server that has applied so many.
    releases: BTreeMap<usize, u64>,
}

impl<'a, M: Testable> Calls<'a, M> {
    pub fn new(
        command: &'a Generator<'a, M, M::Command>,
        query: &'a Generator<'a, M, M::Query>,
    ) -> Self {
        Self {
            command,
            query,
            history: History::new(),
            count: 0,
            copies: BTreeMap::new(),
            latest: None,
            releases: BTreeMap::new(),
        }
    }

    /// The state after all commands that any server has applied.
    fn latest(&mut self) -> Result<&M, Failure> {
        let known = self.latest.take().map_or_else(|| Ok((0, model::new()?)), Ok)?;
        let ((count, copy), History { commands, order, .. }) =
            (self.latest.insert(known), &self.history);
        for number in &order[std::mem::replace(count, order.len())..] {
            commands[*number].take(copy)?;
        }
        Ok(copy)
    }

    fn command(&mut self, rng: &mut Rng, client: Option<u64>) -> Result<Call, Failure> {
        let (number, generate, state) = (self.history.commands.len(), self.command, self.latest()?);
        let command = users("command", || generate(rng, state))?;
        self.history
            .commands
            .push(Step::Command(model::sent("a command", &command, look_alike)?.0.into()));
        let caller = client.map(|client| Caller { client, number: number as u64 + 1 });
        Ok(Call::Command(caller, model::encoded("a command", &(number, command))?))
    }

    fn query(&mut self, rng: &mut Rng) -> Result<Call, Failure> {
        let (generate, state) = (self.query, self.latest()?);
        let query = users("query", || generate(rng, state))?;
        Ok(Call::Query(model::sent("a query", &query, look_alike)?.0))
    }

    fn ended(
        &mut self,
        call: &Call,
        result: Result<Done, Trouble>,
    ) -> Result<Option<Ended<M>>, Failure> {
        let result = result.and_then(|done| done.result.map_err(Trouble::Invalid));
        let query = matches!(call, Call::Query(_)).then(|| Step::Query(call.bytes().into()));
        let number = || model::decoded::<(usize, M::Command)>(call.bytes()).map(|it| it.0);
        self.count += u64::from(result.is_ok());
        Ok(match (result, query) {
            (Err(Trouble::Invalid(why)), query) => {
                self.history.unanswered = query;
                return Err(Failure::new(FailureKind::Other, format!("a call has failed: {why}")));
            }
            (Ok(bytes), Some(query)) => {
                let (count, answer) = model::decoded(&bytes)?;
                Some(Ended::Answered(count, query, Returned::Answer(answer)))
            }
            (Ok(bytes), None) => {
                Some(Ended::Done(number()?, Returned::Output(model::decoded(&bytes)?)))
            }
            (Err(Trouble::Unknown), _) | (Err(_), Some(_)) => None,
            (Err(_), None) => Some(Ended::NotDone(number()?)),
        })
    }

    fn compare(&mut self, origin: Origin, server: &Recorded<M>) -> Result<(), Failure> {
        let (History { commands, order, .. }, id) = (&mut self.history, origin.id);
        let (count, copy) = match self.copies.entry(origin) {
            Entry::Occupied(known) if known.get().0 == server.applied.len() => return Ok(()),
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(new) => new.insert((0, model::new()?)),
        };
        if server.applied.iter().zip(&*order).any(|(one, other)| one != other) {
            let message = format!("{id} has applied other commands than another server.");
            return Err(Failure::new(FailureKind::Other, message));
        }
        if *self.releases.entry(server.applied.len()).or_insert(server.releases) != server.releases
        {
            let message = format!("{id} has applied acknowledged commands with another release.");
            return Err(Failure::new(FailureKind::Other, message));
        }
        order.extend(server.applied.iter().skip(order.len()));
        for number in &server.applied[std::mem::replace(count, server.applied.len())..] {
            commands[*number].take(copy)?;
        }
        if same(&server.machine, copy) {
            return Ok(());
        }
        let lines = contrasted([&id.to_string(), "copy"], [&server.machine, &*copy]);
        let message = format!(
            "replicas differ: {id} has another state than a copy with the same commands.{lines}"
        );
        let calls = server.applied.iter().map(|number| commands[*number].spell::<M>());
        Err(Failure::new(FailureKind::ReplicasDiffer, message).after(calls.collect()))
    }
}

fn or_fail<T>(result: Result<T, Failure>) -> T {
    result.unwrap_or_else(|failure| fail(failure))
}

impl<M: Testable> Workload for Calls<'_, M> {
    type Service = Own<Recorded<M>, true>;

    const IS_SMALL: bool = false;

    fn renew(&self, _: &mut Rng) -> Self {
        RELEASE.set(0);
        Self::new(self.command, self.query)
    }

    fn use_release(&mut self, release: u64) {
        RELEASE.set(release);
    }

    /// A command without a caller is not retried, and so may end as not done.
    fn next_call(&mut self, rng: &mut Rng, client: u64) -> Call {
        let client = rng.chance(600).then_some(client);
        or_fail(if rng.chance(350) { self.query(rng) } else { self.command(rng, client) })
    }

    fn filler(&mut self, rng: &mut Rng, _: usize) -> Call {
        or_fail(self.command(rng, None))
    }

    fn last_reads(&mut self, rng: &mut Rng) -> Vec<Call> {
        (0..LAST_QUERIES).map(|_| or_fail(self.query(rng))).collect()
    }

    fn record(&mut self, call: &Call, time: Range<u64>, result: Result<Done, Trouble>) {
        let ended = or_fail(self.ended(call, result));
        self.history.ended.extend(ended.map(|ended| (time, ended)));
    }

    fn judge(&mut self) {
        or_fail(self.history.check());
    }

    fn forget(&mut self) {
        self.latest = None;
        self.releases.clear();
        self.history.order.clear();
        self.history.ended.clear();
    }

    fn after_turn(&mut self, process: &Process<Self::Service>) {
        or_fail(self.compare(process.origin, &process.driver.machine().data.machine));
    }
}
