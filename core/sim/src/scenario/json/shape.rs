//! The possible values in a scenario file. One description serves two purposes: files are checked
//! against it, and the published JSON Schema is generated from it.

use kvraft_engine::raft::Config;

/// The description of a field, which only the schema needs. Every visit of the page would wait for it.
pub(super) const fn described(about: &'static str) -> &'static str {
    if cfg!(all(feature = "_bare-schema", target_family = "wasm")) { "" } else { about }
}

/// The possible values at a place in a file.
#[derive(Debug)]
pub(super) enum Shape {
    /// A whole number.
    Integer { min: u64, max: u64 },
    /// A whole number up to 2^64 - 1, written as a text if JSON numbers are not exact enough.
    Seed,
    /// True or false.
    Switch,
    /// Any object.
    Object,
    /// Only true.
    Yes,
    /// A text with a maximum length in bytes.
    Text { max: usize },
    /// Letters, digits and hyphens.
    Id,
    /// One of these words.
    Word(fn() -> Vec<&'static str>),
    /// Two whole numbers, the smaller first, or one number for both.
    Range { max: u64 },
    /// A percentage with at most one decimal.
    Share,
    /// A server: 3 or `"S3"`.
    Server,
    /// A server, or `"any"`.
    ServerOrAny,
    /// A client: 2 or `"C2"`.
    Client,
    /// A server or a client: `"S3"`, `"C2"`.
    End,
    /// A server, a client, or entries of a server: `"S3"`, `"C2"`, `"S3:2"`, `"S3:2-4"`.
    Subject,
    /// A line of the action language.
    Line,
    /// A text, or one for each language.
    Texts,
    /// A value of this shape, or null.
    OrNull(&'static Shape),
    /// The first, or the second if it is an object.
    Either(&'static Shape, &'static Shape),
    /// The first if it is an object with this key, or else the second.
    IfKey(&'static str, &'static Shape, &'static Shape),
    /// Any number of these.
    Many(&'static Shape),
    /// One of these, or a list of them.
    OneOrMany(&'static Shape),
    /// One value for each of some servers, by number or name.
    PerServer(&'static Shape),
    /// An object with these keys.
    Record(&'static [Field]),
    /// An object with these parts of Raft's configuration.
    Settings(&'static [Setting]),
    /// An object that contains one of these words as a key, which determines its kind.
    Choice(&'static [Variant]),
}

/// A key of an object.
#[derive(Debug)]
pub(super) struct Field {
    pub name: &'static str,
    pub shape: &'static Shape,
    pub required: bool,
    pub about: &'static str,
}

/// One kind of a choice: its word, and the keys that may stand beside it.
#[derive(Debug)]
pub(super) struct Variant {
    pub word: &'static str,
    pub shape: &'static Shape,
    pub beside: &'static [Field],
    pub about: &'static str,
}

/// One value of [`Config`].
#[derive(Debug)]
pub(super) struct Setting {
    pub name: &'static str,
    pub kind: Kind,
    pub about: &'static str,
}

/// How a setting is read and written.
pub(super) enum Kind {
    Number {
        min: u64,
        max: u64,
        place: fn(&mut Config) -> Place<'_>,
    },
    Range {
        max: u64,
        places: fn(&mut Config) -> (&mut u64, &mut u64),
    },
    Switch(fn(&mut Config) -> &mut bool),
    /// A number, or null.
    Optional {
        max: u32,
        place: fn(&mut Config) -> &mut Option<u32>,
    },
}

/// Where a numeric setting is stored in the configuration.
pub(super) enum Place<'a> {
    Ticks(&'a mut u64),
    Count(&'a mut usize),
}

impl std::fmt::Debug for Kind {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Number { .. } => "Number",
            Self::Range { .. } => "Range",
            Self::Switch(_) => "Switch",
            Self::Optional { .. } => "Optional",
        })
    }
}

impl Setting {
    const fn new(name: &'static str, kind: Kind, about: &'static str) -> Self {
        Self { name, kind, about: described(about) }
    }
}

pub(super) static SETTINGS: &[Setting] = &[
    Setting::new(
        "election_timeout",
        Kind::Range {
            max: 3_600_000,
            places: |config| (&mut config.election_timeout_min, &mut config.election_timeout_max),
        },
        "Ticks (ms) without a leader until a server starts an election: least and greatest.",
    ),
    Setting::new(
        "heartbeat_interval",
        Kind::Number {
            min: 1,
            max: 3_600_000,
            place: |config| Place::Ticks(&mut config.heartbeat_interval),
        },
        "Ticks (ms) between a leader's heartbeats.",
    ),
    Setting::new(
        "batch_max",
        Kind::Number { min: 1, max: 1 << 20, place: |config| Place::Count(&mut config.batch_max) },
        "At most this many entries in one AppendEntries.",
    ),
    Setting::new(
        "in_flight_max",
        Kind::Number {
            min: 1,
            max: 1 << 20,
            place: |config| Place::Count(&mut config.in_flight_max),
        },
        "At most this many unanswered AppendEntries with entries per follower.",
    ),
    Setting::new(
        "chunk_max",
        Kind::Number { min: 1, max: 1 << 30, place: |config| Place::Count(&mut config.chunk_max) },
        "At most this many bytes in one InstallSnapshot.",
    ),
    Setting::new(
        "coalesce",
        Kind::Switch(|config| &mut config.coalesce),
        "While an AppendEntries is unanswered, the next waits for the answer or for a full batch.",
    ),
    Setting::new(
        "commit_notice",
        Kind::Switch(|config| &mut config.commit_notice),
        "Followers are told at once of what is committed, not with the next entries or heartbeat.",
    ),
    Setting::new(
        "pre_vote",
        Kind::Switch(|config| &mut config.pre_vote),
        "A server asks whether it would win before it starts an election (diss. §9.6).",
    ),
    Setting::new(
        "check_quorum",
        Kind::Switch(|config| &mut config.check_quorum),
        "A leader that does not hear from a majority steps down (diss. §6.2).",
    ),
    Setting::new(
        "leader_stickiness",
        Kind::Switch(|config| &mut config.leader_stickiness),
        "Servers that hear a leader ignore candidates (diss. §4.2.3).",
    ),
    Setting::new(
        "lease_drift",
        Kind::Optional { max: 999, place: |config| &mut config.lease_drift },
        "Permille by which a leader's lease is shorter than the least election timeout; null: no leases.",
    ),
    Setting::new(
        "joint_consensus",
        Kind::Switch(|config| &mut config.joint_consensus),
        "Membership changes go through C-old,new (§6), not one voter at a time (diss. §4.1).",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;

    /// Files accept exactly the values that a server can work with.
    #[test]
    fn shapes_allow_what_the_configuration_allows() {
        for setting in SETTINGS {
            let is_valid = |set: &dyn Fn(&mut Config)| {
                let mut config = Config::default();
                set(&mut config);
                config.validate_values().is_ok()
            };
            let (least, greatest) = match &setting.kind {
                Kind::Number { min, max, place } => {
                    let with = |number: u64| {
                        is_valid(&|config| match place(config) {
                            Place::Ticks(ticks) => *ticks = number,
                            Place::Count(count) => *count = usize::try_from(number).expect("small"),
                        })
                    };
                    assert!(!with(min - 1), "{}: less than the least", setting.name);
                    (with(*min), with(*max))
                }
                Kind::Range { max, places } => {
                    let with = |low: u64, high: u64| {
                        is_valid(&|config| {
                            let (min, max) = places(config);
                            (*min, *max) = (low, high);
                        })
                    };
                    (with(1, 1), with(*max, *max))
                }
                Kind::Switch(place) => {
                    (is_valid(&|config| *place(config) = false), is_valid(&|c| *place(c) = true))
                }
                Kind::Optional { max, place } => {
                    let with = |number| is_valid(&|config| *place(config) = Some(number));
                    assert!(!with(max + 1), "{}: more than the greatest", setting.name);
                    (with(0), with(*max))
                }
            };
            assert!(least && greatest, "{}", setting.name);
        }
    }
}
