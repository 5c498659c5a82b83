//! Reads the lines of a program that ran: which conditions let a statement through, and where their
//! values come from. It parses no language, and relies on indentation and names.

use crate::evidence::source::{Function, Section, Sources, split_place};

/// The maximum number of lines that are read of one section or one function.
const LINES_MAX: usize = 600;
/// The maximum number of calls, or of definitions, that are followed one after the other.
const DEPTH: usize = 3;

/// A line of the source. Without the source, it has no text and no function.
#[derive(Clone, Copy, Debug)]
pub(super) struct Line<'a> {
    pub(super) file: &'a str,
    pub(super) number: u32,
    /// Without its indentation and its comment.
    pub(super) text: &'a str,
    indent: usize,
    pub(super) function: Option<&'a Function>,
}

impl PartialEq for Line<'_> {
    fn eq(&self, other: &Self) -> bool {
        (self.file, self.number) == (other.file, other.number)
    }
}

/// Whether a text has one of the alternatives in `a&b|c`, whatever its case and its spaces.
pub(super) fn mentions(text: &str, words: &str) -> bool {
    let text = text.replace([' ', '_'], "").to_ascii_lowercase();
    words.split('|').any(|all| all.split('&').all(|word| text.contains(word)))
}

fn compares(text: &str) -> bool {
    ["<", ">", "==", "!="].iter().any(|sign| text.contains(sign))
}

/// The names in a text, each with whether it follows a dot, and whether it is called.
fn names(text: &str) -> impl Iterator<Item = (&str, bool, bool)> {
    let is_letter = |letter: char| letter.is_alphanumeric() || letter == '_';
    let mut start = 0;
    text.split_inclusive(move |letter| !is_letter(letter)).filter_map(move |piece| {
        let is_member = text[..start].ends_with('.');
        start += piece.len();
        let name = piece.trim_end_matches(|letter| !is_letter(letter));
        (!name.is_empty()).then(|| (name, is_member, piece.ends_with('(')))
    })
}

impl<'a> Line<'a> {
    pub(super) fn place(&self) -> String {
        format!("{}:{}", self.file, self.number)
    }

    pub(super) fn is_beside(&self, other: &Self) -> bool {
        self.function.is_some() && self.function == other.function
    }

    pub(super) fn is_condition(&self) -> bool {
        let text = self.text.trim_start_matches(['}', ' ']).trim_start_matches("else ");
        let is_while = text.starts_with("for ") && compares(text) && !text.contains(';');
        is_while || ["if ", "elif ", "case ", "while "].iter().any(|word| text.starts_with(word))
    }

    /// What it assigns, and the rest. A member of a literal counts, too.
    pub(super) fn assignment(&self) -> Option<(&'a str, &'a str)> {
        let text = self.text.trim_start_matches("if ").trim_start_matches("var ");
        let split = [":=", " = ", "+=", "-=", "++", "--", ": "].iter();
        let (left, right) =
            split.filter_map(|sign| text.split_once(sign)).min_by_key(|it| it.0.len())?;
        (!left.contains(['(', '"'])).then_some((left, right))
    }

    pub(super) fn calls(&self, function: &Function) -> bool {
        let own = function.name.rsplit('.').next();
        let is_method = function.name.contains('.');
        self.function != Some(function)
            && names(self.text).any(|named| Some(named) == own.map(|own| (own, is_method, true)))
    }
}

/// The lines that ran in one step.
pub(super) struct Code<'a> {
    pub(super) sources: Sources<'a>,
    pub(super) ran: Vec<Line<'a>>,
}

impl<'a> Code<'a> {
    pub(super) fn of(sources: Sources<'a>, section: &Section<'a>) -> Self {
        let mut code = Self { sources, ran: Vec::new() };
        let all =
            section.ran.iter().flat_map(|(file, lines)| lines.iter().map(move |n| (file, *n)));
        code.ran = all.take(LINES_MAX).map(|(file, number)| code.line(file, number)).collect();
        code
    }

