//! Rewrites a WebAssembly module. `merge` joins its constants. `probe` and `prune` reduce it to the
//! code that some runs have reached; www/scripts/build/first-core.mjs says what for.

mod constants;
mod coverage;

use std::env::args;
use std::process::ExitCode;

use walrus::{Module, Result};

const USAGE: &str = "Usage: kvraft-rewrite merge INPUT.wasm OUTPUT.wasm
       kvraft-rewrite probe INPUT.wasm OUTPUT.wasm
       kvraft-rewrite prune INPUT.wasm OUTPUT.wasm REACHED";

fn main() -> ExitCode {
    let words: Vec<String> = args().skip(1).collect();
    let written = match words.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        ["merge", input, output] => rewrite(input, output, constants::merge),
        ["probe", input, output] => rewrite(input, output, |module| {
            coverage::probe(module);
            Ok(())
        }),
        ["prune", input, output, reached] => rewrite(input, output, |module| {
            coverage::prune(module, &std::fs::read(reached)?);
            walrus::passes::gc::run(module);
            constants::drop_unused(module);
            constants::merge(module)
        }),
        _ => {
            eprintln!("{USAGE}");
            return ExitCode::from(64);
        }
    };
    match written {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{}: {error:?}", words.join(" "));
            ExitCode::FAILURE
        }
    }
}

fn rewrite(input: &str, output: &str, change: impl Fn(&mut Module) -> Result<()>) -> Result<()> {
    let mut module = Module::from_file(input)?;
    change(&mut module)?;
    module.emit_wasm_file(output)
}
