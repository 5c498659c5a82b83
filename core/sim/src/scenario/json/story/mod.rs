//! Stories: scenarios in the console's own lines, as a block in course notes has them.
//!
//! ```text
//! servers: 3
//! put sky rain
//! > All three servers have sky = rain.
//! ```
//!
//! A story becomes a scenario file whose steps are `settled`. People store stories, so the defaults here
//! never change.

mod line;

mod settings;

use super::check::{join, numbered};
use super::error::{FormatError, Problem};
use super::read::{self, BYTES_MAX, contradiction};
use crate::console;
use crate::sim::{Action, Address};
use crate::sniff::IS_PAGE_MODULE;
use kvraft_engine::sentence::{Word, listed};
use kvraft_engine::types::NodeId;
use line::{Line, first_word, kind, lines, time};
use serde_json::{Value, json};
use settings::words;

const REVISION: u64 = 3;
/// That of a block which has only logs.
const REVISION_OF_LOGS: u64 = 2;
/// Much longer than a line needs, so that a server which is cut off for a few lines starts no election.
const ELECTION_TIMEOUT: [u64; 2] = [1000, 2000];
/// In a story with `timeout`, the author chooses the candidates. Only a call waits for these timers.
const LONG_TIMEOUT: [u64; 2] = [7000, 9000];
const CLIENTS: u32 = 2;

listed!(
    pub(super) const WORDS: &[&Word];

    const SETTING_TWICE: &Word = &Word::new("setting-twice", "An earlier line has this setting.");
    const NO_TIME: &Word = &Word::new("no-time", "Expected a time, as in `wait 500` or `at 2s`.");
    const NO_SLIDE: &Word =
        &Word::new("no-slide", "This line belongs directly below a slide, which begins with `>`.");
    const EMPTY_SLIDE: &Word = &Word::new("empty-slide", "A slide needs a caption after `>`.");
    const NO_LEADER: &Word =
        &Word::new("no-first-leader", "Expected a server such as `S2`, or `none`.");
    const NO_NAME: &Word = &Word::new("no-typed-name", "No server in the logs has this name.");
    const LATE_ROW: &Word = &Word::new("late-row", "Logs belong above the first action.");
);

/// Whether most lines are those of a story, and one of them acts or is a slide. Quoted mail is none.
pub(crate) fn is_story(text: &str) -> bool {
    let (mut known, mut unknown, mut actions, mut slides) = (0, 0, 0, 0);
    for line in lines(text).take(200) {
        match kind(line) {
            Line::Blank => {}
            Line::Slide(_) => slides += 1,
            Line::Action => actions += 1,
            Line::Setting(name, _) if settings::is_known(&name) => known += 1,
            Line::Wait(_) | Line::At(_) | Line::Show(_) | Line::Look(_) | Line::Label(_) => {
                known += 1;
            }
            Line::Row if line.starts_with(['S', 's']) && line.len() < 80 => known += 1,
            Line::Row | Line::Setting(..) | Line::Other => unknown += 1,
        }
    }
    actions + slides > 0 && actions + known > unknown
}

/// The scenario file of a story. The path of an error is its line, such as `line 3`.
pub fn story_file(text: &str) -> Result<String, FormatError> {
    let setup = story_setup(text)?.map(|file| read::parse(&file)).transpose()?;
    let file = setup.as_ref().map(read::expanded).transpose()?.flatten().unwrap_or_default();
    let count = file["logs"].as_object().map_or(0, serde_json::Map::len);
    let usual: Vec<String> = (1..=count).map(|id| format!("S{id}")).collect();
    let name = |id: &String| file["logs"][id]["name"].as_str().unwrap_or(id).to_owned();
    let mut names: Vec<String> = usual.iter().map(name).collect();
    if names == usual {
        names.clear();
    }
    story_with_names(text, &names, "")
}

/// A file with the settings and the typed logs of a story. None if it has no logs.
#[doc(hidden)]
pub fn story_setup(text: &str) -> Result<Option<String>, FormatError> {
    let story = Story::read(text, &[], |line| matches!(line, Line::Setting(..) | Line::Row))?;
    let file = story.setup()?;
    if !file["logs"].is_string() {
        return Ok(None);
    }
    read::checked(&file).map_err(|error| story.placed(error))?;
    Ok(Some(file.to_string()))
}

