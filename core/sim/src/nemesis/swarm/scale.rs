//! Random numbers on a logarithmic scale.

use kvraft_engine::rng::Rng;

pub trait Scale {
    /// A number in `min..=max` whose count of binary digits is uniform. From 1 to 1023, it is 1 as
    /// often as it is above 511.
    fn scale(&mut self, min: u64, max: u64) -> u64;

    /// The same for a small number.
    fn scale32(&mut self, min: u64, max: u64) -> u32 {
        u32::try_from(self.scale(min, max)).expect("all numbers here are small")
    }

    /// The same for a size.
    fn scale_size(&mut self, min: u64, max: u64) -> usize {
        self.scale32(min, max) as usize
    }

    /// A random one of these items, of which there must be at least one.
    fn one_of<T: Copy>(&mut self, items: &[T]) -> T;
}

impl Scale for Rng {
    fn scale(&mut self, min: u64, max: u64) -> u64 {
        let max = max.max(min);
        let digits = |number: u64| u64::from(number.bit_width());
        let beyond = 1u64 << self.between(digits(min), digits(max));
        self.between(min.max(beyond / 2), max.min(beyond - 1))
    }

    fn one_of<T: Copy>(&mut self, items: &[T]) -> T {
        *self.pick(items).expect("there are items")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_count_of_digits_is_equally_likely() {
        let mut rng = Rng::new(1);
        let drawn: Vec<u64> = (0..11_000).map(|_| rng.scale(0, 1000)).collect();
        for range in [0..1, 1..2, 16..32, 512..1001] {
            let count = drawn.iter().filter(|number| range.contains(*number)).count();
            assert!((900..1100).contains(&count), "{count} in {range:?}");
        }
        assert!(drawn.iter().all(|&number| number <= 1000));
        assert_eq!((rng.scale(7, 7), rng.scale(9, 3)), (7, 9));
    }
}
