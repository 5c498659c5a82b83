//! The words of a line.

use super::error::{ParseError, ParseErrorKind};
use kvraft_engine::kv::words::{self, Misquoted, QuoteError};
use kvraft_engine::types::{ClientId, NodeId};

pub(super) use words::Token;

pub(super) fn split(line: &str) -> Result<Vec<Token>, ParseError> {
    words::split(line).map_err(|QuoteError { kind, column }| {
        let kind = match kind {
            Misquoted::UnclosedQuote => ParseErrorKind::UnclosedQuote,
            Misquoted::StrayQuote => ParseErrorKind::StrayQuote,
            Misquoted::BadEscape { found } => ParseErrorKind::BadEscape { found },
        };
        ParseError { kind, column }
    })
}

pub(super) fn client_of(word: &str) -> Option<ClientId> {
    let digits = word.strip_prefix(['c', 'C'])?;
    let plain = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    digits.parse().ok().filter(|_| plain).map(ClientId)
}

/// The server that a word means among servers with `names` of their own. `a` is `(a)`, and `0` is `S0`.
pub(crate) fn server_called(word: &str, names: &[String]) -> Option<NodeId> {
    let bare = word.trim_matches(['(', ')']);
    let fits = |name: &String| {
        name.trim_matches(['(', ')']).eq_ignore_ascii_case(bare)
            || name.strip_prefix('S') == Some(bare)
    };
    (1..).zip(names).find(|(_, name)| fits(name)).map(|(id, _)| NodeId(id))
}
