//! The columns of a spreadsheet that are empty in every row, as in `S1,,1,2`.

use std::ops::Range;

pub(super) struct Empty {
    /// From 1.
    pub columns: Vec<usize>,
    /// Their cells in the text, each with the sign that ends it.
    pub bytes: Vec<Range<usize>>,
}

/// The empty columns before the last one that has text. The lines with `skipped` bytes do not count.
pub(super) fn empty(text: &str, skipped: &[Range<usize>]) -> Option<Empty> {
    let mut lines = parts(text, 0..text.len(), '\n');
    lines.retain(|line| {
        has_text(&text[line.clone()]) && !skipped.iter().any(|it| line.contains(&it.start))
    });
    let is_in_each = |sign: &char| lines.iter().all(|line| text[line.clone()].contains(*sign));
    let sign = ['\t', ';', '|', ','].into_iter().find(is_in_each).filter(|_| lines.len() > 1)?;
    let rows: Vec<_> = lines.into_iter().map(|line| parts(text, line, sign)).collect();
    let mut is_filled = vec![false; rows.iter().map(Vec::len).max()?];
    for (column, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
        is_filled[column] |= has_text(&text[cell.clone()]);
    }
    // A row of Markdown begins with its border.
    let first = usize::from(sign == '|');
    let last = is_filled.iter().rposition(|it| *it)?;
    let columns: Vec<usize> = (first..last).filter(|&column| !is_filled[column]).collect();
    let cells = rows.iter().flat_map(|row| columns.iter().filter_map(|&column| row.get(column)));
    let bytes = cells.filter(|cell| text[(*cell).clone()].ends_with(sign)).cloned().collect();
    (!columns.is_empty())
        .then(|| Empty { columns: columns.iter().map(|it| it + 1 - first).collect(), bytes })
}

fn has_text(text: &str) -> bool {
    text.contains(char::is_alphanumeric)
}

/// Divides some bytes of a text behind each `sign`.
fn parts(text: &str, bytes: Range<usize>, sign: char) -> Vec<Range<usize>> {
    let mut end = bytes.start;
    let part = |it: &str| {
        end += it.len();
        end - it.len()..end
    };
    text[bytes].split_inclusive(sign).map(part).collect()
}
