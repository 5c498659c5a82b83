//! From a finding to its cause, its steps and its lines.

use crate::written::{jsonl, source_of};
use kvraft_debugger::evidence::{self, Class, Coverage, Explanation, Report};
use kvraft_debugger::hunt;
use serde_json::json;

const SOURCE: &str = "func (rf *Raft) RequestVote(args *Args, reply *Reply) {
	if args.Term < rf.currentTerm { // 2: = < Args.Term Raft.currentTerm
		return
	}
	if rf.votedFor == -1 && rf.isUpToDate(args) { // 5: = == Raft.votedFor Raft.isUpToDate()
		rf.votedFor = args.From // 6: Raft.votedFor = Args.From
		reply.Granted = true // 7: Reply.Granted =
	}
}
func (rf *Raft) isUpToDate(args *Args) bool {
	return args.LastLogIndex >= len(rf.log)-1 // 11: Raft.isUpToDate() = < Args.LastLogIndex Raft.log
}
func (rf *Raft) AppendEntries(args *Args, reply *Reply) {
	if len(args.Entries) > 0 { // 14: = < Args.Entries
		rf.log = append(rf.log[:args.Prev+1], args.Entries...) // 15: Raft.log = Raft.log Args.Entries
	}
	reply.Success = true // 17: Reply.Success =
}
func (rf *Raft) acknowledged(peer int) {
	end := len(rf.log) - 1 // 20: end#1 = Raft.log
	rf.matchIndex[peer] = end // 21: Raft.matchIndex = end#1
	needed := len(rf.peers) / 2 // 22: needed#2 = Raft.peers
	if rf.copies(end) >= needed { // 23: = < end#1 needed#2
		rf.commitIndex = end // 24: Raft.commitIndex = end#1
	}
}
func (rf *Raft) persist() {
	e.Encode(rf.currentTerm) // 28: = Encode() Raft.currentTerm
	e.Encode(rf.log) // 29: = Encode() Raft.log
}
func (rf *Raft) readPersist() {
	d.Decode(&rf.currentTerm) // 32: Raft.currentTerm = Decode()
	d.Decode(&rf.log) // 33: Raft.log = Decode()
}
func (rf *Raft) termAt(index int) int {
	return rf.log[index].Term // 36: Raft.termAt() = Raft.log index#3
}
func (rf *Raft) send(peer int) {
	term := rf.termAt(rf.nextIndex[peer] - 1) // 39: term#4 = Raft.termAt() Raft.nextIndex
	last := rf.termAt(len(rf.log) - 1) // 40: last#5 = Raft.termAt() Raft.log
}
func (rf *Raft) InstallSnapshot(args *Args) {
	if args.LastIncludedIndex > rf.base { // 43: = < Args.LastIncludedIndex Raft.base
		rf.log = rf.after(args.LastIncludedIndex) // 44: Raft.log = Args.LastIncludedIndex
		rf.lastApplied = args.LastIncludedIndex // 45: Raft.lastApplied = Args.LastIncludedIndex
		rf.applyCh <- ApplyMsg{ // 46: <-ApplyMsg = Raft.applyCh
			SnapshotValid: true, // 47: ApplyMsg.SnapshotValid =
		}
	}
}
func (rf *Raft) applier() {
	rf.applyCh <- ApplyMsg{CommandValid: true} // 52: <-ApplyMsg = Raft.applyCh
}
func (rf *Raft) Start(command any) (int, bool) {
	rf.log = append(rf.log, command) // 55: Raft.log = Raft.log command#6
	return rf.lastIndex(), true // 56: Raft.Start() = Raft.log
}
func (rf *Raft) Snapshot(index int, data []byte) {
	rf.persister.SaveSnapshot(data)
	rf.log = rf.after(index) // 60: Raft.log = Raft.log
	rf.persister.SaveRaftState(rf.state()) // 61: = SaveRaftState()
}
func (rf *Raft) campaign() {
	rf.persist() // 64: = Raft.persist()
	rf.votedFor = rf.me // 65: Raft.votedFor = Raft.me
	rf.lead() // 66: = Raft.lead()
}
func (rf *Raft) lead() {
	must(rf.isCandidate, \"server %d is no candidate\", rf.me) // 69: = must()
}";

/// S0 leads term 2 with the vote of S1, which has acknowledged its entry.
pub const LED: &str = r#"run servers=3 first=0 messages=all; start s=0 t=0; start s=1; start s=2
    state s=0 term=0 vote=-1 role=follower commit=0 log=[0]
    state s=1 term=0 vote=-1 role=follower commit=0 log=[0]
    state s=2 term=0 vote=-1 role=follower commit=0 log=[0]
    persist s=0; state s=0 term=2 vote=0 role=candidate
    send m=1 s=0 to=1 rpc=vote term=2 lastLogIndex=0 lastLogTerm=0; receive m=1; persist s=1
    state s=1 term=2 vote=0; answer m=1 term=2 ok=true; back m=1
    state s=0 role=leader match=[0,0,0] next=[1,1,1]; persist s=0; state s=0 log=[0,"2:a"]
    send m=2 s=0 to=1 rpc=append term=2 prevLogIndex=0 prevLogTerm=0 entries=["2:a"]; receive m=2
    persist s=1; state s=1 log=[0,"2:a"]; answer m=2 term=2 ok=true; back m=2
    state s=0 commit=1 match=[0,1,0];"#;

/// The members of a line for which these lines of [`SOURCE`] ran, and wrote these variables.
pub fn path(ran: &[u32], wrote: &[(&str, u32)]) -> String {
    let wrote = wrote.iter().map(|(name, line)| (*name, format!("raft.go:{line}")));
    format!("ran={} wrote={}", json!({ "raft.go": ran }), wrote.collect::<serde_json::Value>())
}

fn source() -> String {
    source_of(SOURCE)
}

pub fn report_of(trace: &str) -> Report {
    let file = evidence::read(trace).unwrap_or_else(|error| panic!("{error}"));
    file.report(&file.runs[0])
}

/// The explanations of some lines after [`LED`], with the source.
fn explained(lines: &str) -> Vec<Explanation> {
    report_of(&(jsonl(&format!("{LED}{lines}")) + &source())).explanations
}

pub fn places(found: &Explanation) -> Vec<(&str, &str)> {
    found
        .places
        .iter()
        .map(|place| (place.at.trim_start_matches("raft.go:"), place.why.code))
        .collect()
}

pub fn steps(found: &Explanation) -> Vec<String> {
    found.steps.iter().map(|step| step.statement.sentence.to_string()).collect()
}

pub fn cause(found: &Explanation) -> &'static str {
    found.cause.as_ref().map_or("", |cause| cause.code)
}

