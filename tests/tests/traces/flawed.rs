//! A small Raft of three servers with one mistake of progress, and a tester that writes its trace.
//! Messages take no time. A place in its source is the name of a function, such as `append.go:1`.

use serde_json::{Value, json};

const TICK: u64 = 10;
/// The number of entries that the servers begin with.
const OLD: usize = 150;

#[derive(Clone, Default)]
struct Server {
    term: u64,
    vote: Option<usize>,
    role: &'static str,
    /// The terms of all its entries, with those in its snapshot.
    log: Vec<u64>,
    base: usize,
    commit: usize,
    applied: usize,
    next: [usize; 3],
    matched: [usize; 3],
    due: u64,
    /// The number of entries after `base` that its last `state` line has shown and that are still there.
    shown: usize,
}

/// How a run begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// With equal logs.
    Equal,
    /// The same, and S1 is down.
    OneDown,
    /// The log of S2 differs from the others in all entries.
    Parted,
    /// The same, and S1 is down.
    Needed,
    /// S2 has no entries, and the others have theirs in a snapshot.
    Compacted,
}

pub struct Cluster {
    /// Names of mistakes, and `blank` for heartbeats that name no index.
    flaws: &'static str,
    servers: [Server; 3],
    up: Vec<usize>,
    now: u64,
    lines: Vec<Value>,
}

impl Cluster {
    pub fn new(flaws: &'static str, start: Start) -> Self {
        let first = Server { term: 2, role: "follower", log: vec![2; OLD], ..Server::default() };
        let mut servers = [first.clone(), first.clone(), first];
        match start {
            Start::Parted | Start::Needed => servers[2].log.fill(1),
            Start::Compacted => {
                servers[2].log.clear();
                for server in &mut servers[..2] {
                    (server.base, server.commit, server.applied) = (OLD, OLD, OLD);
                }
            }
            Start::Equal | Start::OneDown => {}
        }
        let run =
            json!({"e": "run", "test": "TestFlawed", "servers": 3, "first": 0, "messages": "all"});
        let mut cluster = Self { flaws, servers, up: vec![0, 1, 2], now: 0, lines: vec![run] };
        for id in 0..3 {
            cluster.write(json!({"e": "start", "s": id}));
            cluster.wait(id);
            cluster.show(id, "make");
        }
        if matches!(start, Start::OneDown | Start::Needed) {
            cluster.up.remove(1);
            cluster.write(json!({"e": "crash", "s": 1}));
        }
        cluster
    }

    /// Offers a command every two seconds, until all servers have applied one or ten seconds are over.
    pub fn agree(mut self) -> String {
        let (mut index, mut offered) = (None, 0);
        while self.now < 10_000 {
            self.tick();
            let leader = self.up.iter().copied().find(|id| self.servers[*id].role == "leader");
            if let Some(id) = leader.filter(|_| index.is_none() || self.now >= offered + 2000) {
                let (term, last) = (self.servers[id].term, self.servers[id].log.len() + 1);
                self.servers[id].log.push(term);
                self.show(id, "start");
                let named = last + usize::from(self.has("wrong-index")) * 9;
                self.write(
                    json!({"e": "propose", "s": id, "index": named, "term": term, "text": "x"}),
                );
                (index, offered) = (index.or(Some(named)), self.now);
            }
            if index
                .is_some_and(|index| self.up.iter().all(|id| self.servers[*id].applied >= index))
            {
                return self.end(None);
            }
        }
        self.end(Some("config.go:9: one(x) failed to reach agreement"))
    }

    /// Waits three seconds, and expects one election and at most 30 requests in the last second.
    pub fn idle(mut self) -> String {
        while self.now < 3000 {
            self.tick();
        }
        let is_late = |line: &&Value| line["e"] == "send" && line["t"].as_u64() > Some(2000);
        let is_busy = self.lines.iter().filter(is_late).count() > 30;
        let busy = is_busy.then_some("too many RPCs (200) for 1 second of idleness");
        let complaint = (self.servers[0].term > 3).then_some("term changed too often").or(busy);
        self.end(complaint)
    }

