//! What the answers in a history mean.

use super::history::{Call, Outcome, Saw, View};
use super::missing::MissingKey;
use super::state::text_in;
use super::turns;
use kvraft_engine::kv::{Answer, Command};

/// What the answers in a history promise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Semantics {
    /// Any store: an operation that is answered `ErrMaybe` may take effect at any time
    /// after its call, or never.
    AnyStore(MissingKey),
    /// The same, and each client makes one call after the other: a call that begins at the time of
    /// its client's last return comes after that call. Calls with the same times are in the order
    /// of the history.
    InTurn(MissingKey),
    /// The model of MIT 6.5840's tester since 2025. A Put that is answered `ErrMaybe` is tried
    /// before its return, and takes effect if its version fits then. A Put whose version does not
    /// fit is answered `ErrVersion` or `ErrMaybe`, even if the key is missing. Of a Get's answer
    /// only the value counts, which is "" for a missing key.
    Course,
}

impl Semantics {
    /// The operations as the judge sees them.
    pub(super) fn views(self, history: &[Call]) -> Vec<View<'_>> {
        let turns = if let Self::InTurn(_) = self { turns::of(history) } else { Vec::new() };
        let turns = turns.into_iter().chain(std::iter::repeat(None));
        history.iter().zip(turns).map(|(call, turn)| View { turn, ..self.view(call) }).collect()
    }

    fn view(self, call: &Call) -> View<'_> {
        let (Self::Course, Outcome::Answered(answer)) = (self, &call.outcome) else {
            return View::of_any_store(call);
        };
        let saw = match (&call.command, answer) {
            (Command::Get { .. }, _) => {
                text_in(answer).filter(|text| !text.is_empty()).map_or(Saw::Empty, Saw::Held)
            }
            // Any answer will do, but unlike an operation without one, it has returned.
            (Command::PutAt { .. }, Answer::Maybe) => Saw::NoneOf(&[]),
            // A Put never tells what the key held, so no state explains this.
            (Command::PutAt { .. }, Answer::NoKey) => Saw::Held(""),
            _ => return View::of_any_store(call),
        };
        View::new(&call.command, call.call, call.returned, saw)
    }

    /// What is left to decide about the answer "".
    pub(super) fn missing(self) -> MissingKey {
        match self {
            Self::AnyStore(missing) | Self::InTurn(missing) => missing,
            Self::Course => MissingKey::Told,
        }
    }

    /// An answer of our store to a command, as a store of this kind gives it.
    pub(super) fn answer(self, command: &Command, answer: Answer) -> Answer {
        match (self, command, answer) {
            (Self::Course, Command::PutAt { .. }, Answer::NoKey) => {
                Answer::WrongVersion { actual: 0 }
            }
            (_, _, answer) => answer,
        }
    }
}
