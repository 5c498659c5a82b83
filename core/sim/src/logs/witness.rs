//! Writes a story as a scenario with captions. The servers are isolated, and each link opens only for one step of the story.

use super::story::{LedTerm, Story};
use super::{Entries, Logs, Moment};
use crate::sim::CLIENTS_MAX;
use kvraft_engine::raft::Revision;
use serde_json::{Value, json};

/// A server needs one timeout for each term that it skips.
const TERMS_MAX: u64 = 1000;
/// In ticks: longer than any story, so that only the story starts elections.
const PATIENCE: u64 = 600_000;
/// The ticks between two steps. No message is under way for so long.
const PAUSE: u64 = 100;

/// A text in English and in Chinese.
struct Said(String, String);

macro_rules! said {
    ($english:literal, $chinese:literal) => {
        Said(format!($english), format!($chinese))
    };
}

impl Said {
    fn and(self, more: &Self) -> Self {
        Self(format!("{} {}", self.0, more.0).trim().to_owned(), self.1 + &more.1)
    }

    fn json(&self) -> Value {
        json!({ "en": self.0, "zh-CN": self.1 })
    }
}

fn names(servers: &[usize]) -> Said {
    let names: Vec<String> = servers.iter().map(|server| format!("S{}", server + 1)).collect();
    let english = match names.split_last() {
        Some((last, others)) if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    };
    Said(english, names.join("、"))
}

/// The simulator calls its servers S1, S2 and so on, whatever the question calls them.
fn renamed(logs: &Logs) -> Said {
    let pairs = (1..)
        .zip(&logs.servers)
        .filter_map(|(id, log)| Some(format!("{} → S{id}", log.name.as_ref()?)));
    let names = pairs.collect::<Vec<_>>().join(", ");
    if names.is_empty() {
        return Said(String::new(), String::new());
    }
    said!("The servers have other names here: {names}.", "这里的服务器换了名字：{names}。")
}

struct Writer {
    steps: Vec<Value>,
    /// The number of entries before those of the story.
    base: u64,
    logs: Vec<Vec<u64>>,
    terms: Vec<u64>,
    /// For each server, whether it still believes that it leads.
    leads: Vec<bool>,
    clients: u32,
    has_no_op: bool,
    is_apart: bool,
    /// The last terms of the servers that are still leaders at the end.
    last_leaders: Vec<u64>,
    /// The round trips of a leader and its followers.
    rounds: u64,
}

impl Writer {
    fn new(story: &Story, base: u64, term: u64, has_no_op: bool, opening: Said) -> Self {
        let (logs, count) = (story.first_logs.clone(), story.first_logs.len());
        let (terms, leads) = (vec![term; count], vec![false; count]);
        let mut writer = Self {
            steps: Vec::new(),
            base,
            logs,
            terms,
            leads,
            clients: 0,
            has_no_op,
            is_apart: false,
            last_leaders: Vec::new(),
            rounds: 0,
        };
        let remark = said!(
            "A leader of this run appends no entry. Figure 2 allows that, so the no-op is switched off.",
            "这次运行里有领导者不追加任何条目。图 2 允许这样做，所以关闭了 no-op。"
        );
        writer.say(&if has_no_op { opening } else { opening.and(&remark) }, &[]);
        writer
    }

    fn apart(&self) -> Vec<String> {
        let servers: Vec<String> = (1..=self.logs.len()).map(|id| id.to_string()).collect();
        (servers.len() > 1)
            .then(|| format!("partition {}", servers.join(" | ")))
            .into_iter()
            .collect()
    }

    fn act(&mut self, lines: &[String]) {
        if !lines.is_empty() {
            if !std::mem::replace(&mut self.is_apart, true) {
                let lines = [self.apart(), vec!["loss 0".to_owned()]].concat();
                self.steps.push(json!({ "wait": PAUSE, "do": lines }));
            }
            self.steps.push(json!({ "wait": PAUSE, "do": lines }));
        }
    }

