//! The program `wasm-bindgen` in the locked version. If it is on the PATH, wasm-pack uses the test
//! runner beside it, and downloads none.

fn main() -> Result<(), impl std::fmt::Debug> {
    wasm_bindgen_cli::wasm_bindgen::run_cli_with_args(std::env::args_os())
}
