//! Turns the layout of a frame, which the page imports as TypeScript, into constants of Rust.

use std::path::Path;
use std::{env, fs, io};

const LAYOUT: &str = "src/session/frame-layout.mts";

fn main() -> io::Result<()> {
    println!("cargo::rerun-if-changed={LAYOUT}");
    let rust = fs::read_to_string(LAYOUT)?.replace("export ", "").replace(" =", ": usize =");
    let folder = env::var_os("OUT_DIR").expect("cargo sets it");
    fs::write(Path::new(&folder).join("frame_layout.rs"), rust)
}
