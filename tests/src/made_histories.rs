//! Histories with known verdicts, in the formats of Jepsen's console and of Porcupine's tests.
//!
//! Each operation takes effect at one moment between its call and its return, so the history is
//! linearizable. A spoiled one ends with two writes and a read of the first, so it is not.

use kvraft_core::rng::Rng;

/// The kinds of histories.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// One register with five values, read, write and Cas, and calls that time out.
    Register,
    /// A store with two keys, Get, Put and Append, in which a missing key reads as "".
    Store,
}

/// An operation: its name, its key, the value of its call, and how it ends.
struct Operation {
    name: &'static str,
    key: usize,
    values: [String; 2],
    /// The type and the value of its return, after it has taken effect.
    end: Option<(&'static str, String)>,
}

/// A history of five clients.
pub fn history(kind: Kind, seed: u64, is_spoiled: bool) -> String {
    let mut rng = Rng::new(seed);
    let (mut held, mut lines) = ([String::new(), String::new()], Vec::new());
    let mut clients: Vec<(u64, Option<Operation>)> = (0..5).map(|id| (id, None)).collect();
    let mut event = |process: u64, event: &str, name: &str, key: usize, value: &str| {
        lines.push(match kind {
            Kind::Register => {
                let value = if value.is_empty() { "nil" } else { value };
                format!("INFO  jepsen.util - {process}\t:{event}\t:{name}\t{value}\n")
            }
            Kind::Store => format!(
                "{{:process {process}, :type :{event}, :f :{name}, :key \"k{key}\", :value \"{value}\"}}\n"
            ),
        });
    };
    for step in 0..300 {
        let (process, open) = &mut clients[usize::from(rng.below(5).to_le_bytes()[0])];
        match open.take() {
            None => {
                let operation = Operation::any(kind, &mut rng, step);
                event(*process, "invoke", operation.name, operation.key, &operation.input());
                *open = Some(operation);
            }
            Some(operation) if kind == Kind::Register && rng.chance(30) => {
                event(*process, "info", operation.name, operation.key, ":timed-out");
                *process += 5;
            }
            Some(Operation { name, key, end: Some((end, value)), .. }) => {
                event(*process, end, name, key, &value);
            }
            Some(mut operation) => {
                operation.end = Some(operation.apply(&mut held[operation.key]));
                *open = Some(operation);
            }
        }
    }
    if is_spoiled {
        let [write, read] = if kind == Kind::Register { ["write", "read"] } else { ["put", "get"] };
        for (name, input, output) in [(write, "8", "8"), (write, "9", "9"), (read, "", "8")] {
            event(1000, "invoke", name, 0, input);
            event(1000, "ok", name, 0, output);
        }
    }
    lines.concat()
}

impl Operation {
    fn any(kind: Kind, rng: &mut Rng, step: u32) -> Self {
        let (names, key, values) = match kind {
            Kind::Register => {
                (["read", "write", "cas"], 0, [(); 2].map(|()| rng.below(5).to_string()))
            }
            Kind::Store => (
                ["get", "put", "append"],
                rng.chance(500).into(),
                [format!("({step})"), String::new()],
            ),
        };
        Self { name: names[usize::from(rng.below(3).to_le_bytes()[0])], key, values, end: None }
    }

    fn input(&self) -> String {
        match self.name {
            "read" | "get" => String::new(),
            "cas" => format!("[{} {}]", self.values[1], self.values[0]),
            _ => self.values[0].clone(),
        }
    }

    fn apply(&self, held: &mut String) -> (&'static str, String) {
        let [new, expected] = &self.values;
        match self.name {
            "read" | "get" => return ("ok", held.clone()),
            "cas" if held != expected => return ("fail", self.input()),
            "append" => held.push_str(new),
            _ => held.clone_from(new),
        }
        ("ok", self.input())
    }
}
