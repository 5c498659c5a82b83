//! What an answer assumes.

use kvraft_sim::premises::Premises;
use serde::Serialize;
use tsify::Tsify;

/// What an answer assumes, and the text that it has not used. A field that does not apply is empty.
#[derive(Debug, Serialize, Tsify)]
pub struct PremisesView {
    /// The size of the cluster; 0 for a history.
    servers: usize,
    /// Whether the size was stated. Otherwise the rows were counted.
    is_size_stated: bool,
    /// The servers that are down. They neither vote nor win. A fate assumes that they may restart.
    down: Vec<u32>,
    /// The servers without a given log. Their logs are taken as empty.
    omitted: Vec<u32>,
    /// The columns of a table that were left out because they are empty, from 1.
    empty_columns: Vec<usize>,
    first_values: Vec<FirstValueView>,
    /// The first label such as `Axy`, whose letters were read as a key and a value.
    #[serde(skip_serializing_if = "Option::is_none")]
    divided_label: Option<DividedLabelView>,
    /// At most 1,000 texts, in their order.
    unused: Vec<UnusedTextView>,
}

/// The value of a key before the first call.
#[derive(Debug, Serialize, Tsify)]
pub struct FirstValueView {
    key: String,
    /// Missing if the key does not exist.
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<String>,
    /// Whether the value was stated. Otherwise it is assumed.
    is_stated: bool,
}

/// How a label was read.
#[derive(Debug, Serialize, Tsify)]
pub struct DividedLabelView {
    label: String,
    key: String,
    value: String,
}

/// A line or some words that have no effect on the answer.
#[derive(Debug, Serialize, Tsify)]
pub struct UnusedTextView {
    line: u64,
    text: String,
}

impl From<Premises> for PremisesView {
    fn from(premises: Premises) -> Self {
        let Premises { servers, is_size_stated, down, omitted, empty_columns, .. } = premises;
        let first_values = premises.first_values.into_iter().map(|it| FirstValueView {
            key: it.key.to_string(),
            value: it.value.as_deref().map(str::to_owned),
            is_stated: it.is_stated,
        });
        let unused = premises.unused.into_iter();
        Self {
            servers,
            is_size_stated,
            down,
            omitted,
            empty_columns,
            first_values: first_values.collect(),
            divided_label: premises.divided_label.map(|it| DividedLabelView {
                label: it.label,
                key: it.key.to_string(),
                value: it.value.to_string(),
            }),
            unused: unused.map(|it| UnusedTextView { line: it.line, text: it.text }).collect(),
        }
    }
}
