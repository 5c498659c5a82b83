//! Who can be elected now, by the logs of the servers that are up (§5.4.1).

use super::{Logs, rank};

/// A server that is up. Servers count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// The server.
    pub server: u32,
    /// The servers that may vote for it, itself among them.
    pub voters: Vec<u32>,
    /// Whether they are a majority of all servers.
    pub can_win: bool,
}

impl Logs {
    /// Each server that is up, with its voters.
    pub fn candidates(&self) -> Vec<Candidate> {
        let up = || (1..).zip(&self.servers).filter(|(_, log)| !log.is_down);
        let candidate = |(server, own): (u32, &super::Log)| {
            let voters = up().filter(|(_, log)| rank(&log.terms) <= rank(&own.terms));
            let voters: Vec<u32> = voters.map(|(id, _)| id).collect();
            Candidate { server, can_win: voters.len() >= self.majority(), voters }
        };
        up().map(candidate).collect()
    }

    /// The servers that can win an election now.
    pub fn electable(&self) -> Vec<u32> {
        self.candidates().into_iter().filter(|it| it.can_win).map(|it| it.server).collect()
    }
}
