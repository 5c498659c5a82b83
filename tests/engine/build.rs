//! Puts the public Jepsen histories into the tests that run in a browser, where there are no files.

use std::env;
use std::path::Path;

#[path = "src/public_histories.rs"]
mod public_histories;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    if env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|target| target == "wasm32") {
        println!("cargo::rerun-if-env-changed={}", public_histories::VARIABLE);
        let folder = public_histories::folder(Path::new("../.."));
        let texts =
            folder.map_or(Vec::new(), |found| public_histories::texts(&found.join("jepsen")));
        let out = env::var("OUT_DIR").expect("cargo sets it");
        std::fs::write(Path::new(&out).join("jepsen.rs"), format!("&{texts:?}"))
            .expect("it can be written");
    }
}
