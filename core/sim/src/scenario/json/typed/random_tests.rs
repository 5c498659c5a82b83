//! Prints random logs in each form, and reads them back.

use super::read;
use super::tests::understood;
use crate::scenario::logs_with_premises;
use kvraft_engine::rng::Rng;
use serde_json::{Map, Value};

/// A way to print logs. In a row, `#` is the server's number, `@` its letter and `…` its entries. In an
/// entry, `τ` is the term, `ι` the index, `ν` the count in its term and `κ` a number for a command.
struct Form {
    /// What is before the rows, each row, what is between them, and what is behind them.
    rows: [&'static str; 4],
    entry: &'static str,
    separator: &'static str,
    /// The command that is meant.
    command: &'static str,
}

const fn form(row: &'static str, entry: &'static str, separator: &'static str) -> Form {
    Form { rows: ["", row, "\n", ""], entry, separator, command: "" }
}

const fn table(rows: [&'static str; 4], separator: &'static str) -> Form {
    Form { rows, ..form("", "τ", separator) }
}

const fn with(command: &'static str, row: &'static str, entry: &'static str) -> Form {
    Form { command, ..form(row, entry, " ") }
}

const FORMS: [Form; 33] = [
    form("S#: …", "τ", " "),
    form("(@) …", "τ", ", "),
    form("* **S#**: …", "τ", " "),
    form("- Server #: […] (crashed)", "τ", ", "),
    form("@: …", "[tτ]", ""),
    form("| S# | … |", "term τ", " | "),
    form("服务器#：…。", "任期τ", "，"),
    form("S# term …", "τ", " "),
    form("S#: …", "τ.ν", " "),
    form("n#: …", "ι@τ", " "),
    form("S# […]", "{Term:τ}", " "),
    form("S# [{Index:0 Term:0} …]", "{Index:ι Term:τ}", " "),
    table(["", "S#: …", "   ", ""], " "),
    table(["| | 1 | 2 |\n|---|---|---|\n", "| S# | … | |", "\n", "\n"], " | "),
    table(["server,1,2,3\r\n", "#,…,,", "\r\n", "\r\n"], ","),
    table(["\t1\t2\t3\n", "#\t…\t", "\n", ""], "\t"),
    table(["\\begin{tabular}{l|cc}\n", "$S_#$ & …", " \\\\ \\hline\n", "\n\\end{tabular}"], " & "),
    table(["┌──┬──┐\n", "│ S# │ … │", "\n├──┼──┤\n", "\n└──┴──┘"], " │ "),
    table(["[", "[…]", ", ", "]"], ", "),
    table(["{", "\"S#\":[…]", ",", "}"], ","),
    with("x=κ", "S#: …", "τ(x=κ)"),
    with("y←κ", "S#: …", "[τ y←κ]"),
    with("Put x κ", "S#: …", "(τ, \"Put x κ\")"),
    with("κ", "S# […]", "{τ κ}"),
    with("κ", "S# […]", "{κ τ}"),
    with("κ", "S# [{0 <nil>} …]", "{τ κ}"),
    with("κ", "S# [{<nil> 0} …]", "{κ τ}"),
    with("κ", "S# […]", "{ι τ κ}"),
    with("κ", "S# [{<nil> 0 0} …]", "{κ τ ι}"),
    with("κ", "S# […]", "{Term:τ Command:κ}"),
    with("κ", "S# [{Command:<nil> Term:0 Index:0} …]", "{Command:κ Term:τ Index:ι}"),
    with("x=κ", "S#: […]", "{\"term\": τ, \"command\": \"x=κ\"},"),
    with("x=κ", "S#: …", "(term τ, index ι, x=κ)"),
];

/// Logs of which the first has at least two entries, so that the text shows its form.
fn random_logs(rng: &mut Rng) -> Vec<Vec<u64>> {
    let mut logs = Vec::new();
    for server in 0..rng.between(2, 7) {
        let mut term = rng.between(1, 12);
        let mut log = Vec::new();
        for _ in 0..rng.between(if server == 0 { 2 } else { 1 }, 8) {
            log.push(term);
            term += rng.below(5) / 2;
        }
        logs.push(log);
    }
    logs
}

fn entries(log: &[u64], pattern: &str, separator: &str) -> String {
    let entry = |(at, term): (usize, &u64)| {
        let count = log[..=at].iter().filter(|it| *it == term).count();
        let text = pattern.replace('τ', &term.to_string()).replace('ι', &(at + 1).to_string());
        text.replace('ν', &count.to_string()).replace('κ', &(101 + at).to_string())
    };
    log.iter().enumerate().map(entry).collect::<Vec<_>>().join(separator)
}

fn printed(logs: &[Vec<u64>], form: &Form) -> String {
    let [before, row, between, behind] = form.rows;
    let row = |(at, log): (u8, &Vec<u64>)| {
        let row = row.replace('#', &(at + 1).to_string());
        let row = row.replace('@', &char::from(b'a' + at).to_string());
        row.replace('…', &entries(log, form.entry, form.separator))
    };
    let rows: Vec<String> = (0..).zip(logs).map(row).collect();
    [before, &rows.join(between), behind].concat()
}

fn plain(logs: &[Vec<u64>], command: &str) -> String {
    let pattern = if command.is_empty() { "τ".to_owned() } else { format!("τ({command})") };
    logs.iter().map(|log| entries(log, &pattern, " ")).collect::<Vec<_>>().join("; ")
}

#[test]
fn random_logs_are_read_back_from_each_form() {
    for seed in 0..100 {
        let logs = random_logs(&mut Rng::new(seed));
        for form in &FORMS {
            let text = printed(&logs, form);
            assert_eq!(understood(&text), plain(&logs, form.command), "seed {seed}:\n{text}");
        }
        let named = (1..).zip(&logs).map(|(id, log)| (format!("S{id}"), log.clone().into()));
        for json in [Value::from(logs.clone()), named.collect::<Map<_, _>>().into()] {
            assert_eq!(understood(&format!("{json:#}")), plain(&logs, ""), "seed {seed}");
        }
    }
}

/// Puts a number that the text does not have between any two of its words.
#[test]
fn a_further_number_is_used_or_refused() {
    for seed in 0..3 {
        let logs = random_logs(&mut Rng::new(seed));
        for form in &FORMS {
            let text = printed(&logs, form);
            for (at, _) in text.match_indices([' ', '\n', '\t', ',']) {
                let text = format!("{} 777 {}", &text[..at], &text[at..]);
                let found = understood(&text);
                assert!(found.starts_with("logs: ") || found.contains("777"), "{text}\n{found}");
            }
        }
    }
}

/// Puts a word between any two words, and a line between any two lines.
#[test]
fn a_further_word_or_line_is_used_named_or_refused() {
    let words =
        ["banana", "(lagging)", "crashed", "isolated", "candidate", "# old", "宕机", "很慢"];
    let lines = ["Question 3", "S2 is slow.", "9 servers", "1 servers", "crashed", "// note", "Q3"];
    let lines = lines.map(|line| format!("\n{line}\n"));
    let words = words.map(|word| format!(" {word} "));
    let facts = |text: &str| {
        let (logs, premises) = logs_with_premises(text).ok()?;
        Some((logs, premises.unused))
    };
    let (logs, mut dropped) = (random_logs(&mut Rng::new(1)), Vec::new());
    for form in &FORMS {
        let text = printed(&logs[..3], form);
        let before = facts(&text).expect("it is valid");
        for (added, signs) in [(&words[..], &[' ', '\n', '\t', ','][..]), (&lines, &['\n'])] {
            let places = text.match_indices(signs).map(|(at, _)| at).chain([0, text.len()]);
            for (at, added) in places.flat_map(|at| added.iter().map(move |it| (at, it))) {
                let is_again =
                    text.contains("crashed") && ["crashed", "宕机"].contains(&added.trim());
                let text = [&text[..at], added, &text[at..]].concat();
                if !is_again && facts(&text).as_ref() == Some(&before) {
                    dropped.push(format!("{added:?} has no effect in\n{text}"));
                }
            }
        }
    }
    assert!(dropped.is_empty(), "{}", dropped.join("\n"));
}

#[test]
fn no_damaged_text_causes_a_panic() {
    let mut rng = Rng::new(1);
    for _ in 0..100 {
        let logs = random_logs(&mut rng);
        for form in &FORMS {
            let mut signs: Vec<char> = printed(&logs, form).chars().collect();
            let positions: Vec<usize> = (0..signs.len()).collect();
            let mut position = || *rng.pick(&positions).expect("a text");
            for _ in 0..3 {
                signs.swap(position(), position());
            }
            signs.truncate(position());
            let _ = read(&signs.into_iter().collect::<String>(), 1, None);
        }
    }
}
