//! The parts of a [`Step`] that are no field of it. Each is one of its texts, under a private-use tag
//! that begins with `x-`. A file cannot have such a language.

use crate::scenario::{Step, Texts};

const SHOW: &str = "x-show";

impl Step {
    /// What the narrator says, by language.
    pub fn caption(&self) -> Texts {
        let mut caption = self.say.clone();
        caption.remove(&SHOW.to_owned());
        caption
    }

    /// The field `show` of its file, as JSON: the panels, the subject and the labels.
    pub fn show(&self) -> Option<&str> {
        self.say.get(&SHOW.to_owned()).map(String::as_str)
    }

    #[cfg(feature = "json")]
    pub(crate) fn set_show(&mut self, json: String) {
        self.say.insert(SHOW.to_owned(), json);
    }
}