/// [`story_file`] for the page, where another module reads the `names` from that setup, and has `completed` it.
#[doc(hidden)]
pub fn story_with_names(
    text: &str,
    names: &[String],
    completed: &str,
) -> Result<String, FormatError> {
    let mut story = Story::read(text, names, |_| true)?;
    let file = story.file()?;
    let mut whole = file.clone();
    let setup = read::parse(completed).unwrap_or_default();
    for key in ["logs", "servers"] {
        if let Some(value) = setup.get(key) {
            whole[key] = value.clone();
        }
    }
    let checked = if IS_PAGE_MODULE && whole["logs"].is_string() {
        read::checked(&file).map(drop)
    } else {
        read::played(&whole).and_then(|(_, impossible)| impossible.map_or(Ok(()), Err))
    };
    checked.map(|()| file.to_string()).map_err(|error| story.placed(error))
}

fn in_line(error: FormatError, number: usize) -> FormatError {
    FormatError { path: format!("line {number}"), ..error }
}

/// The parts of a file, with the numbers of their lines.
#[derive(Default)]
struct Story<'a> {
    /// The servers' own names, from the typed logs.
    names: &'a [String],
    /// The line that is being read.
    number: usize,
    settings: Vec<(usize, String, &'a str)>,
    /// The typed logs, in their own lines.
    rows: Vec<&'a str>,
    steps: Vec<(usize, Value)>,
    /// The keys that say when the next step is taken, if it does not wait for an effect.
    timing: Option<Value>,
    /// Places below a slide, such as `line 7.show.panel`.
    places: Vec<(usize, String)>,
    /// Whether the first action is `timeout`; none before it.
    begins_with_timeout: Option<bool>,
    has_timeout: bool,
    /// Whether an action concerns what only the ring shows.
    needs_ring: bool,
    clients: u32,
}

impl<'a> Story<'a> {
    /// Reads the lines that are `wanted`.
    fn read(
        text: &'a str,
        names: &'a [String],
        wanted: fn(&Line) -> bool,
    ) -> Result<Self, FormatError> {
        if text.len() > BYTES_MAX {
            let problem = Problem::TooLong { bytes: text.len(), max: BYTES_MAX };
            return Err(FormatError::new("", problem));
        }
        let mut story = Self { names, ..Self::default() };
        for (number, line) in (1..).zip(lines(text)).filter(|(_, line)| wanted(&kind(line))) {
            story.number = number;
            story.take(line).map_err(|error| in_line(error, number))?;
        }
        Ok(story)
    }

    fn take(&mut self, line: &'a str) -> Result<(), FormatError> {
        let wrong = |word| Err(contradiction("", word));
        match kind(line) {
            Line::Blank => {}
            Line::Setting(name, _) if self.setting(&name).is_some() => return wrong(SETTING_TWICE),
            Line::Setting(name, value) => self.settings.push((self.number, name, value)),
            Line::Row if self.begins_with_timeout.is_some() => return wrong(LATE_ROW),
            Line::Row => {
                self.rows.resize(self.number - 1, "");
                self.rows.push(line);
            }
            Line::Slide("") => return wrong(EMPTY_SLIDE),
            Line::Slide(caption) => {
                self.push(json!({ "say": words(caption), "show": { "wait": 0 } }));
            }
            Line::Action | Line::Other => {
                let all = console::split_at_clients(line).unwrap_or_else(|| vec![line.to_owned()]);
                for (at, line) in all.into_iter().enumerate() {
                    if at > 0 {
                        self.take_time(json!({ "wait": 0 }));
                    }
                    self.act(line).map_err(|error| FormatError::new("", Problem::Line(error)))?;
                }
            }
            Line::Wait(rest) => {
                let Some((ticks, "")) = time(rest) else { return wrong(NO_TIME) };
                self.take_time(json!({ "wait": ticks }));
            }
            Line::At(rest) => return self.take_at(rest),
            Line::Show(rest) if rest.starts_with('{') => {
                let keys = read::parse(rest)?;
                for (key, value) in keys.as_object().into_iter().flatten() {
                    *self.shown(key)? = value.clone();
                }
            }
            Line::Show(rest) => *self.shown("panel")? = rest.split_whitespace().collect(),
            Line::Look(rest) => {
                let things = rest.split_whitespace().map(|word| self.thing(word));
                *self.shown("subject")? = Value::Array(things.collect::<Result<_, _>>()?);
            }
            Line::Label(rest) => {
                let (on, say) = first_word(rest);
                let (on, labels) = (self.thing(on)?, self.shown("labels")?);
                let mut all = labels.as_array().cloned().unwrap_or_default();
                all.push(json!({ "on": on, "say": words(say) }));
                let place = format!("labels[{}]", all.len() - 1);
                *labels = all.into();
                self.note_shown(&place);
            }
        }
        Ok(())
    }

