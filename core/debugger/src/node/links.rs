//! The delays and losses of a live run.

use std::collections::BTreeMap;

#[derive(Clone, Copy)]
pub struct Link {
    /// The least and the most time that a message takes, in ms. Never 0.
    pub delay: (u64, u64),
    /// The share of messages that are lost, in a thousand.
    pub loss: u32,
}

pub struct Links {
    usual: Link,
    /// The directions between servers that were set by themselves.
    single: BTreeMap<(u32, u32), Link>,
}

impl Default for Links {
    /// Messages take long enough to be seen.
    fn default() -> Self {
        Self { usual: Link { delay: (10, 15), loss: 0 }, single: BTreeMap::new() }
    }
}

impl Links {
    /// The link from one server to another; without them, that of a client.
    pub fn of(&self, ends: Option<(u32, u32)>) -> Link {
        *ends.and_then(|ends| self.single.get(&ends)).unwrap_or(&self.usual)
    }

    /// Changes one direction, or all links.
    pub fn change(&mut self, ends: Option<(u32, u32)>, change: impl Fn(&mut Link)) {
        match ends {
            Some(ends) => change(self.single.entry(ends).or_insert(self.usual)),
            None => self.single.values_mut().chain([&mut self.usual]).for_each(change),
        }
    }
}
