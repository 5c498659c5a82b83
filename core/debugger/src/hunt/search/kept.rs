//! The findings of earlier hunts: `findings.json`, version 1, which the tap also reads and writes.

use super::group::Group;
use super::order::{Outcome, Run, Sighting};
use super::tally::Tally;
use crate::evidence::CauseKeys;
use crate::hunt::{Fault, Faults};
use serde_json::{Value, json};
use std::fmt;

#[derive(Debug, Default)]
pub struct Kept {
    pub(super) findings: Vec<KeptFinding>,
    /// Where the last hunt that chose its seeds has stopped.
    pub(super) next_seed: u64,
    /// The fingerprint of its code and its setting, and all runs with those; empty if the code was unknown.
    code: String,
    pub(super) total_runs: u64,
}

#[derive(Debug, Default)]
pub struct KeptFinding {
    /// As in the file, so that no field of another writer is lost.
    fields: Value,
    pub number: u64,
    /// The shrunk run, then some that were not shrunk.
    runs: Vec<Run>,
    /// What the first of them, the *kept run*, shows in this hunt; none without a result.
    pub replayed: Option<Vec<Sighting>>,
    /// What the others show.
    others: Vec<Sighting>,
}

/// What the run of an earlier report does now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeptRun {
    Unknown,
    Passes,
    Fails,
    FailsOtherwise,
}

impl KeptRun {
    pub fn name(self) -> &'static str {
        ["unknown", "passes", "fails", "fails-otherwise"][self as usize]
    }
}

impl Kept {
    /// Reads the file. An error names the finding and its field.
    pub fn read(text: &str) -> Result<Self, String> {
        let file: Value = serde_json::from_str(text).map_err(|error| error.to_string())?;
        if file["version"] != 1 {
            return Err(format!("found version {}; expected 1", file["version"]));
        }
        let findings = file["findings"].as_array().ok_or("`findings` is no list")?;
        let read = |(fields, at): (&Value, u64)| {
            let wrong = |field| format!("`{field}` of finding {at} is missing or wrong");
            KeptFinding::read(fields).map_err(wrong)
        };
        Ok(Self {
            findings: findings.iter().zip(1..).map(read).collect::<Result<_, _>>()?,
            next_seed: file["nextSeed"].as_u64().filter(|seed| *seed < 1 << 32).unwrap_or(0),
            code: file["code"].as_str().unwrap_or_default().to_owned(),
            total_runs: file["totalRuns"].as_u64().unwrap_or(0),
        })
    }

    /// Each finding's number, its kind, and the name that a report has for that kind.
    #[doc(hidden)]
    pub fn kinds(&self) -> impl Iterator<Item = (u64, &str, &str)> {
        self.findings.iter().map(|kept| {
            let (kind, judge) = (kept.text("kind"), kept.text("judge"));
            (kept.number, kind, if judge.is_empty() { kind } else { judge })
        })
    }

    /// Adds the runs of a hunt to those of the last, if both have the same code.
    pub(super) fn extend(&mut self, code: &str, tally: &Tally, next_seed: u64) {
        let is_same = !code.is_empty() && code == self.code;
        let sum = |before: u64, now| if is_same { before.saturating_add(now) } else { now };
        for kept in &mut self.findings {
            kept.fields["unseen"] = sum(kept.count("unseen"), tally.ended[kept.mix()]).into();
        }
        (self.code, self.next_seed, self.total_runs) =
            (code.to_owned(), next_seed, sum(self.total_runs, tally.runs()));
    }

