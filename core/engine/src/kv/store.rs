//! The key/value map: a deterministic state machine that also maintains a digest of its content.

use super::command::{Answer, Command, ReadMode, VALUE_MAX};
use super::text::Text;
use super::value::{Hashes, Value};
use crate::hash::Fingerprint;
use crate::meter::Meter;
use crate::table::Table;
use std::hash::Hasher;

/// The store. Two stores with equal content have equal digests, whatever commands led to it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    /// The pairs, by the fingerprint of their key.
    pairs: Table<Pair>,
    digest: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Pair {
    key: Text,
    value: Value,
    /// How often the key has been written since it was created. At least 1.
    version: u64,
    fingerprint: u64,
}

impl Store {
    /// Executes a command. The answer depends only on the content.
    pub fn execute(&mut self, command: &Command) -> Answer {
        match command {
            Command::Get { key, via } => match self.pair(key) {
                None => Answer::NoKey,
                Some(Pair { value, version, .. }) if *via == ReadMode::Version => {
                    Answer::Versioned { value: value.text().clone(), version: *version }
                }
                Some(Pair { value, .. }) => Answer::Value(value.text().clone()),
            },
            Command::PutAt { key, value, version } => match self.pair(key) {
                None if *version > 0 => Answer::NoKey,
                Some(pair) if pair.version != *version => {
                    Answer::WrongVersion { actual: pair.version }
                }
                None | Some(_) => self.set(key, value),
            },
            Command::OpenSession => Answer::Ok,
            Command::Put { key, value } => self.set(key, value),
            Command::Append { key, value } => match self.pair_mut(key) {
                Some(pair) if pair.value.text().len() + value.len() > VALUE_MAX => {
                    Answer::ValueTooLong
                }
                Some(pair) => {
                    let hashes = pair.value.push(value);
                    pair.version = pair.version.saturating_add(1);
                    self.digest ^= pair.renew(hashes);
                    Answer::Ok
                }
                None => self.set(key, value),
            },
            Command::Delete { key } => match self.pairs.remove(hashed(key).finish(), has(key)) {
                Some(pair) => {
                    self.digest ^= pair.fingerprint;
                    Answer::Ok
                }
                None => Answer::NoKey,
            },
            Command::Cas { key, expected, new } => match self.pair(key) {
                Some(pair) if pair.value.text() != expected => {
                    Answer::CasFailed { actual: pair.value.text().clone() }
                }
                Some(_) => self.set(key, new),
                None => Answer::NoKey,
            },
        }
    }

