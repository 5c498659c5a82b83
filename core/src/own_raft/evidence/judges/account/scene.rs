//! The end of a run, in which the mistakes are looked for, and the places of its code.

use super::hint::{MS, median};
use super::story::{Campaign, Story, Trip};
use crate::evidence::Variable;
use crate::evidence::judges::case::Case;
use crate::evidence::record::Rpc;
use crate::types::NodeId;
use std::collections::BTreeMap;

/// The requests of one leader to one follower in one term, in order. Never empty.
pub(super) type Link<'a> = Vec<&'a Trip<'a>>;

pub(super) struct Scene<'a> {
    pub case: &'a Case<'a>,
    pub story: &'a Story<'a>,
    /// Its first record.
    pub start: usize,
    /// Its beginning and its end, in microseconds.
    pub from: u64,
    pub to: u64,
    pub trips: &'a [Trip<'a>],
    pub campaigns: &'a [Campaign],
    /// By leader, term and follower; only the requests that could arrive.
    pub links: BTreeMap<(NodeId, Option<i64>, NodeId), Link<'a>>,
}

impl<'a> Scene<'a> {
    /// The run from a time on.
    pub fn since(case: &'a Case<'a>, story: &'a Story<'a>, from: u64) -> Self {
        let records = &case.run.records;
        let start = records.partition_point(|record| record.time < from);
        let trips = &story.trips[story.trips.partition_point(|trip| trip.one.sent < start)..];
        let campaigns =
            &story.campaigns[story.campaigns.partition_point(|one| one.record < start)..];
        let mut links = BTreeMap::<_, Link<'a>>::new();
        for trip in trips.iter().filter(|trip| trip.one.is_from_leader() && trip.is_reachable) {
            links
                .entry((trip.one.from, trip.one.request.term, trip.one.to))
                .or_default()
                .push(trip);
        }
        let to = records.last().map_or(0, |last| last.time);
        Self { case, story, start, from, to, trips, campaigns, links }
    }

    pub fn time(&self, record: usize) -> u64 {
        self.case.run.records[record].time
    }

    /// The time from one record to a later one.
    pub fn between(&self, from: usize, to: usize) -> u64 {
        self.time(to).saturating_sub(self.time(from))
    }

    /// The usual time between two requests of a link that both fit.
    pub fn interval(&self, fits: impl Fn(&Trip<'_>) -> bool) -> Option<u64> {
        let pairs = self.links.values().flat_map(|link| link.windows(2));
        let pairs = pairs.filter(|pair| fits(pair[0]) && fits(pair[1]));
        median(pairs.map(|pair| self.between(pair[0].one.sent, pair[1].one.sent)))
    }

    /// Whether requests that could arrive were lost, or their responses took long.
    pub fn is_unreliable(&self) -> bool {
        let is_hindered = |trip: &&Trip<'_>| {
            trip.ended.is_some_and(|end| {
                trip.one.returned.is_none()
                    || self.between(trip.one.answered.unwrap_or(end), end) > 100 * MS
            })
        };
        self.trips.iter().filter(|trip| trip.is_reachable).filter(is_hindered).count() > 2
    }

    /// The program's name for a variable.
    pub fn name(&self, variable: Variable) -> &'a str {
        variable.name(&self.case.run.names)
    }

    /// The statement that has assigned a variable in a record, or else the record's own place.
    pub fn written(&self, record: usize, variable: Variable) -> Option<&'a str> {
        let own = Some(self.case.place(record)).filter(|at| !at.is_empty());
        self.case.written_at(record, variable).or(own)
    }

    /// The place where a leader has last changed a variable.
    pub fn leaders_write(&self, variable: Variable) -> Option<&'a str> {
        self.written(*self.story.writes.get(&(variable, true))?, variable)
    }

    /// The same for any other server.
    pub fn followers_write(&self, variable: Variable) -> Option<&'a str> {
        self.written(*self.story.writes.get(&(variable, false))?, variable)
    }

    /// The beginning of a request's handler.
    pub fn handler(&self, trip: &Trip<'_>) -> Option<&'a str> {
        let names = &self.case.run.names;
        let named = [(Rpc::Vote, &names.request_vote), (Rpc::Append, &names.append_entries)];
        let named = named.into_iter().find(|(rpc, at)| trip.one.is(*rpc) && !at.is_empty());
        let section = trip.one.answered.and_then(|at| self.case.section(at));
        section.and_then(|section| section.lock).or(named.map(|(_, at)| at.as_str()))
    }

    /// The place where a request's handler has decided its response.
    pub fn decision(&self, trip: &Trip<'_>) -> Option<&'a str> {
        trip.one
            .answered
            .and_then(|at| self.case.written_at(at, Variable::Reply))
            .or(self.handler(trip))
    }

    /// The place where the sender has handled a response: its write of a variable, or else its call.
    pub fn reaction(&self, trip: &Trip<'_>, variable: Variable) -> Option<&'a str> {
        trip.reaction.and_then(|at| self.written(at, variable)).or(self.call(trip))
    }

    pub fn call(&self, trip: &Trip<'_>) -> Option<&'a str> {
        self.case.sent_at(trip.one.sent)
    }

    /// The line that fills in a member of a request, such as `leadercommit`, or else its call.
    pub fn member(&self, trip: &Trip<'_>, name: &str) -> Option<String> {
        let fills = |line: &str| {
            let rest = line.split_once(name).map_or("", |(_, rest)| rest.trim_start());
            rest.starts_with([':', '=']) && !rest.starts_with("==") && !line.contains('"')
        };
        self.only_line(fills).or(self.call(trip).map(Into::into))
    }

    /// The line that draws the election timeout.
    pub fn dice(&self) -> Option<String> {
        self.only_line(|line| {
            line.contains("rand.") && !line.contains("seed") && !line.contains("rand.new")
        })
    }

    /// The line of the source that fits, in lower case and without its comment, if no other does.
    fn only_line(&self, fits: impl Fn(&str) -> bool) -> Option<String> {
        let files = self.case.sources().files();
        let own = files
            .iter()
            .filter(|file| file.functions.iter().any(|one| one.name.starts_with("Raft.")));
        let lines =
            own.flat_map(|file| file.lines().map(move |(number, text)| (&file.name, number, text)));
        let code = |text: &str| text.split("//").next().unwrap_or(text).to_ascii_lowercase();
        let mut found = lines.filter(|(.., text)| fits(&code(text)));
        let (file, number, _) = found.next()?;
        found.next().is_none().then(|| format!("{file}:{number}"))
    }

    /// The first line of a function that the lab prescribes, such as `Raft.Start`.
    pub fn function(&self, name: &str) -> Option<String> {
        let function = self.case.sources().function_named(name)?;
        Some(format!("{}:{}", function.file, function.first))
    }

    /// The place where a server decides to start an election.
    pub fn ticker(&self, campaign: &Campaign) -> Option<&'a str> {
        let lock = self.case.section(campaign.record).and_then(|section| section.lock);
        lock.or(self.written(campaign.record, Variable::Term))
    }
}
