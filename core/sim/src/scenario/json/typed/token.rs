//! The numbers, words and signs of a text, without spaces and the markup of Markdown and LaTeX.

use super::vocabulary::{self, Kind, is_among, is_chinese};
use std::ops::Range;

/// Tokens of several signs.
const COMPOUNDS: [&str; 7] = ["<nil>", "<-", "->", "=>", ":=", "//", "\\\\"];
/// LaTeX's commands that are skipped with their arguments.
const LAYOUT: &str = "begin end cline cmidrule cellcolor rowcolor color label caption hspace";
/// LaTeX's commands that are skipped, while a text in braces behind them is read.
const STYLES: &str = "hline toprule midrule bottomrule centering small quad bf textbf textit texttt \
    text emph mathbf mathrm underline fbox framebox boxed";
/// The maximum number of brackets that are open at a time.
const DEPTH_MAX: usize = 16;

pub(super) struct Token<'a> {
    pub kind: Kind,
    /// In lower case, with ASCII in place of full-width characters.
    pub word: String,
    pub line: u64,
    /// Where it is in its line, as an editor shows it.
    pub columns: Range<usize>,
    /// Whether no space is before it.
    pub is_glued: bool,
    /// The number of tokens up to its closing bracket, inclusive. 1 for any other token.
    pub span: usize,
    /// The text from this token on.
    rest: &'a str,
    bytes: usize,
}

impl Token<'_> {
    pub fn is(&self, words: &str) -> bool {
        is_among(&self.word, words)
    }

    pub fn number(&self) -> Option<u64> {
        self.word.parse::<u32>().ok().map(u64::from)
    }

    /// Where it is in its text, which has this length.
    pub fn bytes(&self, length: usize) -> Range<usize> {
        let start = length - self.rest.len();
        start..start + self.bytes
    }

    pub fn is_letter(&self) -> bool {
        matches!(self.word.as_bytes(), [b'a'..=b'z'])
    }
}

/// The text of these tokens as it was typed.
pub(super) fn typed<'a>(tokens: &[Token<'a>]) -> &'a str {
    let (Some(first), Some(last)) = (tokens.first(), tokens.last()) else { return "" };
    &first.rest[..first.rest.len() - last.rest.len() + last.bytes]
}

pub(super) fn kind_at(tokens: &[Token], at: usize) -> Option<Kind> {
    tokens.get(at).map(|it| it.kind)
}

pub(super) fn word_at<'t>(tokens: &'t [Token], at: usize) -> &'t str {
    tokens.get(at).map_or("", |it| &it.word)
}

pub(super) fn has(tokens: &[Token], kinds: &[Kind]) -> bool {
    tokens.iter().any(|it| kinds.contains(&it.kind))
}

/// The first position from `at` on that has none of these kinds.
pub(super) fn skip(tokens: &[Token], at: usize, kinds: &[Kind]) -> usize {
    at + tokens.iter().skip(at).take_while(|it| kinds.contains(&it.kind)).count()
}

/// The positions of the tokens that are not inside a pair of brackets.
pub(super) fn outermost(tokens: &[Token]) -> Vec<usize> {
    let mut positions = Vec::new();
    let mut at = 0;
    while let Some(token) = tokens.get(at) {
        positions.push(at);
        at += token.span;
    }
    positions
}

/// What is between the bracket with which the tokens begin and its partner.
pub(super) fn inside<'t, 'a>(tokens: &'t [Token<'a>]) -> Option<&'t [Token<'a>]> {
    let span = tokens.first()?.span;
    tokens.get(..span)?.get(1..span - 1)
}

/// The tokens of a text, without those that begin in its `skipped` bytes.
pub(super) fn tokens<'a>(text: &'a str, skipped: &[Range<usize>]) -> Vec<Token<'a>> {
    let mut is_skipped = vec![false; text.len()];
    for bytes in skipped {
        is_skipped[bytes.clone()].fill(true);
    }
    let mut tokens: Vec<Token> = Vec::new();
    let mut rest = text;
    let (mut line, mut column, mut is_glued) = (1, 0, false);
    // The number of open braces that belong to a style of LaTeX.
    let mut styles = 0;
    while !rest.is_empty() {
        let markup = markup(rest, &mut styles);
        let bytes = markup.unwrap_or_else(|| length(rest));
        let part = &rest[..bytes];
        let end = part.chars().fold(column, advanced);
        let is_space = part.trim().is_empty() && !["\t", "\n", "\r"].contains(&part);
        if markup.is_none() && !is_space && !is_skipped[text.len() - rest.len()] {
            let follows_word = is_glued && tokens.last().is_some_and(|it| it.kind != Kind::Number);
            let word: String = part.chars().map(|it| plain(it, follows_word)).collect();
            let kind = vocabulary::kind(&word);
            let columns = column..end;
            tokens.push(Token { kind, word, line, columns, is_glued, span: 1, rest, bytes });
        }
        is_glued = markup.is_none() && !part.trim().is_empty();
        column = if ["\n", "\r"].contains(&part) { 0 } else { end };
        line += u64::from(part == "\n");
        rest = &rest[bytes..];
    }
    unmark_emphasis(&mut tokens);
    pair_brackets(&mut tokens);
    find_semicolon_cells(&mut tokens);
    tokens
}

/// LaTeX's captions, which are no tokens, with their lines.
pub(super) fn captions(text: &str) -> impl Iterator<Item = (u64, &str)> {
    (1..).zip(text.lines()).filter_map(|(line, text)| {
        let rest = text.split_once("\\caption")?.1;
        Some((line, rest[..argument(rest)?].trim_matches(['{', '}'])))
    })
}

