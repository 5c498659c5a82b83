//! The catalogue of findings as data, for the manual and for the tests of translations.

use crate::evidence::{self, Class};
use crate::finding::catalogue::{Effect, Family, Kind, Mistake, advice, hunted, kinds, steps};
use crate::hunt;
use crate::live;
use crate::node;
use crate::read::trace::MESSAGE_WORDS;
use crate::read::trace::situations::SITUATIONS;
use kvraft_sim::course::failure;
use serde_json::{Value, json};

/// An object with the `kinds`, the `advice`, and all `sentences`, each as its code and its English
/// text. A finding and a failure may share a code; their facts then differ.
#[doc(hidden)]
pub fn catalogue() -> Value {
    let causes: Vec<_> = evidence::CAUSES.iter().map(|cause| &cause.title).collect();
    let lists = [
        evidence::READ_ERRORS,
        evidence::FINDING_WORDS,
        evidence::STEP_WORDS,
        evidence::REPORT_WORDS,
        evidence::REPORT_LABELS,
        evidence::ACCOUNT_WORDS,
        evidence::ADVICE_WORDS,
        evidence::SOURCE_WORDS,
        evidence::SENDING_WORDS,
        &causes,
        failure::TEXTS,
        hunt::WORDS,
        hunt::search::GONE_WORDS,
        MESSAGE_WORDS,
        node::HUNT_WORDS,
        node::stages::STAGE_WORDS,
        live::WORDS,
        live::SCENARIO_WORDS,
    ];
    let words = lists.into_iter().flatten().map(|word| (word.code, word.english));
    let kinds = [kinds::KINDS, steps::KINDS, hunted::KINDS].into_iter().flatten();
    json!({
        "kinds": kinds.map(kind).collect::<Value>(),
        "advice": advice::ALL.iter().copied().map(mistake).collect::<Value>(),
        "sentences": words.chain(SITUATIONS.iter().copied()).collect::<Vec<_>>(),
    })
}

fn kind(kind: &Kind) -> Value {
    let family = match kind.family {
        Family::Violation => "violation",
        Family::Step => "step",
        Family::Note => "note",
        Family::Hunted => "hunted",
    };
    let sentences = kind.words.iter().filter(|word| Some(**word) != kind.title());
    json!({
        "code": kind.code,
        "family": family,
        "class": Class::of(kind).word().code,
        "harm": format!("{:?}", kind.harm),
        "damage": kind.is_damage(),
        "title": kind.title().map(|title| title.code),
        "sentences": sentences.map(|word| word.code).collect::<Value>(),
        "failures": kind.failures.iter().map(|word| word.code).collect::<Value>(),
        "rule": kind.rule.map(|rule| rule.code),
        "looks": kind.topics().into_iter().map(|topic| topic.look().code).collect::<Value>(),
        "unmet": matches!(kind.effect, Effect::Unmet(_)),
        "promise": kind.promises.first().map(|promise| promise.id()),
    })
}

fn mistake(Mistake { headline, title, .. }: &Mistake) -> Value {
    json!({ "code": title.code, "headline": headline.code })
}
