//! A user's values on their way to bytes and back. A value arrives as it was sent, or there is an error.

use crate::digest::{self, skipped_fields};
use crate::guarded::{self, run};
use kvraft_engine::hash::fingerprint;
use rmp::Marker;
use rmp::decode::{read_array_len, read_map_len, read_str_len};
use serde::de::{DeserializeOwned, IgnoredAny};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io;
use std::mem::discriminant;
use std::ops::Range;

/// Which values change on the way.
pub const CHANGED_VALUES: &str = "`Some(None)`, `Some(())` and some untagged enums are decoded as other \
                                  values, and a field with `skip_deserializing` is not decoded";

/// A value of an extension type, which no field can have. Only a field that is ignored accepts it.
const NO_VALUE: [u8; 3] = [0xD4, 0x7F, 0];

/// The maximum number of names that are tested, each with one decoding. Keys of maps are names too.
const NAMES_MAX: usize = 32;

/// The bytes of a value that is the same when it is decoded.
pub fn encode<T: Serialize + DeserializeOwned>(value: &T) -> Result<Vec<u8>, String> {
    let bytes = guarded::encode(value)?;
    let decoded: T =
        guarded::decode(&bytes).map_err(|why| format!("it cannot be read back: {why}"))?;
    let is_same = run("serialize", || digest::total(value) == digest::total(&decoded))?;
    // Two variants of an untagged enum may be written alike.
    let is_same = is_same && discriminant(value) == discriminant(&decoded);
    is_same.then_some(bytes).ok_or_else(|| format!("it would arrive changed: {CHANGED_VALUES}"))
}

/// Decodes a value that another release may have written. It fails if `T` ignores a field with content:
/// any value but `None`. Zero is content too, because only the writer knows what it means.
///
/// Such a field is missing when the value is encoded again. So is one that `T` knows by an `alias`, or
/// does not write. But only a field that is ignored can have any value without an effect.
pub fn decode<T: Serialize + DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    let value: T = guarded::decode(bytes)?;
    let sum = Sum::of_value(&value);
    if sum == Some(Sum::default().with(bytes)) {
        return Ok(value);
    }
    let (Ok(again), Ok(skipped)) =
        (guarded::encode(&value), run("serialize", || skipped_fields(&value)))
    else {
        return Ok(value);
    };
    let is_ignored = |places: &[Range<usize>]| {
        guarded::decode::<T>(&without_values(bytes, places))
            .is_ok_and(|it| Sum::of_value(&it) == sum)
    };
    let missing = missing_fields(bytes, &again).unwrap_or_default();
    let mut unknown = missing.iter().filter(|(name, _)| !skipped.contains(**name)).take(NAMES_MAX);
    match unknown.find(|(_, places)| is_ignored(places)) {
        Some((name, _)) => {
            Err(format!("its field `{name}` has content, and this program lacks it"))
        }
        None => Ok(value),
    }
}

/// The number of bytes, and the sum of their squares. The order of a `HashMap` changes neither.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Sum(usize, u64);

impl Sum {
    fn with(self, bytes: &[u8]) -> Self {
        let squares = bytes.iter().map(|&byte| u64::from(u16::from(byte).wrapping_pow(2)));
        Self(self.0 + bytes.len(), squares.fold(self.1, u64::wrapping_add))
    }

    fn of_value(value: &impl Serialize) -> Option<Self> {
        let mut sum = Self::default();
        run("serialize", || rmp_serde::encode::write_named(&mut sum, value)).ok()?.ok()?;
        Some(sum)
    }
}

impl io::Write for Sum {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        *self = self.with(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// By name, the places in `sent` of the outermost values with content whose fields `kept` lacks.
fn missing_fields<'a>(sent: &'a [u8], kept: &[u8]) -> Option<BTreeMap<&'a str, Vec<Range<usize>>>> {
    let mut paths = Vec::new();
    walk(&mut &*kept, 0, &mut |path, _, _| {
        // The items of a list repeat their paths.
        if !paths.iter().rev().take(NAMES_MAX).any(|known| *known == path) {
            paths.push(path);
        }
        true
    })?;
    paths.sort_unstable();
    let mut missing = BTreeMap::<_, Vec<_>>::new();
    walk(&mut &*sent, 0, &mut |path, name, value| {
        let (is_kept, mut rest) = (paths.binary_search(&path).is_ok(), value);
        let has_content = value.first() != Some(&Marker::Null.to_u8());
        if !is_kept && has_content && skip(&mut rest).is_some() {
            missing
                .entry(name)
                .or_default()
                .push(sent.len() - value.len()..sent.len() - rest.len());
        }
        is_kept
    })?;
    Some(missing)
}

/// Takes one value. `enter` gets the hash of each field's path, its name, and the bytes from its value
/// on. It returns whether the fields inside that value are wanted too.
fn walk<'a>(
    rest: &mut &'a [u8],
    path: u64,
    enter: &mut impl FnMut(u64, &'a str, &'a [u8]) -> bool,
) -> Option<()> {
    let marker = Marker::from_u8(*rest.first()?);
    if matches!(marker, Marker::FixArray(_) | Marker::Array16 | Marker::Array32) {
        return (0..read_array_len(rest).ok()?).try_for_each(|_| walk(rest, path, enter));
    } else if !matches!(marker, Marker::FixMap(_) | Marker::Map16 | Marker::Map32) {
        return skip(rest);
    }
    (0..read_map_len(rest).ok()?).try_for_each(|_| {
        let whole: &'a [u8] = rest;
        let Some((name, value)) = name_at(whole) else {
            return skip(rest).and_then(|()| walk(rest, path, enter));
        };
        let path = fingerprint(&(path, name));
        *rest = value;
        if enter(path, name, value) { walk(rest, path, enter) } else { skip(rest) }
    })
}

/// The text at the beginning of these bytes, and what follows it.
fn name_at(mut bytes: &[u8]) -> Option<(&str, &[u8])> {
    let length = read_str_len(&mut bytes).ok()?;
    let (name, rest) = bytes.split_at_checked(length.try_into().ok()?)?;
    Some((str::from_utf8(name).ok()?, rest))
}

fn skip(rest: &mut &[u8]) -> Option<()> {
    IgnoredAny::deserialize(&mut rmp_serde::Deserializer::new(rest)).ok().map(drop)
}

fn without_values(bytes: &[u8], places: &[Range<usize>]) -> Vec<u8> {
    let (mut changed, mut from) = (Vec::with_capacity(bytes.len()), 0);
    for place in places {
        changed.extend(bytes[from..place.start].iter().chain(&NO_VALUE));
        from = place.end;
    }
    changed.extend(&bytes[from..]);
    changed
}

#[cfg(test)]
mod tests;
