//! The numbers by which Rust refers to constant names that JavaScript already has.

use std::cell::RefCell;

const BUCKETS: usize = 256;

/// A number for each constant slice. A slice is identified by its address and its length, so two
/// equal constants may have different numbers.
pub(crate) struct Names(RefCell<[Vec<Name>; BUCKETS]>);

struct Name {
    address: usize,
    length: usize,
    number: u32,
}

impl Names {
    pub const fn new() -> Self {
        Self(RefCell::new([const { Vec::new() }; BUCKETS]))
    }

    /// The number of `constant`. The first time, `add` gives it to JavaScript and returns the number.
    pub fn number<T>(&self, constant: &'static [T], add: impl FnOnce() -> u32) -> u32 {
        let (address, length) = (constant.as_ptr().addr(), constant.len());
        let bucket = &mut self.0.borrow_mut()[address / align_of::<T>() % BUCKETS];
        for name in &*bucket {
            if name.address == address && name.length == length {
                return name.number;
            }
        }
        let number = add();
        bucket.push(Name { address, length, number });
        number
    }
}
