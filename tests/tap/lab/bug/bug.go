// Package bug switches on bugs that students write. tests/tap/README.md lists them.
package bug

import (
	"os"
	"strings"
)

// Names, separated by commas. For a WebAssembly module, the linker sets it: -ldflags "-X lab/bug.chosen=NAME".
var chosen string

var switchedOn = map[string]bool{}

func init() {
	if chosen == "" {
		chosen = os.Getenv("KVRAFT_BUG")
	}
	for _, name := range strings.Split(chosen, ",") {
		switchedOn[name] = true
	}
}

// Is returns whether this bug is switched on.
func Is(name string) bool { return chosen != "" && switchedOn[name] }

// A misspelt name would run the correct lab. The check makes no map: a map draws from the runtime's random numbers,
// on which the seeds of a WebAssembly build depend.
func init() {
	for _, name := range strings.Split(chosen, ",") {
		if name != "" && name != "none" && !lists(switches, name) && !lists(addedByTests, name) {
			os.Stderr.WriteString("Unknown bug `" + name + "` in KVRAFT_BUG; expected names from tests/tap/README.md, with commas between them.\n")
			os.Exit(2)
		}
	}
}

func lists(names, name string) bool {
	for _, each := range strings.Fields(names) {
		if each == name {
			return true
		}
	}
	return false
}

// All names that the lab asks for. tests/tap/switches_test.go compares both lists with the sources.
const switches = `
acknowledges-early acknowledges-own-tail always-truncates append-below-snapshot apply-out-of-order apply-under-lock
blocking-reply candidacy-not-persisted candidate-clears-vote candidate-refuses-snapshot candidate-stays
change-gives-up cleared-vote commit-falls commit-stops-at-old-term commits-most-frequent commits-old-terms
delete-forgets-number drops-after-timeout duplicate-unanswered duplicates-by-equality elections-only
empty-log-has-term-zero endless-loop endless-output endless-recursion endless-retries executes-twice exits fatal
first-entry-unchecked first-shards-return forgotten-vote frozen-serves-gets get-without-log heartbeat-commits-tail
heeds-late-refusals ignores-kill ignores-name index-out-of-range inherited-snapshot-not-sent install-cuts-by-index
install-drops-suffix install-keeps-foreign-tail install-keeps-vote install-repeats install-response-term-ignored
keeps-old-shards leads-before-setup log-not-persisted longer-log-wins match-falls match-from-next match-not-reset
maybe-after-move maybe-counts-as-won maybe-forgotten maybe-is-no maybe-is-yes minority-elects never-replies
next-config-in-move no-balance no-check-at-apply no-competition no-entry-in-new-term no-maybe
no-maybe-after-wrong-leader no-moves no-persistence no-recovery no-sleep no-snapshots old-snapshot
old-term-resets-timer old-term-response old-value-not-kept only-leader-snapshots order-of-map own-vote-not-noted
pauses-in-move persists-only-growth publishes-after-failure puts-need-config queries-with-lock read-before-commit
refusal-is-stored refusal-keeps-timer refusal-without-hint refused-vote-resets-timer second-request-refused
shares-map-with-entry small-batches snapshot-cut-short snapshot-drops-suffix snapshot-overtakes-applier
snapshot-sets-term stale-response stale-votes start-unlocks-after-check stuck-backup superseded-hangs
table-not-in-snapshot table-stays-behind takes-old-version term-not-persisted timer-not-reset too-many-heartbeats
unlocked-getstate unlocked-round useless-hint-below-snapshot vote-counted-twice vote-keeps-timer vote-not-persisted
vote-not-restored waits-by-index waits-for-all-votes waits-for-heartbeat`

// The switches that tests write into their own copies of the lab.
const addedByTests = "bad-snapshot channel hangs idle never-queries nobody not-replayed relocks request rollback storm twice"
