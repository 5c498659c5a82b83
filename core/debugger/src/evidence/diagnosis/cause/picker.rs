//! Chooses lines of one step, by the picks of its mistake.

use super::code::{Code, Line, mentions};
use super::words as why;
use crate::evidence::catalogue::{Pick, missing};
use crate::evidence::finding::{Statement, names_in};
use crate::evidence::judges::docket::say;
use crate::evidence::report::{Advice, Place};
use crate::evidence::run::Names;
use crate::evidence::source::{Section, Sources, Variable};
use kvraft_engine::sentence::{Fact, Word};
use std::cell::OnceCell;

/// The maximum number of places of a finding.
pub(super) const PLACES_MAX: usize = 3;

/// The words of a line that writes the disk.
const PERSIST: &str = "persist&(|save&(";

/// The places of a finding so far.
pub(super) struct Picker<'a> {
    pub(super) code: Code<'a>,
    pub(super) section: Section<'a>,
    pub(super) record: usize,
    pub(super) variable: Variable,
    pub(super) names: &'a Names,
    /// The line that the record names, for a step without a section.
    pub(super) named: Option<(Line<'a>, &'static Word)>,
    /// All ways through the program in the run.
    pub(super) paths: &'a [Section<'a>],
    /// Whether the step removes entries, which it does before it adds any.
    pub(super) removes: bool,
    /// The line that represents the step, once it is known.
    pub(super) anchor: OnceCell<Option<Line<'a>>>,
    pub(super) places: Vec<Place>,
}

impl<'a> Picker<'a> {
    pub(super) fn add(&mut self, line: Line<'a>, word: &'static Word, variable: Variable) {
        self.add_in(self.record, line, word, variable);
    }

    /// Adds a line that ran in another record.
    pub(super) fn add_in(
        &mut self,
        record: usize,
        line: Line<'a>,
        word: &'static Word,
        variable: Variable,
    ) {
        if self.places.len() < PLACES_MAX && !self.has(&line) {
            self.places.push(Place {
                at: line.place(),
                function: line.function.map(|function| function.name.clone()),
                record,
                why: say_of(word, variable, self.names),
                is_missing: missing::WORDS.contains(&word),
            });
        }
    }

    fn add_all(&mut self, lines: impl IntoIterator<Item = Line<'a>>, word: &'static Word) {
        lines.into_iter().for_each(|line| self.add(line, word, self.variable));
    }

    fn has(&self, line: &Line<'_>) -> bool {
        let at = line.place();
        self.places.iter().any(|place| place.at == at)
    }

