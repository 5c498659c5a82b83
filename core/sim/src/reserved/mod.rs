//! The reserved values in released types. **Only this folder knows them.**
//!
//! `Action`, `Work`, `Setup`, `Breach` and `Step` cannot gain a variant or a field, because programs
//! match on them and build them. So a later feature is stored as a value that no run can have, such as
//! a disk of server 4,294,967,293. All other code reads and writes such a feature through a view that
//! can grow.
//!
//! | type | view | the encoding for later features |
//! | --- | --- | --- |
//! | `Action`, `Work` | `Action::decoded`, `Work::key_choice` | `action.rs` |
//! | `Setup` | `Setup::start_of`, `Setup::revision` | `setup.rs` |
//! | `Breach` | `Breach::decoded` | `breach.rs` |
//! | `Step` | `Step::caption`, `Step::show` | `step.rs` |
//!
//! A released encoding never changes: programs see its values, and those of actions are part of trace hashes.
//! The views stand beside their types, and this folder has only methods. So no module imports it.

mod action;
mod breach;
mod setup;
mod step;
