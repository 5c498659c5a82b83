//! Comparisons of long texts. Values that grow by Appends have many kilobytes, and in WebAssembly
//! the standard library compares them one byte at a time.

/// Whether two texts are equal.
pub fn is_same(one: &str, other: &str) -> bool {
    one.len() == other.len() && starts_with(one, other)
}

/// Whether `text` begins with `prefix`.
pub fn starts_with(text: &str, prefix: &str) -> bool {
    if cfg!(target_family = "wasm") {
        starts_by_words(text.as_bytes(), prefix.as_bytes())
    } else {
        text.starts_with(prefix)
    }
}

// A browser optimises a function between its calls, so a long caller would keep this loop slow.
#[inline(never)]
fn starts_by_words(mut text: &[u8], mut prefix: &[u8]) -> bool {
    while let Some((one, text_rest)) = text.split_first_chunk::<32>()
        && let Some((other, prefix_rest)) = prefix.split_first_chunk::<32>()
    {
        let (one, other) = (one.as_chunks().0, other.as_chunks().0);
        let bits = |at: usize| u64::from_le_bytes(one[at]) ^ u64::from_le_bytes(other[at]);
        if bits(0) | bits(1) | bits(2) | bits(3) != 0 {
            return false;
        }
        (text, prefix) = (text_rest, prefix_rest);
    }
    text.starts_with(prefix)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_byte_and_the_length_count() {
        let text: Vec<u8> = (0..100).collect();
        for length in 0..=text.len() {
            assert!(starts_by_words(&text, &text[..length]));
            assert_eq!(starts_by_words(&text[..length], &text), length == text.len());
            for at in 0..length {
                let mut other = text[..length].to_vec();
                other[at] ^= 0x80;
                assert!(!starts_by_words(&text, &other), "{at} of {length}");
            }
        }
    }
}
