//! The words of a line.

use super::error::{ParseError, ParseErrorKind};
use kvraft_engine::kv::words::{self, Misquoted, QuoteError};
use kvraft_engine::types::ClientId;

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
