//! The narration of scenarios that a program has found: shrunken runs, and the findings of a
//! search.

use super::Texts;
use crate::check::Property;

/// The same text in English and Chinese.
pub(crate) fn texts(english: impl Into<String>, chinese: impl Into<String>) -> Texts {
    Texts::from([("en".to_owned(), english.into()), ("zh-CN".to_owned(), chinese.into())])
}

/// The title of the shortest run that violates a property.
pub(crate) fn title(property: Property) -> Texts {
    texts(format!("The shortest way to violate {property}"), format!("违反 {property} 的最短过程"))
}

/// Says that a judge reports a violation. `sentence` is the report, which the core has only in English.
pub(crate) fn of_violation(property: Property, sentence: String) -> Texts {
    texts(sentence, format!("检查器发现性质 {property} 被违反。"))
}

/// The title of the shortest run with a finding of this kind.
pub(crate) fn title_of_finding(kind: &str) -> Texts {
    texts(format!("The shortest run with the finding {kind}"), format!("出现 {kind} 的最短过程"))
}

/// Says what the random search has found. The core has the `sentence` only in English.
pub(crate) fn of_finding(kind: &str, sentence: String) -> Texts {
    texts(sentence, format!("随机探索在这里发现了问题：{kind}。"))
}
