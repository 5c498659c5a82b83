//! How the commands end.

/// The ways to end, the gravest last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exit {
    Done,
    /// The store has said no.
    Refused,
    /// An argument or a line is wrong.
    Usage,
    /// A file or a folder cannot be read or written.
    Unreadable,
    /// No leader was reached, or an address cannot be used.
    Unavailable,
    /// The secret is missing or wrong.
    Denied,
    /// A write may or may not have taken effect.
    Unknown,
}

impl Exit {
    /// The codes above 2 are those of `sysexits.h`.
    pub fn code(self) -> u8 {
        match self {
            Self::Done => 0,
            Self::Refused => 1,
            Self::Unknown => 2,
            Self::Usage => 64,
            Self::Unreadable => 65,
            Self::Unavailable => 69,
            Self::Denied => 77,
        }
    }

    pub fn because(self, words: impl Into<String>) -> Failed {
        Failed(self, words.into())
    }
}

/// An end with its reason, which has not been printed yet.
#[derive(Debug)]
pub struct Failed(pub Exit, pub String);

pub fn count_of_keys(count: usize) -> String {
    if count == 1 { "1 key".to_owned() } else { format!("{count} keys") }
}
