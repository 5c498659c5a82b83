//! Takes the lines that a program has printed out of the JSON of `go test -json` and of Docker.

use super::marks::starts;
use serde_json::Value;

/// Unwraps one line after the other.
#[derive(Debug, Default)]
pub(crate) struct Unwrapper {
    /// The beginning of a printed line whose end has not arrived yet. Go divides long ones.
    partial: String,
    /// Whether any event had output. Without it, the results must come from the other events.
    has_output: bool,
}

impl Unwrapper {
    /// The printed line that ends in this one, empty if none does; none if this line is no event.
    pub(crate) fn line(&mut self, line: &str) -> Option<String> {
        // The lines of a trace are most of what is read, so they are not searched.
        if starts(line, &["{\"t\":", "{\"e\":"])
            || !line.starts_with("{\"log\":") && !line.contains("\"Action\":")
        {
            return None;
        }
        let at = line.find("{\"")?;
        let event: Value = serde_json::from_str(&line[at..]).ok()?;
        let text = |name: &str| event.get(name).and_then(Value::as_str);
        let output = match text("Action") {
            Some(_) => text("Output"),
            None => Some(text("log").filter(|_| text("stream").is_some())?),
        };
        let Some(output) = output else {
            let told = text("Action").filter(|_| !self.has_output);
            return Some(told.map_or_default(|action| told_by(action, text("Test"))));
        };
        self.has_output = true;
        if self.partial.is_empty() {
            self.partial.push_str(&line[..at]);
        }
        self.partial.push_str(output);
        Some(if output.ends_with('\n') { self.rest() } else { String::new() })
    }

    /// Takes the text that is left.
    pub(crate) fn rest(&mut self) -> String {
        std::mem::take(&mut self.partial).trim_end().replace(['\n', '\r'], " ")
    }
}

/// The line that Go prints beside an event.
fn told_by(action: &str, test: Option<&str>) -> String {
    match (action, test) {
        ("pass" | "fail" | "skip", Some(test)) => format!("--- {}: {test}", action.to_uppercase()),
        ("fail", None) => "FAIL".to_owned(),
        _ => String::new(),
    }
}
