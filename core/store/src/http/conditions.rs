//! `If-Match` and `If-None-Match` (RFC 9110, section 13.1). An ETag is the version of a key.

use super::reply::Refusal;
use crate::call::Condition;
use hyper::HeaderMap;
use hyper::header::{self, HeaderName};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Tag {
    Any,
    Strong(u64),
    Weak(u64),
    /// A valid tag that this store never gives.
    Foreign,
    Invalid,
}

/// The tags of both headers; empty for one that is missing.
pub struct Conditions {
    if_match: Vec<Tag>,
    if_none_match: Vec<Tag>,
}

impl Conditions {
    pub fn of(headers: &HeaderMap) -> Self {
        Self {
            if_match: tags(headers, &header::IF_MATCH),
            if_none_match: tags(headers, &header::IF_NONE_MATCH),
        }
    }

    /// Refuses a mistyped tag, which would otherwise decide whether a write is done.
    pub fn validate(&self) -> Result<(), Refusal> {
        if self.if_match.contains(&Tag::Invalid) || self.if_none_match.contains(&Tag::Invalid) {
            let expected = "`If-Match` and `If-None-Match` take `*`, or versions such as \"12\".";
            return Err(Refusal::bad("bad-header", expected));
        }
        Ok(())
    }

    pub fn are_missing(&self) -> bool {
        self.if_match.is_empty() && self.if_none_match.is_empty()
    }

    /// The same as one condition of the store, if there is one.
    pub fn as_one(&self) -> Option<Condition> {
        match (&self.if_match[..], &self.if_none_match[..]) {
            ([Tag::Any], []) => Some(Condition::Exists),
            ([Tag::Strong(version)], []) => Some(Condition::Version(*version)),
            ([], [Tag::Any]) => Some(Condition::Missing),
            _ => None,
        }
    }

    /// Whether `If-Match` holds for a key of this version; 0 is a missing key.
    pub fn is_matched(&self, version: u64) -> bool {
        let fits = |tag| version > 0 && [Tag::Any, Tag::Strong(version)].contains(tag);
        self.if_match.is_empty() || self.if_match.iter().any(fits)
    }

    /// Whether `If-None-Match` names this version.
    pub fn is_excluded(&self, version: u64) -> bool {
        let fits = |tag| [Tag::Any, Tag::Strong(version), Tag::Weak(version)].contains(tag);
        version > 0 && self.if_none_match.iter().any(fits)
    }

    pub fn hold(&self, version: u64) -> bool {
        self.is_matched(version) && !self.is_excluded(version)
    }
}

fn tags(headers: &HeaderMap, name: &HeaderName) -> Vec<Tag> {
    let lists = headers.get_all(name).iter();
    let texts = lists.flat_map(|list| list.as_bytes().split(|byte| *byte == b','));
    let tags: Vec<Tag> =
        texts.map(<[u8]>::trim_ascii).filter(|text| !text.is_empty()).map(tag).collect();
    if tags.is_empty() && headers.contains_key(name) { vec![Tag::Invalid] } else { tags }
}

fn tag(text: &[u8]) -> Tag {
    let weak = text.strip_prefix(b"W/");
    let plain = weak.unwrap_or(text);
    match version(plain) {
        Some(version) if weak.is_some() => Tag::Weak(version),
        Some(version) => Tag::Strong(version),
        None if text == b"*" => Tag::Any,
        None if matches!(plain, [b'"', .., b'"']) => Tag::Foreign,
        None => Tag::Invalid,
    }
}

/// The version in an ETag. It may lack its quotes, which a shell easily swallows.
pub fn version(tag: &[u8]) -> Option<u64> {
    let digits = tag.strip_prefix(b"\"").and_then(|tag| tag.strip_suffix(b"\"")).unwrap_or(tag);
    std::str::from_utf8(digits).ok()?.parse().ok()
}
