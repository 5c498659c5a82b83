//! Keys and values. A value that grows by Appends shares its bytes with all its earlier versions, so
//! a thousand Gets of a growing megabyte hold one megabyte together.
//!
//! ```text
//! buffer:  rainbowfish
//! "rain"   ───┘  │   │     each version is the buffer and a length
//! "rainbow" ─────┘   │
//! "rainbowfish" ─────┘
//! ```

use crate::meter::Meter;
use std::borrow::{Borrow, Cow};
use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::ops::Deref;
use std::ptr;
use std::sync::{Arc, Mutex, OnceLock, PoisonError, RwLock};

/// The bytes from which a text grows in a buffer. A shorter one is copied at each Append.
const BUFFER_FROM: usize = 256;

/// The bytes from which [`Text::measure`] counts a text. Its holder estimates the shorter ones.
const MEASURED_FROM: usize = 64;

/// A key or value. Make one with `"sky".into()`, and use it as a `&str`. A clone shares the bytes.
#[derive(Clone)]
pub struct Text(Form);

#[derive(Clone)]
enum Form {
    Plain(Arc<str>),
    Grown(Box<Version>),
}

/// The first `length` bytes of a buffer.
struct Version {
    buffer: Arc<Buffer>,
    length: usize,
    /// A copy of at least these bytes, because a `&str` cannot point into a buffer that may move.
    copy: OnceLock<Arc<str>>,
}

struct Buffer {
    /// It only grows. Nobody waits for the write lock, so readers cannot block each other.
    text: RwLock<String>,
    /// The latest copy of `text`. It serves all versions up to its length.
    copy: Mutex<Arc<str>>,
}

impl Text {
    /// The length in bytes.
    pub fn len(&self) -> usize {
        match &self.0 {
            Form::Plain(text) => text.len(),
            Form::Grown(version) => version.length,
        }
    }

    /// Whether it has no bytes.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Gives the text to `read`. Use this for each new version of a value that grows: `&*text` would
    /// copy each version, and keep the copy as long as `text` exists.
    pub fn with<T>(&self, read: impl FnOnce(&str) -> T) -> T {
        let guard;
        read(match &self.0 {
            Form::Plain(text) => text,
            Form::Grown(version) => {
                guard = version.buffer.text.read().unwrap_or_else(PoisonError::into_inner);
                &guard[..version.length]
            }
        })
    }

    /// Appends to the text, in a time proportional to `more`. Its clones stay as they are.
    pub fn push_str(&mut self, more: &str) {
        if let Form::Grown(version) = &mut self.0
            && version.buffer.continues(version.length, more)
        {
            version.length += more.len();
            version.copy = OnceLock::new();
            return;
        }
        let text = self.with(|text| [text, more].concat());
        self.0 = if text.len() < BUFFER_FROM {
            Form::Plain(text.into())
        } else {
            let length = text.len();
            let buffer = Arc::new(Buffer { text: RwLock::new(text), copy: Mutex::default() });
            Form::Grown(Box::new(Version { buffer, length, copy: OnceLock::new() }))
        };
    }

    /// Counts its bytes, unless it is short.
    #[doc(hidden)]
    pub fn measure(&self, meter: &mut Meter) {
        match &self.0 {
            Form::Plain(text) if text.len() < MEASURED_FROM => meter.add(0),
            Form::Plain(text) => _ = meter.add_shared(text, text.len()),
            Form::Grown(version) => {
                let Buffer { text, copy } = &*version.buffer;
                let room = text.read().map_or(0, |text| text.capacity());
                meter.add(size_of::<Version>());
                meter.add_shared(&version.buffer, room + copy.lock().map_or(0, |copy| copy.len()));
            }
        }
    }

    /// Whether both are versions in one buffer. The shorter one is then a beginning of the other.
    fn shares_buffer(&self, other: &Self) -> bool {
        matches!((&self.0, &other.0), (Form::Grown(a), Form::Grown(b)) if Arc::ptr_eq(&a.buffer, &b.buffer))
    }
}

impl Buffer {
    /// Lets `more` follow the first `length` bytes. Returns false if other bytes follow there, as in
    /// another branch of a run, or if somebody is reading. A repeated run finds `more` there already.
    fn continues(&self, length: usize, more: &str) -> bool {
        let Ok(mut text) = self.text.try_write() else { return false };
        if text.len() == length {
            text.push_str(more);
            return true;
        }
        text[length..].starts_with(more)
    }
}

impl Version {
    fn copy(&self) -> &Arc<str> {
        self.copy.get_or_init(|| {
            let mut latest = self.buffer.copy.lock().unwrap_or_else(PoisonError::into_inner);
            if latest.len() < self.length {
                let text = self.buffer.text.read().unwrap_or_else(PoisonError::into_inner);
                *latest = text.as_str().into();
            }
            latest.clone()
        })
    }