/// The column behind a character.
fn advanced(column: usize, sign: char) -> usize {
    match sign {
        '\t' => column / 8 * 8 + 8,
        '\u{feff}' | '\u{200b}' => column,
        '\u{2e80}'..='\u{d7a3}' | '！'..='｠' => column + 2,
        _ => column + 1,
    }
}

/// A character in lower case and in ASCII. A subscript is a digit only in a name such as `S₁`.
fn plain(sign: char, follows_word: bool) -> char {
    let offset = match sign {
        '！'..='～' => 0xFEE0,
        '₀'..='₉' if follows_word => 0x2050,
        _ => 0,
    };
    char::from_u32(u32::from(sign) - offset).unwrap_or(sign).to_ascii_lowercase()
}

/// The length of the number, the word or the sign with which a text begins.
fn length(text: &str) -> usize {
    if let Some(compound) = COMPOUNDS.iter().find(|it| text.starts_with(**it)) {
        return compound.len();
    }
    let class = |sign: char| {
        let sign = plain(sign, false);
        [sign.is_ascii_digit(), sign.is_ascii_alphabetic(), is_chinese(sign)]
    };
    let first = text.chars().next().map(class).filter(|it| it.contains(&true));
    let end = text.char_indices().skip(1).find(|(_, it)| Some(class(*it)) != first);
    end.map_or(text.len(), |(at, _)| at)
}

/// The length of the markup with which a text begins, if it does.
fn markup(text: &str, styles: &mut usize) -> Option<usize> {
    let language = text.strip_prefix("```").and_then(|it| it.lines().next());
    if let Some(name) =
        language.filter(|it| !it.is_empty() && it.bytes().all(|it| it.is_ascii_lowercase()))
    {
        return Some("```".len() + name.len());
    }
    let marks = ["**", "$", "~", "\u{feff}", "\u{200b}"];
    if let Some(mark) = marks.iter().find(|it| text.starts_with(**it) && !text.starts_with("~~")) {
        return Some(mark.len());
    } else if text.starts_with('}') && *styles > 0 {
        *styles -= 1;
        return Some(1);
    }
    let command = text.strip_prefix('\\')?;
    let (name, mut rest) = command.split_at(length(command));
    if is_among(name, LAYOUT) {
        while let Some(length) = argument(rest) {
            rest = &rest[length..];
        }
    } else if !is_among(name, STYLES) {
        return None;
    } else if let Some(inner) = rest.strip_prefix('{') {
        *styles += 1;
        rest = inner;
    }
    Some(text.len() - rest.len())
}

/// The length of the argument in braces or brackets with which a text begins.
fn argument(text: &str) -> Option<usize> {
    let mut depth = 0;
    for (at, sign) in text.bytes().enumerate().take(400) {
        match sign {
            b'{' | b'[' => depth += 1,
            b'}' | b']' if depth == 1 => return Some(at + 1),
            b'}' | b']' if depth > 1 => depth -= 1,
            _ if depth == 0 || sign == b'\n' => break,
            _ => {}
        }
    }
    None
}

/// The stars of `*S1*` are Markdown, while a single star marks a leader.
fn unmark_emphasis(tokens: &mut Vec<Token>) {
    let mut opening = None;
    let mut is_markup = vec![false; tokens.len()];
    for (at, token) in tokens.iter().enumerate() {
        if matches!(token.kind, Kind::Break | Kind::Cell) {
            opening = None;
        } else if token.word == "*" {
            if let Some(first) = opening.take().filter(|_| token.is_glued) {
                is_markup[first] = true;
                is_markup[at] = true;
            } else if tokens.get(at + 1).is_some_and(|it| it.is_glued && it.kind != Kind::Colon) {
                opening = Some(at);
            }
        }
    }
    let mut is_markup = is_markup.into_iter();
    tokens.retain(|_| is_markup.next() == Some(false));
}

/// Some spreadsheets write `S1;1;1`. A text is like that if it has several lines, and all its numbers
/// are alone between their semicolons.
fn find_semicolon_cells(tokens: &mut [Token]) {
    let is_value = |it: &Token| it.is_glued && matches!(it.kind, Kind::Number | Kind::Quote);
    let is_cell = |pair: &[Token]| pair[0].word == ";" && is_value(&pair[1]);
    let is_crowded = |part: &[Token]| part.iter().filter(|it| it.kind == Kind::Number).count() > 1;
    let mut texts = tokens.iter().filter(|it| it.kind != Kind::Break);
    let has_lines = texts.next().map(|it| it.line) < texts.next_back().map(|it| it.line);
    let has_rows =
        has(tokens, &[Kind::Colon]) || tokens.split(|it| it.kind == Kind::Break).any(is_crowded);
    if has_lines && !has_rows && tokens.windows(2).any(is_cell) {
        for token in tokens.iter_mut().filter(|it| it.word == ";") {
            token.kind = Kind::Cell;
        }
    }
}

fn pair_brackets(tokens: &mut [Token]) {
    let mut open: Vec<usize> = Vec::new();
    for at in 0..tokens.len() {
        if tokens[at].kind == Kind::Open && open.len() < DEPTH_MAX {
            open.push(at);
        } else if tokens[at].kind == Kind::Close {
            let pair = |first: &usize| [&*tokens[*first].word, &tokens[at].word].concat();
            if let Some(depth) = open.iter().rposition(|it| is_among(&pair(it), "() [] {} <> 【】"))
            {
                tokens[open[depth]].span = at + 1 - open[depth];
                open.truncate(depth);
            }
        }
    }
}
