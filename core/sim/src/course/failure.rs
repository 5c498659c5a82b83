//! Why a run fails: a node breaks the protocol, a limit is reached, or the test's demand is not met.

use kvraft_engine::hash::fingerprint;
use kvraft_engine::sentence::{Fact, Sentence, Word};
use std::borrow::Cow;
use std::fmt;

/// The reason why a run has ended early.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// The stable code, for translations and programs.
    pub code: &'static str,
    /// The English text and its facts.
    pub sentence: Sentence,
    /// The server whose node is at fault, if it is a single one.
    pub server: Option<u32>,
    /// The beginning of the last line that this node was given.
    pub input: Option<String>,
    /// The beginning of the line that it printed then.
    pub output: Option<String>,
    /// The call that has failed, if it is a single one.
    pub call: Option<Box<FailedCall>>,
}

/// The last call of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FailedCall {
    /// The number that this client shows.
    pub client: u32,
    /// Where the value that it has read differs from the expected one.
    pub mismatch: Option<Mismatch>,
}

/// Two values that differ: `before + found + after`, and `before + expected + after`. Long parts are
/// cut, with `…`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// Their common beginning.
    pub before: String,
    /// The part that only the value read has.
    pub found: String,
    /// The part that only the expected value has.
    pub expected: String,
    /// Their common end.
    pub after: String,
}

impl Mismatch {
    /// Compares whole Appends, which end with `;`. For `1;1;2;` and `1;2;`, the second `1;` is `found`.
    pub(super) fn of(found: &str, expected: &str) -> Self {
        /// The most Appends that are shown of a common part, and of one that differs.
        const SHOWN: (usize, usize) = (3, 6);
        let [found, expected] =
            [found, expected].map(|value| value.split_inclusive(';').collect::<Vec<_>>());
        let first = found.iter().zip(&expected).take_while(|(one, other)| one == other).count();
        let ends = found[first..].iter().rev().zip(expected[first..].iter().rev());
        let last = ends.take_while(|(one, other)| one == other).count();
        let cut = |parts: &[&str], most: usize| match parts.split_at_checked(most) {
            Some((shown, [_, ..])) => shown.concat() + "…",
            _ => parts.concat(),
        };
        let skipped = first.saturating_sub(SHOWN.0);
        Self {
            before: String::from(if skipped > 0 { "…" } else { "" })
                + &found[skipped..first].concat(),
            found: cut(&found[first..found.len() - last], SHOWN.1),
            expected: cut(&expected[first..expected.len() - last], SHOWN.1),
            after: cut(&found[found.len() - last..], SHOWN.0),
        }
    }
}

impl Failure {
    /// A failure with one of this module's texts.
    pub fn new(text: &'static Word) -> Self {
        let sentence = Sentence::plain(text.english);
        Self { code: text.code, sentence, server: None, input: None, output: None, call: None }
    }

    /// Adds a fact. A long one is cut.
    pub fn with(mut self, name: &'static str, fact: &dyn fmt::Display) -> Self {
        self.sentence.facts.push((name, Fact::Name(clipped(&fact.to_string(), 200))));
        self
    }

    /// Its facts, by their names.
    #[doc(hidden)]
    pub fn names(&self) -> impl Iterator<Item = (&'static str, &str)> {
        let facts = self.sentence.facts.iter();
        facts.filter_map(
            |(name, fact)| if let Fact::Name(text) = fact { Some((*name, &**text)) } else { None },
        )
    }

    /// Names the client whose last call has failed.
    pub(super) fn of_call(mut self, client: u32, mismatch: Option<Mismatch>) -> Self {
        self.call = Some(Box::new(FailedCall { client, mismatch }));
        self.with("client", &client)
    }

    /// Names the server.
    pub fn of(mut self, server: u32) -> Self {
        self.server = Some(server);
        self.with("server", &format_args!("S{server}"))
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence.fmt(f)
    }
}

impl std::error::Error for Failure {}

#[doc(hidden)]
pub type Result<T = ()> = std::result::Result<T, Failure>;

#[doc(hidden)]
pub fn ensure(holds: bool, otherwise: impl FnOnce() -> Failure) -> Result {
    if holds { Ok(()) } else { Err(otherwise()) }
}

/// Fails with a text that names `count` and `most`, if the count is too high.
#[doc(hidden)]
pub fn at_most(count: usize, most: usize, text: &'static Word) -> Result {
    ensure(count <= most, || Failure::new(text).with("count", &count).with("most", &most))
}

/// The first characters of a text.
#[doc(hidden)]
pub fn clipped(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// A command as a failure or a trace shows it. Long commands that differ only at their ends stay different.
#[doc(hidden)]
pub fn text_of(command: Option<&str>) -> Cow<'_, str> {
    match command {
        None => "no-op".into(),
        Some(short) if short.len() <= 56 => short.into(),
        Some(long) => format!("{}{:08x}", clipped(long, 44), fingerprint(&long) >> 32).into(),
    }
}

