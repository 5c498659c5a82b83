//! Joins the sources of the tap into `kvraft-tap.go`, the one file that `go run` needs.
//!
//! The command's `build.rs` has this file as a module. For the page, `www/scripts/plugins/tap.mjs` compiles
//! it alone, so it uses only the standard library.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::path::Path;
use std::{env, fs};

/// The file that only `go install` compiles. [`standalone`] takes its place.
const EMBEDDED: &str = "embedded.go";

/// Prints the file for the folder that the argument names.
pub fn main() -> io::Result<()> {
    let folder = env::args_os().nth(1).unwrap_or_default();
    io::stdout().write_all(join(Path::new(&folder))?.as_bytes())
}

/// The text of `kvraft-tap.go`: `main.go`, the other files of the folder, and the probe as texts.
pub fn join(folder: &Path) -> io::Result<String> {
    let mut files: Vec<_> = sources(folder)?.into_iter().filter(|one| one.0 != EMBEDDED).collect();
    files.sort_by_key(|(name, _)| name != "main.go");
    let (mut about, mut imports, mut parts) = ("", BTreeSet::new(), Vec::new());
    for (name, text) in &files {
        let source =
            Source::parse(text).map_err(|why| io::Error::other(format!("{name}: {why}")))?;
        let head = if name == "main.go" {
            about = source.head;
            ""
        } else {
            source.head
        };
        imports.extend(source.imports);
        parts.push(format!("// ---- {name} ----\n{head}{}{}", source.remark, source.body));
    }
    let imports: Vec<&str> = imports.into_iter().collect();
    Ok(format!(
        "//go:build ignore\n\n{about}package main\n\nimport (\n\t{}\n)\n\n{}\n{}",
        imports.join("\n\t"),
        parts.join("\n"),
        standalone(&probe(&folder.join("probe"))?)
    ))
}

/// The files of the probe, and those of the hunt in its folder, by their paths from there.
fn probe(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut files = sources(folder)?;
    if folder.join("hunt").is_dir() {
        let hunt = sources(&folder.join("hunt"))?;
        files.extend(hunt.into_iter().map(|(name, text)| (format!("hunt/{name}"), text)));
    }
    Ok(files)
}

/// The functions of [`EMBEDDED`], for a program without a folder around it.
fn standalone(probe: &BTreeMap<String, String>) -> String {
    let entry = |(name, text): (&String, &String)| {
        format!("\t\t\"{name}\": `{}`,\n", text.replace('`', "` + \"`\" + `"))
    };
    let entries: Vec<String> = probe.iter().map(entry).collect();
    format!(
        "// ---- {EMBEDDED} ----\n\n\
         func invocation() string {{ return \"go run kvraft-tap.go\" }}\n\n\
         func probeSources() map[string]string {{\n\treturn map[string]string{{\n{}\t}}\n}}\n",
        entries.concat()
    )
}

/// The files of a folder that `go build` compiles, by their names.
fn sources(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut sources = BTreeMap::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let is_ignored = name.starts_with(['.', '_']) || name.ends_with("_test.go");
        if path.extension().is_some_and(|ending| ending == "go") && !is_ignored {
            sources.insert(name.into_owned(), fs::read_to_string(&path)?.replace("\r\n", "\n"));
        }
    }
    Ok(sources)
}

/// A file as `gofmt` writes it.
struct Source<'a> {
    /// The comment above `package main`.
    head: &'a str,
    /// The comment between `package main` and the imports.
    remark: &'a str,
    imports: Vec<&'a str>,
    body: &'a str,
}

impl<'a> Source<'a> {
    fn parse(text: &'a str) -> Result<Self, &'static str> {
        let (head, rest) = split_at_comments(text);
        let rest = rest.strip_prefix("package main\n").ok_or("expected `package main`")?;
        if head.contains("//go:build") {
            return Err("a build constraint cannot be joined; ask runtime.GOOS instead");
        }
        let (remark, declarations) = split_at_comments(rest);
        if !declarations.starts_with("import ") {
            return Ok(Self { head, remark: "", imports: Vec::new(), body: rest });
        }
        let (mut imports, mut body) = (Vec::new(), declarations);
        while let Some(import) = body.strip_prefix("import ") {
            let (list, rest) = match import.strip_prefix("(\n") {
                Some(list) => list.split_once("\n)\n"),
                None => import.split_once('\n'),
            }
            .ok_or("the imports do not end")?;
            let lines = list.lines().filter_map(|line| line.split("//").next()).map(str::trim);
            imports.extend(lines.filter(|line| !line.is_empty()));
            body = rest.trim_start_matches('\n');
        }
        Ok(Self { head, remark, imports, body })
    }
}

/// The comments and empty lines at the beginning of a text, and the rest.
fn split_at_comments(text: &str) -> (&str, &str) {
    let lines = text.split_inclusive('\n');
    text.split_at(lines.take_while(|line| line.starts_with(['/', '\n'])).map(str::len).sum())
}
