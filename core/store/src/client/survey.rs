//! Asks all servers for their status at once, and shows the result.

use super::calls::DENIED;
use super::remote::{self, Remote};
use crate::config::{Config, Server};
use hyper::StatusCode;
use kvraft_engine::types::NodeId;
use serde::Deserialize;
use std::time::Duration;

/// What a server says at `/status`.
#[derive(Deserialize)]
pub struct Report {
    pub id: NodeId,
    pub process: u32,
    pub role: String,
    term: u64,
    pub leader: Option<NodeId>,
    pub last: u64,
    /// An earlier release does not report it.
    last_term: Option<u64>,
    commit: u64,
    keys: u64,
    pub problem: Option<String>,
    members: Vec<Listed>,
}

#[derive(Deserialize)]
struct Listed {
    id: NodeId,
    raft: String,
    http: String,
    voter: bool,
}

/// Each server of a configuration with its report, or with the reason why it gave none.
pub struct Survey(pub Vec<(Server, Result<Report, String>)>);

impl Survey {
    pub async fn of(config: &Config, patience: Duration) -> Self {
        let ask = |server: &Server| {
            tokio::spawn(report(Remote::new(config, &server.http), server.id, patience))
        };
        let asked: Vec<_> = config.servers.iter().map(ask).collect();
        let mut reports = Vec::new();
        for (server, report) in config.servers.iter().zip(asked) {
            reports.push((server.clone(), report.await.unwrap_or_else(|it| Err(it.to_string()))));
        }
        Self(reports)
    }

    fn reports(&self) -> impl Iterator<Item = &Report> {
        self.0.iter().filter_map(|(_, report)| report.as_ref().ok())
    }

    pub fn report(&self, id: NodeId) -> Option<&Report> {
        self.reports().find(|report| report.id == id)
    }

    /// The leader of the latest term in which a server knows one, unless it is known to be gone.
    pub fn leader(&self) -> Option<NodeId> {
        let is_gone = |id| self.0.iter().any(|(server, it)| server.id == id && it.is_err());
        let known = self.reports().filter(|report| report.leader.is_some_and(|id| !is_gone(id)));
        known.max_by_key(|report| report.term)?.leader
    }

    /// Whether a server has refused the secret, and none has taken it.
    pub fn is_denied(&self) -> bool {
        self.reports().next().is_none() && self.denying().next().is_some()
    }

    /// A line for each server, below a heading.
    pub fn status(&self) -> Vec<String> {
        let heading =
            ["server", "http", "process", "role", "term", "last", "commit", "keys", "last_term"];
        let rows = self.0.iter().map(|(server, report)| {
            let mut row = vec![server.id.to_string(), server.http.to_string()];
            match report {
                Ok(Report { process, role, term, last, commit, keys, last_term, .. }) => {
                    row.extend([process.to_string(), role.clone()]);
                    row.extend([term, last, commit, keys].map(u64::to_string));
                    row.extend(last_term.map(|it| it.to_string()));
                }
                Err(why) if why == DENIED => row.push("runs with another secret".to_owned()),
                Err(why) => row.push(format!("down: {why}")),
            }
            row
        });
        table(&heading, rows)
    }

    /// The servers that have refused the secret.
    pub fn denying(&self) -> impl Iterator<Item = NodeId> {
        self.0
            .iter()
            .filter(|(_, it)| it.as_ref().is_err_and(|why| why == DENIED))
            .map(|it| it.0.id)
    }

    pub fn problems(&self) -> impl Iterator<Item = String> {
        let denying = self
            .denying()
            .map(|id| format!("Give {id} the secret of the other servers, and restart it."));
        self.reports()
            .filter_map(|report| Some(format!("{}.", report.problem.as_ref()?)))
            .chain(denying)
    }

    /// Whether a server waits to be restored like the others.
    pub fn lacks_restore(&self) -> bool {
        self.reports().any(|it| it.role == "joining" && it.problem.is_some())
    }

    /// Whether no server that has replied has an entry.
    pub fn has_no_entries(&self) -> bool {
        self.reports().all(|it| it.last == 0)
    }

    /// The report of the server that knows most.
    fn best(&self) -> Option<&Report> {
        self.reports().max_by_key(|it| (it.term, it.leader == Some(it.id), it.last_term, it.last))
    }

    /// Whether the cluster has a leader, and its members do not include this server.
    pub fn is_outsider(&self, id: NodeId) -> bool {
        let leader = self.leader().and_then(|leader| self.report(leader));
        leader.is_some_and(|report| report.members.iter().all(|member| member.id != id))
    }

    pub fn voters(&self) -> Vec<NodeId> {
        let members = self.best().into_iter().flat_map(|best| &best.members);
        members.filter(|it| it.voter).map(|it| it.id).collect()
    }

    /// A line for each member. None if no server has replied.
    pub fn members(&self) -> Option<Vec<String>> {
        let rows = self.best()?.members.iter().map(|Listed { id, raft, http, voter }| {
            let kind = if *voter { "voter" } else { "learner" };
            vec![id.to_string(), raft.clone(), http.clone(), kind.to_owned()]
        });
        Some(table(&["member", "raft", "http", "role"], rows))
    }
}

async fn report(mut remote: Remote, id: NodeId, patience: Duration) -> Result<Report, String> {
    let response = remote.ask(&remote::get("/status"), patience).await.map_err(|it| it.why)?;
    match serde_json::from_slice::<Report>(response.body()) {
        Ok(report) if report.id == id => Ok(report),
        Ok(other) => Err(format!("{} has this address", other.id)),
        Err(_) if response.status() == StatusCode::UNAUTHORIZED => Err(DENIED.to_owned()),
        Err(_) => Err(remote::refusal(&response)
            .map_or_else(|| "another program has this address".to_owned(), |(_, why)| why)),
    }
}

/// Aligns the columns. The last cell of a row may be wider than its column.
pub fn table(heading: &[&str], rows: impl Iterator<Item = Vec<String>>) -> Vec<String> {
    let heading = heading.iter().map(|cell| (*cell).to_owned()).collect();
    let rows: Vec<Vec<String>> = std::iter::once(heading).chain(rows).collect();
    let width = |column: usize| {
        let inner = rows.iter().filter(|row| column + 1 < row.len());
        inner.map(|row| row[column].len()).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..rows[0].len()).map(width).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).map(|(cell, &width)| format!("{cell:width$}"));
        cells.collect::<Vec<String>>().join("  ").trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}