    /// Like [`Store::execute`], but the answer replaces `kept`.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(super) fn execute_into(&mut self, command: &Command, kept: &mut Answer) {
        if let Command::Put { key, value } = command {
            // The answer is known beforehand, so the processor need not wait for it.
            *kept = Answer::Ok;
            self.set(key, value);
        } else {
            *kept = self.execute(command);
        }
    }

    /// The value of `key`.
    pub fn get(&self, key: &str) -> Option<&str> {
        self.text(key).map(|text| &**text)
    }

    /// The same as a [`Text`]. After an Append this copies nothing, but [`Store::get`] does.
    pub fn text(&self, key: &str) -> Option<&Text> {
        self.pair(key).map(|pair| pair.value.text())
    }

    /// The version of `key`.
    pub fn version(&self, key: &str) -> Option<u64> {
        self.pair(key).map(|pair| pair.version)
    }

    /// Gives `key` another version, if it exists. The time does not depend on the size of its value.
    pub fn set_version(&mut self, key: &str, version: u64) {
        if let Some(pair) = self.pair_mut(key) {
            pair.version = version;
            self.digest ^= pair.renew(pair.value.hashes());
        }
    }

    fn pair(&self, key: &str) -> Option<&Pair> {
        self.pairs.get(hashed(key).finish(), has(key))
    }

    fn pair_mut(&mut self, key: &str) -> Option<&mut Pair> {
        self.pairs.get_mut(hashed(key).finish(), has(key))
    }

    /// All keys in order, each with its value and version.
    pub fn versions(&self) -> impl ExactSizeIterator<Item = (&Text, &str, u64)> {
        self.texts().map(|(key, value, version)| (key, &**value, version))
    }

    /// The same with each value as in [`Store::text`].
    pub fn texts(&self) -> impl ExactSizeIterator<Item = (&Text, &Text, u64)> {
        let pairs = self.pairs.sorted_by(|a, b| (*a.key).cmp(&b.key));
        pairs.into_iter().map(|Pair { key, value, version, .. }| (key, value.text(), *version))
    }

    /// The first `count` keys in order, with their values. This does not sort the other keys.
    pub fn first(&self, count: usize) -> Vec<(&Text, &Text)> {
        let mut first: Vec<(&Text, &Text)> = Vec::new();
        self.pairs.for_each(|Pair { key, value, .. }| {
            if first.len() < count || first.last().is_some_and(|(last, _)| **key < ***last) {
                first.insert(
                    first.partition_point(|(other, _)| ***other < **key),
                    (key, value.text()),
                );
                first.truncate(count);
            }
        });
        first
    }

    /// The bytes of all keys and values.
    pub fn bytes(&self) -> usize {
        let mut bytes = 0;
        self.pairs.for_each(|pair| bytes += pair.key.len() + pair.value.text().len());
        bytes
    }

    /// Counts its memory.
    #[doc(hidden)]
    pub fn measure(&self, meter: &mut Meter) {
        meter.add_table(&self.pairs, |pair, meter| {
            pair.key.measure(meter);
            pair.value.text().measure(meter);
        });
    }

    /// Restores a key with its value and version.
    #[expect(clippy::needless_pass_by_value, reason = "the signature is public")]
    pub fn restore(&mut self, key: &Text, value: Text, version: u64) {
        self.write(key, &value, Some(version));
    }

    /// All keys and values, in key order.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Text, &str)> {
        self.versions().map(|(key, value, _)| (key, value))
    }

    /// The number of keys.
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Whether there are no keys.
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// A fingerprint of the content: the fingerprints of all pairs, combined in a way that does not
    /// depend on their order.
    pub fn digest(&self) -> u64 {
        self.digest
    }

    fn set(&mut self, key: &Text, value: &Text) -> Answer {
        self.write(key, value, None);
        Answer::Ok
    }

    /// Writes a value with this version; without one, with the next version of the key.
    fn write(&mut self, key: &Text, text: &Text, version: Option<u64>) {
        let of_key = hashed(key);
        let name = of_key.finish();
        // The text is hashed before the search and cloned after it. So the processor hashes while
        // it waits for the table, which it cannot do across the atomic instruction of a clone.
        let hashes = Hashes::new(of_key, text.as_bytes());
        if let Some(pair) = self.pairs.get_mut(name, has(key)) {
            pair.value = Value::new(text.clone(), hashes);
            pair.version = version.unwrap_or(pair.version.saturating_add(1));
            self.digest ^= pair.renew(hashes);
        } else {
            let (value, version) = (Value::new(text.clone(), hashes), version.unwrap_or(1));
            let mut pair = Pair { key: key.clone(), value, version, fingerprint: 0 };
            self.digest ^= pair.renew(hashes);
            self.pairs.insert(name, pair);
        }
    }
}

impl Pair {
    /// Updates the fingerprint. Returns the bits by which the digest of the store changes.
    fn renew(&mut self, hashes: Hashes) -> u64 {
        let before = self.fingerprint;
        self.fingerprint = hashes.fingerprint(self.version);
        before ^ self.fingerprint
    }
}

/// Whether a pair has this key.
fn has(key: &str) -> impl Fn(&Pair) -> bool {
    move |pair| std::ptr::eq(&raw const *pair.key, key) || *pair.key == *key
}

