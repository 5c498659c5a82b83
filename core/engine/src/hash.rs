//! Hashing with the same result on every platform, for trace hashes and state digests.
//!
//! `#[derive(Hash)]` says what to hash. What it does differently on each platform (the width of
//! `usize` and of enum tags, byte order) is evened out by [`Fingerprint`]. Not safe against
//! adversaries.

use std::hash::{Hash, Hasher};

/// A 64-bit running hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Fingerprint(u64);

impl Default for Fingerprint {
    fn default() -> Self {
        // The first digits of pi, which shows that the number was not chosen for a purpose.
        Self(0x243F_6A88_85A3_08D3)
    }
}

/// The fingerprint of one value.
pub fn fingerprint(value: &impl Hash) -> u64 {
    let mut hasher = Fingerprint::default();
    value.hash(&mut hasher);
    hasher.finish()
}

const MULTIPLIER: u64 = 0x9E37_79B9_7F4A_7C15;
const WORD_MULTIPLIER: u64 = 0xD6E8_FEB8_6659_FD93;

/// One round. The multiplication carries each bit upwards, and the shift brings the upper half down
/// again. The word goes through the same steps first, because otherwise its highest bits would
/// cancel each other from round to round. Products of 128 bits would mix better, but WebAssembly
/// has none.
#[inline]
fn mixed(state: u64, word: u64) -> u64 {
    let word = word.wrapping_mul(WORD_MULTIPLIER);
    let product = (state ^ word ^ (word >> 32)).wrapping_mul(MULTIPLIER);
    product ^ (product >> 32)
}

impl Fingerprint {
    #[inline]
    fn mix(&mut self, word: u64) {
        self.0 = mixed(self.0, word);
    }

    /// Mixes in four lanes that do not depend on each other, so that a processor computes them in
    /// parallel.
    #[inline(never)]
    fn with_blocks(mut self, blocks: &[[[u8; 8]; LANES]]) -> Self {
        let mut lanes = TURNS.map(|turn| self.0.rotate_left(turn));
        for block in blocks {
            // Without an inner loop, the lanes stay in registers also in a build for size.
            let next = |lane: usize| mixed(lanes[lane], u64::from_le_bytes(block[lane]));
            lanes = [next(0), next(1), next(2), next(3)];
        }
        for lane in lanes {
            self.mix(lane);
        }
        self
    }
}

/// Fewer than eight bytes as one little-endian word, from pieces that may overlap.
fn short_word(bytes: &[u8]) -> u64 {
    if let (Some(low), Some(high)) = (bytes.first_chunk(), bytes.last_chunk()) {
        let half = |bytes: &[u8; 4]| u64::from(u32::from_le_bytes(*bytes));
        return half(low) | half(high) << (8 * (bytes.len() - 4));
    }
    let byte = |at: usize| u64::from(bytes[at]) << (8 * at);
    if bytes.is_empty() { 0 } else { byte(0) | byte(bytes.len() / 2) | byte(bytes.len() - 1) }
}

/// A block of bytes has four words, one for each lane. Each lane starts from the state, rotated by
/// its number of bits.
const LANES: usize = 4;
const TURNS: [u32; LANES] = [1, 17, 33, 49];

impl Hasher for Fingerprint {
    #[inline]
    fn finish(&self) -> u64 {
        // Two rounds, so that the last word affects every bit.
        mixed(mixed(self.0, 0x5851_F42D_4C95_7F2D), 0)
    }

    fn write(&mut self, bytes: &[u8]) {
        let (words, rest) = bytes.as_chunks::<8>();
        let (blocks, words) = words.as_chunks::<LANES>();
        if !blocks.is_empty() {
            *self = self.with_blocks(blocks);
        }
        for bytes in words {
            self.mix(u64::from_le_bytes(*bytes));
        }
        self.mix(short_word(rest) ^ (bytes.len() as u64).rotate_left(56));
    }

    #[inline]
    fn write_u8(&mut self, word: u8) {
        self.mix(word.into());
    }

    #[inline]
    fn write_u16(&mut self, word: u16) {
        self.mix(word.into());
    }

    #[inline]
    fn write_u32(&mut self, word: u32) {
        self.mix(word.into());
    }

    #[inline]
    fn write_u64(&mut self, word: u64) {
        self.mix(word);
    }

    #[inline]
    fn write_usize(&mut self, word: usize) {
        self.mix(word as u64);
    }

    #[inline]
    fn write_isize(&mut self, word: isize) {
        self.mix(i64::try_from(word).expect("at most 64 bits").cast_unsigned());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Hash)]
    enum Sample {
        Nothing,
        Some { text: &'static str, numbers: Vec<u32>, flag: Option<bool> },
    }

    fn sample() -> Sample {
        Sample::Some { text: "Raft, 木筏", numbers: vec![1, 2, 3], flag: Some(true) }
    }

    /// The tests of the WebAssembly build expect the same numbers, with a `usize` of 32 bits.
    #[test]
    fn fingerprints_are_pinned() {
        assert_eq!(fingerprint(&Sample::Nothing), PINNED[0]);
        assert_eq!(fingerprint(&sample()), PINNED[1]);
    }

    const PINNED: [u64; 2] = [14_501_822_442_237_996_333, 9_849_585_803_248_992_753];

    #[test]
    fn every_bit_of_a_word_counts() {
        let base = fingerprint(&0u64);
        let mut seen: Vec<u64> = (0..64).map(|bit| fingerprint(&(1u64 << bit))).collect();
        seen.push(base);
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), 65);
    }

    #[test]
    fn short_sequences_of_extreme_words_do_not_collide() {
        let words = [0, 1, 2, 0x10, 1 << 31, 1 << 32, 1 << 62, 1 << 63, u64::MAX, u64::MAX >> 32];
        let mut seen = Vec::new();
        for length in 0..=5 {
            for mut number in 0..words.len().pow(length) {
                let mut hasher = Fingerprint::default();
                for _ in 0..length {
                    hasher.write_u64(words[number % words.len()]);
                    number /= words.len();
                }
                seen.push(hasher.finish());
            }
        }
        let count = seen.len();
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), count);
    }

    #[test]
    fn every_byte_of_a_long_text_counts() {
        let base = [7u8; 100];
        let mut seen = vec![fingerprint(&base)];
        for at in 0..base.len() {
            for bit in 0..8 {
                let mut other = base;
                other[at] ^= 1 << bit;
                seen.push(fingerprint(&other));
            }
        }
        seen.sort_unstable();
        seen.dedup();
        assert_eq!(seen.len(), 801);
    }

    #[test]
    fn the_last_bytes_are_a_word_filled_with_zeros() {
        let word = 0xF8E7_D6C5_B4A3_9281_u64;
        for length in 0..8 {
            assert_eq!(short_word(&word.to_le_bytes()[..length]), word % (1 << (8 * length)));
        }
    }

    #[test]
    fn lengths_and_order_count() {
        assert_ne!(fingerprint(&"ab"), fingerprint(&"ab\0"));
        assert_ne!(fingerprint(&("a", "b")), fingerprint(&("ab", "")));
        assert_ne!(fingerprint(&[1u32, 2]), fingerprint(&[2u32, 1]));
    }
}
