//! The name of a random run: a version of the search, and a number.

use std::error::Error;
use std::fmt;
use std::str::FromStr;

/// A version of the random search. A seed of one version has another run in the next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Version {
    /// Many kinds of faults in each run, at random times. Its seeds are plain numbers: `42`.
    V1,
    /// Few kinds of faults in each run, which also follow events. Its seeds are written `v2:42`.
    V2,
    /// Like version 2, in which half of the clusters count their restarts in `votedFor`. Here every
    /// server gets a start id instead. Its seeds are written `v3:42`.
    V3,
    /// Like version 3, but the servers start as in a program that calls `KvServer::start`. Their
    /// `sessions_max` and their session rule change, and some clients have arbitrary request numbers.
    /// Its seeds are written `v4:42`.
    V4,
}

impl Version {
    /// The version for a new search.
    pub const LATEST: Self = Self::V4;

    /// Its number, from 1.
    pub fn number(self) -> u64 {
        self as u64 + 1
    }

    /// The version with this number.
    pub fn numbered(number: u64) -> Option<Self> {
        [Self::V1, Self::V2, Self::V3, Self::V4]
            .into_iter()
            .find(|version| version.number() == number)
    }

    /// What is written before its seeds.
    pub fn prefix(self) -> &'static str {
        match self {
            Self::V1 => "",
            Self::V2 => "v2:",
            Self::V3 => "v3:",
            Self::V4 => "v4:",
        }
    }

    /// The version that a text begins with, and the rest of the text.
    pub fn split(text: &str) -> (Self, &str) {
        let split = |version: Self| Some((version, text.strip_prefix(version.prefix())?));
        let plain = (Self::V1, text.strip_prefix("v1:").unwrap_or(text));
        [Self::V2, Self::V3, Self::V4].into_iter().find_map(split).unwrap_or(plain)
    }
}

/// The name of a random run, such as `v4:42`.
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
        number.parse().map(|number| Self { version, number }).map_err(|_| SeedError)
    }
}

/// A text is not a seed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SeedError;

impl fmt::Display for SeedError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not a seed; expected one such as v4:42 or 42")
    }
}

impl Error for SeedError {}
