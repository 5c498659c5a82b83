//! An index of written values, which finds those that a text begins with.

use kvraft_engine::sorted::{sort_by_number, sort_by_order};

/// The values in ascending order. A lookup takes O(log n) comparisons, whatever their lengths.
pub(super) struct Values<'a> {
    sorted: Vec<Entry<'a>>,
}

struct Entry<'a> {
    key: (u64, &'a [u8]),
    operation: u32,
    /// The last entry before this one whose value is a prefix of this value.
    prefix: Option<usize>,
}

/// Has the order of the texts. The first eight bytes are repeated as a number, which compares faster.
fn key(text: &[u8]) -> (u64, &[u8]) {
    let bytes = text.iter().zip((0..8).rev());
    (bytes.fold(0, |number, (&byte, place)| number | u64::from(byte) << (8 * place)), text)
}

impl<'a> Values<'a> {
    /// Takes the value of each operation, if it has one.
    pub(super) fn new(values: &mut dyn Iterator<Item = Option<&'a str>>) -> Self {
        let entry = |(operation, value): (u32, Option<&'a str>)| {
            Some(Entry { key: key(value?.as_bytes()), operation, prefix: None })
        };
        let mut sorted: Vec<Entry<'a>> = (0..).zip(values).filter_map(entry).collect();
        // Usually this leaves nothing to do for the slower sort.
        sort_by_number(&mut sorted, |entry| entry.key.0);
        sort_by_order(&mut sorted, |a, b| a.key.cmp(&b.key));
        let mut values = Self { sorted };
        for at in 0..values.sorted.len() {
            values.sorted[at].prefix = values.longest_before(at, values.sorted[at].key.1);
        }
        values
    }

    /// Whether two operations have the same value.
    pub(super) fn has_repeats(&self) -> bool {
        self.sorted.windows(2).any(|pair| pair[0].key == pair[1].key)
    }

    /// The operations whose values `text` begins with, each with that length. The longest is first.
    pub(super) fn prefixes_of(&self, text: &[u8]) -> impl Iterator<Item = (u32, usize)> + use<'_> {
        let wanted = key(text);
        let end = self.sorted.partition_point(|entry| entry.key <= wanted);
        std::iter::successors(self.longest_before(end, text), |&at| self.sorted[at].prefix)
            .map(|at| (self.sorted[at].operation, self.sorted[at].key.1.len()))
    }

    /// `end` is the place of `text` in the order. Each prefix of the text is then also a prefix of
    /// the value before that place.
    fn longest_before(&self, end: usize, text: &[u8]) -> Option<usize> {
        let mut at = end.checked_sub(1)?;
        while !text.starts_with(self.sorted[at].key.1) {
            at = self.sorted[at].prefix?;
        }
        Some(at)
    }
}
