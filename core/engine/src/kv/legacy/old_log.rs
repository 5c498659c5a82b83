//! Which program has written the entries before the session rule.

/// How to read the entries that a release before 0.2.0 has written without a
/// [`SessionRule`](crate::kv::SessionRule). Give all servers the same value. A server no longer needs it
/// once it has stored a snapshot with a rule, which it takes when it applies the first rule.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct OldLog {
    /// The program that last ran on the log.
    pub writer: OldWriter,
    /// That program's option `sessions_max`.
    pub sessions_max: Option<usize>,
}

/// A release before 0.2.0, and the constructor that the program has called. The bindings called `new`
/// up to 0.1.3, and `start` later.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum OldWriter {
    /// Not known. The server stops at an entry that releases read differently.
    #[default]
    Unknown,
    /// Release 0.1.3 or earlier.
    UpTo013,
    /// `KvServer::new` of release 0.1.4.
    New014,
    /// `KvServer::start` of release 0.1.4.
    Start014,
    /// `KvServer::new` of releases 0.1.5 to 0.1.7.
    NewFrom015,
    /// `KvServer::start` or `KvServer::open` of releases 0.1.5 to 0.1.7.
    StartFrom015,
}
