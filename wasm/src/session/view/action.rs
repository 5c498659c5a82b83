//! Actions and settings as typed data.

use super::command::CommandView;
use super::numbers::{id, party};
use crate::convert::number;
use kvraft_engine::types::Tick;
use kvraft_sim::sim::{Action, Work};
use serde::Serialize;
use tsify::Tsify;

/// The result of a line at the console.
#[derive(Debug, Clone, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Outcome {
    /// A request was given to a client. Its reply arrives as an event with these numbers.
    Submitted { client: u32, number: u64 },
    /// A fault or setting took effect. `line` is the action as recorded (`crash leader` → `crash 3`).
    Done { line: String },
}

/// An action that was done in a run.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ActionView {
    /// When it was done.
    pub tick: u64,
    /// Its verb in the action language: `put`, `crash`, `loss`, `work`, …
    pub verb: &'static str,
    /// The whole line, as `Session.run` takes it.
    pub line: String,
    /// The one server that it names; none for a link or a list of servers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<u32>,
    /// The one client that does it; none for `all`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub client: Option<u32>,
    /// The command that it gives to the client.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<CommandView>,
}

/// A setting that has changed. The event's `client` is the client that it concerns.
#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct TuningView {
    /// Its verb in the action language: `loss`, `delay`, `patience`, `option`, …
    pub verb: &'static str,
    /// The new value in the unit of the action language, or the minimum of a range.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<f64>,
    /// The maximum of the range of `delay`, `disk` and `work`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub max: Option<f64>,
    /// The new value if it is no number: `forever`, `unlimited`, `fifo`, `any`, `on` or `off`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub word: Option<&'static str>,
    /// The name of the option that `option` changes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub option: Option<&'static str>,
    /// The one server that it names; none for a link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub server: Option<u32>,
    /// The sender of the one link that it concerns. Servers are positive, and clients negative.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub from: Option<f64>,
    /// The receiver of that link.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub to: Option<f64>,
}

pub(crate) fn action(tick: Tick, action: &Action) -> ActionView {
    ActionView {
        tick: tick.0,
        verb: action.verb(),
        line: action.to_string(),
        server: id(action.server()),
        client: action.client().map(|client| client.0),
        command: if let Action::Submit { command, .. } = action {
            Some(command.into())
        } else {
            None
        },
    }
}

pub(crate) fn tuning(action: &Action) -> TuningView {
    let mut view =
        TuningView { verb: action.verb(), server: id(action.server()), ..TuningView::default() };
    if let Some((from, to)) = action.link() {
        (view.from, view.to) = (Some(party(from)), Some(party(to)));
    }
    set_values(&mut view, action);
    view
}

#[expect(clippy::wildcard_enum_match_arm, reason = "other actions set no value")]
fn set_values(view: &mut TuningView, action: &Action) {
    match *action {
        Action::SetOption(change) => {
            view.option = Some(change.name());
            view.word = change.word();
            view.value = view.word.is_none().then_some(number(change.value));
        }
        Action::RawRequest(request) => view.value = Some(request.client.0.into()),
        Action::ProposeRule { limit: value, .. } | Action::Timers(value) => {
            view.value = Some(number(value));
        }
        Action::Delay { min, max, .. }
        | Action::DiskLatency { min, max, .. }
        | Action::Work { work: Work { think: (min, max), .. }, .. } => {
            (view.value, view.max) = (Some(number(min)), Some(number(max)));
        }
        Action::Loss { permille, .. }
        | Action::Duplicate { permille, .. }
        | Action::Late { permille, .. }
        | Action::Reorder { permille, .. } => view.value = Some(percent(permille)),
        Action::Patience { ticks: Some(ticks), .. } | Action::Retry { ticks, .. } => {
            view.value = Some(number(ticks));
        }
        Action::Bandwidth { bytes: Some(value), .. } | Action::Clock { percent: value, .. } => {
            view.value = Some(value.into());
        }
        Action::Patience { ticks: None, .. } => view.word = Some("forever"),
        Action::Bandwidth { bytes: None, .. } => view.word = Some("unlimited"),
        Action::Order { order, .. } => view.word = Some(order.word()),
        Action::Disk { on, .. } => view.word = Some(if on { "on" } else { "off" }),
        _ => {}
    }
}

pub(crate) fn percent(permille: u32) -> f64 {
    f64::from(permille) / 10.0
}
