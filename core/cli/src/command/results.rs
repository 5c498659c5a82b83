//! The results of an exploration: `explore` writes them, and `merge` combines them.

use super::input;
use super::skip::{self, Skip};
use kvraft_engine::raft::BugSet;
use kvraft_sim::nemesis::{Outcome, Seed, Version};
use serde_json::{Map, Value, json};
use std::ops::Range;
use std::path::Path;

/// The maximum size of a results file, in bytes: about a million findings.
const BYTES_MAX: usize = 256 << 20;

/// The results of one exploration, or of several combined.
#[derive(Clone, Debug)]
pub struct Results {
    /// The version of the search to which the seeds belong.
    pub version: Version,
    /// The seeds that were run, in ascending order. No two of the ranges touch.
    pub ranges: Vec<Range<u64>>,
    /// All seeds that the exploration should cover, if it has an end.
    pub of: Option<Range<u64>>,
    /// Virtual time, in ms.
    pub virtual_ms: u64,
    /// The number of simulated events.
    pub events: u64,
    /// Real time, in ms. For combined results, the sum.
    pub real_ms: u64,
    /// One number for the trace hashes of all seeds; see `Version::digest`.
    pub digest: u64,
    /// The problems found.
    pub findings: Vec<Failure>,
    /// The judges that were skipped; in combined results, for any of the seeds.
    pub skip: Skip,
}

/// A seed with a problem.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The seed.
    pub seed: Seed,
    /// The id of the kind of problem.
    pub kind: String,
    /// When it was noticed, in ms.
    pub at: u64,
    /// The details, in words.
    pub sentence: String,
    /// The id of the bug that was switched on, if any.
    pub bug: Option<String>,
    /// The judges that were skipped in its run.
    pub skip: Skip,
}

impl Failure {
    /// The command that repeats the run.
    pub fn replay(&self) -> String {
        let option = self.bug.as_ref().map(|bug| format!(" --bug {bug}"));
        format!("kvraft-lab replay {}{}{}", self.seed, option.unwrap_or_default(), self.skip.flag())
    }
}

impl Results {
    /// The results of no seed.
    pub fn new(version: Version) -> Self {
        Self {
            version,
            ranges: Vec::new(),
            of: None,
            virtual_ms: 0,
            events: 0,
            real_ms: 0,
            digest: 0,
            findings: Vec::new(),
            skip: Skip::default(),
        }
    }

    /// Adds the result of a seed. Its place in `ranges` is set at the end.
    pub fn add(&mut self, outcome: &Outcome, bugs: BugSet) {
        self.virtual_ms += outcome.ticks;
        self.events += outcome.events;
        self.digest = self.digest.wrapping_add(outcome.digest());
        if let Some(finding) = &outcome.finding {
            self.findings.push(Failure {
                seed: Seed::new(self.version, outcome.seed),
                kind: finding.kind.id().to_owned(),
                at: finding.at.0,
                sentence: finding.sentence.to_string(),
                bug: bugs.ids().next().map(str::to_owned),
                skip: self.skip.clone(),
            });
        }
    }

    /// Adds other results.
    pub fn append(&mut self, other: Self) {
        self.ranges.extend(other.ranges);
        self.virtual_ms += other.virtual_ms;
        self.events += other.events;
        self.real_ms += other.real_ms;
        self.digest = self.digest.wrapping_add(other.digest);
        self.findings.extend(other.findings);
        self.skip.extend(other.skip.judges());
    }

    /// The number of seeds that were run.
    pub fn seeds(&self) -> u64 {
        self.ranges.iter().map(|range| range.end - range.start).sum()
    }

    /// The content of a results file.
    pub fn to_json(&self) -> Value {
        let failure = |one: &Failure| {
            json!({
                "seed": one.seed.number,
                "kind": one.kind,
                "at": one.at,
                "sentence": one.sentence,
                "bug": one.bug,
                "skipped": one.skip.ids(),
                "replay": one.replay(),
            })
        };
        json!({
            "search": self.version.number(),
            "ranges": self.ranges.iter().map(pair).collect::<Vec<_>>(),
            "of": self.of.as_ref().map(pair),
            "seeds": self.seeds(),
            "virtualMs": self.virtual_ms,
            "events": self.events,
            "realMs": self.real_ms,
            "digest": format!("{:016x}", self.digest),
            "skipped": self.skip.ids(),
            "findings": self.findings.iter().map(failure).collect::<Vec<_>>(),
        })
    }

