//! Sentences that keep their facts apart from their words. The text here is English; any program
//! can translate it, because it gets the code of the sentence, the facts, and the codes of the
//! words in it.

use std::fmt;

/// The facts of a sentence, by name.
pub type Facts = Vec<(&'static str, Fact)>;

/// An English sentence. `Display` prints it with its facts filled in.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The text, with a `{name}` for each fact.
    pub template: &'static str,
    /// The facts that replace the names in the template, or in one of its words.
    pub facts: Facts,
}

/// A fact in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fact {
    /// A number.
    Number(u64),
    /// A name or several, a key, a line, or a text that was typed: the same in every language.
    Name(String),
    /// Parts of a sentence, any of which is possible. Their own facts are among the facts of the
    /// sentence.
    Words(Vec<&'static Word>),
    /// Another sentence. Its facts are among the facts of this one.
    Other {
        /// The code of its error.
        code: &'static str,
        /// Its text, with a `{name}` for each fact.
        template: &'static str,
    },
    /// An English message of a library. It is its own code.
    Said(String),
}

/// A part of a sentence, such as an expected thing, a quantity or a reason.
#[derive(Debug, PartialEq, Eq)]
pub struct Word {
    /// The stable code of the word, for translations and programs.
    pub code: &'static str,
    /// The English text, with a `{name}` for each fact.
    pub english: &'static str,
}

impl Word {
    /// A part of a sentence.
    pub const fn new(code: &'static str, english: &'static str) -> Self {
        Self { code, english }
    }
}

/// What the errors of one module consist of, for the tests of translations.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
pub struct Vocabulary {
    /// The lists of the errors' codes.
    pub codes: &'static [&'static [&'static str]],
    /// The lists of the words in their sentences.
    pub words: &'static [&'static [&'static Word]],
}

/// Declares constants, and a list of them all. The tests of translations read such lists, so every
/// word of an error is declared in this way.
#[doc(hidden)]
#[macro_export]
macro_rules! listed {
    ($shown:vis const $all:ident: $list:ty; $($(#[$doc:meta])* $vis:vis const $name:ident: $kind:ty = $value:expr;)*) => {
        $($(#[$doc])* $vis const $name: $kind = $value;)*
        #[allow(dead_code, reason = "only some builds export the lists")]
        $shown const $all: $list = &[$($name),*];
    };
}
#[doc(hidden)]
pub use listed;

impl Sentence {
    /// A sentence with facts.
    pub fn new(template: &'static str, facts: Facts) -> Self {
        Self { template, facts }
    }

    /// A sentence without facts.
    pub fn plain(template: &'static str) -> Self {
        Self::new(template, Facts::new())
    }
}

impl Fact {
    /// A fact that is the name of something.
    #[inline(never)]
    pub fn name(named: &dyn fmt::Display) -> Self {
        Self::Name(named.to_string())
    }

    /// Several names, any of which is possible.
    pub fn names(names: &[&str]) -> Self {
        Self::Name(names.join(", "))
    }
}

impl From<&'static Word> for Fact {
    fn from(word: &'static Word) -> Self {
        Self::Words(vec![word])
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fill(self.template, &self.facts, f)
    }
}

/// Writes a template with its facts filled in. Braces around anything but the name of a fact stay
/// unchanged.
#[doc(hidden)]
pub fn fill(
    template: &str,
    facts: &[(&'static str, Fact)],
    f: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    for (at, piece) in template.split(['{', '}']).enumerate() {
        if at % 2 == 0 {
            f.write_str(piece)?;
        } else if let Some((_, fact)) = facts.iter().find(|(name, _)| *name == piece) {
            write_fact(fact, facts, f)?;
        } else {
            write!(f, "{{{piece}}}")?;
        }
    }
    Ok(())
}

fn write_fact(
    fact: &Fact,
    facts: &[(&'static str, Fact)],
    f: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    match fact {
        Fact::Number(number) => write!(f, "{number}"),
        Fact::Name(text) | Fact::Said(text) => f.write_str(text),
        Fact::Other { template, .. } => fill(template, facts, f),
        Fact::Words(words) => {
            for (at, word) in words.iter().enumerate() {
                f.write_str(if at == 0 { "" } else { ", or " })?;
                fill(word.english, facts, f)?;
            }
            Ok(())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn facts_stand_where_they_are_named_and_other_braces_stay() {
        const UP_TO: &Word = &Word::new("number", "a number up to {max}");
        const NULL: &Word = &Word::new("null", "null");
        let sentence = Sentence::new(
            "Not {found} but {expected}; {known}; {\"en\": …} and \\u{1F600}.",
            vec![
                ("found", Fact::name(&"{max}")),
                ("expected", Fact::Words(vec![UP_TO, NULL])),
                ("max", Fact::Number(u64::MAX)),
                ("known", Fact::names(&["a", "b"])),
            ],
        );
        assert_eq!(
            sentence.to_string(),
            "Not {max} but a number up to 18446744073709551615, or null; a, b; {\"en\": …} and \\u{1F600}."
        );
    }
}