    /// During a caption all messages are lost instead, because a picture draws a wall around each isolated server.
    fn say(&mut self, text: &Said, subject: &[String]) {
        let wait = if self.steps.is_empty() { 0 } else { PAUSE };
        let show = json!({ "panel": "terms", "subject": subject, "wait": 0 });
        self.steps.push(
            json!({ "wait": wait, "do": ["loss 100", "heal"], "say": text.json(), "show": show }),
        );
        self.is_apart = false;
    }

    fn index(&self, len: usize) -> u64 {
        self.base + len as u64
    }

    /// The condition that a server has got its log. A log after a snapshot cannot be named, so this counts copies.
    fn holds(&self, server: usize) -> Value {
        let log = &self.logs[server];
        let Some(term) = log.last().filter(|_| self.base > 0) else {
            return json!({ "log": log, "server": server + 1 });
        };
        let copies = self.logs.iter().filter(|other| other.starts_with(log)).count();
        json!({ "held": self.index(log.len()), "term": term, "on": copies })
    }

    /// The lines that make a server a follower or candidate of this term.
    fn lines_to_reach(&mut self, server: usize, term: u64) -> Vec<String> {
        let id = server + 1;
        let mut lines = self.lines_to_step_down(server);
        lines.extend((self.terms[server]..term).map(|_| format!("timeout {id}")));
        self.terms[server] = term;
        lines
    }

    fn lines_to_step_down(&mut self, server: usize) -> Vec<String> {
        let (id, leads) = (server + 1, std::mem::take(&mut self.leads[server]));
        if leads { vec![format!("crash {id}"), format!("restart {id}")] } else { Vec::new() }
    }

    fn elect(&mut self, led: &LedTerm) {
        let (leader, term, id) = (led.leader, led.term, led.leader + 1);
        let mut lines = self.lines_to_reach(leader, term - 1);
        for server in 0..self.logs.len() {
            if !self.last_leaders.contains(&self.terms[server]) {
                lines.extend(self.lines_to_step_down(server));
            }
        }
        self.act(&lines);
        let mut lines: Vec<String> =
            led.voters.iter().flat_map(|&voter| link(leader, voter)).collect();
        lines.push(format!("timeout {id}"));
        self.act(&lines);
        self.steps.push(json!({ "when": { "leader": id, "term": term }, "do": self.apart() }));
        for &server in led.voters.iter().chain([&leader]) {
            (self.terms[server], self.leads[server]) = (term, server == leader);
        }
        if self.has_no_op {
            self.logs[leader].push(term);
        }
        let Said(voters, chinese) = names(&led.voters);
        let support = match led.voters.len() {
            0 => said!("It needs only its own vote.", "它只需要自己的一票。"),
            1 => said!(
                "It has its own vote and that of {voters}.",
                "它得到了自己和 {chinese} 的票。"
            ),
            _ => said!(
                "It has its own vote and those of {voters}.",
                "它得到了自己和 {chinese} 的票。"
            ),
        };
        let subject: Vec<String> =
            led.voters.iter().chain([&leader]).map(|it| format!("S{}", it + 1)).collect();
        self.say(
            &said!("S{id} wins term {term}.", "S{id} 赢得任期 {term}。").and(&support),
            &subject,
        );
    }

    /// Each entry needs a client of its own, because none gets a reply.
    fn append(&mut self, leader: usize, log: &[u64]) {
        if self.logs[leader].len() == log.len() {
            return;
        }
        for _ in self.logs[leader].len()..log.len() {
            self.clients += 1;
            let (id, client) = (leader + 1, self.clients);
            self.act(&[format!("cut {id} c{client}"), format!("c{client} put x {client} @{id}")]);
        }
        self.logs[leader] = log.to_vec();
        self.steps.push(json!({ "when": self.holds(leader), "do": self.apart() }));
    }