    /// Reads a results file.
    pub fn read(path: &Path) -> Result<Self, String> {
        let name = path.display();
        let text = input::read_text(path, BYTES_MAX).map_err(|error| format!("{name}: {error}"))?;
        let value: Value =
            serde_json::from_str(&text).map_err(|error| format!("{name}: {error}"))?;
        let object = value.as_object().ok_or(format!("{name}: this is no object"))?;
        Self::from_json(object)
            .ok_or_else(|| format!("{name}: these are not the results of `kvraft-lab explore`"))
    }

    fn from_json(object: &Map<String, Value>) -> Option<Self> {
        let number = |object: &Map<String, Value>, name| object.get(name)?.as_u64();
        let text = |object: &Map<String, Value>, name| Some(object.get(name)?.as_str()?.to_owned());
        // Files without this field are of the first version.
        let version =
            object.get("search").map_or(Some(Version::V1), |it| Version::numbered(it.as_u64()?))?;
        let findings = object.get("findings")?.as_array()?.iter().map(|one| {
            let one = one.as_object()?;
            let (seed, at) = (Seed::new(version, number(one, "seed")?), number(one, "at")?);
            let (kind, sentence) = (text(one, "kind")?, text(one, "sentence")?);
            Some(Failure { seed, kind, at, sentence, bug: text(one, "bug"), skip: skipped(one)? })
        });
        let of = object.get("of")?;
        Some(Self {
            version,
            ranges: object.get("ranges")?.as_array()?.iter().map(range).collect::<Option<_>>()?,
            of: if of.is_null() { None } else { Some(range(of)?) },
            virtual_ms: number(object, "virtualMs")?,
            events: number(object, "events")?,
            real_ms: number(object, "realMs")?,
            digest: u64::from_str_radix(&text(object, "digest")?, 16).ok()?,
            skip: skipped(object)?,
            findings: findings.collect::<Option<_>>()?,
        })
    }

    /// The results as lines.
    pub fn in_words(&self) -> Vec<String> {
        let failures = self.findings.iter().flat_map(|one| {
            let Failure { seed, kind, at, sentence, .. } = one;
            [format!("seed {seed}, {kind} at {at} ms: {sentence}"), format!("  {}", one.replay())]
        });
        let rate = (self.seeds() * 1000).checked_div(self.real_ms).unwrap_or_default();
        let ranges: Vec<String> = self.ranges.iter().map(|range| self.name(range)).collect();
        let ranges = if ranges.is_empty() { "none".to_owned() } else { ranges.join(", ") };
        let total = format!(
            "{} seeds ({ranges}), {} failed; {} virtual s and {} events in {} s, {rate} seeds/s, \
             digest {:016x}",
            self.seeds(),
            self.findings.len(),
            self.virtual_ms / 1000,
            self.events,
            self.real_ms / 1000,
            self.digest,
        );
        failures.chain(self.skip.in_words()).chain([total]).collect()
    }

    /// A range of seeds as `--seeds` takes it.
    pub fn name(&self, range: &Range<u64>) -> String {
        format!("{}{}..{}", self.version.prefix(), range.start, range.end)
    }
}

/// The member `skipped`, which may be missing.
fn skipped(object: &Map<String, Value>) -> Option<Skip> {
    let mut skip = Skip::default();
    for id in object.get("skipped").map_or(Some(&Vec::new()), Value::as_array)? {
        skip.extend([skip::judge(id.as_str()?).ok()?]);
    }
    Some(skip)
}

fn pair(range: &Range<u64>) -> Value {
    json!([range.start, range.end])
}

fn range(value: &Value) -> Option<Range<u64>> {
    let [start, end] = value.as_array()?.as_slice() else { return None };
    let (start, end) = (start.as_u64()?, end.as_u64()?);
    (start <= end).then_some(start..end)
}
