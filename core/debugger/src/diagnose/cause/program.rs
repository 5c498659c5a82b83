//! The statements of all files of a run, and how they depend on each other in any run.

use super::operands::{Operands, is_field, is_function, is_local, is_sent, meaning};
use crate::finding::catalogue::Operand;
use crate::run::source::{Form, Section, Sources, Variable, split_place};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

/// The maximum number of nodes, of the names of one, and of the nodes that are followed from one.
const NODES_MAX: usize = 30_000;
const NAMES_MAX: usize = 40;
const LINKS_MAX: usize = 60;
/// The number of calls and assignments through which operands are passed on.
const ROUNDS: usize = 3;

/// A function, a statement, or a part of one.
pub struct Node<'a> {
    pub file: &'a str,
    pub line: u32,
    pub form: Form,
    pub parent: Option<usize>,
    /// The statement and the function that it is in, or itself.
    pub statement: usize,
    pub function: usize,
    /// The position after its last descendant.
    pub end: usize,
    pub sets: Vec<&'a str>,
    pub uses: Vec<&'a str>,
    /// What it reads, also through local variables and functions that decide nothing.
    pub reads: Operands,
    /// What it writes itself, and the same with the functions that it calls.
    pub writes: Operands,
    pub effects: Operands,
}

impl Node<'_> {
    pub fn place(&self) -> String {
        format!("{}:{}", self.file, self.line)
    }

    pub fn is_branch(&self) -> bool {
        matches!(self.form, Form::If | Form::Loop)
    }

    pub fn compares(&self) -> bool {
        self.uses.iter().any(|name| matches!(*name, "==" | "<"))
    }
}

#[derive(Default)]
pub struct Program<'a> {
    /// In the order of the source, each before its descendants.
    pub nodes: Vec<Node<'a>>,
    setters: BTreeMap<&'a str, Vec<usize>>,
    users: BTreeMap<&'a str, Vec<usize>>,
    lines: BTreeMap<(&'a str, u32), Vec<usize>>,
}

impl<'a> Program<'a> {
    /// `verdicts` are the program's own names for `voteGranted` and `success`.
    pub fn new(
        sources: Sources<'a>,
        paths: impl Iterator<Item = Section<'a>>,
        verdicts: &[String],
    ) -> Self {
        let mut program = Self::default();
        for file in sources.files() {
            let first = program.nodes.len();
            for (at, item) in (first..NODES_MAX).zip(&file.flow) {
                let names = |list: &'a str| list.split_whitespace().take(NAMES_MAX);
                // `reply.Term = …` sets the field, and not all of `reply`.
                let has_field = names(&item.sets).any(is_field);
                let parent = item.parent.map(|parent| first + parent);
                let outer = parent.map(|parent| &program.nodes[parent]);
                program.add(Node {
                    file: &file.name,
                    line: item.line,
                    form: item.form,
                    parent,
                    statement: outer
                        .filter(|_| item.form == Form::Part)
                        .map_or(at, |it| it.statement),
                    function: outer
                        .filter(|_| item.form != Form::Function)
                        .map_or(at, |it| it.function),
                    end: at + 1,
                    sets: names(&item.sets).filter(|name| !has_field || !is_local(name)).collect(),
                    uses: names(&item.uses).collect(),
                    reads: Operands::default(),
                    writes: Operands::default(),
                    effects: Operands::default(),
                });
            }
        }
        let mut meanings = program.meanings(paths);
        for (name, operands) in meanings.iter_mut().filter(|(_, it)| it.has(Operand::Hint)) {
            if verdicts.iter().any(|verdict| name.rsplit('.').next() == Some(verdict)) {
                *operands = Operands::of(Operand::Granted);
            }
        }
        program.learn(meanings.clone());
        // A map is known by its keys, and those only now. That of a service may have the name of one of
        // Raft's variables, such as `lastApplied`.
        let mut maps = BTreeMap::new();
        for &at in program.setters.get("[]").into_iter().flatten() {
            let key = &program.nodes[at];
            let map = if key.reads.has(Operand::Key) { Operand::Store } else { Operand::Table };
            let is_map = |name: &&&str| {
                let is_named = meanings.contains_key(*name);
                is_field(name) && (!is_named || (!is_sent(name) && program.is_of_service(name)))
            };
            if let Some(name) = program.nodes[key.statement].sets.iter().find(is_map) {
                maps.entry(*name).or_insert(Operands::of(map));
            }
        }
        meanings.extend(maps);
        program.learn(meanings);
        for node in &mut program.nodes {
            let count = |is: fn(&str) -> bool| node.uses.iter().filter(|name| is(name)).count();
            if node.uses.contains(&"==") && count(is_field).max(count(is_local)) > 1 {
                node.reads = node.reads.with(Operands::of(Operand::Identity));
            }
        }
        program
    }

