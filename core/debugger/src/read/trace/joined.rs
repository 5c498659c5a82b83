//! Makes one trace of the traces of single servers.
//!
//! The runs of the files are [`Strand`]s. Those that belong to one run of the cluster are merged by
//! time, but a message arrives only after it was sent. Each line says in `of` where it comes from.

use super::object::Object;
use super::strands::{self, Line, Strand};
use super::weave::{self, Weave};
use std::fmt::Write;

/// Members of a `run` line that do not hold for the joined run.
const DROPPED: [&str; 7] =
    ["unit", "messages", "clocks", "calls", "opens", "excerpts", "explained"];

/// The traces, each with its name, as one. Each has been read without an error.
pub(crate) fn join(traces: &[(&str, &str)]) -> String {
    let mut joined = String::new();
    for strands in strands::runs(traces) {
        header(&strands, &mut joined);
        let Weave { order, unclear } = weave::weave(&strands);
        // No line of a server is judged after the result, and a failure counts first.
        let mut results = Vec::new();
        for (time, strand, line) in order {
            let Ok(object) = Object::parse(line.text) else {
                let _ = writeln!(joined, "{}", line.text);
                continue;
            };
            let is_unclear = line.message.is_some_and(|(id, _)| unclear.contains(&id));
            let text = rewritten((line, &object), time, (strand, strands.len()), is_unclear);
            if object.kind().is_some_and(|kind| kind == "test") {
                results.push((object.get(&["ok"]).map(|ok| ok.json), text));
            } else {
                joined += &text;
            }
        }
        joined
            .extend(results.into_iter().min_by_key(|(ok, _)| *ok != Some("false")).map(|it| it.1));
    }
    joined
}

/// The file of a joined line, and its number there.
pub(crate) fn place_of(line: &str) -> Option<(String, u32)> {
    let place = Object::parse(line).ok()?.text(&["of"]).ok()?;
    let (file, number) = place.rsplit_once(':')?;
    Some((file.to_owned(), number.parse().ok()?))
}

fn header(strands: &[Strand<'_>], joined: &mut String) {
    let headers = strands.iter().filter_map(|strand| Object::parse(strand.header?).ok());
    let headers: Vec<_> = headers.collect();
    let size = |header: &Object<'_>| {
        ["servers", "first"].map(|name| header.get(&[name]).map(|it| it.json.to_owned()))
    };
    let has_size = headers.len() == strands.iter().filter(|strand| strand.servers != 0).count()
        && headers.iter().all(|header| size(header) == size(&headers[0]));
    joined.push_str(r#"{"e":"run","unit":"us""#);
    if strands.len() > 1 {
        joined.push_str(r#","clocks":"several""#);
    }
    if strands.iter().filter(|strand| strand.has_calls).count() > 1 {
        joined.push_str(r#","calls":"apart""#);
    }
    for member in headers.first().into_iter().flat_map(Object::members) {
        let is_kept = match member.name {
            "e" | "t" | "unit" => false,
            "servers" | "first" => has_size,
            name => strands.len() == 1 || !DROPPED.contains(&name),
        };
        if is_kept {
            let _ = write!(joined, ",\"{}\":{}", member.name, member.json);
        }
    }
    joined.push_str("}\n");
}

/// A line with its times in microseconds, and with numbers of paths that no other strand has. A
/// line about a message whose number is not unique becomes text.
fn rewritten(
    (line, object): (&Line<'_>, &Object<'_>),
    time: Option<u64>,
    (strand, strands): (usize, usize),
    is_unclear: bool,
) -> String {
    let kind = object.kind().unwrap_or_default();
    let mut text = time.map_or("{".to_owned(), |time| format!("{{\"t\":{time},"));
    for member in object.members() {
        let number = match member.name {
            "t" | "of" => continue,
            "e" if is_unclear => {
                text += "\"e\":\"say\",";
                continue;
            }
            "call" | "return" if kind == "call" => member.scaled(line.unit).ok(),
            "path" | "n" if member.name == "path" || kind == "path" => {
                member.count().ok().map(|n| u64::from(n) * strands as u64 + strand as u64)
            }
            _ => None,
        };
        let value = number.map_or(member.json.to_owned(), |number| number.to_string());
        let _ = write!(text, "\"{}\":{value},", member.name);
    }
    let place = serde_json::Value::from(format!("{}:{}", line.file, line.number));
    format!("{text}\"of\":{place}}}\n")
}
