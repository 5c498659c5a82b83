//! The lines above and below the rows: a title, a question, the size of the cluster, or `sep=;`.
//!
//! | line | it is |
//! | --- | --- |
//! | `Question 3`, `Can S1 win term 5?`, `第 3 题` | unused |
//! | `5 servers`, `a cluster of 5 nodes`, `n = 5` | the size |
//! | `Sever3: 1 1`, `Bob: 1`, `S3: one` | perhaps a mistyped row, which the parser refuses |

use super::parser;
use super::token::{Token, has, kind_at, skip, tokens, word_at};
use super::vocabulary::Kind;
use crate::premises::Premises;
use crate::sim::SERVERS_MAX;
use std::ops::Range;

/// Words that begin a title, and no name of a server.
const TITLES: &str = "question problem exercise task part figure fig table example case quiz exam \
    midterm final homework lab lecture week chapter section slide page sheet total sum \
    问题 题 题目 习题 练习 作业 例 例题 图 表 第 合计 总计";
const SERVERS: &str =
    "servers nodes peers replicas machines 台 台服务器 个服务器 个节点 节点数 服务器数";
/// The other words of a line that states the size.
const AROUND_SIZE: &str =
    "a the cluster of with has there are in total 集群 集群有 集群中有 集群共 共 共有 有 的集群";
/// A larger number is a year or the like, and no term.
const TERM_MAX: u64 = 999;

pub(super) struct Margin {
    pub bytes: Range<usize>,
    pub line: u64,
    /// The size of the cluster, if that is all that the line says.
    pub size: Option<usize>,
}

pub(super) fn around_rows(text: &str) -> Vec<Margin> {
    let all = tokens(text, &[]);
    let mut words = all.iter().filter(|it| it.kind != Kind::Break);
    let has_lines = words.next().map(|it| it.line) < words.next_back().map(|it| it.line);
    let ends_line = |it: &Token| it.is("\n \r") || (!has_lines && it.kind == Kind::Break);
    let is_text =
        |line: &&[Token]| line.iter().any(|it| it.word.starts_with(char::is_alphanumeric));
    let lines: Vec<&[Token]> = all.split(ends_line).filter(is_text).collect();
    let has_q_names = lines.iter().filter(|it| it[0].word == "q").count() > 1;
    let margin = |line: &&[Token]| {
        let size = size(line);
        let is_question = is_question_number(line) && !has_q_names && has(&all, &[Kind::Server]);
        let bytes = line[0].bytes(text.len()).start..line.last()?.bytes(text.len()).end;
        (size.is_some() || is_question || is_prose(line)).then_some(Margin {
            bytes,
            line: line[0].line,
            size,
        })
    };
    let mut margins: Vec<Margin> = lines.iter().map_while(margin).collect();
    let below = lines.iter().skip(margins.len()).rev().map_while(margin);
    let below: Vec<Margin> = below.collect();
    // Without any row, the parser names the first word that it does not know.
    if margins.len() == lines.len() {
        return Vec::new();
    }
    let between = &lines[margins.len()..lines.len() - below.len()];
    margins.extend(between.iter().filter(|line| counts_servers(line)).filter_map(margin));
    margins.extend(below.into_iter().rev());
    margins
}

fn size(line: &[Token]) -> Option<usize> {
    let mut numbers = line.iter().filter(|it| it.kind == Kind::Number);
    let number = numbers.next().filter(|_| numbers.next().is_none())?.number()?;
    let is_sign = |it: &Token| {
        let signs = [Kind::Colon, Kind::Assign, Kind::Open, Kind::Close, Kind::Comment];
        signs.contains(&it.kind) || it.is(". 。")
    };
    let is_n = |it: &Token| it.word == "n" && has(line, &[Kind::Assign]);
    let says_servers = |it: &Token| it.is(SERVERS) || is_n(it);
    let fits = |it: &Token| {
        it.kind == Kind::Number || says_servers(it) || it.is(AROUND_SIZE) || is_sign(it)
    };
    let is_size = line.iter().any(says_servers) && line.iter().all(fits);
    usize::try_from(number).ok().filter(|_| is_size && number <= SERVERS_MAX.into())
}

