//! Whole runs at the border between a violation, a note and no finding.

use crate::written::{codes, jsonl, judged};
use kvraft_core::check::Property;
use kvraft_debugger::evidence::{self, Harm, Review, Standing};

fn review(short: &str) -> Review {
    judged(&jsonl(short))
}

/// Asserts the codes of each run's findings. That of a violation has a `!`.
#[track_caller]
fn expect(start: &str, cases: &[(&str, &str)]) {
    for (lines, expected) in cases {
        let Review { violations, notes, .. } = review(&format!("{start};{lines}"));
        let violations = violations.iter().map(|found| format!("{}!", found.headline.code));
        let found: Vec<_> =
            violations.chain(notes.iter().map(|note| note.headline.code.to_owned())).collect();
        assert_eq!(found.join(" "), *expected, "{lines}");
    }
}

#[test]
fn a_replaced_entry_must_be_persisted() {
    let start = r#"run servers=3 first=0; start s=2; state s=2 term=4 from=1 log=["3:p"]
        send m=1 s=0 to=2 rpc=append term=4 prevLogIndex=0 entries=["4:q"]; receive m=1"#;
    let restart = |entry| {
        format!(
            r#"persist s=2; state s=2 log=["4:q"]; answer m=1 ok=true; crash s=2; start s=2
            state s=2 term=4; entries s=2 from=1 terms=[{entry}]"#
        )
    };
    expect(
        start,
        &[
            (r#"state s=2 log=["4:q"]; answer m=1 ok=true; persist s=2"#, "entries-unsaved!"),
            (&restart(3), "entries-lost!"),
            (&restart(4), ""),
        ],
    );
}

#[test]
fn a_restart_is_judged_by_states_alone() {
    let start =
        "run servers=3 first=0; start s=0 t=0; start s=1; start s=2; state s=2 term=0 log=[0]
        state s=0 term=3 vote=0 role=leader log=[0,3]; state s=1 term=3 vote=0 log=[0,3]";
    let all = "state s=2 term=3 vote=0 log=[0,3] commit=1; start s=2";
    let blank = format!("{all}; state s=2 term=0 vote=-1 log=[0]");
    let back = "term=3 vote=0 log=[0,3]";
    expect(
        start,
        &[
            (&blank, "term-lower committed-lost"),
            (&format!("{blank}; state t=1 s=2 {back}"), ""),
            (&format!("{blank}; state t=400 s=2 {back}"), "term-lower committed-lost"),
            (&format!("{all}; state s=2 term=3 vote=-1 log=[0,3]"), "vote-lost"),
            (&format!("{all}; state s=2 term=3 vote=0 base=1 from=2 log=[]"), ""),
            ("state s=1 commit=1; start s=1; state s=1 term=3 vote=0 log=[0]", "committed-lost!"),
            ("start s=1; state s=1 term=3 vote=0 log=[0]", ""),
            ("start s=0; state s=0 term=2 log=[0,3]", "term-lower!"),
        ],
    );
}

#[test]
fn the_first_apply_of_a_life_follows_its_snapshot() {
    let log = r#"from=1 log=["1:p","1:q","1:r"]"#;
    let start = format!("run messages=all; start s=0; state s=0 applied=0 {log}");
    let again = "apply s=0 index=1; apply s=0 index=2; apply s=0 index=3; start s=0";
    let compacted = format!(r#"{again}; state s=0 applied=1 base=1 from=2 log=["1:q","1:r"]"#);
    let resumed = |applied| format!("{again}; state s=0 applied={applied} {log}");
    expect(
        &start,
        &[
            ("apply s=0 index=2 text=q; test ok=false", "applied-first!"),
            ("apply s=0 index=1 text=p; test ok=false", ""),
            ("apply s=0 index=1 snapshot=true; apply s=0 index=2 text=q; test ok=false", ""),
            (&format!("{}; apply s=0 index=3 text=r", resumed(0)), "applied-first!"),
            (&format!("{}; apply s=0 index=3 text=r", resumed(2)), ""),
            (&format!("{compacted}; apply s=0 index=3 text=r"), "applied-first-after-snapshot!"),
            (&format!("{compacted}; apply s=0 index=2 text=q"), ""),
        ],
    );
    let from_zero = r#"start s=0; state s=0 applied=-1 from=0 log=["1:p","1:q"]"#;
    let skips = "state s=0 applied=1 at=r.go:7; apply s=0 index=1 text=q; test ok=false";
    expect(
        from_zero,
        &[("apply s=0 index=1 text=p; test ok=false", ""), (skips, "applied-first!")],
    );
    let restarted = "run messages=all; start s=0; state s=0 applied=-1 base=-1; apply s=0 index=1
        apply s=0 index=2; apply s=0 index=3; apply s=0 index=4; start s=0; state s=0 applied=1 base=1";
    expect(
        restarted,
        &[("apply s=0 index=3", ""), ("apply s=0 index=4", "applied-first-after-snapshot!")],
    );
    for (lines, place) in
        [(skips.to_owned(), "r.go:7"), (skips.replace("=q", "=q at=a.go:9"), "a.go:9")]
    {
        let found = review(&format!("{from_zero};{lines}")).violations.remove(0);
        assert_eq!(found.at.as_deref(), Some(place));
    }
}

#[test]
fn items_behind_the_last_index_are_not_in_the_log() {
    let start = "run servers=3 first=0; state s=1 term=2 log=[0,2,2,2]";
    expect(
        start,
        &[
            ("state s=1 term=3 log=[0,3,2,2]", "logs-differ!"),
            ("state s=1 term=3 last=1 log=[0,3,2,2]", ""),
            ("state s=1 term=3 last=1; state s=1 log=[0,3,2,2]", ""),
            ("state s=1 term=3 last=1 log=[0,3,2,2]; state s=1 last=2", "logs-differ!"),
            ("state s=1 term=3 log=[0,3,2,2]; state s=1 log=[0,3,3]", ""),
            (
                "state s=1 term=3 log=[0,3,2,2]; send m=1 s=1 to=0 rpc=vote lastLogIndex=1 lastLogTerm=3",
                "",
            ),
        ],
    );
    let read =
        evidence::read(&jsonl(&format!("{start}; state s=1 last=1"))).expect("it is a trace");
    let (run, entries) = (&read.runs[0], &read.entries);
    let mut replay = evidence::picture::Replay::new(run, entries);
    let server = &replay.seek(run, entries, run.records.len()).servers[1];
    assert!(server.entry(1, entries).is_some() && server.entry(2, entries).is_none());
}

#[test]
fn a_second_vote_is_harmless_only_for_a_server_that_leads_already() {
    let start = "run servers=5 first=0; vote s=3 to=0 term=7; send m=1 s=4 to=3 rpc=vote term=7";
    let late = "leader s=4 term=7; receive m=1; answer m=1 ok=true";
    expect(
        start,
        &[
            (late, "voted-for-leader"),
            ("receive m=1; answer m=1 ok=true; leader s=4 term=7", "voted-twice!"),
            ("leader s=4 term=7; back m=1 reply={\"ok\":true}", "voted-twice!"),
            (&format!("{late}; vote s=3 to=1 term=7"), "voted-twice! voted-for-leader"),
        ],
    );
    let mut all = review(&format!("{start};{late}; vote s=3 to=1 term=7; leader s=1 term=7"));
    let harms: Vec<_> = all.by_harm().iter().map(|found| found.harm()).collect();
    assert_eq!(harms, [Harm::Damage, Harm::Danger, Harm::Harmless]);
    all.skip(&[Property::OneVote]);
    assert_eq!(codes(&all), ["two-leaders", "voted-for-leader"]);
    assert!(matches!(all.standings[0].1, Standing::Untold(why) if why.code == "untold-skipped"));
}

#[test]
fn a_number_that_is_too_large_is_refused_with_the_largest() {
    for (line, max) in [
        ("leader s=0 term=9007199254740993", "9007199254740992"),
        ("commit s=0 index=1e30", "9007199254740992"),
        (r#"state s=0 log=["9007199254740993:a"]"#, "9007199254740992"),
        (r#"send m=1 args={"Term":9007199254740993}"#, "9007199254740992"),
        ("send m=1 entries=[9007199254740993]", "9007199254740992"),
        (r#"back m=1 reply={"Term":-9007199254740993}"#, "9007199254740992"),
        ("start s=0 life=4294967296", "4294967295"),
        ("say t=18446744073709552", "18446744073709551"),
    ] {
        let error = evidence::read(&jsonl(line)).expect_err(line).to_string();
        assert!(error.contains(&format!(" {max}")), "{error}");
    }
    expect("say", &[("leader s=0 term=9007199254740991; leader s=1 term=9007199254740992", "")]);
}

#[test]
fn calls_are_not_accused_where_others_can_write() {
    let start = "run messages=all; send t=1 m=1 to=0 rpc=KV.Put key=k value=a; receive m=1
        propose s=0 text={put,k,a}; answer m=1
        call client=1 call=1 return=2 op=put key=k value=a answer=ok
        call client=1 call=3 return=4 op=put key=j value=b answer=ok";
    for (lines, read, expected) in [
        ("test ok=true", "", "broken"),
        ("test ok=true", "aa", "broken"),
        ("test ok=true", "b", "broken"),
        ("test ok=false", "zz", "broken"),
        ("test ok=true", "zz", "untold-other-values"),
        ("apply s=0 index=1 text={put,k,zz}; test ok=false", "zz", "untold-other-values"),
        ("send m=2 to=0 rpc=KV.Put key=k value=b", "b", "untold-other-requests"),
        ("send m=2 to=0 rpc=KV.Put key=j value=c", "b", "broken"),
        ("send m=2 to=0 rpc=KV.Delete key=k", "", "untold-other-requests"),
        (
            "send m=2 to=0 rpc=KV.Put key=k value=a id=2; test ok=true",
            "aa",
            "untold-other-requests",
        ),
        ("propose s=0 text={append,k,a}", "aa", "untold-other-commands"),
        ("unseen text=why", "a", "untold-unseen"),
        ("unseen key=k", "", "untold-unseen"),
        ("unseen key=j", "", "broken"),
    ] {
        let get =
            format!(r#"call client=2 call=8 return=9 op=get key=k answer={{"value":"{read}"}}"#);
        let found = match review(&format!("{start};{get};{lines}")).standings.pop() {
            Some((Property::Linearizability, Standing::Broken(_))) => "broken",
            Some((Property::Linearizability, Standing::Untold(why))) => why.code,
            _ => "kept",
        };
        assert_eq!(found, expected, "{lines}, reading {read:?}");
    }
}

#[test]
fn calls_before_the_first_line_keep_their_times() {
    let lines = "call t=1766000000900 client=1 call=1766000000001 return=1766000000002 op=put key=k value=a answer=ok
        call client=2 call=1766000000003 return=1766000000004 op=get key=k answer=no-key";
    expect("run", &[(lines, "not-linearizable!")]);
}

#[test]
fn the_calls_of_one_client_are_ordered_even_at_one_time() {
    let put = "call client=1 call=4 return=7 op=put key=k value=a answer=ok";
    let get = |client, end| {
        format!("call client={client} call=7 return={end} op=get key=k answer=no-key")
    };
    let other_key = "call client=1 call=7 return=7 op=get key=j answer=no-key";
    let overlaps = "call client=1 call=0 return=9 op=get key=j answer=no-key";
    expect(
        put,
        &[
            (&get(1, 9), "not-linearizable!"),
            (&format!("{other_key};{}", get(1, 7)), "not-linearizable!"),
            (&get(2, 9), ""),
            (&format!("{};{overlaps}", get(1, 9)), ""),
        ],
    );
}

#[test]
fn thousands_of_calls_at_one_time_are_judged() {
    let call = |at: u32| {
        let (start, version) = (format!("call client={} call=0 return=0 key=k", at % 5), at + 1);
        format!(
            r#"{start} op=put value=v{at} version={at} answer=ok
            {start} op=get answer={{"value":"v{at}","version":{version}}};"#
        )
    };
    let standing = review(&(0..3000).map(call).collect::<String>()).standings.pop();
    assert_eq!(standing, Some((Property::Linearizability, Standing::Holds(6000))));
}

#[test]
fn a_snapshot_that_removes_only_the_placeholder_moves_no_entry() {
    let before = r#"start s=0; state s=0 term=1 commit=0 log=[0,"1:a"]; state s=0 log=[0,"1:a","1:b"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=0 prevLogTerm=0 entries=["1:a","1:b"]"#;
    expect(before, &[(r#"state s=0 log=["1:a","1:b"]"#, "")]);
}

#[test]
fn a_snapshot_of_the_first_entry_moves_no_entry_if_indexes_begin_at_0() {
    let before = r#"start s=0; start s=1; state s=0 term=1 commit=-1 log=["1:a","1:b"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=-1 prevLogTerm=0 entries=["1:a","1:b"]
        state s=1 term=1 commit=-1 log=["1:a","1:b"]; state s=0 commit=0"#;
    expect(
        before,
        &[
            (r#"state s=0 log=["1:b"]"#, ""),
            ("state s=0 log=[]", ""),
            (r#"crash s=0; start s=0; state s=0 term=1 commit=-1 log=["1:b"]"#, ""),
            (r#"state s=0 log=["1:c","1:b"]"#, "entries-differ! committed-cut!"),
        ],
    );
}

#[test]
fn entries_that_come_with_a_snapshot_do_not_place_a_log() {
    let before = r#"start s=0; start s=1; state s=0 term=1 commit=3 log=["1:a","1:b","1:c"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=0 prevLogTerm=0 entries=["1:a"] count=3
        state s=1 term=1 commit=3 log=["1:a","1:b","1:c"]; state s=0 log=["1:b","1:c"]"#;
    let send = r#"send m=2 s=0 to=2 rpc=append term=1 prevLogIndex=0 entries=["1:b","1:c"]"#;
    expect(before, &[(&format!("{send} SnapshotValid=true"), "")]);
}

#[test]
fn a_command_that_repeats_does_not_place_a_log() {
    let before = r#"start s=0; start s=1; state s=0 term=1 commit=0 base=0 log=[]
        state s=0 log=["1:x","1:y","1:z","1:x","1:w"]
        send m=1 s=0 to=1 rpc=append term=1 prevLogIndex=0 prevLogTerm=0 entries=["1:x"] count=5
        state s=1 term=1 commit=0 base=0 log=["1:x","1:y","1:z","1:x","1:w"]"#;
    expect(before, &[(r#"state s=0 base=3 log=["1:x","1:w"]"#, "")]);
}

#[test]
fn the_groups_of_a_service_are_not_held_against_each_other() {
    let before = r#"run groups=true; group group=1 servers=[0]; group group=2 servers=[1]
        config number=1 shards=[1,2]; key key=a shard=0; execute s=0 index=1 text=x
        holds s=0 key=a values=["x"] index=1"#;
    expect(before, &[("execute s=1 index=1 text=y", "")]);
}
