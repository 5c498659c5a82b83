//! The store over HTTP.

use crate::harness::{CALM, Servers, wait_for};
use crate::proxy::Cut;
use crate::wire::{BEARER, Response, ask, connect, try_ask};
use std::io::Write;
use std::net::Shutdown;

#[test]
fn every_server_takes_every_call() {
    let servers = Servers::started("any-server", 3, CALM);
    let [a, b, c] = [1, 2, 3].map(|id| servers.port(id));
    // With a name, a write survives an election that a busy machine may cause.
    let mut number = 0;
    let mut call = |port, line: &str, body: &str| {
        number += 1;
        ask(port, line, &["Kvraft-Client: 7", &format!("Kvraft-Number: {number}")], body).gist()
    };
    for [first, second, third] in [[a, b, c], [b, c, a], [c, a, b]] {
        assert_eq!(call(first, "GET /kv/x", ""), "404 no-key");
        assert_eq!(call(first, "PUT /kv/x", "a"), "204");
        assert_eq!(call(second, "POST /kv/x", "b"), "204");
        assert_eq!(call(third, "GET /kv/x", ""), "200 ab");
        assert_eq!(call(first, "DELETE /kv/x", ""), "204");
        assert_eq!(call(second, "DELETE /kv/x", ""), "404 no-key");
    }
    let status = servers.status(servers.leader());
    assert_eq!(status["leader"], status["id"]);
    assert_eq!(status["members"][1]["http"], format!("localhost:{b}"));
}

#[test]
fn keys_and_values_are_kept_whole_or_refused() {
    let servers = Servers::started("texts", 1, CALM);
    let port = servers.port(1);
    for (written, read, value) in [
        ("a/b/c", "a%2Fb%2fc", "two\r\nlines\0"),
        ("颜色", "%E9%A2%9C%E8%89%B2", "蓝色 😀"),
        ("a+b%20c%3F", "a%2Bb%20c%3f", "x=1&y=%20"),
        ("empty", "empty", ""),
        (&"k".repeat(1024), &"%6B".repeat(1024), &"v".repeat(1 << 20)),
    ] {
        assert_eq!(ask(port, &format!("PUT /kv/{written}"), &[], value).status, 204, "{written}");
        let response = ask(port, &format!("GET /kv/{read}"), &[], "");
        assert!(response.status == 200 && response.body == value, "{written}");
    }
    let chunks = "2\r\n\u{e9}\r\n1\r\nb\r\n0\r\n\r\n";
    assert_eq!(ask(port, "PUT /kv/x", &["Transfer-Encoding: chunked"], chunks).status, 204);
    let not_text = ask(port, "PUT /kv/x", &[], b"ab\xff");
    assert!(not_text.body.contains("Byte 3 of the value is not UTF-8"), "{not_text:?}");
    for (line, gist) in [
        ("PUT /kv/", "400 bad-key"),
        ("PUT /kv/%FF", "400 bad-key"),
        ("PUT /kv/x?cas=1", "400 bad-key"),
        (&format!("PUT /kv/{}", "k".repeat(1025)), "414 key-too-long"),
        (&format!("POST /kv/{}", "k".repeat(1024)), "413 value-too-long"),
        ("PATCH /kv/x", "405 wrong-method"),
        ("PUT /status", "405 wrong-method"),
        ("PUT /x", "404 no-path"),
        ("PUT /members/2", "400 bad-member"),
    ] {
        assert_eq!(ask(port, line, &[], "other").gist(), gist);
    }
    assert_eq!(ask(port, "GET /kv/x", &[], "").gist(), "200 éb");
    let head = ask(port, "HEAD /kv/x", &[], "");
    assert_eq!((head.header("content-length"), head.body.as_str()), (Some("3"), ""));
}

#[test]
fn a_version_matches_only_the_value_that_it_was_given_for() {
    let servers = Servers::started("versions", 1, CALM);
    let call = |line: &str, header: &str, body: &str| ask(servers.port(1), line, &[header], body);
    assert_eq!(call("PUT /kv/x", "If-Match: *", "0").gist(), "412 wrong-version");
    let first = call("PUT /kv/x", "If-None-Match: *", "1");
    let tag = first.header("etag").expect("a write tells its version");
    let if_first = format!("If-Match: {tag}");
    assert_eq!(call("PUT /kv/x", "If-None-Match: *", "2").header("etag"), Some(tag));
    assert_eq!(call("GET /kv/x", &if_first, "").gist(), "200 1");
    assert_eq!(call("GET /kv/x", &format!("If-None-Match: \"0\", {tag}"), "").gist(), "304");
    assert_eq!(call("DELETE /kv/x", &if_first.replace('"', ""), "").gist(), "204");
    assert_eq!(call("PUT /kv/x", "If-None-Match: *", "3").gist(), "204");
    for method in ["GET", "PUT", "POST", "DELETE"] {
        assert_eq!(call(&format!("{method} /kv/x"), &if_first, "").gist(), "412 wrong-version");
    }
    for header in
        ["If-Match: one", "If-Match: ", "If-None-Match: \"1", "Content-Range: bytes 1-1/2"]
    {
        assert_eq!(call("PUT /kv/x", header, "4").gist(), "400 bad-header");
    }
    assert_eq!(call("POST /kv/x", "If-Match: *", "5").gist(), "204");
    assert_eq!(call("GET /kv/x", "Accept: */*", "").gist(), "200 35");
}

