//! Errors that programs tell apart. They travel inside an [`io::Error`].

use std::{fmt, io};

/// Why a server must not use its folder or must not go on, or why a restore is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    /// A file may have lost votes or acknowledged entries.
    Damage,
    /// The log names a format that this release does not read. Damage can look like that.
    OtherFormat,
    /// The folder or its log belongs to another server.
    OtherServer,
    /// The list of servers does not fit the members in the folder.
    OtherMembers,
    /// The log has commands that another program may have applied.
    OtherProgram,
    /// A peer knows the server with another folder.
    FolderLost,
    /// The log was deleted or replaced while the server ran.
    LogGone,
    /// A leader has asked it to remove a committed entry.
    CommitLost,
    /// The sources of a restore are neither one backup nor data folders.
    WrongSources,
}

pub struct Failure {
    pub cause: Cause,
    words: String,
}

impl Cause {
    pub fn error(self, words: String) -> io::Error {
        io::Error::new(io::ErrorKind::InvalidData, Failure { cause: self, words })
    }
}

impl Failure {
    pub fn of(error: &io::Error) -> Option<&Self> {
        error.get_ref()?.downcast_ref()
    }
}

/// Adds what the operator can do, if a server does not start because of damage.
pub fn with_advice(error: io::Error, restore: &str) -> io::Error {
    match Failure::of(&error) {
        Some(Failure { cause: Cause::Damage | Cause::OtherFormat, words }) => Cause::Damage.error(format!(
            "{words}. If you have the right file, put it back. Replace this server otherwise, by one \
             with a new id and an empty folder; if no majority is left, use `{restore}`"
        )),
        _ => error,
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}

/// A `main` that returns the error prints this.
impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words)
    }
}

impl std::error::Error for Failure {}
