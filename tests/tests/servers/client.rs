//! `kvraft-lab client`.

use crate::harness::{CALM, Ran, Servers, signal, wait_until};
use crate::wire::{ask, connect};
use std::io::{self, Read, Write};
use std::net::TcpListener;
use std::process::Stdio;
use std::thread;

fn piped(servers: &Servers, input: impl AsRef<[u8]>) -> Ran {
    Ran::of(&mut servers.folder.command("client --config cluster.toml --timeout 100000"), input)
}

#[test]
fn one_command_has_its_exit_code_and_a_script_gets_the_exact_value() {
    let mut servers = Servers::started("commands", 1, CALM);
    assert_eq!(servers.client("put 颜色/a?b% -1").ok(), "OK\n");
    assert_eq!(
        ask(servers.port(1), "POST /kv/颜色/a%3Fb%25", &[], " \"two\"\n\tlines").status,
        204
    );
    assert_eq!(servers.client("get 颜色/a?b%").ok(), "-1 \"two\"\n\tlines\n");
    let missing = servers.client("get x");
    assert_eq!((missing.code, missing.out.as_str(), missing.err.as_str()), (1, "", "ErrNoKey\n"));
    servers.client("put x 1 at 0").ok();
    let read = servers.client("get x via version").ok();
    let version = read.trim_end().strip_prefix("1 at ").expect("it has a version");
    servers.client("put x 2 at 0").fails(1, &format!("ErrVersion({version})"));
    servers.client(&format!("put x 2 at {version}")).ok();
    servers.client("cas x 1 3").fails(1, "ErrCasFailed(2)");
    servers.client("cas x 2 3").ok();
    servers.client("gte x").fails(64, "Unknown command `gte`; did you mean `get`?");
    servers.client("put x two words").fails(64, "Put a value with spaces in quotes.");
    servers.client("members remove").fails(64, "Expected `members remove ID`.");
    assert_eq!(servers.client("get x").ok(), "3\n");
    servers.kill(1);
    let impatient = servers.folder.run("client --config cluster.toml put x 4");
    impatient.fails(69, "No server was reached; nothing was done.");
    let mut patient = servers.folder.command("client --config cluster.toml --timeout 100000 get x");
    let patient = thread::spawn(move || Ran::of(&mut patient, ""));
    servers.client("status").fails(69, "There is no leader.");
    servers.start(1);
    assert_eq!(patient.join().expect("it does not panic").ok(), "3\n");
}

#[test]
fn a_dash_in_place_of_the_value_is_the_standard_input() {
    let servers = Servers::started("dash", 1, CALM);
    let client = |line: &str, input: &[u8]| {
        let line = format!("client --config cluster.toml --timeout 100000 {line}");
        Ran::of(&mut servers.folder.command(&line), input)
    };
    assert_eq!(client("put x - at 0", "\u{feff}一\r\n".as_bytes()).err, "");
    client("append x -", b"-").ok();
    client("put x -", b"\xff").fails(65, "must be UTF-8");
    client("put x -", &vec![b'v'; 2 << 20]).fails(64, "Too long");
    assert_eq!(servers.client("get x").ok(), "\u{feff}一\r\n-\n");
    assert_eq!(piped(&servers, "put x -\nget x").ok(), "OK\n-\n");
}

