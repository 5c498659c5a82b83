//! The command for the tests, because Cargo gives tests only the programs of their own package.

fn main() -> std::process::ExitCode {
    kvraft_lab::command::run()
}
