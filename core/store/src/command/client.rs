//! `kvraft-lab client`: one command, a prompt, or the lines of a pipe.

use super::exit::{Exit, Failed};
use super::output::{say, say_aside, say_lines};
use super::{backup, diagnosis, folder, output, prompt, time};
use crate::client::calls::{Client, DENIED, Failure};
use crate::client::line::{self, Line};
use crate::client::survey::Survey;
use crate::config::Config;
use kvraft_engine::kv::{Answer, Command, Word};
use kvraft_engine::types::NodeId;
use kvraft_replica::{Change, Member};
use std::io::{self, IsTerminal};
use std::ops::ControlFlow;
use std::path::PathBuf;
use std::time::Duration;
use tokio::runtime::Runtime;

#[derive(clap::Args)]
#[command(after_help = commands_and_codes())]
pub struct Arguments {
    /// The configuration [default: that of `cluster`, kvraft-data/cluster.toml]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// How long a call is retried, such as 5s; a plain number is in ms [default: 10s, unless no
    /// server runs]
    #[arg(long, value_name = "TIME", value_parser = timeout)]
    timeout: Option<u32>,
    /// One command; the value `-` of `put`, `append` or `cas` is the standard input. Without a command, each
    /// line of the input is one.
    #[arg(value_name = "COMMAND", allow_negative_numbers = true)]
    words: Vec<String>,
}

fn timeout(text: &str) -> Result<u32, String> {
    let milliseconds = u32::try_from(time::or_milliseconds(text)?).ok().filter(|&it| it > 0);
    milliseconds.ok_or_else(|| "expected a time from 1 ms to 49 days".into())
}

fn commands_and_codes() -> String {
    format!(
        "Commands:\n{}\n\nExit codes: 0 done, 1 the store said no, 2 the outcome is unknown, 64 a \
         wrong command, 65 a wrong file or an output that cannot be written, 69 not done because no \
         leader was reached, 77 a wrong secret.\n\nExamples:\n  kvraft-lab client put color green\n  \
         kvraft-lab client put note - < note.txt\n  \
         kvraft-lab client --timeout 2s get color\n  kvraft-lab client status",
        line::help().collect::<Vec<String>>().join("\n")
    )
}

/// The position of the word `-`, if it means a value from the standard input.
pub fn piped_value(words: &[&str]) -> Option<usize> {
    let (verb, at) = match words {
        [verb, _, "-"] | [verb, _, "-", "at", _] => (verb, 2),
        [verb, _, _, "-"] => (verb, 3),
        _ => return None,
    };
    ["put", "append", "cas"].iter().any(|it| verb.eq_ignore_ascii_case(it)).then_some(at)
}

pub fn run(arguments: &Arguments, runtime: &Runtime) -> Result<Exit, Failed> {
    let mut words: Vec<&str> = arguments.words.iter().map(String::as_str).collect();
    let input;
    if let Some(at) = piped_value(&words) {
        input = prompt::value()?;
        words[at] = &input;
    }
    let line = words.split_first().map(|(verb, rest)| Line::of(verb, rest)).transpose();
    let line = line.map_err(|why| Exit::Usage.because(why))?;
    if line == Some(Line::Help) {
        say_lines(line::help());
        return Ok(Exit::Done);
    }
    let config = folder::configuration(arguments.config.as_deref())?;
    let timeout = Duration::from_millis(arguments.timeout.unwrap_or(10_000).into());
    let history = config.path.with_file_name(".kvraft-history");
    let mut session = Session { client: Client::new(&config, timeout), config, timeout, runtime };
    session.client.waits_for_start = arguments.timeout.is_some();
    let mut gravest = Exit::Done;
    match line {
        Some(Line::Call(command)) => return session.call_alone(&command),
        Some(line) => return session.execute(line),
        None if io::stdin().is_terminal() => {
            say("Type a command such as `put x 1`, or `help`. Ctrl-D leaves.");
            prompt::typed(&history, |text| session.take(text, "", &mut Exit::Done))?;
        }
        None => {
            prompt::piped(|at, text| session.take(text, &format!("line {at}: "), &mut gravest))?;
        }
    }
    Ok(gravest)
}

struct Session<'a> {
    config: Config,
    client: Client,
    timeout: Duration,
    runtime: &'a Runtime,
}