    fn play(&mut self, led: &LedTerm) {
        let (leader, id, before) = (led.leader, led.leader + 1, self.logs[led.leader].len());
        self.elect(led);
        let elected = self.logs[leader].len();
        self.append(leader, &led.logs[leader]);
        let (mut told, mut subject) = (Said(String::new(), String::new()), Vec::new());
        let (first, last) = (self.index(before + 1), self.index(led.logs[leader].len()));
        if elected < led.logs[leader].len() {
            told = if first == last {
                said!("S{id} appends entry {last}.", "S{id} 追加条目 {last}。")
            } else {
                said!(
                    "S{id} appends entries {first} to {last}.",
                    "S{id} 追加条目 {first} 到 {last}。"
                )
            };
            subject.push(format!("S{id}:{last}"));
        }
        for (follower, log) in led.logs.iter().enumerate() {
            if *log == self.logs[follower] {
                continue;
            }
            self.logs[follower].clone_from(log);
            (self.terms[follower], self.leads[follower]) = (led.term, false);
            self.rounds += 2 * led.logs[leader].len() as u64;
            let (other, index) = (follower + 1, self.index(log.len()));
            self.act(&link(leader, follower));
            // The response may still arrive.
            self.steps
                .push(json!({ "when": self.holds(follower), "do": format!("cut {id} {other}") }));
            self.act(&self.apart());
            told = told.and(&said!(
                "S{other} gets the log of S{id} up to index {index}.",
                "S{other} 收到 S{id} 的日志，直到索引 {index}。"
            ));
            subject.push(format!("S{other}:{index}"));
        }
        if led.committed > 0 {
            let index = self.index(led.committed);
            told = told.and(&said!("Entry {index} is committed.", "条目 {index} 已提交。"));
        }
        if !subject.is_empty() {
            self.say(&told, &subject);
        }
    }

    fn finish(self, title: &Said, expected: &[Value], is_stepwise: bool) -> Value {
        let until = 3 * PAUSE * self.steps.len() as u64 + PAUSE * self.rounds;
        let mut file = json!({
            "format": 1,
            "revision": Revision::LATEST.number(),
            "title": title.json(),
            "servers": self.logs.len(),
            "clients": self.clients,
            "config": { "election_timeout": [PATIENCE, PATIENCE] },
            "clerk": { "retry_after": PATIENCE },
            "steps": self.steps,
            "expect": expected.iter().map(|that| json!({ "end": that })).collect::<Vec<_>>(),
            "until": until.min(PATIENCE - 1),
        });
        if is_stepwise {
            file["config"]["batch_max"] = 1.into();
            file["config"]["in_flight_max"] = 1.into();
        }
        if !self.has_no_op {
            file["bugs"] = json!(["no-noop"]);
        }
        if self.base > 0 {
            file["first_index"] = (self.base + 1).into();
        }
        file
    }
}

fn link(one: usize, other: usize) -> [String; 2] {
    let (one, other) = (one + 1, other + 1);
    [format!("mend {one} {other}"), format!("mend {other} {one}")]
}

impl Story {
    /// The run that [`Logs::can_arise`] has found for these logs. None if it is too long to be played.
    pub fn to_arise(&self, given: &Logs) -> Option<Value> {
        let terms = self
            .terms
            .iter()
            .map(|led| led.term)
            .chain(given.servers.iter().filter_map(|log| log.term));
        if terms.max() > Some(TERMS_MAX) {
            return None;
        }
        // The snapshot before the first index has term 1.
        let base =
            if self.terms.first().is_some_and(|first| first.term == 1) { 0 } else { given.base };
        let (count, first) = (given.servers.len(), given.base + 1);
        let mut opening = said!(
            "How can these logs arise? All {count} servers begin with empty logs.",
            "这些日志是怎样产生的？{count} 台服务器都从空日志开始。"
        );
        opening = opening.and(&renamed(given));
        if base < given.base {
            opening = opening.and(&said!(
                "Index 1 stands for index {first}.",
                "这里的索引 1 代表索引 {first}。"
            ));
        }
        let mut writer =
            Writer::new(self, base, u64::from(base > 0), !self.has_silent_leader(), opening);
        let leaders = (0..count).filter(|&server| given.servers[server].is_leader);
        writer.last_leaders = leaders.map(|server| self.last_term_of(server)).collect();
        for led in &self.terms {
            writer.play(led);
        }

        let (mut lines, mut expected) = (Vec::new(), Vec::new());
        let has_leaders = given.servers.iter().any(|log| log.is_leader);
        for (server, log) in given.servers.iter().enumerate() {
            expected.extend((base == 0 || !log.terms.is_empty()).then(|| writer.holds(server)));
            if log.is_leader {
                expected.push(json!({ "leader": server + 1, "term": writer.terms[server] }));
            } else if let Some(term) = log.term.filter(|term| *term > writer.terms[server]) {
                lines.extend(writer.lines_to_reach(server, term));
            } else if has_leaders {
                lines.extend(writer.lines_to_step_down(server));
            }
        }
        writer.act(&lines);
        writer.say(&said!("These are the given logs.", "这就是给定的日志。"), &[]);
        let title = said!("How these logs can arise", "这些日志如何产生");
        (writer.clients <= CLIENTS_MAX).then(|| writer.finish(&title, &expected, true))
    }