    /// Each run with the position of its finding, the shrunk ones first.
    pub(super) fn runs(&self) -> Vec<(usize, Run)> {
        let findings = self.findings.iter().enumerate();
        let all = findings.flat_map(|(at, one)| one.runs.iter().map(move |run| (at, run.clone())));
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, run)| run.only.is_none());
        all
    }

    /// Gives each finding the position of an entry of its own: one that it continues at the same place,
    /// else one whose line an edit has moved, else a new one.
    pub(super) fn place<T>(&mut self, groups: &[&Group<T>]) -> Vec<usize> {
        let mut places = vec![None; groups.len()];
        for has_moved in [false, true] {
            for (at, group) in groups.iter().enumerate() {
                let found = &group.best.found;
                let fits = |(place, kept): (usize, &KeptFinding)| {
                    (has_moved || kept.has_place_of(found))
                        && kept.is_continued_by(found, &group.cause)
                        && !places.contains(&Some(place))
                };
                places[at] = places[at].or(self.findings.iter().enumerate().position(fits));
            }
        }
        let mut add = || {
            let highest = self.findings.iter().map(|kept| kept.number).max().unwrap_or(0);
            self.findings.push(KeptFinding::new(highest.saturating_add(1)));
            self.findings.len() - 1
        };
        places.into_iter().map(|place| place.unwrap_or_else(&mut add)).collect()
    }
}

impl fmt::Display for Kept {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let findings: Value = self.findings.iter().map(|kept| kept.fields.clone()).collect();
        let file = json!({
            "version": 1, "findings": findings,
            "nextSeed": self.next_seed, "code": self.code, "totalRuns": self.total_runs,
        });
        writeln!(f, "{file:#}")
    }
}

impl KeptFinding {
    fn new(number: u64) -> Self {
        let fields = json!({ "number": number, "mix": 0, "hits": 0, "searched": 0, "setting": "" });
        Self { fields, number, ..Self::default() }
    }

