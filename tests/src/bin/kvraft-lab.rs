//! The command for the tests, because Cargo gives tests only the programs of their own package. It
//! also keeps `cargo run -p kvraft-tests --bin kvraft-lab` working, which was the way to start the
//! command before it had its own package.

fn main() -> std::process::ExitCode {
    kvraft_lab::command::run()
}