fn suspects(found: &Explanation) -> Vec<&'static str> {
    found.suspects.iter().map(|cause| cause.title.code).collect()
}

/// S1 votes for S2, which lacks the committed entry.
fn stale_election() -> String {
    let path = path(&[1, 2, 5, 11, 6, 7], &[("vote", 6), ("reply", 7)]);
    format!(
        "persist s=2; state s=2 term=3 vote=2 role=candidate
         send m=8 s=2 to=1 rpc=vote term=3 lastLogIndex=0 lastLogTerm=0; receive m=8; persist s=1
         state s=1 term=3 vote=2 {path}; answer m=8 term=3 ok=true {path}; back m=8
         state s=2 role=leader"
    )
}

#[test]
fn the_wrong_step_is_the_cause_and_is_not_told_again() {
    let [found] = &explained(&stale_election())[..] else { panic!("not one explanation") };
    assert_eq!((&*found.kind, cause(found)), ("leader-completeness", "stale-candidate"));
    assert_eq!(places(found)[..2], [("11", "why-decides"), ("5", "why-lets-through")]);
    assert_eq!(found.places[0].function.as_deref(), Some("Raft.isUpToDate"));
    let steps = steps(found);
    for told in [
        "S0 adds entry 1 in term 2.",
        "S0 commits up to index 1.",
        "S2 asks S1 for its vote in term 3 (`lastLogIndex` 0, `lastLogTerm` 0).",
    ] {
        assert!(steps.iter().any(|step| step == told), "{told} in {steps:#?}");
    }
    let marked: Vec<_> = found.steps.iter().filter(|step| step.is_cause).collect();
    assert_eq!(
        marked.iter().map(|step| step.statement.code).collect::<Vec<_>>(),
        ["stale-candidate"]
    );
    assert!(found.suspects.is_empty() && found.rule.is_some());
}

