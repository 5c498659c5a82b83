//! Tests `cluster`, `serve`, `client` and `restore` with real processes, ports of loopback, and files.

// The tests limit the files of running processes, and keep the ports of dead ones.
#![cfg(target_os = "linux")]

mod harness;
mod proxy;
mod wire;

mod client;
mod cluster;
mod config;
mod faults;
mod guard;
mod history;
mod http;
mod limits;
mod operations;
mod recovery;
mod upgrade;
mod watch;