/// `Q3`, which could also be the name of a server with an empty log.
fn is_question_number(line: &[Token]) -> bool {
    word_at(line, 0) == "q"
        && kind_at(line, 1) == Some(Kind::Number)
        && line[2..].iter().all(|it| it.is(". :"))
}

fn is_prose(line: &[Token]) -> bool {
    let has_word = line.iter().any(is_unknown_word);
    let is_refused = || parser::rows(line, &mut Premises::default()).is_err();
    (counts_servers(line) || (has_word && is_refused())) && !may_be_row(line)
}

/// The parser would read `2 servers crashed` as a heading with the index 2, also between two rows.
fn counts_servers(line: &[Token]) -> bool {
    kind_at(line, 0) == Some(Kind::Number) && word_at(line, 1) == "servers"
}

/// Single letters may be commands. The letters of other alphabets are signs to the parser.
fn is_unknown_word(token: &Token) -> bool {
    let is_foreign = token.kind == Kind::Sign && token.word.starts_with(char::is_alphabetic);
    is_foreign || (token.kind == Kind::Word && !token.is_letter())
}

fn may_be_row(line: &[Token]) -> bool {
    let marks = [Kind::Comment, Kind::Dash, Kind::Cell, Kind::Quote, Kind::Open, Kind::Close];
    let is_comment = line[0].kind == Kind::Comment;
    let line = &line[skip(line, 0, &marks)..];
    if line.first().is_none_or(|it| it.is(TITLES)) {
        return has_labelled_log(line);
    }
    let is_question = line.last().is_some_and(|it| it.word == "?");
    let is_named =
        is_name(line) && !is_question && (is_label(&line[1..]) || has(line, &[Kind::Down]));
    has_labelled_log(line) || is_named || (!is_comment && (has_terms(line) || has_one_term(line)))
}

/// Whether the tokens begin with `S3`.
fn is_name(tokens: &[Token]) -> bool {
    kind_at(tokens, 0) == Some(Kind::Server) && kind_at(tokens, 1) == Some(Kind::Number)
}

/// Whether a name's number is followed as in `3:`, `3,` or `3 1`.
fn is_label(tokens: &[Token]) -> bool {
    let signs = [Kind::Colon, Kind::Cell, Kind::Assign, Kind::Open, Kind::Number];
    kind_at(tokens, 1).is_some_and(|it| signs.contains(&it))
}

/// Whether a line has `S3: 1` somewhere.
fn has_labelled_log(line: &[Token]) -> bool {
    line.windows(4).any(|it| is_name(it) && it[2].kind == Kind::Colon && is_term(&it[3]))
}

fn is_term(token: &Token) -> bool {
    token.number().is_some_and(|it| it <= TERM_MAX) && !token.word.starts_with('0')
}

/// Whether a line has two numbers side by side, which are no date and no time of day.
fn has_terms(line: &[Token]) -> bool {
    let between = [Kind::Cell, Kind::Quote, Kind::Open, Kind::Close, Kind::Break];
    let is_joint = |at: usize| line.get(at).is_some_and(|it| it.is_glued && it.is("- : / ."));
    let is_alone = |at: usize| {
        let is_joined = at > 1 && is_joint(at - 1) && line[at - 2].kind == Kind::Number;
        line.get(at).is_some_and(is_term) && !is_joined
    };
    (0..line.len()).any(|at| is_alone(at) && is_alone(skip(line, at + 1, &between)))
}

/// Whether a line is a name of one word and a short log: `Bob 1`, `Sever3: 1 crashed`, `Bob: 1(add)`.
fn has_one_term(line: &[Token]) -> bool {
    let word = 1 + line[1..].iter().take_while(|it| it.is_glued && is_unknown_word(it)).count();
    let name =
        word + usize::from(kind_at(line, word) == Some(Kind::Number) && is_label(&line[word..]));
    let at = skip(line, name, &[Kind::Colon, Kind::Cell, Kind::Assign, Kind::Quote, Kind::Open]);
    let is_sentence = line.last().is_some_and(|it| it.is("? . 。"));
    line.get(at).is_some_and(is_term) && !is_sentence
}
