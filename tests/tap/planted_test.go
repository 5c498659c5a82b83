package tests

// The bugs of the lab, and what the hunt owes for each. The tests are in hunt_planted_test.go.
// www/scripts/bench/lines/go.mjs reads the rows of the tables.

// A plant is a bug of the lab. None needs the fault "duplicate": where a report has a message twice, a retry does the same.
type plant struct {
	switches, folder string
	source           string
	due              due
	kinds            string // the findings that bear it out, separated by spaces
}

// What the hunt is known to find of a bug.
type due int

const (
	damage   due = iota // what a service or a client sees
	rule                // a broken rule; damage is rare or impossible
	step                // a wrong step without damage in this lab; Go alone does not see it
	harmless            // In this lab the bug costs only time or messages, and the hunt finds nothing.
)

const (
	// After the loss of a committed entry, this lab may also index beyond its log, or refuse every request.
	lostCommit = "conflict panic left-behind no-commit "
	twoLeaders = lostCommit + "two-leaders voted-twice "
	stuck      = "left-behind no-commit "
	wrongRead  = "stale lost foreign "
)

// The sources: a number is that of a reported bug, with its report; "trial" is a bug that the course's tests and the
// judges both missed in a public solution; "services" is one of key/value services; "lab" is one of bugs_test.go.
var planted = []plant{
	{"vote-counted-twice", "raft", "1: akka-raft#45", damage, twoLeaders + "elected-by-too-few"},
	{"stale-votes", "raft", "2: akka-raft#46", damage, twoLeaders + "elected-by-too-few"},
	{"candidate-clears-vote", "raft", "3: akka-raft#56", rule, "voted-twice asked-and-voted"},
	{"candidacy-not-persisted", "raft", "4: eliben/raft#26", rule, twoLeaders + "term-lower"},
	{"term-not-persisted", "raft", "5: eliben/raft 0ae7b34", harmless, ""},
	{"vote-not-restored", "raft", "6: akka-raft#62", damage, twoLeaders + "vote-lost"},
	{"own-vote-not-noted", "raft", "7: nebula#3415", damage, twoLeaders + "asked-and-voted"},
	{"second-request-refused", "raft", "8: nebula#2419", harmless, ""},
	{"vote-keeps-timer", "raft", "9: akka-raft#43", harmless, ""},
	{"old-term-resets-timer", "raft", "10: miniraft-cpp#28", harmless, ""},
	{"refusal-keeps-timer", "raft", "11: redpanda#30817", harmless, ""},
	{"empty-log-has-term-zero", "raft", "12: RedisLabs/raft#2", damage, lostCommit + "no-leader"},
	{"waits-for-all-votes", "raft", "13: fluree/db#1373", damage, "no-leader no-commit"},
	{"leads-before-setup", "raft", "14: akka-raft#58 (a)", damage, "panic"},
	{"first-entry-unchecked", "raft", "15: akka-raft#58 (b)", damage, lostCommit},
	{"commits-most-frequent", "raft", "16: akka-raft#42", damage, lostCommit},
	{"always-truncates", "raft", "17: akka-raft#66", damage, lostCommit},
	{"match-falls", "raft", "18: raftos#25", harmless, ""},
	{"commit-falls", "raft", "19: PySyncObj#166", damage, lostCommit},
	{"commits-old-terms", "raft", "20: logcabin#44", damage, lostCommit},
	{"commit-stops-at-old-term", "raft", "21: raftos#30", damage, "no-commit"},
	{"refusal-without-hint", "raft", "22: raftos#27", damage, "panic"},
	{"heeds-late-refusals,small-batches,always-truncates", "raft", "23: CCF#5991", damage, lostCommit},
	{"acknowledges-own-tail", "raft", "24: CCF#6001", damage, lostCommit + "match-wrong"},
	{"start-unlocks-after-check", "raft", "25: hashicorp/raft#695", damage, twoLeaders + "wrong-index"},
	{"install-keeps-foreign-tail", "raft", "26: hashicorp/raft#697", damage, lostCommit},
	{"heartbeat-commits-tail", "raft", "27: willemt/raft#118", damage, lostCommit},
	{"snapshot-sets-term", "raft", "28: willemt/raft#118", damage, twoLeaders + "term-went-back"},
	{"append-below-snapshot", "raft", "29: RedisLabs/raft#49", damage, "conflict wrong-index"},
	{"snapshot-overtakes-applier", "raft", "30: NuRaft#407", damage, "gap repeat rollback"},
	{"candidate-refuses-snapshot", "raft", "31: nebula#1769", harmless, ""},
	{"inherited-snapshot-not-sent", "raft", "32: camunda#4451", damage, stuck},
	{"get-without-log", "kvraft", "33: etcd#741", damage, wrongRead},
	{"read-before-commit", "kvraft", "34: etcd#7331", damage, wrongRead},

	{"persists-only-growth", "raft", "trial", damage, lostCommit + "entries-unsaved entries-lost"},
	{"old-term-response", "raft", "trial, in two solutions", damage, lostCommit + "match-wrong"},
	{"match-not-reset", "raft", "trial", damage, lostCommit + "match-wrong"},
	{"refused-vote-resets-timer", "raft", "trial", harmless, ""},
	{"old-snapshot", "raft", "trial", damage, lostCommit + "committed-cut"},
	{"install-drops-suffix", "raft", "trial", damage, lostCommit + "committed-cut"},
	{"snapshot-drops-suffix", "raft", "trial", damage, lostCommit + "wrong-index committed-cut"},
	{"install-cuts-by-index", "raft", "trial, in seven solutions", step, ""},
	{"useless-hint-below-snapshot", "raft", "trial, in five solutions", damage, stuck},
	{"match-from-next", "raft", "trial", damage, lostCommit + "match-wrong"},
	{"install-keeps-vote", "raft", "trial", step, ""},
	{"install-response-term-ignored", "raft", "trial", step, ""},
	{"candidate-stays", "raft", "trial", step, ""},
	{"table-not-in-snapshot", "kvraft", "trial", damage, "twice stale"},
	{"no-check-at-apply", "kvraft", "trial", damage, "twice stale"},

	{"waits-by-index", "kvraft", "services", damage, wrongRead},
	{"waits-by-index,never-replies", "kvraft", "services", damage, wrongRead + "never-returns no-service"},
	{"duplicate-unanswered", "kvraft", "services", damage, "never-returns no-service"},
	{"only-leader-snapshots", "kvraft", "services", damage, "log-size"},
	{"duplicates-by-equality", "kvraft", "services", damage, "twice stale"},
	{"blocking-reply", "kvraft", "services", damage, "deadlock"},
	{"no-maybe", "kvraft1", "services", damage, "wrong-error"},
	{"no-maybe-after-wrong-leader", "kvraft1", "services", damage, "wrong-error"},
	{"waits-by-index", "kvraft1", "services", damage, wrongRead + "wrong-error"},
	{"get-without-log", "kvraft1", "services", damage, wrongRead},
	{"only-leader-snapshots", "kvraft1", "services", damage, "log-size"},
	{"blocking-reply", "kvraft1", "services", damage, "deadlock"},

	{"forgotten-vote", "raft", "lab", damage, twoLeaders},
	{"cleared-vote", "raft", "lab", damage, twoLeaders},
	{"minority-elects", "raft", "lab", damage, twoLeaders + "elected-by-too-few"},
	{"longer-log-wins", "raft", "lab", damage, lostCommit},
	{"timer-not-reset", "raft", "lab", harmless, ""},
	{"unlocked-round", "raft", "lab", damage, lostCommit + "sent-unelected"},
	{"vote-not-persisted", "raft", "lab", damage, twoLeaders + "vote-lost vote-not-durable"},
	{"log-not-persisted", "raft", "lab", damage, lostCommit + "entries-unsaved entries-lost"},
	{"stale-response", "raft", "lab", damage, lostCommit + "match-wrong"},
	{"stuck-backup", "raft", "lab", damage, stuck},
	{"index-out-of-range", "raft", "lab", damage, "panic"},
	{"apply-under-lock", "raft", "lab", damage, "deadlock"},
	{"apply-out-of-order", "raft", "lab", damage, "gap repeat"},
	{"no-sleep", "raft", "lab", rule, "spin"},
	{"executes-twice", "kvraft", "lab", damage, "twice stale"},
	{"never-replies", "kvraft", "lab", damage, "never-returns no-service"},
}