/// Hashes the text alone, without the separators that `Hash` adds. They are not needed, because
/// lengths influence the fingerprint anyway.
fn hashed(key: &str) -> Fingerprint {
    let mut hasher = Fingerprint::default();
    hasher.write(key.as_bytes());
    hasher
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    fn put(key: &str, value: &str) -> Command {
        Command::Put { key: key.into(), value: value.into() }
    }

    fn append(key: &str, value: &str) -> Command {
        Command::Append { key: key.into(), value: value.into() }
    }

    #[test]
    fn the_five_commands_answer_as_documented() {
        let mut store = Store::default();
        let get = Command::get("x");
        let cas = |old: &str, new: &str| Command::Cas {
            key: "x".into(),
            expected: old.into(),
            new: new.into(),
        };
        let delete = Command::Delete { key: "x".into() };
        assert_eq!(store.execute(&get), Answer::NoKey);
        assert_eq!(store.execute(&cas("1", "2")), Answer::NoKey);
        assert_eq!(store.execute(&delete), Answer::NoKey);
        assert_eq!(store.execute(&append("x", "1")), Answer::Ok);
        assert_eq!(store.execute(&append("x", "2")), Answer::Ok);
        assert_eq!(store.execute(&get), Answer::Value("12".into()));
        assert_eq!(store.execute(&cas("1", "2")), Answer::CasFailed { actual: "12".into() });
        assert_eq!(store.execute(&cas("12", "3")), Answer::Ok);
        assert_eq!(store.execute(&get), Answer::Value("3".into()));
        assert_eq!(store.execute(&delete), Answer::Ok);
        assert!(store.is_empty());
        assert_eq!(store.digest(), Store::default().digest());
    }

    #[test]
    fn versions_count_the_writes_of_a_key() {
        let mut store = Store::default();
        let read = Command::Get { key: "x".into(), via: ReadMode::Version };
        let put_at = |version| Command::PutAt { key: "x".into(), value: "v".into(), version };
        assert_eq!(store.execute(&put_at(1)), Answer::NoKey);
        assert_eq!(store.execute(&put_at(0)), Answer::Ok);
        assert_eq!(store.execute(&put_at(0)), Answer::WrongVersion { actual: 1 });
        assert_eq!(store.execute(&put("x", "w")), Answer::Ok);
        assert_eq!(store.execute(&read), Answer::Versioned { value: "w".into(), version: 2 });
        assert_eq!(store.execute(&put_at(2)), Answer::Ok);
        store.execute(&Command::Delete { key: "x".into() });
        assert_eq!(store.execute(&read), Answer::NoKey);
        assert_eq!(store.execute(&put_at(0)), Answer::Ok);
        assert_eq!(store.execute(&read), Answer::Versioned { value: "v".into(), version: 1 });
    }

    #[test]
    fn a_version_that_is_set_is_like_one_that_is_restored() {
        let (mut store, mut restored) = (Store::default(), Store::default());
        store.set_version("x", 1);
        assert_eq!((store.version("x"), &store), (None, &restored));
        for version in 10..30 {
            store.execute(&append("x", &"a".repeat(64)));
            store.set_version("x", version * 3);
            restored.restore(&"x".into(), store.get("x").expect("it exists").into(), version * 3);
            assert_eq!((store.version("x"), &store), (Some(version * 3), &restored));
        }
    }

    #[test]
    fn the_first_keys_are_those_of_the_whole_order() {
        let (mut rng, mut store) = (Rng::new(2), Store::default());
        for _ in 0..100 {
            store.execute(&put(&rng.below(1000).to_string(), "v"));
            for count in [0, 1, 20] {
                let all = store.texts().map(|(key, value, _)| (key, value));
                assert!(all.take(count).eq(store.first(count)));
            }
        }
    }

    #[test]
    fn a_value_cannot_grow_beyond_its_limit() {
        let mut store = Store::default();
        store.execute(&put("x", &"a".repeat(VALUE_MAX)));
        assert_eq!(store.execute(&append("x", "b")), Answer::ValueTooLong);
        assert_eq!(store.get("x").map(str::len), Some(VALUE_MAX));
    }

    #[test]
    fn the_digest_is_that_of_the_content_built_afresh() {
        let mut rng = Rng::new(11);
        let mut store = Store::default();
        for step in 0..3000 {
            let key: Text = format!("k{}", rng.below(8)).into();
            let value: Text = format!("{}", rng.below(4)).into();
            store.execute(&match rng.below(4) {
                0 => Command::Put { key, value },
                1 if step % 7 == 0 => Command::Append { key, value },
                2 => Command::Delete { key },
                _ => Command::Cas { key, expected: value.clone(), new: format!("{value}!").into() },
            });
            let mut afresh = Store::default();
            for (key, value, version) in store.versions() {
                afresh.restore(key, value.into(), version);
            }
            assert_eq!(store, afresh);
        }
    }
}