    /// One of the two runs of open entries. It begins with the moment's logs, and all servers as followers.
    pub fn to_decide(&self, moment: &Moment, entries: &Entries) -> Option<Value> {
        let (last, earlier) = self.terms.split_last()?;
        let Entries { first: index, term, .. } = *entries;
        let base = moment.logs.base;
        let is_kept =
            last.logs[last.leader].get(usize::try_from(index - base - 1).ok()?) == Some(&term);
        let title = if is_kept {
            said!(
                "How entry {index} of term {term} can be committed",
                "任期 {term} 的条目 {index} 如何被提交"
            )
        } else {
            said!(
                "How entry {index} of term {term} can be removed",
                "任期 {term} 的条目 {index} 如何被删除"
            )
        };
        let opening = match moment.beginnings().iter().position(|logs| *logs == self.first_logs)? {
            0 => said!(
                "All servers restart with these logs. No message is on its way.",
                "所有服务器带着这些日志重启。没有消息在途中。"
            ),
            1 => said!(
                "Each leader appends one more entry. Then all servers restart.",
                "每个领导者再追加一个条目。然后所有服务器重启。"
            ),
            _ => said!(
                "All servers crash, and restart with the logs on their disks.",
                "所有服务器崩溃，然后带着磁盘上的日志重启。"
            ),
        };
        let first_term = self.terms[0].term - 1;
        let has_no_op = !earlier.iter().any(LedTerm::is_silent);
        let mut writer =
            Writer::new(self, base, first_term, has_no_op, opening.and(&renamed(&moment.logs)));
        for led in earlier {
            writer.play(led);
        }
        writer.elect(last);
        let log = [&last.logs[last.leader][..], &[last.term]].concat();
        writer.append(last.leader, &log);
        writer.act(&["heal".to_owned()]);
        writer.rounds += 2 * log.len() as u64;
        let (id, count, end) = (last.leader + 1, writer.logs.len(), writer.index(log.len()));
        let committed = json!({ "committed": end, "on": count });
        writer.steps.push(json!({ "when": committed, "do": "heal" }));
        let held = json!({ "held": index, "term": term, "on": if is_kept { count } else { 1 } });
        let (outcome, expected) = if is_kept {
            let text = said!(
                "Entry {index} of term {term} is committed.",
                "任期 {term} 的条目 {index} 已提交。"
            );
            (text, held)
        } else {
            let text = said!(
                "No log has entry {index} of term {term} now.",
                "现在没有哪份日志含有任期 {term} 的条目 {index}。"
            );
            (text, json!({ "not": held }))
        };
        let reason = said!(
            "S{id} has copied its log to all servers, and has committed entry {end} of its own term.",
            "S{id} 把自己的日志复制给了所有服务器，并提交了自己任期的条目 {end}。"
        );
        writer.say(&outcome.and(&reason), &[]);
        let mut file = writer.finish(&title, &[committed, expected], !earlier.is_empty());
        for (id, log) in (1..).zip(&self.first_logs) {
            file["logs"][format!("S{id}")] = json!({ "entries": log, "term": first_term });
        }
        Some(file)
    }
}