macro_rules! texts {
    ($($name:ident = $code:literal, $english:literal;)*) => {
        $(#[doc = $english] pub const $name: &Word = &Word::new($code, $english);)*

        /// All texts of this module.
        pub const TEXTS: &[&Word] = &[$($name),*];
    };
}

texts! {
    WAITS = "waits", "{server} printed no line within {seconds} s. Print one line for each line that you read, flush it, and never wait.";
    NO_LINE = "no-line", "{server} gave no output in `step`. A `.wasm` build prints one line and flushes it; a class returns an object, not a promise.";
    ENDED = "ended", "{server} has ended: {reason}";
    LONG_LINE = "long-line", "{server} printed a line of more than {most} bytes.";
    NO_JSON = "no-json", "{server} printed a line that is no JSON object. Use `say` or stderr for your own output.";
    OUT_OF_STEP = "out-of-step", "{server} did not repeat `\"line\":{line}`. Print exactly one line for each line that you read, with its number.";
    UNKNOWN = "unknown", "{server} printed the unknown field `{member}`; expected one of {known}.";
    MISSING = "missing", "{server}: `{member}` is missing or null. Check its spelling.";
    NUMBER = "number", "{server}: `{member}` must be a whole number from {least} to {most}.";
    STRING = "string", "{server}: `{member}` must be a string.";
    LIST = "list", "{server}: `{member}` must be a list.";
    OBJECT = "object", "{server}: `{member}` must be an object.";
    CHOICE = "choice", "{server}: `{member}` must be one of {known}.";
    UNASKED = "unasked", "{server} printed `{member}`, but its input had no `{input}`.";
    LACKS = "lacks", "The checks read `this.{field}`. Keep that field, with the kind of value that it has in the starter.";
    TO_ITSELF = "to-itself", "{server} sent a message to itself. Send only to the other servers.";
    APPLY_ORDER = "apply-order", "{server} applied index {index} after index {applied}. Apply each entry once and in order, no-ops too.";
    APPLY_DIFFERS = "apply-differs", "{server} applied `{found}` at index {index}, where `{expected}` was applied before.";
    INVENTED = "invented", "{server} applied `{found}`, which no server has accepted as a command.";
    WRONG_SNAPSHOT = "wrong-snapshot", "{server} has a snapshot of index {index} with data that the service did not make for this index.";
    NETWORK_FULL = "network-full", "{server} floods the network: more than {most} messages or {bytes} bytes are under way.";
    STORAGE_FULL = "storage-full", "{server} has saved or applied more than {most} bytes.";
    RUN_TOO_LONG = "run-too-long", "The run has more than {most} lines or {bytes} bytes of trace. Set longer timers, or send less.";
    SILENT = "silent", "No message got a response. Set a `timer`, `send` when it expires, and give a `response` to each `message`.";
    NO_LEADER = "no-leader", "Expected one leader, but no connected server shows the role `leader` in its `state`.";
    TWO_LEADERS = "two-leaders", "S{one} and S{other} both lead term {term}.";
    MINORITY_LEADER = "minority-leader", "{server} became leader without a majority.";
    TERMS = "terms", "The servers do not stay in one term, although the network is reliable.";
    TERM_ZERO = "term-zero", "{server} shows term 0 after an election. The first election is for term 1.";
    NO_AGREEMENT = "no-agreement", "The command `{command}` was not applied in time by {count} of the servers.";
    REFUSED = "refused", "{server} is leader, but gave no `index` for a command.";
    WRONG_INDEX = "wrong-index", "A command got index {index}; expected {expected}.";
    MINORITY_COMMIT = "minority-commit", "Index {index} was applied without a majority.";
    MANY_RPCS = "many-rpcs", "The servers sent {count} requests; expected at most {most}.";
    MANY_BYTES = "many-bytes", "The servers sent {count} bytes; expected at most {most}. Send each command to each follower once.";
    NO_SNAPSHOT = "no-snapshot", "{server} has saved no snapshot.";
    UNASKED_SNAPSHOT = "unasked-snapshot", "{server} has saved a snapshot in a test without snapshots.";
    LONG_LOG = "long-log", "{server} has saved a log of {count} entries; with snapshots, expected at most {most}.";
    LARGE_SNAPSHOT = "large-snapshot", "{server} has a snapshot of {count} bytes for one key; expected at most {most}.";
    NO_REPLY = "no-reply", "C{client} got no reply within {seconds} s, although it reaches a majority.";
    MINORITY_REPLY = "minority-reply", "C{client} got a reply from a minority.";
    WRONG_VALUE = "wrong-value", "C{client} read `{found}`; expected `{expected}`.";
    SNAPSHOT_BACK = "snapshot-back", "{server} saved a snapshot up to index {index} over one up to index {base}.";
    STALE_TAIL = "stale-tail", "{server} saved an entry of term {old} after a snapshot of term {term}. The terms in a log never decrease.";
    MOVED = "moved", "{server} applied `{command}` at index {index}, but it was accepted at index {expected}.";
    NO_COMMIT = "no-commit", "A leader accepted new commands, but no server applied one within {seconds} s without a fault.";
    LEFT_BEHIND = "left-behind", "Index {index} was applied, but {seconds} s without a fault later, {server} is still at index {applied}.";
    STORM = "storm", "{server} sent the same `{kind}` request to S{to} {count} times, each at once and without progress. The response was `{response}`.";
    SLOW = "slow", "An operation took {count} ms on average; expected at most {most}. Send new entries at once, not with the next heartbeat.";
}