// The faults that some bugs need. A hunt with no others finds them in fewer runs.
var neededFaults = map[string]string{
	"leads-before-setup":         "pause",
	"commit-falls":               "snapshot,partition,crash",
	"snapshot-overtakes-applier": "snapshot,loss,slow-reader,stall",
	"install-cuts-by-index":      "snapshot,partition,loss",
	"old-term-response":          "late-response,partition",
	"duplicates-by-equality":     "late-request",
	"blocking-reply":             "stall",
}

// The first seed with damage, for the bugs that need over a hundred runs. If it finds nothing, all seeds are searched.
var knownSeeds = map[string]int{
	"persists-only-growth":        1753,
	"install-drops-suffix":        718,
	"old-snapshot":                569,
	"acknowledges-own-tail":       552,
	"start-unlocks-after-check":   519,
	"refusal-without-hint":        481,
	"old-term-response":           393,
	"snapshot-overtakes-applier":  297,
	"commits-old-terms":           292,
	"vote-not-restored":           272,
	"vote-not-persisted":          253,
	"useless-hint-below-snapshot": 142,
	"own-vote-not-noted":          129,
}

// The switches that are not in the table.
const otherSwitches = "no-persistence no-snapshots elections-only " + // unfinished labs
	"snapshot-cut-short " + // what needs a large snapshot
	"exits fatal endless-loop endless-output endless-recursion " + // what must end a run, and not the hunt
	"too-many-heartbeats waits-for-heartbeat ignores-kill unlocked-getstate" // what only the course's tests look for