/// A late request makes S1 drop entry 2.
fn late_cut() -> String {
    let path = path(&[13, 14, 15, 17], &[("log", 15), ("reply", 17)]);
    format!(
        r#"send m=3 s=0 to=1 rpc=append term=2 prevLogIndex=0 prevLogTerm=0 entries=["2:a"]
        persist s=0; state s=0 keep=2 log=["2:b"]
        send m=4 s=0 to=1 rpc=append term=2 prevLogIndex=1 prevLogTerm=2 entries=["2:b"]
        receive m=4; persist s=1; state s=1 keep=2 log=["2:b"]; answer m=4 term=2 ok=true; back m=4
        COMMIT; receive m=3 t=19; persist s=1; state s=1 log=[0,"2:a"] at=raft.go:18 {path}
        answer m=3 term=2 ok=true;"#
    )
}

#[test]
fn an_earlier_wrong_step_about_another_entry_is_no_cause() {
    let all = explained(&(late_cut().replace("COMMIT", "") + &stale_election()));
    let told: Vec<_> = all.iter().map(|one| (one.class, cause(one), one.headline.code)).collect();
    let lost = (Class::BrokenPromise, "stale-candidate", "committed-missing");
    assert_eq!(told, [lost, (Class::WrongStep, "", "cut-without-conflict")]);
}

#[test]
fn the_place_is_the_assignment_and_not_the_unlock() {
    let found = &explained(&late_cut().replace("COMMIT", "state s=0 commit=2 match=[0,2,0]"))[0];
    assert_eq!((found.headline.code, cause(found)), ("committed-cut", "cut-without-conflict"));
    assert_eq!(found.finding.at.as_deref(), Some("raft.go:15"));
    assert_eq!(places(found), [("15", "why-writes"), ("14", "why-lets-through")]);
    let late = "The request of S0 reaches S1 after 19 ms, later than a newer one.";
    assert!(steps(found).iter().any(|step| step == late), "{:#?}", steps(found));
}

#[test]
fn a_missing_persist_is_placed_after_its_write() {
    let path = path(&[13, 14, 15, 17], &[("log", 15), ("reply", 17)]);
    let found = &explained(&format!(
        r#"send m=3 s=0 to=2 rpc=append term=2 prevLogIndex=0 prevLogTerm=0 entries=["2:a"]
        receive m=3; state s=2 term=2 log=[0,"2:a"] {path}; answer m=3 term=2 ok=true"#
    ))[0];
    assert_eq!(places(found)[..2], [("15", "why-needs-persist"), ("14", "why-lets-through")]);
    assert!(found.places[0].is_missing);
}

#[test]
fn a_commit_without_a_majority_is_blamed_on_the_count_or_on_what_misled_it() {
    let path = path(&[20, 21, 22, 23, 24], &[("match", 21), ("commit", 24)]);
    for (matched, expected, lines) in [
        ("[0,1,0]", "commit-without-majority", ["23", "24"]),
        ("[0,2,0]", "match-unproven", ["20", "21"]),
    ] {
        let all = explained(&format!(
            r#"persist s=0; state s=0 keep=2 log=["2:b"]; state s=0 commit=2 match={matched} {path}"#
        ));
        let found = all.iter().find(|one| one.kind == "committed-on-quorum").expect("it is broken");
        let places: Vec<_> = places(found).into_iter().map(|(line, _)| line).collect();
        assert_eq!(cause(found), expected);
        assert!(places[0] == lines[0] && places.contains(&lines[1]), "{places:?}");
    }
}