    /// Takes all lines of the functions of a place and of the known lines for lines that ran.
    pub(super) fn widen(&mut self, place: &'a str) {
        let mut functions = Vec::new();
        for function in
            self.ran.iter().copied().chain(self.at(place)).filter_map(|line| line.function)
        {
            if functions.len() <= DEPTH && !functions.contains(&function) {
                functions.push(function);
            }
        }
        let bodies: Vec<_> =
            functions.into_iter().flat_map(|function| self.body(function)).collect();
        self.ran.splice(..0, bodies);
    }

    pub(super) fn body(&self, function: &'a Function) -> Vec<Line<'a>> {
        let numbers = (function.first..=function.last).take(LINES_MAX);
        numbers
            .map(|number| Line { function: Some(function), ..self.text(&function.file, number) })
            .collect()
    }

    pub(super) fn functions(&self) -> impl Iterator<Item = &'a Function> + use<'a> {
        self.sources.files().into_iter().flat_map(|file| &file.functions).take(LINES_MAX)
    }

    /// The lines of all functions.
    pub(super) fn lines(&self) -> impl Iterator<Item = Line<'a>> {
        self.functions().flat_map(|function| self.body(function)).take(20 * LINES_MAX)
    }

    /// The line of a place. The hunt may name a file with its folder, and the source without.
    pub(super) fn at(&self, place: &'a str) -> Option<Line<'a>> {
        let (file, number) = split_place(place)?;
        let names = [file, file.rsplit('/').next().unwrap_or(file)];
        let known = names.into_iter().find(|name| self.sources.file(name).is_some());
        Some(self.line(known.unwrap_or(file), number))
    }

    fn line(&self, file: &'a str, number: u32) -> Line<'a> {
        let line = self.text(file, number);
        Line { function: self.sources.function_at(&line.place()), ..line }
    }

    fn text(&self, file: &'a str, number: u32) -> Line<'a> {
        let whole = self.sources.line(file, number).unwrap_or_default();
        let whole = &whole[..whole.floor_char_boundary(400)];
        let text = whole.split("//").next().unwrap_or_default().trim();
        Line { file, number, text, indent: whole.len() - whole.trim_start().len(), function: None }
    }

    fn next_to(&self, line: &Line<'a>, number: u32) -> Line<'a> {
        Line { function: line.function, ..self.text(line.file, number) }
    }

    /// A line, the call of its function, the call of that one's function, and so on.
    pub(super) fn chain(&self, line: Line<'a>) -> Vec<Line<'a>> {
        let caller = |line: &Line<'a>| {
            let is_call = |one: &&Line<'_>| {
                line.function.is_some_and(|it| one.calls(it)) && !one.text.starts_with("go ")
            };
            self.ran.iter().rfind(is_call).copied()
        };
        std::iter::successors(Some(line), caller).take(DEPTH + 1).collect()
    }

    /// Whether the function of a line is called in several places.
    pub(super) fn is_shared(&self, line: &Line<'a>) -> bool {
        let all = self.lines();
        line.function.is_some_and(|function| all.filter(|one| one.calls(function)).nth(1).is_some())
    }

    /// The lines of the condition that begins in a line.
    fn whole(&self, first: Line<'a>) -> Vec<Line<'a>> {
        let next = |line: &Line<'a>| {
            let goes_on = line.text.ends_with("&&") || line.text.ends_with("||");
            goes_on.then(|| self.next_to(line, line.number.saturating_add(1)))
        };
        std::iter::successors(Some(first), next).take(8).collect()
    }

    /// Whether the block of a condition leaves the function or the turn of a loop.
    pub(super) fn exits(&self, condition: &Line<'a>) -> bool {
        let after = (condition.number.saturating_add(1)..=u32::MAX).take(40);
        let lines = after.map(|number| self.next_to(condition, number));
        let mut block =
            lines.filter(|it| !it.text.is_empty()).take_while(|it| it.indent > condition.indent);
        block.any(|line| ["return", "continue", "break"].iter().any(|it| line.text.starts_with(it)))
    }

    /// The conditions around a line in its function, and the exits that it got past; the nearest first.
    pub(super) fn guards(&self, line: &Line<'a>) -> Vec<Line<'a>> {
        let first = line.function.map_or(line.number, |function| function.first);
        let (mut level, mut is_else, mut found) = (line.indent, false, Vec::new());
        for above in (first..line.number).rev().take(LINES_MAX).map(|at| self.next_to(line, at)) {
            if above.text.is_empty() || above.indent > level {
                continue;
            }
            let is_around = above.indent < level || is_else;
            if is_around && above.text.contains("func(") {
                break;
            }
            if above.is_condition()
                && (is_around || self.ran.contains(&above) && self.exits(&above))
            {
                found.push(above);
            }
            is_else = is_around && above.text.trim_start_matches(['}', ' ']).starts_with("el");
            level = above.indent;
        }
        found
    }

    /// The lines that have given values to the local variables in a text of a line, the last first.
    pub(super) fn definitions(&self, line: &Line<'a>, text: &str) -> Vec<Line<'a>> {
        let locals: Vec<_> =
            names(text).filter(|(_, is_member, is_called)| !is_member && !is_called).collect();
        let defines = |one: &&Line<'a>| {
            let assigned = one.assignment().map_or("", |(left, _)| left);
            one.is_beside(line)
                && one.number < line.number
                && assigned.split(',').any(|name| locals.contains(&(name.trim(), false, false)))
        };
        self.ran.iter().rev().filter(defines).copied().collect()
    }

    /// The lines that have decided in the functions that a text of a line calls, the last first.
    fn decisions(&self, line: &Line<'a>, text: &'a str) -> Vec<Line<'a>> {
        let call = Line { text, ..*line };
        let decides = |one: &&Line<'a>| {
            (one.is_condition() || one.text.starts_with("return") && compares(one.text))
                && one.function.is_some_and(|function| call.calls(function))
        };
        self.ran.iter().rev().filter(decides).copied().collect()
    }

    /// The lines behind the parts of a condition that compare nothing themselves.
    pub(super) fn helpers(&self, condition: Line<'a>) -> Vec<Line<'a>> {
        let parts = self.parts(condition).into_iter().filter(|(_, part)| !compares(part));
        parts.flat_map(|(line, part)| self.decisions(&line, part)).collect()
    }

    fn parts(&self, condition: Line<'a>) -> Vec<(Line<'a>, &'a str)> {
        let split = |line: Line<'a>| {
            line.text.split("&&").flat_map(|part| part.split("||")).map(move |part| (line, part))
        };
        self.whole(condition).into_iter().flat_map(split).take(12).collect()
    }

    /// The lines of a condition, or behind it, that are about these [words](mentions).
    pub(super) fn about(&self, condition: Line<'a>, words: &str) -> Vec<Line<'a>> {
        let mut found = Vec::new();
        self.follow(condition, words, &mut vec![condition], &mut found);
        found
    }

    fn follow(
        &self,
        from: Line<'a>,
        words: &str,
        seen: &mut Vec<Line<'a>>,
        found: &mut Vec<Line<'a>>,
    ) {
        for (line, part) in self.parts(from) {
            if mentions(part, words) {
                // A part that compares nothing has its decision from elsewhere.
                if !compares(part) {
                    found.extend(self.decisions(&line, part));
                    let definitions = self.definitions(&line, part).into_iter();
                    found.extend(definitions.filter(|one| compares(one.text)));
                }
                found.push(line);
            }
            for behind in [self.definitions(&line, part), self.decisions(&line, part)].concat() {
                if !seen.contains(&behind) && seen.len() < 8 * DEPTH {
                    seen.push(behind);
                    self.follow(behind, words, seen, found);
                }
            }
        }
    }
}
