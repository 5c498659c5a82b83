//! All that an account says.

use crate::sentence::Word;

words! {
    /// The sentences and labels of accounts, for translations.
    ACCOUNT_WORDS:

    UNTOLD "account-untold" "The test failed, and this file does not show why."
}