    /// Reads what follows `at`, such as `500`, `500: crash 1` or `500 after 2: crash 1`.
    fn take_at(&mut self, text: &'a str) -> Result<(), FormatError> {
        let no_time = || contradiction("", NO_TIME);
        let (tick, mut rest) = time(text).ok_or_else(no_time)?;
        let mut timing = json!({ "at": tick });
        if let Some(place) = rest.strip_prefix("after ") {
            let (count, behind) = time(place).ok_or_else(no_time)?;
            (timing["after"], rest) = (count.into(), behind);
        }
        self.take_time(timing);
        let rest = rest.trim_start_matches([':', '：']).trim_start();
        if matches!(kind(rest), Line::At(_) | Line::Row) { Err(no_time()) } else { self.take(rest) }
    }

    fn take_time(&mut self, timing: Value) {
        if self.timing.is_some() {
            self.push(json!({}));
        }
        self.timing = Some(timing);
    }

    fn push(&mut self, mut step: Value) {
        let timing = self.timing.take().unwrap_or_else(|| json!({ "settled": true }));
        for (key, value) in timing.as_object().into_iter().flatten() {
            step[key] = value.clone();
        }
        self.steps.push((self.number, step));
    }

    /// A server, its entries or a client as a file names them: `S0:2` becomes `S1:2`.
    fn thing(&self, word: &str) -> Result<Value, FormatError> {
        let (name, entries) = word.split_at(word.find(':').unwrap_or(word.len()));
        match console::server_called(name, self.names) {
            Some(server) => Ok(format!("{server}{entries}").into()),
            None if self.names.is_empty() || name.starts_with(['C', 'c']) => Ok(word.into()),
            None => Err(contradiction("", NO_NAME)),
        }
    }

    fn act(&mut self, mut line: String) -> Result<(), console::ParseError> {
        use Action::{Bridge, Cut, Isolate, OneWay, Partition, Timeout};
        if !self.names.is_empty() {
            line = console::with_ids(&line, self.names)?;
        }
        let action = &console::parse(&line, Some(NodeId(1)))?;
        self.begins_with_timeout.get_or_insert(matches!(action, Timeout(_)));
        self.has_timeout |= matches!(action, Timeout(_));
        self.needs_ring |= matches!(
            action,
            Partition(_)
                | Bridge(_)
                | OneWay { .. }
                | Isolate(_)
                | Timeout(_)
                | Cut(Address::Server(_), Address::Server(_))
        );
        if let Action::Submit { client, .. } | Action::Reach { client: Some(client), .. } = action {
            self.clients = self.clients.max(client.0);
        }
        self.push(json!({ "do": line }));
        Ok(())
    }

    /// A key of the last slide's `show`.
    fn shown(&mut self, key: &str) -> Result<&mut Value, FormatError> {
        self.note_shown(key);
        let show = self.steps.last_mut().and_then(|(_, step)| step.get_mut("show"));
        show.map(|show| &mut show[key]).ok_or_else(|| contradiction("", NO_SLIDE))
    }

    fn note_shown(&mut self, place: &str) {
        let slide = self.steps.last().map_or(0, |(number, _)| *number);
        self.places.push((self.number, format!("line {slide}.show.{place}")));
    }

    fn setting(&self, name: &str) -> Option<(usize, &'a str)> {
        self.settings
            .iter()
            .find(|(_, other, _)| other == name)
            .map(|(number, _, value)| (*number, *value))
    }