    fn add(&mut self, node: Node<'a>) {
        let at = self.nodes.len();
        if node.form != Form::Function {
            node.sets.iter().for_each(|name| self.setters.entry(name).or_default().push(at));
        }
        if !matches!(node.form, Form::Function | Form::Part | Form::Else) {
            node.uses.iter().for_each(|name| self.users.entry(name).or_default().push(at));
            self.lines.entry((node.file, node.line)).or_default().push(at);
        }
        self.nodes.push(node);
        for outer in self.around(at).collect::<Vec<_>>() {
            self.nodes[outer].end = at + 1;
        }
    }

    /// The operands by their names. The traced writes show which field is which variable.
    fn meanings(&self, paths: impl Iterator<Item = Section<'a>>) -> BTreeMap<&'a str, Operands> {
        let names = self.setters.keys().chain(self.users.keys());
        let mut all: BTreeMap<_, _> =
            names.filter_map(|name| Some((*name, Operands::of(meaning(name)?)))).collect();
        for (variable, place) in paths.flat_map(|path| path.writes()) {
            if let [at] = self.at(place)
                && let [name] = self.nodes[*at].sets[..]
                && is_field(name)
                && variable != Variable::Reply
            {
                all.entry(name).or_insert(Operands::of(variable.operands()[0]));
            }
        }
        all
    }

    fn learn(&mut self, mut values: BTreeMap<&'a str, Operands>) {
        let sum = |names: &[&str], of: &BTreeMap<&str, Operands>| {
            names
                .iter()
                .filter_map(|name| of.get(name))
                .fold(Operands::default(), |a, b| a.with(*b))
        };
        let mut effects = values.clone();
        effects.retain(|name, _| is_function(name));
        for node in &mut self.nodes {
            node.writes = sum(&node.sets, &values).with(sum(&node.uses, &effects));
        }
        // Results come before parameters, so that a function does not mix the arguments of its callers.
        for has_arguments in [[false; ROUNDS], [true; ROUNDS]].concat() {
            for at in 0..self.nodes.len() {
                let node = &self.nodes[at];
                let (reads, own) =
                    (sum(&node.uses, &values), sum(&node.uses, &effects).with(node.writes));
                let is_literal =
                    self.children(at).any(|it| self.nodes[it].sets.iter().any(|it| is_field(it)));
                let passes_on =
                    !node.compares() && !is_literal && (has_arguments || node.form != Form::Part);
                for name in node.sets.iter().filter(|_| passes_on) {
                    if is_local(name) || is_function(name) && !has_arguments {
                        values.insert(name, sum(&[name], &values).with(reads));
                    }
                }
                for name in &self.nodes[node.function].sets {
                    effects.insert(name, sum(&[name], &effects).with(own));
                }
                (self.nodes[at].reads, self.nodes[at].effects) = (reads, own);
            }
        }
    }

    /// The statements that begin at a place. The hunt may name a file with its folder.
    pub fn at(&self, place: &'a str) -> &[usize] {
        let Some((file, line)) = split_place(place) else { return &[] };
        let mut names = [Some(file), file.rsplit('/').next()].into_iter().flatten();
        names.find_map(|file| self.lines.get(&(file, line))).map_or(&[], |all| limited(all))
    }

    pub fn in_line(&self, file: &'a str, line: u32) -> &[usize] {
        self.lines.get(&(file, line)).map_or(&[], |all| limited(all))
    }

    pub fn setters(&self, name: &str) -> &[usize] {
        self.setters.get(name).map_or(&[], |all| limited(all))
    }

    /// The statements that call the function of a node.
    pub fn callers(&self, at: usize) -> &[usize] {
        let name = self.nodes[self.nodes[at].function].sets.first();
        name.and_then(|name| self.users.get(name)).map_or(&[], |all| limited(all))
    }

    /// Whether a statement calls a function that others call, too.
    pub fn calls_shared(&self, at: usize) -> bool {
        let mut names = self.nodes[at].uses.iter().filter(|name| is_function(name));
        names.any(|name| self.users.get(name).is_some_and(|all| all.len() > 1))
    }

    /// The nodes that write an operand themselves.
    pub fn writers(&self, operand: Operand) -> impl DoubleEndedIterator<Item = usize> {
        (0..self.nodes.len()).filter(move |at| self.nodes[*at].writes.has(operand))
    }

    /// Whether a node is in a method of `Raft`.
    pub fn is_of_raft(&self, at: usize) -> bool {
        let outermost = self.around(at).last().unwrap_or(at);
        self.nodes[outermost].sets.iter().any(|name| name.starts_with("Raft."))
    }

    /// Whether no file with methods of `Raft` uses a field.
    fn is_of_service(&self, field: &str) -> bool {
        let nodes = self.setters.get(field).into_iter().chain(self.users.get(field)).flatten();
        let files: BTreeSet<&str> = nodes.map(|at| self.nodes[*at].file).collect();
        !files.into_iter().any(|file| self.has_raft(file))
    }

    /// Whether a place is in a known file without any method of `Raft`.
    pub fn is_beside_raft(&self, place: &str) -> bool {
        let Some((file, _)) = split_place(place) else { return false };
        let mut names = [Some(file), file.rsplit('/').next()].into_iter().flatten();
        let known = names.find(|name| self.nodes.iter().any(|it| it.file == *name));
        known.is_some_and(|file| !self.has_raft(file))
    }

    fn has_raft(&self, file: &str) -> bool {
        let is_method = |it: &Node<'_>| it.sets.iter().any(|name| name.starts_with("Raft."));
        self.nodes.iter().any(|it| it.file == file && is_method(it))
    }

    /// A node and those that enclose it.
    pub fn around(&self, at: usize) -> impl Iterator<Item = usize> {
        successors(Some(at), |at| self.nodes[*at].parent).take(LINKS_MAX)
    }

    pub fn children(&self, at: usize) -> impl Iterator<Item = usize> {
        let all = successors(Some(at + 1), |child| Some(self.nodes.get(*child)?.end));
        all.take_while(move |child| *child < self.nodes[at].end).take(LINKS_MAX)
    }

    /// Whether every way to a node leads through an earlier one, as long as there is no `goto`.
    pub fn dominates(&self, earlier: usize, at: usize) -> bool {
        let earlier = self.nodes[earlier].statement;
        let is_beside = |outer: usize| {
            self.nodes[outer].parent == self.nodes[earlier].parent
                && self.nodes[outer].form != Form::Else
        };
        earlier <= at && self.around(at).any(is_beside)
    }

    /// The conditions of a function that can keep a node from running, the nearest first: those
    /// around it, and those before it that have an exit.
    pub fn guards(&self, at: usize) -> impl Iterator<Item = usize> {
        let Node { statement, function, .. } = self.nodes[at];
        let before = (function..statement).rev().take(10 * LINKS_MAX);
        before.filter(move |guard| {
            let node = &self.nodes[*guard];
            let decides = || at < node.end || self.exits(*guard).next().is_some();
            node.is_branch() && node.function == function && decides()
        })
    }

    /// The exits in the two branches of a condition.
    pub fn exits(&self, at: usize) -> impl Iterator<Item = usize> {
        let other = self.children(at).filter(|it| self.nodes[*it].form == Form::Else);
        let all = self.children(at).chain(other.flat_map(|it| self.children(it)));
        all.filter(|it| self.nodes[*it].form == Form::Exit)
    }
}

fn limited(all: &[usize]) -> &[usize] {
    &all[..all.len().min(LINKS_MAX)]
}