    fn read(fields: &Value) -> Result<Self, &'static str> {
        let number = fields["number"].as_u64().filter(|number| *number > 0).ok_or("number")?;
        fields["kind"].as_str().filter(|kind| !kind.is_empty()).ok_or("kind")?;
        fields["mix"].as_u64().filter(|mix| *mix <= 1).ok_or("mix")?;
        let runs = fields["runs"].as_array().and_then(|runs| runs.iter().map(read_run).collect());
        Ok(Self { fields: fields.clone(), number, runs: runs.ok_or("runs")?, ..Self::default() })
    }

    pub fn text(&self, field: &str) -> &str {
        self.fields[field].as_str().unwrap_or_default()
    }

    pub fn count(&self, field: &str) -> u64 {
        self.fields[field].as_u64().unwrap_or_default()
    }

    pub fn mix(&self) -> usize {
        usize::from(self.count("mix") > 0)
    }

    /// Up to 0.1.5, a key could be a guessed line, and no finding had `causeKnown`.
    pub fn cause(&self) -> CauseKeys {
        let keys = self.fields["causeKeys"].as_array().into_iter().flatten();
        let keys = keys.filter(|_| self.fields["causeKnown"] == true);
        CauseKeys(keys.filter_map(|key| Some(key.as_str()?.to_owned())).collect())
    }

    /// The faults of its shrunk run.
    pub fn faults(&self) -> Faults {
        let names = self.fields["faults"].as_array().into_iter().flatten();
        names.filter_map(|name| Fault::named(name.as_str()?)).collect()
    }

    pub fn has_kind_of(&self, found: &Sighting) -> bool {
        found.kind == self.text(if found.code.is_some() { "judge" } else { "kind" })
    }

    pub fn has_place_of(&self, found: &Sighting) -> bool {
        self.text("at") == found.at.as_deref().unwrap_or_default()
    }

    /// Whether this is the same failure. A panic at another line needs the same message.
    pub(super) fn fails_as(&self, found: &Sighting) -> bool {
        let words = |text: &str| text.replace(|c: char| c.is_ascii_digit(), "");
        self.has_kind_of(found)
            && (self.has_place_of(found)
                || found.kind != "panic"
                || words(&found.text) == words(self.text("text")))
    }

    /// Whether one of its runs shows that finding, or both have one known cause. The place alone counts
    /// only if the kept run has no result.
    fn is_continued_by(&self, found: &Sighting, cause: &CauseKeys) -> bool {
        let is_shown = self.shown().any(|it| it.is_like(found));
        let is_likely = self.replayed.is_none() && self.has_place_of(found);
        self.fails_as(found) && (is_shown || self.cause().meet(cause) || is_likely)
    }

    /// What all its runs show in this hunt.
    fn shown(&self) -> impl Iterator<Item = &Sighting> {
        self.replayed.iter().flatten().chain(&self.others)
    }

    fn is_same(&self, found: &Sighting) -> bool {
        self.has_kind_of(found) && self.has_place_of(found)
    }

    /// Whether any of its runs fails as before. A shrunk run is the first that half a fix cures.
    pub fn still_fails(&self) -> bool {
        self.shown().any(|found| self.is_same(found))
    }

    /// For an entry that no finding continues.
    pub fn kept_run(&self) -> KeptRun {
        match self.replayed.as_deref() {
            None => KeptRun::Unknown,
            Some([]) => KeptRun::Passes,
            Some(all) if all.iter().any(|found| self.is_same(found)) => KeptRun::Fails,
            Some(_) => KeptRun::FailsOtherwise,
        }
    }

    /// Takes the outcome of one of its runs.
    pub fn note(&mut self, run: &Run, outcome: &Outcome) {
        let Outcome::Ended { findings, .. } = outcome else { return };
        if self.runs.first() == Some(run) {
            self.replayed = Some(findings.clone());
        } else {
            self.others.extend_from_slice(findings);
        }
    }

    /// Replaces it by what this search has found. Only the runs of one mix count for its frequency:
    /// those with the course's faults, if it showed in any of them. Counts of the same `code` add up.
    pub fn update<T>(&mut self, group: &Group<T>, tally: &Tally, setting: &str, code: &str) {
        let (mix, hits, searched) = (self.mix(), self.count("hits"), self.count("searched"));
        let (found, fields) = (&group.best.found, &mut self.fields);
        fields["kind"] = json!(found.code.as_ref().unwrap_or(&found.kind));
        fields["judge"] = json!(found.code.as_ref().map_or("", |_| &found.kind));
        fields["at"] = json!(found.at.as_deref().unwrap_or_default());
        fields["text"] = json!(found.text);
        fields["faults"] = found.faults.iter().map(Fault::name).collect();
        let whole = group.examples.iter().filter(|example| example.run.only.is_none());
        fields["runs"] =
            [&group.best].into_iter().chain(whole).map(|it| in_json(&it.run)).collect();
        fields["causeKeys"] = json!(group.cause.0);
        fields["causeKnown"] = (!group.cause.0.is_empty()).into();
        fields["unseen"] = 0.into();
        if !code.is_empty() && fields["code"] == code {
            fields["hits"] = hits.saturating_add(group.hits[mix]).into();
            fields["searched"] = searched.saturating_add(tally.ended[mix]).into();
        } else if let Some(mix) = group.hits.iter().position(|hits| *hits > 0) {
            fields["code"] = code.into();
            fields["mix"] = mix.into();
            fields["hits"] = group.hits[mix].into();
            fields["searched"] = tally.ended[mix].into();
            fields["setting"] = setting.into();
        }
    }
}

fn read_run(run: &Value) -> Option<Run> {
    let text = |field: &str| run[field].as_str().filter(|text| !text.is_empty());
    let only = match text("off").and_then(|off| off.strip_prefix('!')) {
        Some(list) => {
            Some(list.split_terminator(',').map(|it| it.parse().ok()).collect::<Option<_>>()?)
        }
        None => None,
    };
    let faults = text("faults").map(str::parse).transpose().ok()?.unwrap_or_default();
    Some(Run { seed: run["seed"].as_u64()?, only, faults })
}

/// The tap chooses the classes of faults by `number`, which is -1 for a shrunk run.
fn in_json(Run { seed, only, faults }: &Run) -> Value {
    let mut run = json!({ "seed": seed, "number": seed, "faults": faults.to_string() });
    if let Some(only) = only {
        let list: Vec<_> = only.iter().map(u64::to_string).collect();
        run["number"] = (-1).into();
        run["off"] = format!("!{}", list.join(",")).into();
    }
    run
}