#[test]
fn a_pipe_survives_a_typo_however_it_was_saved() {
    let servers = Servers::started("pipe", 1, CALM);
    let input = "put a 1\ngte a\n\n# a comment\nput \"a b\" \"上\\n\\u{1b}\"\nget \"a b\"\nput \"c\n\
                 get none\nget a";
    let utf16 = format!("\u{feff}{input}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows = format!("\u{feff}{}\r\nexit\r\nput a 2", input.replace('\n', "\r\n"));
    let old_mac = input.replace('\n', "\r").into_bytes();
    for input in [input.into(), windows.into_bytes(), utf16, old_mac] {
        let ran = piped(&servers, input);
        assert_eq!((ran.code, ran.out.as_str()), (64, "OK\nOK\n\"上\\n\\u{1b}\"\nErrNoKey\n1\n"));
        assert_eq!(
            ran.err,
            "line 2: Unknown command `gte`; did you mean `get`?\n\
             line 7: The quote in column 5 is never closed.\n"
        );
    }
    let lookalikes = piped(&servers, "put e ErrNoKey\nget e\nput e OK\nget e\nput e Error\nget e");
    assert_eq!(lookalikes.ok(), "OK\n\"ErrNoKey\"\nOK\n\"OK\"\nOK\nError\n");
    let ran = piped(&servers, b"get a\nput a \xff\n");
    ran.fails(65, "line 2: The file is not UTF-8");
    assert_eq!(ran.out, "1\n");
}

#[test]
fn the_prompt_survives_a_typo_and_remembers_its_lines() {
    let servers = Servers::started("prompt", 1, CALM);
    // `script` gives the client a terminal. Each line is typed when its prompt has appeared.
    let session = |keys: &[&str]| {
        let line = "\"$LAB\" client --config cluster.toml --timeout 100000";
        let mut script = servers.folder.program("script");
        script.args(["-qefc", line, "screen"]);
        script.env("LAB", env!("CARGO_BIN_EXE_kvraft-lab")).env("TERM", "xterm");
        servers.folder.write("screen", "");
        let mut child =
            script.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().expect("it runs");
        for (typed, keys) in keys.iter().enumerate() {
            // A prompt begins with the switch to bracketed paste.
            let prompts = || servers.folder.read("screen").matches("\u{1b}[?2004h").count();
            wait_until("the prompt", || prompts() > typed);
            child
                .stdin
                .as_ref()
                .expect("it is a pipe")
                .write_all(keys.as_bytes())
                .expect("it reads");
        }
        wait_until("the client ends", || child.try_wait().expect("it is ours").is_some());
        assert!(child.wait().expect("it is ours").success());
        servers.folder.read("screen")
    };
    let screen = session(&["apend x 1\r", "half a line\u{3}", "append x 1\r", "\u{4}"]);
    assert!(screen.contains("kvraft> ") && screen.contains("did you mean `append`?"), "{screen}");
    session(&["\u{1b}[A\r", "exit\r"]);
    assert_eq!(servers.client("get x").ok(), "11\n");
}

#[test]
fn a_retry_after_a_lost_reply_takes_effect_once() {
    let servers = Servers::started("lost-reply", 1, CALM);
    let (listener, port) =
        (TcpListener::bind("127.0.0.1:0").expect("a port is free"), servers.port(1));
    let own = listener.local_addr().expect("it is bound").port();
    // Passes everything on, except the first two replies.
    thread::spawn(move || {
        for (count, mut client) in listener.incoming().flatten().enumerate() {
            let mut server = connect(port).expect("it listens");
            let mut ends =
                (client.try_clone().expect("a copy"), server.try_clone().expect("a copy"));
            thread::spawn(move || io::copy(&mut ends.0, &mut ends.1));
            if count < 2 {
                let _ = (server.read(&mut [0]), client.shutdown(std::net::Shutdown::Both));
            } else {
                thread::spawn(move || io::copy(&mut server, &mut client));
            }
        }
    });
    let file = servers.configuration(0).replace(&format!(":{port}'"), &format!(":{own}'"));
    servers.folder.write("lossy.toml", file);
    servers.folder.run("client --config lossy.toml --timeout 100000 append x 1").ok();
    assert_eq!(servers.client("get x").ok(), "1\n");

    signal(servers.process(1), "STOP");
    let frozen =
        |line| servers.folder.run(&format!("client --config cluster.toml --timeout 1000 {line}"));
    frozen("append x 2").fails(2, "The outcome is unknown");
    frozen("get x").fails(69, "nothing was done");
}

#[test]
fn members_are_added_replaced_and_removed() {
    let mut servers = Servers::started("members", 3, CALM);
    let members = |servers: &Servers| {
        let list = servers.client("members").ok();
        let voters = list.lines().filter(|line| line.ends_with("voter"));
        voters.map(|line| &line[..2]).collect::<Vec<&str>>().join(" ")
    };
    servers.client("put x 1").ok();
    servers.client("members add 4").fails(64, "List the new server there first.");
    servers.list(4);
    servers.client("members add 4").fails(69, "kvraft-lab serve --config cluster.toml --id 4");
    servers.start(4);
    servers.client("members add 4").ok();
    wait_until("four voters", || members(&servers) == "S1 S2 S3 S4");

    servers.discard(2);
    servers.list(5);
    servers.start(5);
    servers.client("members replace 2 5").ok();
    wait_until("S5 leads", || servers.client("transfer S5").code == 0 && servers.leader() == 5);
    servers.client("transfer 9").fails(1, "S9");
    servers.client("members remove 5").ok();
    let (code, words) = servers.end_of(5);
    assert!(code == Some(0) && words.contains("was removed"), "{code:?}: {words}");
    wait_until("three voters", || members(&servers) == "S1 S3 S4");
    assert_eq!(ask(servers.port(4), "GET /kv/x", &[], "").gist(), "200 1");
    assert!(servers.client("status").out.contains("down: not running"));
    wait_until("status knows of the removal", || {
        let Ran { out, err, .. } = servers.client("status");
        (out + &err).contains("S5 is down, and is not a member. If it was removed, take it out")
    });
}