    fn setup(&self) -> Result<Value, FormatError> {
        // Logs with captions and no action play as they do without the captions.
        let has_logs = !self.rows.is_empty() || self.setting("logs").is_some();
        let is_still = has_logs && self.begins_with_timeout.is_none();
        let view = self.setting("view").map_or("", |(_, view)| view);
        let has_calls = ["form", "console"].iter().any(|it| view.contains(it))
            || self.setting("follow").is_some();
        let (revision, clients) = if is_still {
            (REVISION_OF_LOGS, if has_calls { CLIENTS } else { 0 })
        } else {
            (REVISION, self.clients.max(CLIENTS))
        };
        let mut file = json!({ "format": 1, "revision": revision, "clients": clients });
        let preset = self.setting("preset").map(|(_, name)| name);
        if preset.is_none() && !is_still {
            let timeout = if self.has_timeout { LONG_TIMEOUT } else { ELECTION_TIMEOUT };
            file["config"]["election_timeout"] = timeout.into();
        } else if preset == Some("lab") {
            settings::LAB
                .iter()
                .try_for_each(|(name, value)| settings::set(&mut file, name, value))?;
        }
        for (number, name, value) in &self.settings {
            if name != "leader" && (name != "preset" || preset != Some("lab")) {
                settings::set(&mut file, name, value).map_err(|error| in_line(error, *number))?;
            }
        }
        if !self.rows.is_empty() {
            file["logs"] = self.rows.join("\n").into();
        }
        Ok(file)
    }

    fn file(&mut self) -> Result<Value, FormatError> {
        let mut file = self.setup()?;
        if !self.names.is_empty() {
            file["names"] = self.names.iter().map(String::as_str).collect();
        }
        if self.timing.is_some() || file.get("until").is_none() {
            self.push(json!({}));
        }
        // The last step ends the story, also if a time precedes it.
        if file.get("until").is_none()
            && self.steps.iter().all(|(_, step)| step.get("settled").is_none())
        {
            self.steps.push((self.number, json!({ "settled": true })));
        }
        self.elect(&file)?;
        self.inherit_panels();
        file["steps"] = self.steps.iter().map(|(_, step)| step.clone()).collect();
        Ok(file)
    }

    /// Puts the first leader's election before all steps. It loses no message, so that its result is sure.
    fn elect(&mut self, file: &Value) -> Result<(), FormatError> {
        let is_chosen = file.get("logs").is_some() || self.begins_with_timeout == Some(true);
        let (number, name) =
            self.setting("leader").unwrap_or((1, if is_chosen { "none" } else { "S1" }));
        if name == "none" {
            return Ok(());
        }
        let server = if self.names.is_empty() {
            numbered(&settings::value(name), 'S')
        } else {
            console::server_called(name, self.names).map(|NodeId(id)| id)
        };
        let server = server.ok_or_else(|| in_line(contradiction("", NO_LEADER), number))?;
        let timeout = json!({ "do": format!("timeout {server}") });
        let steps = if file["network"].get("loss").is_some() {
            // `calm` has no effect to wait for.
            for step in self.steps.iter_mut().filter_map(|(_, step)| step.as_object_mut()) {
                step.remove("settled");
                if step.contains_key("do") {
                    break;
                }
            }
            vec![json!({ "do": "loss 0" }), timeout, json!({ "settled": true, "do": "calm" })]
        } else {
            vec![timeout]
        };
        self.steps.splice(0..0, steps.into_iter().map(|step| (number, step)));
        Ok(())
    }

    /// A slide without `show` has the panels of the slide before.
    fn inherit_panels(&mut self) {
        let usual = &["ring", "log", "stores"][usize::from(!self.needs_ring)..];
        let shows = || self.steps.iter().filter_map(|(_, step)| step["show"].get("panel"));
        let mut panels = shows().next().cloned().unwrap_or_else(|| usual.into());
        for show in self.steps.iter_mut().filter_map(|(_, step)| step.get_mut("show")) {
            panels = show.get("panel").cloned().unwrap_or(panels);
            show["panel"] = panels.clone();
        }
    }

    /// The error of the file, at the line that has caused it. An error in typed logs names its own line.
    fn placed(&self, error: FormatError) -> FormatError {
        let step = error.path.strip_prefix("steps[").and_then(|rest| rest.split_once(']'));
        let step =
            step.and_then(|(at, rest)| Some((self.steps.get(at.parse::<usize>().ok()?)?.0, rest)));
        let mut path =
            step.map_or(error.path.clone(), |(number, rest)| format!("line {number}{rest}"));
        if let Problem::UnknownKey { found, .. } = &error.problem {
            path = join(&path, found);
        }
        let shown = self.places.iter().filter(|(_, place)| path.starts_with(place));
        let shown = shown.max_by_key(|(_, place)| place.len());
        let setting = self.setting(path.split('[').next().unwrap_or_default());
        match shown.map(|it| it.0).or(step.map(|it| it.0)).or(setting.map(|it| it.0)) {
            Some(number) => in_line(error, number),
            None => FormatError { path: String::new(), ..error },
        }
    }
}