#[test]
fn a_vote_that_is_not_encoded_is_placed_in_persist() {
    let found = &explained(r#"crash s=1; start s=1; state s=1 term=2 vote=-1 log=[0,"2:a"]"#)[0];
    assert_eq!(places(found), [("29", "why-needs-encoding"), ("33", "why-needs-restoring")]);
    assert!(
        found.suspects.iter().all(|cause| cause.shape.is_empty()) && !found.suspects.is_empty()
    );
}

#[test]
fn a_finding_of_nodes_has_the_places_that_it_has_in_go() {
    let of_nodes = LED.replace("run ", "run nodes=true ");
    for lines in [
        r#"crash s=1; start s=1; state s=1 term=2 vote=-1 log=[0,"2:a"]"#,
        "apply s=0 index=1 at=raft.go:52; apply s=0 index=1 at=raft.go:52; test ok=false",
    ] {
        let found = report_of(&(jsonl(&format!("{of_nodes}{lines}")) + &source())).explanations;
        assert!(found[0].finding.look().code.starts_with("look-node"), "{found:?}");
        assert_eq!(places(&found[0]), places(&explained(lines)[0]));
    }
}

#[test]
fn a_panic_in_a_helper_is_placed_at_its_call() {
    let stall = r#"stall why=panic text=oops at=raft.go:36 ran={"raft.go":[39,36]}"#;
    let found = &explained(stall)[0];
    assert_eq!(found.class, Class::Stall);
    assert_eq!(places(found), [("39", "why-calls"), ("36", "why-panics")]);
}

#[test]
fn a_next_index_outside_the_log_is_the_place_of_its_panic() {
    let (path, panic) = (path(&[20, 21], &[("next", 21)]), r#""text":"index out of range""#);
    let trace = jsonl(&format!("{LED} state s=0 next=[1,9,1] {path}"))
        + &format!(
            r#"{{"e":"stall","why":"panic","at":"raft.go:36","ran":["raft.go:39"],{panic}}}"#
        );
    let report = report_of(&format!("{trace}\n{}", source()));
    let all = places(&report.explanations[0]);
    assert_eq!([all[0], all[2]], [("21", "why-writes"), ("39", "why-calls")]);
}

#[test]
fn a_deadlock_is_placed_where_the_lock_is_held_and_has_no_usual_causes() {
    let cycle = json!([
        {"at": "raft.go:2", "waits": "rf.mu"},
        {"at": "raft.go:24", "holds": "rf.mu", "waits": "applyCh"},
    ]);
    let found = &explained(&format!("stall why=lock s=0 cycle={cycle}"))[0];
    assert_eq!(places(found), [("24", "why-waits-holding"), ("2", "why-waits")]);
    assert!(found.suspects.is_empty());
}

#[test]
fn a_deadlock_names_each_line_once_and_does_not_stand_where_it_took_its_lock() {
    let cycle = json!([
        {"at": "raft.go:24", "holds": "a", "waits": "b"},
        {"at": "raft.go:24", "holds": "b", "waits": "a"},
    ]);
    let found = &explained(&format!("stall why=lock s=0 at=raft.go:2 cycle={cycle}"))[0];
    assert_eq!(places(found), [("24", "why-waits-holding"), ("2", "why-holds")]);
}

/// The first explanation of a run without source.
fn first(lines: &str) -> Explanation {
    report_of(&jsonl(lines)).explanations.remove(0)
}

fn open_causes(found: &Explanation) -> Vec<&'static str> {
    let open = found.finding.suspects().filter(|suspect| suspect.ruled_out.is_none());
    open.map(|suspect| suspect.cause.title.code).collect()
}

#[test]
fn a_vote_that_the_winner_clears_is_told_as_that() {
    let found = first(
        "state s=0 term=0 vote=0; state s=0 term=1 role=candidate; send m=1 s=0 to=2 rpc=vote term=1
         send m=2 s=1 to=0 rpc=vote term=1; receive m=1; answer m=1 term=1 ok=true; back m=1
         state s=0 vote=-1 role=leader at=x.go:40; receive m=2; answer m=2 term=1 ok=true",
    );
    assert_eq!(cause(&found), "clue-vote-changed-winning");
    assert_eq!(steps(&found)[0], "S0 votes for itself in term 1.");
    assert_eq!(open_causes(&found), ["cause-winner-clears"]);
    assert_eq!(places(&found), [("x.go:40", "why-unlocks")]);
}

#[test]
fn a_cause_without_a_place_keeps_that_of_its_finding() {
    let found = report_of(include_str!("../../traces/double-vote.jsonl")).explanations.remove(0);
    assert_eq!(places(&found), [("election.go:34", "why-handler")]);
}

#[test]
fn an_entry_that_a_crash_loses_is_not_blamed_on_the_vote() {
    let all = report_of(&jsonl(
        r#"run servers=3 first=0; persist s=0; state s=0 term=1 role=leader commit=0 from=1 log=[]
        state s=2 term=1 role=follower commit=0 from=1 log=[]
        state s=0 from=1 log=["1:a"] at=start.go:9; state s=1 term=1 commit=0 from=1 log=["1:a"]
        state s=0 commit=1; crash s=0; start s=0; state s=0 term=1 role=follower from=1 log=[]
        state s=2 term=2 role=leader"#,
    ));
    let found = &all.explanations[0];
    assert_eq!((&*found.kind, cause(found)), ("leader-completeness", "clue-counted-unsaved"));
    assert_eq!(suspects(found), ["cause-no-persist"]);
    assert_eq!(found.places[0].at, "start.go:9");
    assert!(steps(found).iter().any(|step| step == "S0 restarts after a crash."));
}

#[test]
fn a_cause_that_the_run_contradicts_is_not_offered() {
    for (lines, first_cause, contradicted) in [
        (
            r#"persist s=0; state s=0 keep=2 log=["2:b"]; state s=0 base=1 from=1 log=[2]"#,
            "cause-suffix-dropped",
            "cause-always-cut",
        ),
        (r#"state s=0 keep=2 log=["2:b"] commit=2"#, "cause-half", "cause-match-from-log"),
        ("send m=3 s=1 to=2 rpc=append term=3", "cause-late-arguments", "cause-two-steps"),
        (
            "state s=2 term=7 role=candidate; state s=2 role=leader log=[0,2]",
            "cause-half",
            "cause-old-votes",
        ),
    ] {
        let open = open_causes(&first(&format!("{LED}{lines}")));
        assert!(open[0] == first_cause && !open.contains(&contradicted), "{open:?} in {lines}");
    }
}

#[test]
fn a_refusal_is_told_with_the_fields_of_its_response() {
    let refusal = r#"send m=# s=0 to=2 rpc=append term=2 prevLogIndex=6 prevLogTerm=2 entries=[2]
        answer m=# reply={"Term":2,"Success":false,"ConflictIndex":7}; back m=#;"#;
    let refusals: String =
        (10..70).map(|number| refusal.replace('#', &number.to_string())).collect();
    let steps = steps(&first(&format!("{LED}{refusals}")));
    let request = "S0 sends entry 7 to S2 in term 2 (`prevLogIndex` 6, `prevLogTerm` 2).";
    assert_eq!(steps[..2], [request, "S2 refuses the request of S0 (`ConflictIndex` 7)."]);
}

#[test]
fn the_decisions_of_a_hunt_are_among_the_steps_and_its_damage_is_told_once() {
    let trace = jsonl(
        "run servers=3 first=0 test=Hunt; apply t=1 s=0 index=1 text=a
         decision t=5 n=1 what=crash s=2; apply t=9 s=1 index=1 text=b
         say finding=conflict damage=true layer=raft text=Differs.",
    );
    let [found] = &report_of(&trace).explanations[..] else { panic!("not one explanation") };
    let codes: Vec<_> = found.steps.iter().map(|step| step.statement.code).collect();
    assert_eq!(codes, ["told-applies-command", "step-crash", "applied-other"]);
    let said = &hunt::Verdict::read(&trace).expect("it is a trace").findings[0];
    assert_eq!((&*found.kind, said.layer.map(|word| word.code)), ("conflict", Some("layer-raft")));
    assert_eq!(said.explain(&trace).as_ref(), Some(found));
}

#[test]
fn a_line_that_failing_runs_have_in_common_is_told_only_if_it_stands_out() {
    let common = |failing: &[u32], passing: &[u32]| {
        let run = |lines| {
            format!("run servers=3; path n=1 ran={}; state s=0 path=1;", json!({ "a.go": lines }))
        };
        let file = evidence::read(&jsonl(&(run(failing).repeat(3) + &run(passing).repeat(4))));
        let (file, mut coverage) = (file.expect("it is a trace"), Coverage::default());
        file.runs.iter().enumerate().for_each(|(at, run)| coverage.add(&file, run, at < 3));
        coverage.standing_out().map(|line| line.statement.sentence.to_string())
    };
    let told = "a.go:50 ran in all 3 failing runs, and in 0 of the 4 others.";
    assert_eq!(common(&[1, 50, 51], &[1]).as_deref(), Some(told));
    assert_eq!(common(&[1, 50, 90], &[1]), None);
    assert_eq!(common(&[1, 50], &[1, 50]), None);
}

/// The explanations of a hunt that says a finding after [`LED`] and some lines.
fn hunted(lines: &str, kind: &str) -> Vec<Explanation> {
    let run = LED.replacen("run ", "run test=Hunt ", 1);
    let trace = jsonl(&format!("{run}{lines}; say finding={kind} damage=true text=Wrong."));
    report_of(&(trace + &source())).explanations
}

/// S2 installs the snapshot of S0 up to index 1.
fn install() -> String {
    let path = path(&[43, 44, 45], &[("log", 44), ("applied", 45)]);
    format!(
        "send m=5 s=0 to=2 rpc=snapshot term=2 lastIncludedIndex=1 lastIncludedTerm=2; receive m=5
         persist s=2; state s=2 term=2 commit=1 applied=1 base=1 from=2 log=[] m=5 {path}
         answer m=5 term=2"
    )
}

#[test]
fn a_snapshot_and_a_command_out_of_order_are_placed_at_their_sends() {
    let (snapshot, command) =
        ("apply s=2 index=1 snapshot=true", "apply s=2 index=2 text=b at=raft.go:52");
    for (lines, kind, expected) in [
        (command.to_owned(), "gap", "trail-snapshot-skipped"),
        (
            format!("{snapshot}; apply s=2 index=1 text=a at=raft.go:52"),
            "repeat",
            "trail-snapshot-early",
        ),
        (format!("{command}; {snapshot}"), "rollback", "trail-snapshot-late"),
    ] {
        let found = &hunted(&format!("{}; {lines}", install()), kind)[0];
        assert_eq!(cause(found), expected);
        let sends = [("46", "why-gives-snapshot"), ("45", "why-writes"), ("52", "why-applies")];
        assert_eq!(places(found), sends);
        let told = "S2 installs a snapshot up to index 1, and sets `lastApplied` to that index.";
        assert!(steps(found).iter().any(|step| step == told), "{:#?}", steps(found));
    }
}

#[test]
fn a_gap_is_not_blamed_on_a_snapshot_that_the_service_has_got() {
    let lines = format!("{}; apply s=2 index=1 snapshot=true; apply s=2 index=3 text=c", install());
    assert!(!cause(&hunted(&lines, "gap")[0]).starts_with("trail-"));
}

#[test]
fn a_snapshot_behind_the_service_is_placed_at_its_check() {
    for install in [install(), install().replace("lastIncludedIndex", "upTo")] {
        let lines = format!("apply s=2 index=2 text=b; {install}; apply s=2 index=1 snapshot=true");
        let found = &hunted(&lines, "rollback")[0];
        assert_eq!((cause(found), places(found)[0]), ("trail-snapshot-old", ("43", "why-decides")));
    }
}

#[test]
fn a_wrong_index_is_placed_where_start_returns_it() {
    let path = path(&[55], &[("log", 55)]);
    let lines = format!(
        r#"persist s=0; state s=0 keep=2 log=["2:b"] {path}; propose s=0 index=3 term=2 text=b ran=["raft.go:56"]
        apply s=0 index=2 text=b"#
    );
    let found = &hunted(&lines, "wrong-index")[0];
    assert_eq!(cause(found), "trail-other-index");
    assert_eq!(places(found), [("56", "why-returns-index"), ("55", "why-writes")]);
}

#[test]
fn a_bad_snapshot_after_a_restart_is_placed_at_the_writes_and_has_no_cause() {
    let (path, state) = (path(&[59, 60, 61], &[("log", 60)]), "state s=0 base=1 from=2 log=[]");
    let lines = format!(
        "persist s=0 at=raft.go:61; {state} {path}; crash s=0; start s=0; {state} term=2 vote=0 role=follower
         apply s=0 index=1 snapshot=true"
    );
    let found = &hunted(&lines, "bad-snapshot")[0];
    assert_eq!(places(found)[..2], [("61", "why-saves-last"), ("60", "why-writes")]);
    assert!(found.cause.is_none() && found.steps.iter().all(|step| !step.is_cause));
    assert!(steps(found).iter().any(|step| step == "S0 restarts after a crash."));
}

/// S1 and S2 lead term 3. S1 has persisted that term before its own vote, and has crashed.
fn two_leaders() -> String {
    let path = path(&[64, 65], &[("vote", 65)]);
    format!(
        r#"persist s=1 term=3 vote=-1; state s=1 term=3 vote=1 role=candidate {path}
        send m=6 s=1 to=0 rpc=vote term=3 lastLogIndex=1 lastLogTerm=2; receive m=6; persist s=0
        state s=0 term=3 vote=1 role=follower; answer m=6 term=3 ok=true; back m=6
        state s=1 role=leader; crash s=1; start s=1
        state s=1 term=3 vote=-1 role=follower log=[0,"2:a"]
        persist s=2; state s=2 term=3 vote=2 role=candidate log=[0,"2:a"]
        send m=7 s=2 to=1 rpc=vote term=3 lastLogIndex=1 lastLogTerm=2; receive m=7; persist s=1
        state s=1 vote=2; answer m=7 term=3 ok=true; back m=7; state s=2 role=leader"#
    )
}

#[test]
fn two_leaders_are_traced_to_a_vote_that_a_restart_has_lost() {
    let found = &explained(&two_leaders())[0];
    assert_eq!((found.headline.code, cause(found)), ("two-leaders", "vote-lost"));
    assert_eq!(places(found), [("65", "why-needs-persist")]);
}

#[test]
fn a_panic_between_two_leaders_has_their_places_but_not_their_cause() {
    let path = path(&[23, 24], &[("role", 24)]);
    let lines = format!(
        "state s=1 role=candidate; state s=1 role=leader {path}
         send m=3 s=1 to=0 rpc=append term=2; receive m=3; stall why=panic text=oops at=raft.go:69"
    );
    let all = explained(&lines);
    let of = |code| all.iter().find(|one| one.headline.code == code).expect("it is found");
    let (panic, rivals) = (of("stall-panic"), of("two-leaders"));
    assert_eq!((places(panic)[0], cause(panic)), (places(rivals)[0], ""));
    assert!(places(panic).contains(&("69", "why-panics")));
    assert!(panic.steps.iter().all(|step| !step.is_cause));
}

#[test]
fn a_vote_that_is_overwritten_at_a_restart_is_placed_at_its_last_write() {
    let source = source_of(
        "func (rf *Raft) boot() {
	d.Decode(&rf.votedFor) // 2: Raft.votedFor = Decode()
	rf.votedFor = -1 // 3: Raft.votedFor =
}",
    );
    let path = path(&[2, 3], &[]);
    let lines =
        format!(r#"{LED} crash s=1; start s=1; state s=1 term=2 vote=-1 log=[0,"2:a"] {path}"#);
    let report = report_of(&(jsonl(&lines) + &source));
    assert_eq!(places(&report.explanations[0])[0], ("3", "why-writes"));
}

#[test]
fn an_entry_that_is_no_longer_shown_is_placed_at_the_request_after_which_it_is_gone() {
    let path = path(&[13, 14, 15], &[("log", 15)]);
    let found = &explained(&format!(
        "send m=3 s=0 to=1 rpc=append term=2 prevLogIndex=0 prevLogTerm=0 entries=[]; receive m=3
         persist s=1; state s=1 commit=1 keep=1 log=[] m=3 {path}; answer m=3 term=2 ok=true
         {}",
        stale_election()
    ))[0];
    assert_eq!(places(found)[0], ("15", "why-writes"));
}

#[test]
fn an_exit_in_a_helper_is_placed_at_its_call() {
    let found = &hunted(&format!("say {}", path(&[40, 36], &[])), "exit at=raft.go:36")[0];
    assert_eq!(places(found), [("40", "why-calls"), ("36", "why-gives-up")]);
}

#[test]
fn a_lock_that_is_held_at_a_send_is_placed_at_that_send() {
    let stall = format!("stall why=lock s=0 text=raft.go:46. {}", path(&[43, 44, 46], &[]));
    assert_eq!(places(&explained(&stall)[0])[0], ("46", "why-stands"));
}

#[test]
fn a_finding_of_the_hunt_without_a_better_place_has_the_last_step() {
    let lines = format!("state s=0 next=[1,2,1] {}", path(&[21], &[("next", 21)]));
    assert_eq!(places(&hunted(&lines, "spin")[0]), [("21", "why-ran-last")]);
}
