//! Splits a line into words: quotes, escapes, comments. It reads what [`super::Word`] prints, for
//! the action language and for the client of real servers.

/// One word of a line.
#[derive(Clone, Debug)]
pub struct Token {
    /// The word without its quotes and escapes.
    pub text: String,
    /// The column of its first character, counted from 1.
    pub column: usize,
    /// Whether it was in quotes.
    pub quoted: bool,
}

/// Why a line cannot be split.
#[derive(Clone, Debug)]
pub struct QuoteError {
    /// The mistake.
    pub kind: Misquoted,
    /// Its column, counted from 1.
    pub column: usize,
}

/// A mistake with quotes.
#[derive(Clone, Debug)]
pub enum Misquoted {
    /// A quote is never closed.
    UnclosedQuote,
    /// A quote is inside a word.
    StrayQuote,
    /// A backslash begins no known escape.
    BadEscape {
        /// The backslash and the characters after it.
        found: String,
    },
}

/// The words of a line. A bar is a word of its own; a comment is left out.
pub fn split(line: &str) -> Result<Vec<Token>, QuoteError> {
    let mut words = Vec::new();
    let mut chars = line.chars().enumerate().peekable();
    while let Some((at, c)) = chars.next() {
        let column = at + 1;
        match c {
            c if c.is_whitespace() => {}
            '#' => while chars.next_if(|&(_, c)| c != '\n').is_some() {},
            '|' => words.push(Token { text: "|".to_owned(), column, quoted: false }),
            '"' => {
                let text = read_quoted(&mut chars, column)?;
                if let Some(&(at, next)) = chars.peek()
                    && !next.is_whitespace()
                    && next != '|'
                {
                    return Err(QuoteError { kind: Misquoted::StrayQuote, column: at });
                }
                words.push(Token { text, column, quoted: true });
            }
            first => {
                let mut text = String::from(first);
                while let Some((at, c)) = chars.next_if(|&(_, c)| !c.is_whitespace() && c != '|') {
                    if c == '"' {
                        let column = at + 1;
                        return Err(QuoteError { kind: Misquoted::StrayQuote, column });
                    }
                    text.push(c);
                }
                words.push(Token { text, column, quoted: false });
            }
        }
    }
    Ok(words)
}

/// Reads up to the closing quote. The opening quote, at `column`, was read already.
fn read_quoted(
    chars: &mut impl Iterator<Item = (usize, char)>,
    column: usize,
) -> Result<String, QuoteError> {
    let unclosed = QuoteError { kind: Misquoted::UnclosedQuote, column };
    let mut text = String::new();
    loop {
        match chars.next() {
            None => return Err(unclosed),
            Some((_, '"')) => return Ok(text),
            Some((at, '\\')) => match chars.next() {
                Some((_, c @ ('"' | '\\'))) => text.push(c),
                Some((_, 'n')) => text.push('\n'),
                Some((_, 't')) => text.push('\t'),
                Some((_, 'u')) => {
                    let code: String =
                        chars.by_ref().map(|(_, c)| c).take_while(|&c| c != '}').take(9).collect();
                    let digits = code.strip_prefix('{').unwrap_or("none");
                    let c = u32::from_str_radix(digits, 16).ok().and_then(char::from_u32);
                    let found = format!("\\u{code}}}");
                    let kind = Misquoted::BadEscape { found };
                    text.push(c.ok_or(QuoteError { kind, column: at + 1 })?);
                }
                Some((_, c)) => {
                    let kind = Misquoted::BadEscape { found: format!("\\{c}") };
                    return Err(QuoteError { kind, column: at + 1 });
                }
                None => return Err(unclosed),
            },
            Some((_, c)) => text.push(c),
        }
    }
}