    fn writes(&self, variable: Variable) -> Vec<Line<'a>> {
        self.section.wrote(variable).iter().take(20).filter_map(|at| self.code.at(at)).collect()
    }

    /// The statement that matters among those that wrote a variable.
    fn write(&self, variable: Variable) -> Option<Line<'a>> {
        let writes = self.writes(variable);
        let says_yes = |line: &&Line<'_>| mentions(line.text, "grant|success|.ok");
        let first = writes.first().filter(|_| variable == Variable::Log && self.removes);
        let yes = writes.iter().rfind(says_yes).filter(|_| variable == Variable::Reply);
        first.or(yes).or(writes.last()).copied()
    }

    /// The write, or else the line that is shown instead.
    fn inner(&self) -> Option<(Line<'a>, &'static Word)> {
        let word = if self.variable == Variable::Reply { why::RESPONDS } else { why::WRITES };
        let own = self.write(self.variable).map(|line| (line, word));
        let end = || {
            let is_outer =
                |line: &&Line<'_>| line.function.map(|it| &*it.name) == self.section.function;
            self.code.ran.iter().rfind(is_outer).filter(|line| line.function.is_some()).copied()
        };
        own.or_else(|| Some((self.write(Variable::Reply)?, why::RESPONDS)))
            .or(self.named)
            .or_else(|| Some((end()?, why::ENDS)))
    }

    /// A helper that many callers use for a log, a role or the commit index only does what it is told.
    fn outer(&self, line: Line<'a>, variable: Variable) -> Line<'a> {
        let chain = self.code.chain(line);
        let owner =
            |line: &Line<'a>| line.function.and_then(|it| it.name.split_once('.')).map(|it| it.0);
        let is_tool = |line: &&Line<'a>| {
            !matches!(variable, Variable::Term | Variable::Vote | Variable::Next | Variable::Match)
                && (owner(line) != chain.last().and_then(owner) || self.is_plain_helper(line))
        };
        chain.iter().find(|line| !is_tool(line)).or(chain.last()).copied().unwrap_or(line)
    }

    /// Whether a line is in a shared function that knows nothing of requests and of other servers.
    fn is_plain_helper(&self, line: &Line<'a>) -> bool {
        let body = line.function.map_or_else(Vec::new, |function| self.code.body(function));
        !body.iter().any(|line| mentions(line.text, "args|prev|peers|matchindex|leadercommit"))
            && self.code.is_shared(line)
    }

    fn anchor(&self) -> Option<Line<'a>> {
        *self.anchor.get_or_init(|| Some(self.outer(self.inner()?.0, self.variable)))
    }

    /// The conditions that have let the step through, the nearest first. A response may be filled
    /// in before the checks that could have changed it.
    fn guards(&self) -> Vec<Line<'a>> {
        let Some(anchor) = self.anchor() else { return Vec::new() };
        let is_response = self.write(Variable::Reply) == self.inner().map(|(line, _)| line);
        let is_later_exit = |line: &&Line<'a>| {
            line.is_beside(&anchor)
                && line.number > anchor.number
                && line.is_condition()
                && self.code.exits(line)
        };
        let later =
            self.code.ran.iter().rev().filter(|_| is_response).filter(is_later_exit).copied();
        let chain = self.code.chain(anchor);
        later.chain(chain.iter().flat_map(|line| self.code.guards(line))).collect()
    }

    /// The guards, and then the other statements before the write that can have decided.
    fn on_the_way(&self) -> Vec<Line<'a>> {
        let chain = self.anchor().map_or_else(Vec::new, |anchor| self.code.chain(anchor));
        let is_before = |line: &&Line<'a>| {
            line.is_condition()
                && chain.iter().any(|own| own.is_beside(line) && line.number < own.number)
        };
        let before = self.code.ran.iter().rev().filter(is_before).copied();
        self.guards()
            .into_iter()
            .chain(before)
            .chain(chain.first().copied().filter(|it| it.text.contains('(')))
            .collect()
    }

    /// Adds the first of the conditions that is about some words. Returns whether there is one.
    fn seek(&mut self, conditions: Vec<Line<'a>>, words: &str) -> bool {
        let mut all = conditions.into_iter().take(40).map(|line| self.code.about(line, words));
        let Some(found) = all.find(|found| !found.is_empty()) else { return false };
        for line in found {
            let is_condition = line.is_condition() || line.assignment().is_none();
            self.add(line, if is_condition { why::DECIDES } else { why::COMPUTES }, self.variable);
        }
        true
    }

    fn next_guard(&self) -> Option<Line<'a>> {
        self.guards().into_iter().find(|line| !self.has(line))
    }

    /// The conditions of the outermost function, in order.
    fn first_conditions(&self) -> Vec<Line<'a>> {
        let top = self.anchor().and_then(|anchor| self.code.chain(anchor).pop());
        let is_own =
            |line: &&Line<'a>| line.is_condition() && top.is_some_and(|top| top.is_beside(line));
        self.code.ran.iter().filter(is_own).copied().collect()
    }

    pub(super) fn pick(&mut self, pick: Pick) -> Option<()> {
        let ((inner, word), anchor) = (self.inner()?, self.anchor()?);
        match pick {
            Pick::Write if anchor == inner => self.add_all([inner], word),
            Pick::Write if word == why::WRITES => self.add_all([anchor], why::CALL_WRITES),
            Pick::Write => self.add_all([anchor], why::CALLS),
            Pick::Written => self.write(self.variable).and_then(|_| self.pick(Pick::Write))?,
            Pick::Inner => self.add_all([inner], word),
            Pick::Writes(variable) => {
                let word = if variable == Variable::Reply { why::RESPONDS } else { why::WRITES };
                self.writes(variable)
                    .into_iter()
                    .rev()
                    .for_each(|line| self.add(line, word, variable));
            }
            Pick::Overwrite => self.add(self.overwrite()?, why::WRITES, Variable::Vote),
            Pick::Call => self.add_all(self.code.chain(anchor).get(1).copied(), why::CALLS),
            Pick::Value => {
                let value = anchor.assignment().map_or(anchor.text, |(_, value)| value);
                self.add_all(
                    self.code.definitions(&anchor, value).into_iter().take(2),
                    why::COMPUTES,
                );
            }
            Pick::Guard => self.add_all(self.next_guard(), why::LETS_THROUGH),
            Pick::Helper => self.add_all(self.own_helper(), why::DECIDES),
            Pick::Seek(words) => drop(self.seek(self.on_the_way(), words)),
            Pick::Check(words) => {
                if !self.seek(self.on_the_way(), words) {
                    let word = if self.places.is_empty() {
                        missing::NEEDS_CHECK
                    } else {
                        why::LETS_THROUGH
                    };
                    self.add_all(self.next_guard(), word);
                }
            }
            Pick::Own(words) => drop(self.seek(self.code.guards(&anchor), words)),
            Pick::Any(words) => {
                let is_new = |line: &&Line<'a>| line.is_condition() && !self.has(line);
                self.seek(self.code.ran.iter().rev().filter(is_new).copied().collect(), words);
            }
            Pick::NewTerm => {
                self.write(Variable::Term).filter(|term| term.is_beside(&inner))?;
                self.seek(self.guards(), "term");
                self.pick(Pick::Call);
            }
            Pick::Entry => {
                self.add_all(self.first_conditions().first().copied(), missing::NEEDS_CHECK);
            }
            Pick::Exit => {
                let is_new = |line: &Line<'a>| self.code.exits(line) && !self.has(line);
                self.add_all(self.first_conditions().into_iter().find(is_new), why::LETS_THROUGH);
            }
            Pick::Lacks(variable, word) => {
                let of = if word == missing::RELIES { self.variable } else { variable };
                self.add(self.outer(self.write(variable)?, variable), word, of);
            }
            Pick::Unsaved => {
                let write =
                    self.write(self.variable).map(|line| self.outer(line, self.variable))?;
                self.add_all(
                    [self.persisting_caller(write).unwrap_or(write)],
                    missing::NEEDS_PERSIST,
                );
            }
            Pick::Persist => self.add_all(self.last_persist(anchor), why::PERSISTS_EARLY),
            Pick::Fills(words) => self.add_all(self.fills(anchor, words), why::FILLS),
        }
        Some(())
    }

    /// The last write of the vote, if an earlier one has stored the candidate.
    fn overwrite(&self) -> Option<Line<'a>> {
        let mut writes = self.writes(Variable::Vote);
        writes.pop().filter(|_| writes.iter().any(|line| mentions(line.text, "cand")))
    }

    /// The line that has decided the nearest condition, in a function that serves no other.
    fn own_helper(&self) -> Option<Line<'a>> {
        let line = *self.code.helpers(self.next_guard()?).first()?;
        (!self.code.is_shared(&line)).then_some(line)
    }

    /// The last persist that ran in the function of a write, or in its callers.
    fn last_persist(&self, write: Line<'a>) -> Option<Line<'a>> {
        let chain = self.code.chain(write);
        let is_own = |line: &&Line<'a>| {
            mentions(line.text, PERSIST) && chain.iter().any(|own| own.is_beside(line))
        };
        self.code.ran.iter().rfind(is_own).copied()
    }

    /// The call of a write's function, if in other steps it is the callers that persist this write.
    fn persisting_caller(&self, write: Line<'a>) -> Option<Line<'a>> {
        let (call, at) = (*self.code.chain(write).get(1)?, write.place());
        let is_by_caller = |path: &Section<'a>| {
            let code = Code::of(self.code.sources, path);
            let chain = code.chain(write);
            let persists = |own: &Line<'_>| {
                code.ran.iter().any(|line| {
                    line.is_beside(own)
                        && mentions(line.text, PERSIST)
                        && (own.number..=own.number.saturating_add(3)).contains(&line.number)
                })
            };
            !persists(&write) && chain.get(1).is_some_and(|other| *other != call && persists(other))
        };
        self.paths
            .iter()
            .filter(|path| path.has_run(&at))
            .take(40)
            .any(is_by_caller)
            .then_some(call)
    }

    /// The assignments that compute a member of a request, rather than pass it on.
    fn fills(&self, send: Line<'a>, words: &str) -> Vec<Line<'a>> {
        let computes = |line: &Line<'a>| {
            line.assignment().is_some_and(|(name, value)| {
                let is_passed_on = mentions(value, words) && !value.contains(['(', '[', '+', '-']);
                mentions(name, words) && !is_passed_on
            })
        };
        let mut function = send.function;
        for _ in 0..3 {
            let Some(own) = function else { break };
            let found: Vec<_> =
                self.code.body(own).into_iter().rev().filter(computes).take(2).collect();
            if !found.is_empty() {
                return found;
            }
            let calls = |other: &&'a _| self.code.body(other).iter().any(|line| line.calls(own));
            function = self.code.functions().find(calls);
        }
        Vec::new()
    }
}

/// A reason, with the name of a variable if it has a place for one.
fn say_of(word: &'static Word, variable: Variable, names: &Names) -> Statement {
    let facts = [
        ("name", variable),
        ("term", Variable::Term),
        ("vote", Variable::Vote),
        ("applied", Variable::Applied),
    ];
    let mut statement = say(word, &[]);
    for (fact, variable) in facts {
        if names_in(word).any(|name| name == fact) {
            statement.sentence.facts.push((fact, Fact::name(&variable.name(names))));
        }
    }
    statement
}

/// The places of an account's advice.
pub(super) fn of_advice(sources: Sources<'_>, advice: &[Advice]) -> Vec<Place> {
    let place = |advice: &Advice| {
        let at = advice.at.clone()?;
        let function = sources.function_at(&at).map(|function| function.name.clone());
        Some(Place {
            at,
            function,
            record: advice.record,
            why: advice.evidence.clone(),
            is_missing: false,
        })
    };
    advice.iter().filter_map(place).take(PLACES_MAX).collect()
}
