//! Make this the `src/main.rs` of `cargo new raft`, then: `cargo add serde_json && cargo build`
//! Run it: `kvraft-lab test --test Hello -- target/debug/raft`
use serde_json::{Value, json};

/// One life of a server. Keep all variables here: a crash must clear them.
#[derive(Default)]
struct Raft {
    me: u64,
    servers: u64,
    term: u64,
    vote: Option<u64>,
    role: &'static str,
}

impl Raft {
    fn step(&mut self, line: &Value) -> Value {
        let number = |path| line.pointer(path).and_then(Value::as_u64).unwrap_or(0);
        let has = |name| line.get(name).is_some();
        let mut out = json!({ "line": line["line"] });
        if has("init") {
            let (me, servers) = (number("/init/me"), number("/init/servers"));
            let (term, vote) = (number("/init/saved/term"), line["init"]["saved"]["vote"].as_u64());
            *self = Self { me, servers, term, vote, role: "follower" };
        }
        let heard = number("/message/term").max(number("/response/term"));
        if heard > self.term {
            (self.term, self.vote, self.role) = (heard, None, "follower");
        }
        if has("init") || has("timer") {
            out["timer"] = json!(300 + number("/random") % 300);
        }
        if has("timer") {
            (self.term, self.vote, self.role) = (self.term + 1, Some(self.me), "candidate");
            let ask = |to| json!({ "to": to, "kind": "vote", "term": self.term, "lastLogIndex": 0, "lastLogTerm": 0 });
            out["send"] = (0..self.servers).filter(|&to| to != self.me).map(ask).collect();
        } else if has("message") {
            // Your part: handle each kind as in Figure 2. This refuses everything.
            out["response"] = json!({ "term": self.term, "voteGranted": false, "success": false });
        } else if has("response") {
            // Your part: count the votes. line["sent"] is your request.
            out["say"] = json!(format!("a response from S{}", line["from"]));
        }
        // Your part: a leader appends line["start"] to its log, and sets out["index"].
        out["save"] = json!({ "term": self.term, "vote": self.vote });
        out["state"] = json!({ "role": self.role, "term": self.term, "vote": self.vote });
        out
    }
}

fn main() -> std::io::Result<()> {
    let mut raft = Raft::default();
    for text in std::io::stdin().lines() {
        println!("{}", raft.step(&serde_json::from_str(&text?)?));
    }
    Ok(())
}