#[test]
fn lists_and_weak_tags_mean_what_the_standard_says() {
    let servers = Servers::started("tags", 1, CALM);
    let port = servers.port(1);
    let filled = |header: &str| {
        header.replace("TAG", ask(port, "PUT /kv/x", &[], "a").header("etag").expect("it has one"))
    };
    for (method, header, status) in [
        ("PUT", "If-Match: \"999\", TAG", 204),
        ("PUT", "If-Match: \"999\"\r\nIf-Match: TAG", 204),
        ("PUT", "If-Match: \"999\", \"other\"", 412),
        ("PUT", "If-Match: W/TAG", 412),
        ("PUT", "If-None-Match: \"999\"", 204),
        ("DELETE", "If-None-Match: W/TAG", 412),
        ("PUT", "If-Match: *\r\nIf-None-Match: TAG", 412),
        ("GET", "If-Match: W/TAG", 412),
        ("GET", "If-None-Match: W/TAG", 304),
    ] {
        let response = ask(port, &format!("{method} /kv/x"), &[&filled(header)], "");
        assert_eq!(response.status, status, "{method} {header}");
        assert!(status == 204 || response.header("cache-control") == Some("no-store"));
    }
    let named = [&filled("If-Match: \"999\", TAG"), "Kvraft-Client: 7", "Kvraft-Number: 1"];
    assert_eq!([(); 2].map(|()| ask(port, "POST /kv/x", &named, "b").status), [204; 2]);
    assert_eq!(ask(port, "GET /kv/x", &[], "").body, "ab");
}

#[test]
fn a_client_may_close_its_side_but_must_name_one_host() {
    let servers = Servers::started("half-closed", 1, CALM);
    for (head, status) in [
        ("1.1\r\nHost: localhost", 204),
        ("1.0", 204),
        ("1.1", 400),
        ("1.1\r\nHost: localhost\r\nHost: localhost", 400),
    ] {
        let mut stream = connect(servers.port(1)).expect("it listens");
        write!(stream, "PUT /kv/x HTTP/{head}\r\n{BEARER}\r\nContent-Length: 1\r\n\r\n1")
            .expect("it reads");
        stream.shutdown(Shutdown::Write).expect("it is open");
        assert_eq!(Response::read(&mut stream).expect("it responds").status, status, "{head}");
    }
}

#[test]
fn a_named_write_takes_effect_once_also_after_a_crash() {
    let mut servers = Servers::started("named", 1, CALM);
    let port = servers.port(1);
    let append = |client: &str, number: &str| {
        let headers = [format!("Kvraft-Client: {client}"), format!("Kvraft-Number: {number}")];
        ask(port, "POST /kv/x", &[&headers[0], &headers[1]], format!("{client}{number} ")).gist()
    };
    assert_eq!([append("ann", "1"), append("ann", "1"), append("bob", "1")], ["204"; 3]);
    servers.kill(1);
    servers.start(1);
    assert_eq!([append("ann", "1"), append("ann", "2")], ["204"; 2]);
    assert_eq!(append("ann", "1"), "409 outdated");
    let used = ["Kvraft-Client: ann", "Kvraft-Number: 2"];
    assert_eq!(ask(port, "POST /kv/x", &used, "other").gist(), "409 not-allowed");
    assert_eq!([append("ann", "0"), append("ann", "three")], ["400 bad-header"; 2]);
    assert_eq!(ask(port, "POST /kv/x", &["Kvraft-Number: 3"], "").gist(), "400 bad-header");
    assert_eq!(ask(port, "GET /kv/x", &[], "").body, "ann1 bob1 ann2 ");
}

#[test]
fn a_leader_without_a_majority_says_that_the_outcome_is_unknown() {
    let servers =
        Servers::started("unknown", 3, "election_timeout_ms = 300\ncall_timeout_ms = 500\n");
    let put = |id| try_ask(servers.port(id), "PUT /kv/x", &[], b"1").expect("it responds").gist();
    // On a busy machine the leader may step down before the write reaches it.
    let leader = wait_for("a write reaches a leader that is cut off", || {
        servers.network.heal();
        let leader = servers.leader();
        for other in servers.ids() {
            servers.network.cut(leader, other, Cut::Resets);
            servers.network.cut(other, leader, Cut::Resets);
        }
        (put(leader) == "504 unknown-outcome").then_some(leader)
    });
    let read = try_ask(servers.port(leader), "GET /kv/x", &[], b"").expect("it responds");
    assert_eq!((read.gist().as_str(), read.header("retry-after")), ("503 no-leader", Some("1")));
}

#[test]
fn metrics_count_what_was_done() {
    let servers = Servers::started("metrics", 1, CALM);
    let port = servers.port(1);
    for line in ["PUT /kv/a", "PUT /kv/b", "GET /kv/a"] {
        ask(port, line, &[], "");
    }
    let text = ask(port, "GET /metrics", &[], "").body;
    for line in [
        "kvraft_is_leader 1",
        "kvraft_keys 2",
        "kvraft_http_responses_total{code=\"204\"} 2",
        "kvraft_call_duration_seconds_bucket{op=\"put\",le=\"+Inf\"} 2",
        "kvraft_call_duration_seconds_count{op=\"get\"} 1",
    ] {
        assert!(text.lines().any(|found| found == line), "{line} is not in {text}");
    }
    let mut family = "";
    for line in text.lines().filter(|line| !line.starts_with("# HELP ")) {
        let (name, value) = line.trim_start_matches("# TYPE ").split_once(' ').expect("two words");
        if line.starts_with('#') {
            family = name;
        } else {
            assert!(name.starts_with(family) && value.parse::<f64>().is_ok(), "{line}");
        }
    }
}
