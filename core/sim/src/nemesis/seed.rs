//! The name of a random run: a version of the search, and a number.

use std::error::Error;
use std::fmt;
use std::str::FromStr;

/// A version of the random search. A seed of one version has another run in the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Version {
    /// Many kinds of faults in each run, at random times. Its seeds are written `v1:42`.
    V1,
    /// Few kinds of faults in each run, which also follow events. Its seeds are written `v2:42`.
    V2,
    /// Like version 2, in which half of the clusters count their restarts in `votedFor`. Here every
    /// server gets a start id instead. Its seeds are written `v3:42`.
    V3,
    /// Like version 3, but the servers start as in a program that called `KvServer::start` of 0.1.7. Their
    /// `sessions_max` and their session rule change, and some clients have arbitrary request numbers.
    /// Its seeds are written `v4:42`.
    V4,
    /// The servers start as in a program that calls `KvServer::open`. Some clusters grow from one founder.
    /// In some, a founder loses its state, or a message of a removed leader arrives late. Its seeds are
    /// written `v5:42`.
    V5,
}

impl Version {
    /// The version for a new search.
    pub const LATEST: Self = Self::V5;

    const ALL: [Self; 5] = [Self::V1, Self::V2, Self::V3, Self::V4, Self::V5];

    /// Its number, from 1.
    pub fn number(self) -> u64 {
        self as u64 + 1
    }

    /// The version with this number.
    pub fn numbered(number: u64) -> Option<Self> {
        Self::ALL.into_iter().find(|version| version.number() == number)
    }

    /// What is written before its seeds.
    pub fn prefix(self) -> &'static str {
        match self {
            Self::V1 => "v1:",
            Self::V2 => "v2:",
            Self::V3 => "v3:",
            Self::V4 => "v4:",
            Self::V5 => "v5:",
        }
    }

    /// The version that a text begins with, if any, and the rest of the text.
    pub fn split(text: &str) -> (Option<Self>, &str) {
        let split = |version: Self| Some((Some(version), text.strip_prefix(version.prefix())?));
        Self::ALL.into_iter().find_map(split).unwrap_or((None, text))
    }
}

/// The name of a random run, such as `v5:42`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub struct Seed {
    /// The version of the search.
    pub version: Version,
    /// The number from which that version draws the run.
    pub number: u64,
}

impl Seed {
    /// The seed with this number in a version.
    pub fn new(version: Version, number: u64) -> Self {
        Self { version, number }
    }
}

impl fmt::Display for Seed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}", self.version.prefix(), self.number)
    }
}

impl FromStr for Seed {
    type Err = SeedError;

    fn from_str(text: &str) -> Result<Self, SeedError> {
        let (version, number) = Version::split(text);
        let number = number.parse().map_err(|_| SeedError::NotASeed)?;
        Ok(Self { version: version.ok_or(SeedError::NoVersion(number))?, number })
    }
}

/// A text is not a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeedError {
    /// It has no number.
    NotASeed,
    /// It is this number alone, which each version has.
    NoVersion(u64),
}

impl fmt::Display for SeedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let latest = Version::LATEST.prefix();
        match self {
            Self::NotASeed => write!(f, "not a seed; expected one such as {latest}42"),
            Self::NoVersion(number) => write!(
                f,
                "Which version of the search is meant? Write {latest}{number} for the latest, or \
                 v1:{number} for a plain number that a release before 0.2.0 has printed."
            ),
        }
    }
}

impl Error for SeedError {}