impl Session<'_> {
    /// Executes one line of several. A complaint begins with `place`.
    fn take(&mut self, text: &str, place: &str, gravest: &mut Exit) -> ControlFlow<()> {
        let outcome = match Line::typed(text) {
            Ok(None) => Ok(Exit::Done),
            Ok(Some(Line::Exit)) => return ControlFlow::Break(()),
            Ok(Some(line)) => self.execute(line),
            Err(why) => Err(Exit::Usage.because(why)),
        };
        let exit = outcome.unwrap_or_else(|Failed(exit, words)| {
            say_aside(&format!("{place}{words}"));
            exit
        });
        *gravest = exit.max(*gravest);
        // The results of further calls would be lost.
        if output::has_failed() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }

    /// A call from the arguments. A script gets a value exactly, and nothing else in its place.
    fn call_alone(&mut self, command: &Command) -> Result<Exit, Failed> {
        let answer = self.runtime.block_on(self.client.call(command))?;
        if exit_of(&answer) != Exit::Done {
            return Err(Exit::Refused.because(answer.to_string()));
        }
        if let (Answer::Value(value), false) = (&answer, io::stdout().is_terminal()) {
            output::print(value);
        } else {
            say(&answer.to_string());
        }
        Ok(Exit::Done)
    }

    fn execute(&mut self, line: Line) -> Result<Exit, Failed> {
        match line {
            Line::Call(command) => {
                // Each call prints one line, so that a program can pair them.
                let answer = self.runtime.block_on(self.client.call(&command));
                say(&answer.as_ref().map_or_else(|it| word_of(it).to_owned(), line_of));
                return Ok(exit_of(&answer?));
            }
            Line::List(prefix) => self.list(&prefix)?,
            Line::Backup(file) => {
                self.runtime.block_on(backup::run(&mut self.client, &file, self.timeout))?;
            }
            Line::Status => {
                let survey = self.survey()?;
                say_lines(survey.status());
                for line in diagnosis::lines(&survey, &self.config) {
                    say_aside(&line);
                }
                survey.leader().ok_or_else(|| Exit::Unavailable.because("There is no leader."))?;
            }
            Line::Members => {
                let members = self.survey()?.members();
                say_lines(members.ok_or_else(|| Exit::Unavailable.because("No server replies."))?);
            }
            Line::Add { id, replaces } => {
                let new = self.newcomer(id)?;
                self.change(&match replaces {
                    Some(old) => Change::Replace { old, new },
                    None => Change::Add(new),
                })?;
            }
            Line::Remove(id) => self.change(&Change::Remove(id))?,
            Line::Transfer(id) => self.change(&Change::Transfer(id))?,
            Line::Help => say_lines(line::help()),
            Line::Exit => {}
        }
        Ok(Exit::Done)
    }

    /// Prints each key as it is typed at the prompt.
    fn list(&mut self, prefix: &str) -> Result<(), Failed> {
        let mut after = None;
        loop {
            let page = self.runtime.block_on(self.client.list(prefix, after.as_deref()))?;
            say_lines(page.keys.iter().map(|listed| Word(&listed.key).to_string()));
            after = page.next;
            if after.is_none() {
                return Ok(());
            }
        }
    }

    fn change(&mut self, change: &Change) -> Result<(), Failed> {
        self.runtime.block_on(self.client.change(change))?;
        say("OK");
        Ok(())
    }

    fn survey(&self) -> Result<Survey, Failed> {
        let survey = self.runtime.block_on(Survey::of(&self.config, self.timeout / 5));
        if survey.is_denied() { Err(Exit::Denied.because(DENIED)) } else { Ok(survey) }
    }

    /// A server to be added, which must be running. The file is read again, because it may have
    /// got the server while the prompt was open.
    fn newcomer(&mut self, id: NodeId) -> Result<Member, Failed> {
        self.config = folder::configuration(Some(&self.config.path))?;
        self.client.use_servers_of(&self.config);
        let first = |why| Exit::Usage.because(format!("{why} List the new server there first."));
        let server = self.config.server(id).map_err(first)?;
        if self.survey()?.report(id).is_none() {
            let serve = folder::command_line("serve", &self.config);
            return Err(Exit::Unavailable.because(format!(
                "{id} does not reply at {}. Start it first: {serve} --id {}",
                server.http, id.0
            )));
        }
        Ok(server.member())
    }
}

fn exit_of(answer: &Answer) -> Exit {
    let is_done = matches!(answer, Answer::Ok | Answer::Value(_) | Answer::Versioned { .. });
    if is_done { Exit::Done } else { Exit::Refused }
}

/// A value that could be taken for another answer is printed in quotes.
fn line_of(answer: &Answer) -> String {
    let line = answer.to_string();
    let is_error = line.strip_prefix("Err").is_some_and(|it| it.starts_with(char::is_uppercase));
    let is_ambiguous = matches!(answer, Answer::Value(_)) && (is_error || line == "OK");
    if is_ambiguous { format!("\"{line}\"") } else { line }
}

fn word_of(failure: &Failure) -> &'static str {
    match failure {
        Failure::Unknown(_) => "ErrMaybe",
        Failure::Refused(_) | Failure::Denied(_) | Failure::Unavailable(_) => "ErrNotDone",
    }
}

impl From<Failure> for Failed {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Refused(words) => Self(Exit::Refused, words),
            Failure::Denied(words) => Self(Exit::Denied, words),
            Failure::Unavailable(words) => Self(Exit::Unavailable, words),
            Failure::Unknown(words) => Self(Exit::Unknown, words),
        }
    }
}
