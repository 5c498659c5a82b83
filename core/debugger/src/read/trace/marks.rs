//! Reads the lines that a hunt adds. A field of another type counts as missing, because any program
//! may write a `say` line.

use super::object::Object;
use super::situations::SITUATIONS;
use crate::finding::catalogue::{Kind, complaint, hunted};
use crate::run::mark::{Event, FindingLine, Layer, Mark, Summary};
use crate::statement::Statement;
use kvraft_engine::sentence::{Fact, Word};
use kvraft_sim::course::failure;

pub(super) fn read(kind: &str, line: &Object<'_>) -> Option<Mark> {
    if kind == "decision" {
        return Some(Mark::Event(Event { decision: number(line, "n"), ..event(line) }));
    }
    if kind != "say" {
        None
    } else if let Some(code) = text(line, "finding") {
        Some(Mark::Found(reported(code, line)))
    } else if let Some(decision) = number(line, "ends") {
        Some(Mark::Ends(decision))
    } else if line.get(&["step"]).is_some() {
        Some(Mark::Event(Event { wrong: beneath_service(line), ..event(line) }))
    } else {
        summary(line).map(Mark::Summary)
    }
}

impl Event {
    /// The event with the fields of this object.
    pub(crate) fn read(json: &str) -> Self {
        event(&Object::parse(json).unwrap_or_default())
    }
}

/// A sentence with the facts in an object; none if one is missing.
pub(crate) fn statement(word: &'static Word, facts: &Object<'_>) -> Option<Statement> {
    Statement::filled(word, |name| Some(Fact::name(&facts.get(&[name])?.printed())))
}

/// The sentence that a line has in its `code` and `facts`.
pub(super) fn coded(line: &Object<'_>) -> Option<Statement> {
    let code = text(line, "code")?;
    let mut words = hunted::WORDS.iter().chain(complaint::WORDS).chain(failure::TEXTS);
    let facts = line.get(&["facts"]).and_then(|facts| facts.object().ok()).unwrap_or_default();
    statement(words.find(|word| word.code == code)?, &facts)
}

fn text(line: &Object<'_>, name: &str) -> Option<String> {
    Some(line.get(&[name])?.text().ok()?.into_owned())
}

fn number(line: &Object<'_>, name: &str) -> Option<u64> {
    line.get(&[name])?.id().ok()
}

fn truth(line: &Object<'_>, name: &str) -> Option<bool> {
    line.get(&[name])?.truth().ok()
}

fn reported(code: String, line: &Object<'_>) -> FindingLine {
    let kind = Kind::of_hunt(&code);
    let layers =
        [("service", Layer::Service), ("controller", Layer::Controller), ("raft", Layer::Raft)];
    let facts = line.get(&["facts"]).and_then(|facts| facts.object().ok()).unwrap_or_default();
    let fact = |name| Some(facts.get(&[name])?.printed().into_owned());
    // A client is written as `C3`, and a controller as `K3`.
    let caller = fact("client").or_else(|| fact("controller"));
    FindingLine {
        code,
        index: fact("index").and_then(|index| index.parse().ok()),
        term: fact("term").and_then(|term| term.parse().ok()),
        caller: caller.and_then(|name| name.trim_start_matches(['C', 'K']).parse().ok()),
        is_damage: truth(line, "damage").unwrap_or(kind.is_damage()),
        at: text(line, "at").filter(|at| !at.is_empty()),
        layer: line.get(&["layer"]).and_then(|layer| layer.one_of(&layers).ok()),
        headline: coded(line)
            .unwrap_or_else(|| Statement::quoting(&text(line, "text").unwrap_or_default())),
    }
}

/// The step `raft` has the sentence of a finding, but not its kind.
fn beneath_service(line: &Object<'_>) -> Option<Box<FindingLine>> {
    let code = text(line, "code").filter(|_| text(line, "step").is_some_and(|it| it == "raft"))?;
    let kind = hunted::KINDS.iter().find(|kind| kind.words.iter().any(|word| word.code == code))?;
    Some(reported(kind.code.to_owned(), line).into())
}

pub(super) fn texts(line: &Object<'_>, name: &str) -> Option<Vec<String>> {
    line.get(&[name])?.list(|one| Ok(one.printed().into_owned())).ok()
}

fn summary(line: &Object<'_>) -> Option<Summary> {
    let texts = |name| texts(line, name);
    let (reached, missed) = (texts("reached")?, texts("missed").unwrap_or_default());
    let coded = |situations: &[String], name| -> Vec<(String, String)> {
        if let Some(codes) = texts(name) {
            return situations.iter().cloned().zip(codes).collect();
        }
        let known = SITUATIONS.iter().filter(|(_, text)| situations.iter().any(|it| it == text));
        known.map(|&(code, text)| (text.to_owned(), code.to_owned())).collect()
    };
    Some(Summary {
        codes: [coded(&reached, "reachedcodes"), coded(&missed, "missedcodes")].concat(),
        reached,
        missed,
        written: texts("written").unwrap_or_default(),
        unwritten: texts("unwritten").unwrap_or_default(),
        requests: number(line, "requests").unwrap_or(0),
        given_up: text(line, "givenup"),
        wrong_steps: Vec::new(),
    })
}

fn event(line: &Object<'_>) -> Event {
    let server = |name| number(line, name).map(|server| format!("S{server}"));
    let client = number(line, "client").map(|client| format!("C{client}"));
    let controller = number(line, "controller").map(|number| format!("K{number}"));
    let group = number(line, "group").map(|id| format!("G{id}"));
    let side = line.read(&["side"], |side| side.list(|one| Ok(format!("S{}", one.id()?))));
    let side = side.ok().flatten().filter(|side| !side.is_empty());
    let names = [
        ("server", server("s")),
        ("from", server("s").or(client).or(controller.clone())),
        ("controller", controller),
        ("group", group),
        ("does", text(line, "does")),
        ("to", server("to")),
        ("side", side.map(|side| side.join(", "))),
        ("rpc", text(line, "rpc").map(|rpc| rpc_name(&rpc).to_owned())),
        (
            "command",
            line.get(&["name"])
                .or(line.get(&["command"]))
                .map(|command| command.printed().into_owned()),
        ),
        ("at", text(line, "at")),
    ];
    let names = names.into_iter().filter_map(|(name, fact)| Some((name, Fact::Name(fact?))));
    let numbers = ["term", "index", "ms", "every", "count", "bytes"].into_iter();
    let numbers = numbers.filter_map(|name| Some((name, Fact::Number(number(line, name)?))));
    Event {
        name: text(line, "what").or_else(|| text(line, "step")).unwrap_or_default(),
        decision: None,
        is_response: truth(line, "reply") == Some(true),
        facts: names.chain(numbers).collect(),
        text: text(line, "text"),
        wrong: None,
    }
}

/// The paper's name of a request, or else that of its handler.
pub(crate) fn rpc_name(rpc: &str) -> &str {
    match rpc {
        "vote" => "RequestVote",
        "prevote" => "PreVote",
        "append" => "AppendEntries",
        "snapshot" => "InstallSnapshot",
        _ => rpc.rsplit('.').next().unwrap_or(rpc),
    }
}