    #[cold]
    fn as_str(&self) -> &str {
        &self.copy()[..self.length]
    }
}

/// A clone does not keep the copy alive.
impl Clone for Version {
    fn clone(&self) -> Self {
        Self { buffer: self.buffer.clone(), length: self.length, copy: OnceLock::new() }
    }
}

impl Deref for Text {
    type Target = str;

    #[inline]
    fn deref(&self) -> &str {
        match &self.0 {
            Form::Plain(text) => text,
            Form::Grown(version) => version.as_str(),
        }
    }
}

impl AsRef<str> for Text {
    fn as_ref(&self) -> &str {
        self
    }
}

impl Borrow<str> for Text {
    fn borrow(&self) -> &str {
        self
    }
}

impl Default for Text {
    fn default() -> Self {
        Self(Form::Plain(Arc::default()))
    }
}

impl From<Arc<str>> for Text {
    fn from(text: Arc<str>) -> Self {
        Self(Form::Plain(text))
    }
}

/// A text that has grown is copied, once for all readers of its latest version.
impl From<Text> for Arc<str> {
    fn from(text: Text) -> Self {
        match text.0 {
            Form::Plain(plain) => plain,
            Form::Grown(version) if version.copy().len() == version.length => {
                version.copy().clone()
            }
            Form::Grown(version) => version.copy()[..version.length].into(),
        }
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self(Form::Plain(text.into()))
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        text.as_str().into()
    }
}

impl From<Box<str>> for Text {
    fn from(text: Box<str>) -> Self {
        (*text).into()
    }
}

impl From<Cow<'_, str>> for Text {
    fn from(text: Cow<'_, str>) -> Self {
        (*text).into()
    }
}

impl PartialEq for Text {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len()
            && (self.shares_buffer(other) || self.with(|a| other.with(|b| ptr::eq(a, b) || a == b)))
    }
}

impl Eq for Text {}

impl PartialOrd for Text {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Text {
    fn cmp(&self, other: &Self) -> Ordering {
        self.with(|a| other.with(|b| a.cmp(b)))
    }
}

impl Hash for Text {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.with(|text| text.hash(hasher));
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.with(|text| fmt::Debug::fmt(text, f))
    }
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.with(|text| fmt::Display::fmt(text, f))
    }
}

#[cfg(feature = "serde")]
impl serde::Serialize for Text {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.with(|text| serializer.serialize_str(text))
    }
}

#[cfg(feature = "serde")]
impl<'de> serde::Deserialize<'de> for Text {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Arc::<str>::deserialize(deserializer).map(Self::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hash::fingerprint;
    use crate::rng::Rng;

    fn bytes_of<'a>(texts: impl IntoIterator<Item = &'a Text>) -> u64 {
        let mut meter = Meter::default();
        texts.into_iter().for_each(|text| text.measure(&mut meter));
        meter.total()
    }

    #[test]
    fn clones_that_grow_apart_are_like_strings() {
        let mut rng = Rng::new(1);
        let mut all = vec![(Text::default(), String::new())];
        for _ in 0..2000 {
            let at = all.len() - 1 - usize::try_from(rng.below(3)).expect("small") % all.len();
            let (mut text, mut model) = all[at].clone();
            let more = *rng.pick(&["", "a", "ab", "木", "a木"]).expect("there are some");
            text.push_str(more);
            model.push_str(more);
            if rng.below(9) == 0 {
                assert_eq!(&*text, model);
            }
            all.push((text, model));
        }
        for pair in all.windows(2) {
            let [(one, a), (other, b)] = pair else { unreachable!() };
            assert_eq!((one == other, one.cmp(other)), (a == b, a.cmp(b)));
            assert_eq!((&**one, one.len(), fingerprint(one)), (&**a, a.len(), fingerprint(a)));
        }
        assert!(all.last().is_some_and(|(text, _)| text.len() > 2 * BUFFER_FROM));
    }

    #[test]
    fn all_versions_of_a_value_hold_its_bytes_once() {
        let mut value = Text::from("x".repeat(100_000));
        value.push_str("!");
        let (first, mut versions) = (value.clone(), Vec::new());
        // The second round repeats the first, as after a step back in time.
        for mut value in [first.clone(), first] {
            for number in 0..1000 {
                value.push_str(&number.to_string());
                versions.push(value.clone());
            }
        }
        assert!(versions.iter().all(|version| version.starts_with('x')));
        assert!(bytes_of(&versions) < 500_000, "{}", bytes_of(&versions));
        assert!(versions.iter().all(|version| version.as_ptr() == versions[0].as_ptr()));
    }

    #[test]
    fn a_text_may_grow_while_its_clone_is_read() {
        let mut text = Text::from("x".repeat(BUFFER_FROM));
        text.push_str("a");
        text.clone().with(|earlier| {
            text.push_str("b");
            assert_eq!(text.strip_prefix(earlier), Some("b"));
        });
    }
}