    fn end(mut self, complaint: Option<&str>) -> String {
        self.write(
            json!({"e": "test", "ok": complaint.is_none(), "text": complaint.unwrap_or_default()}),
        );
        self.lines.iter().map(|line| line.to_string() + "\n").collect()
    }

    fn has(&self, flaw: &str) -> bool {
        self.flaws.split(' ').any(|one| one == flaw)
    }

    fn write(&mut self, mut line: Value) {
        line["t"] = self.now.into();
        self.lines.push(line);
    }

    fn show(&mut self, id: usize, function: &str) {
        let server = &mut self.servers[id];
        let keep = std::mem::replace(&mut server.shown, server.log.len() - server.base);
        let line = json!({
            "e": "state", "s": id, "term": server.term, "vote": server.vote, "role": server.role,
            "commit": server.commit, "applied": server.applied, "next": server.next, "match": server.matched,
            "base": server.base, "from": server.base + 1, "keep": keep, "log": server.log[server.base + keep..],
            "at": format!("{function}.go:1"),
        });
        self.write(line);
    }

    fn wait(&mut self, id: usize) {
        let spread = if self.has("same-timeout") { 0 } else { 110 * id as u64 };
        self.servers[id].due =
            self.now + if self.has("long-timeout") { 20_000 } else { 310 + spread };
    }

    fn follow(&mut self, id: usize, term: u64) {
        let keeps_vote = self.has("vote-kept");
        let server = &mut self.servers[id];
        if server.term < term {
            let vote = keeps_vote.then_some(id);
            (server.term, server.vote, server.role) = (term, vote, "follower");
        }
    }

    fn tick(&mut self) {
        self.now += TICK;
        let due: Vec<_> =
            self.up.iter().copied().filter(|id| self.servers[*id].due <= self.now).collect();
        let (leaders, candidates): (Vec<_>, Vec<_>) =
            due.into_iter().partition(|id| self.servers[*id].role == "leader");
        for id in leaders {
            let pause = if self.has("rare") {
                900
            } else if self.has("busy") {
                TICK
            } else {
                100
            };
            self.servers[id].due = self.now + pause;
            self.others(id).into_iter().for_each(|to| self.replicate(id, to));
        }
        for &id in &candidates {
            let server = &mut self.servers[id];
            (server.term, server.vote, server.role) = (server.term + 1, Some(id), "candidate");
            self.wait(id);
            self.show(id, "ticker");
        }
        for id in candidates {
            self.campaign(id);
        }
    }

    fn others(&self, id: usize) -> Vec<usize> {
        self.up.iter().copied().filter(|other| *other != id).collect()
    }

    /// Sends a request, and returns whether its handler says yes.
    fn call(
        &mut self,
        (from, to): (usize, usize),
        rpc: &str,
        mut args: Value,
        handler: impl FnOnce(&mut Self) -> bool,
    ) -> bool {
        let (m, term) = (self.lines.len(), self.servers[from].term);
        args["term"] = term.into();
        self.write(json!({"e": "send", "m": m, "s": from, "to": to, "rpc": rpc, "args": args, "at": "call.go:1"}));
        self.write(json!({"e": "receive", "m": m}));
        self.follow(to, term);
        let is_granted = self.servers[to].term == term && handler(self);
        self.show(to, rpc);
        self.apply(to);
        self.write(json!({"e": "answer", "m": m, "reply": {"term": self.servers[to].term, "success": is_granted}}));
        self.write(json!({"e": "back", "m": m}));
        is_granted
    }

