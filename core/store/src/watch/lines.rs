//! Writes records as the lines of a trace.

use super::record::{
    Contents, Entry, Extent, Fact, LogChange, Request, Response, Role, Rpc, Variables, Way,
};
use kvraft_engine::types::NodeId;
use serde_json::Value;
use std::fmt::{self, Display, Write};

/// The first line. The judges of progress are off, because nobody tells them of partitions.
pub(super) const RUN: &str =
    "{\"e\":\"run\",\"version\":1,\"first\":1,\"unit\":\"us\",\"live\":true}\n";

/// A trace while it is written.
#[derive(Debug, Default)]
pub(super) struct Lines {
    /// The lines that were not yet taken.
    pub(super) text: String,
    /// The time of the next line.
    pub(super) time: u64,
}

/// A text as JSON.
pub(super) fn quoted(text: &str) -> Value {
    text.into()
}

/// Items with commas between them.
pub(super) fn list<T: Display>(items: impl Iterator<Item = T> + Clone) -> impl Display {
    fmt::from_fn(move |f| {
        let mut all = items.clone().enumerate();
        all.try_for_each(|(at, item)| write!(f, "{}{item}", if at > 0 { "," } else { "" }))
    })
}

fn entries(entries: &[Entry]) -> impl Display {
    list(entries.iter().map(|Entry { term, text }| quoted(&format!("{term}:{text}"))))
}

pub(super) fn ids(servers: &[NodeId]) -> impl Display {
    list(servers.iter().map(|server| server.0))
}

impl Lines {
    /// Writes a line. `members` is JSON without braces, and has a comma before each member.
    pub(super) fn line(&mut self, event: &str, members: impl Display) {
        let _ = writeln!(self.text, r#"{{"t":{},"e":"{event}"{members}}}"#, self.time);
    }

    /// Writes a line of a server.
    pub(super) fn of(&mut self, server: NodeId, event: &str, members: impl Display) {
        self.line(event, format_args!(r#","s":{}{members}"#, server.0));
    }

    /// Writes the end of a server that was removed, which is no crash.
    pub(super) fn removed(&mut self, server: NodeId) {
        let text = format_args!(r#","text":"{server} is no longer a member, and has ended.""#);
        self.of(server, "say", text);
    }

    pub(super) fn fact(&mut self, server: NodeId, fact: &Fact) {
        match fact {
            Fact::State(variables, log) => {
                self.of(server, "state", fmt::from_fn(|f| state(f, variables, log.as_ref())));
            }
            Fact::Members { voters, outgoing, learners } => {
                let (voters, outgoing, learners) = (ids(voters), ids(outgoing), ids(learners));
                let members = format_args!(
                    r#","voters":[{voters}],"outgoing":[{outgoing}],"learners":[{learners}]"#
                );
                self.of(server, "members", members);
            }
            Fact::Persisted => self.of(server, "persist", ""),
            Fact::Proposed(index, entry) => self.of(server, "propose", command(*index, entry)),
            Fact::Applied(index, entry, _) => self.of(server, "apply", command(*index, entry)),
            Fact::Restored(index) => {
                self.of(server, "apply", format_args!(r#","index":{index},"snapshot":true"#));
            }
            Fact::Compacted(index) => {
                self.of(server, "snapshot", format_args!(r#","index":{index}"#));
            }
            Fact::Store(Contents { index, values, extent }) => {
                let values = list(values.iter().map(|(key, value)| {
                    format!("{}:{}", quoted(key), value.as_deref().map_or(Value::Null, quoted))
                }));
                self.line(
                    "store",
                    format_args!(
                        r#","index":{index},"whole":{},"values":{{{values}}}"#,
                        *extent == Extent::All
                    ),
                );
            }
        }
    }

    pub(super) fn message(&mut self, server: NodeId, number: u64, way: &Way) {
        let m = format_args!(r#","m":{number}"#);
        match way {
            Way::Sent(to, it) => {
                self.of(server, "send", format_args!(r#"{m},"to":{}{}"#, to.0, request(it)));
            }
            Way::Received => self.of(server, "receive", m),
            Way::Answered(it) => self.of(server, "answer", format_args!("{m}{}", reply(*it))),
            Way::Returned(it) => self.of(server, "back", format_args!("{m}{}", reply(*it))),
            Way::Lost => self.of(server, "lost", m),
        }
    }
}

fn state(
    f: &mut fmt::Formatter<'_>,
    variables: &Variables,
    log: Option<&LogChange>,
) -> fmt::Result {
    let Variables { term, vote, role, commit, applied, base, last, progress } = variables;
    let vote = vote.map_or(-1, |vote| i64::from(vote.0));
    let role = match role {
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    };
    write!(f, r#","term":{term},"vote":{vote},"role":"{role}","commit":{commit}"#)?;
    write!(f, r#","applied":{applied},"base":{base},"last":{last}"#)?;
    if !progress.is_empty() {
        let (next, matched) = (progress.iter().map(|it| it.0), progress.iter().map(|it| it.1));
        write!(f, r#","next":[{}],"match":[{}]"#, list(next), list(matched))?;
    }
    log.into_iter().try_for_each(|LogChange { from, keep, entries: new }| {
        write!(f, r#","from":{from},"keep":{keep},"log":[{}]"#, entries(new))
    })
}

fn command(index: u64, Entry { term, text }: &Entry) -> impl Display {
    fmt::from_fn(move |f| write!(f, r#","index":{index},"term":{term},"text":{}"#, quoted(text)))
}

fn request(request: &Request) -> impl Display {
    let Request { rpc, term, index, index_term, commit, count, entries: shown } = request;
    let (name, entry) = match rpc {
        Rpc::Vote => ("RequestVote", "LastLog"),
        Rpc::PreVote => ("PreVote", "LastLog"),
        Rpc::Append => ("AppendEntries", "PrevLog"),
        Rpc::Snapshot => ("InstallSnapshot", "LastIncluded"),
    };
    fmt::from_fn(move |f| {
        write!(f, r#","rpc":"{name}","args":{{"Term":{term}"#)?;
        write!(f, r#","{entry}Index":{index},"{entry}Term":{index_term}"#)?;
        if *rpc == Rpc::Append {
            write!(
                f,
                r#","LeaderCommit":{commit},"Entries":[{}]}},"count":{count}"#,
                entries(shown)
            )
        } else {
            f.write_str("}")
        }
    })
}

fn reply(Response { rpc, term, is_granted }: Response) -> impl Display {
    let name = if matches!(rpc, Rpc::Vote | Rpc::PreVote) { "VoteGranted" } else { "Success" };
    fmt::from_fn(move |f| write!(f, r#","reply":{{"Term":{term},"{name}":{is_granted}}}"#))
}
