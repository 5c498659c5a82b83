//! All that a report says of steps and places.

use crate::sentence::Word;

words! {
    /// The sentences of reports, for translations.
    REPORT_WORDS:

    PROOF "told-proof" "Line {line} of the trace: {what}."
    NAMED "why-named" "The trace names this line for the step."
}