    fn campaign(&mut self, id: usize) {
        let end = |server: &Server| (server.log.last().copied().unwrap_or(0), server.log.len());
        let (own, mut granted) = (end(&self.servers[id]), usize::from(!self.has("own-vote")));
        for to in self.others(id) {
            let args = json!({"lastLogTerm": own.0, "lastLogIndex": own.1});
            granted += usize::from(self.call((id, to), "vote", args, |all| {
                let voter = &all.servers[to];
                let is_new =
                    if all.has("strict-log") { own > end(voter) } else { own >= end(voter) };
                let is_yes = is_new && voter.vote.is_none();
                if is_yes {
                    all.servers[to].vote = Some(id);
                    all.wait(to);
                }
                is_yes
            }));
        }
        if granted >= 2 {
            let server = &mut self.servers[id];
            (server.role, server.next, server.matched, server.due) =
                ("leader", [own.1 + 1; 3], [0; 3], 0);
            self.show(id, "count");
        }
    }

    fn replicate(&mut self, id: usize, to: usize) {
        let leader = self.servers[id].clone();
        let before = leader.next[to] - 1;
        if self.has("blank") {
            self.call((id, to), "append", json!({"prevLogIndex": 0, "entries": []}), |all| {
                all.wait(to);
                false
            });
        }
        if before < leader.base && !self.has("no-snapshot") {
            return self.install(id, to);
        }
        let before = before.max(leader.base);
        let most = if self.has("few") {
            1
        } else if self.has("no-entries") {
            0
        } else {
            usize::MAX
        };
        let entries: Vec<_> = leader.log[before..].iter().copied().take(most).collect();
        let term = if self.has("wrong-term") {
            leader.term
        } else {
            leader.log[..before].last().copied().unwrap_or(0)
        };
        let commit = if self.has("commit-unsent") { 0 } else { leader.commit };
        let args = json!({"prevLogIndex": before, "prevLogTerm": term, "entries": entries, "leaderCommit": commit});
        let end = before + entries.len();
        let is_accepted = self.call((id, to), "append", args, |all| {
            if !all.has("timer-runs-on") {
                all.wait(to);
            }
            let commit = if all.has("commit-ignored") { 0 } else { commit.min(end) };
            let server = &mut all.servers[to];
            let matches =
                before.checked_sub(1).map_or(Some(&0), |at| server.log.get(at)) == Some(&term);
            if matches {
                server.log.splice(before.., entries);
                (server.shown, server.commit) =
                    (server.shown.min(before - server.base), server.commit.max(commit));
            }
            matches
        });
        let back = if self.has("by-one") {
            before
        } else if self.has("never-back") {
            before + 1
        } else {
            1
        };
        let (counts, commits) = (!self.has("no-match"), !self.has("never-commits"));
        let server = &mut self.servers[id];
        server.next[to] = if is_accepted { end + 1 } else { back };
        if is_accepted && counts {
            server.matched[to] = end;
            if commits && server.log[..end].last() == Some(&server.term) {
                server.commit = server.commit.max(end);
            }
        }
        self.show(id, "response");
        self.apply(id);
    }

    fn install(&mut self, id: usize, to: usize) {
        let base = self.servers[id].base;
        self.call((id, to), "snapshot", json!({"lastIncludedIndex": base}), |all| {
            all.wait(to);
            let server = &mut all.servers[to];
            (server.log, server.shown) = (vec![2; base], 0);
            (server.base, server.commit, server.applied) = (base, base, base);
            all.write(json!({"e": "apply", "s": to, "index": base, "snapshot": true}));
            true
        });
        if !self.has("snapshot-again") {
            self.servers[id].next[to] = base + 1;
        }
        self.show(id, "installed");
    }

    fn apply(&mut self, id: usize) {
        let Server { applied, commit, role, .. } = self.servers[id];
        if applied < commit && !(self.has("follower-sleeps") && role == "follower") {
            for index in applied + 1..=commit {
                let text = if index > OLD { "x" } else { "old" };
                self.write(json!({"e": "apply", "s": id, "index": index, "text": text}));
            }
            self.servers[id].applied = commit;
            self.show(id, "applier");
        }
    }
}
