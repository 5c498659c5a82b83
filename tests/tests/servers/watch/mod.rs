//! Watching servers: `--trace`, and the port for the page.

#[path = "../../../../core/store/src/simulation/order.rs"]
mod order;
mod page;
mod traces;
