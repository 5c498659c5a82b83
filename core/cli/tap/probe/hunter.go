package probe

// The hunt is a tester of its own, in the package hunt. It takes the place of the network, and uses the same hooks and
// the same trace as a test.

import (
	"fmt"
	"math/bits"
	"sync"
	"time"
)

// A Hunter is one run of the hunt. Its methods run in the goroutines of the lab, and never return to a crashed server.
type Hunter interface {
	// Call carries a request from the end with this name. The message is nil unless the run is traced.
	Call(end any, method string, args, reply any, m *Message) bool
	Sleep(time.Duration)
	// Woke does not return to a paused server until it resumes.
	Woke()
	// Making is told the arguments of Make that follow the server's number, and Made its result.
	Making(things []any)
	Made(raft any)
	Started(index int)
	Took(channel, message any)
	Installed(index int) // by CondInstallSnapshot
	Wrote()
	Queried(Config)
	Printed(bytes int)
	Exits(why string)
	// Claims is called before each Lock, and Waits if the lock is taken. The result of Waits is called once it is free.
	Claims() Claim
	Waits(holder *Claim, waiter Claim) func()
	// Spins returns whether a loop must be slowed down. It is sure if the loop has reached its limit of turns.
	Spins(at string, isSure bool) bool
}

// A Claim is a call of Lock.
type Claim struct {
	By    any
	At    string
	Since time.Duration // when it began to wait, or to hold the lock
	lock  *Mutex
}

// The present run of the hunt; nil in a test. It changes only between runs, as do the next two.
var hunter Hunter

// Whether the hooks write no lines, and whether the lab's output is dropped. Neither changes what the lab does.
var untraced, muted bool

// Whether the commands are the hunt's numbers. The trace has letters for them, which look like no index or term.
var lettered bool

// UseLetters holds for the rest of the run.
func UseLetters() { lettered = true }

// lettersOf returns a to z, and then aa to zz; "" for any other command.
func lettersOf(command any) string {
	switch n, _ := command.(int); {
	case !lettered || n < 1 || n > 27*26:
		return ""
	case n <= 26:
		return string(rune('a' + n - 1))
	default:
		return lettersOf((n-1)/26) + lettersOf((n-1)%26+1)
	}
}

// A Detail is how much a run of the hunt writes.
type Detail int

const (
	Silent Detail = iota
	Findings
	Steps
	Everything
)

// BeginHunt forgets the last run, and begins a trace.
func BeginHunt(h Hunter, runSeed uint64, detail Detail) {
	mu.Lock()
	defer mu.Unlock()
	hunter, seed, untraced, muted, lettered = h, runSeed, detail < Everything, detail <= Findings, false
	trace = traceState{test: "Hunt", began: time.Now(), opened: untraced, closed: detail == Silent}
	current, clusters, messages, sent = &cluster{}, map[any]*cluster{}, map[int]*Message{}, 0
	owners, noted, complaint, unfinished, latest = sync.Map{}, map[string]bool{}, Statement{}, "", 0
	waiters.Lock()
	defer waiters.Unlock()
	waiters.locks = map[*routine]*Mutex{}
}

// WriteObject writes a line with the members of a JSON object.
func WriteObject(object []byte) {
	mu.Lock()
	defer mu.Unlock()
	if l := append(line{','}, object[1:len(object)-1]...); trace.opened {
		write(l)
	} else {
		trace.held = append(trace.held, l)
	}
}

// NameClerk gives the calls of a Clerk the number that it has in the story.
func NameClerk(clerk any, client int) {
	mu.Lock()
	defer mu.Unlock()
	if current.clerks != nil {
		current.clerks[clerk] = &call{client: client, returned: true}
	}
}

// NameSender says in the trace who sends the requests of the end with this name, unless that is a Raft or a Clerk.
func NameSender(name any, sender string) {
	mu.Lock()
	defer mu.Unlock()
	current.ends[name].sender = line{}.text("by", sender)
}

// BeginPath forgets the lines that this goroutine has run. The calls of a Clerk then go on with its path.
func BeginPath() {
	if !untraced {
		mu.Lock()
		defer mu.Unlock()
		current.beginTask(nil, nil).end()
		ownRoutine().isAboveClerk = true
	}
}

// PathHere returns the number of the path that this goroutine has taken, or 0.
func PathHere() (number int) {
	if !untraced {
		mu.Lock()
		defer mu.Unlock()
		fmt.Sscanf(string(ownTrail().lines(nil, current)), `,"path":%d`, &number)
	}
	return number
}

// EndHunt writes the last line of a run. The damage is empty if there was none.
func EndHunt(damage Statement) {
	mu.Lock()
	defer mu.Unlock()
	complaint = damage
	finish(damage.Text == "")
}

// EndQuietly ends a run that has no result.
func EndQuietly() {
	mu.Lock()
	defer mu.Unlock()
	trace.skipped = true
	finish(true)
}

// Again returns the message for a second delivery of a request, which no sender waits for.
func (m *Message) Again() *Message {
	if m == nil {
		return nil
	}
	again := *m
	again.isLost = true
	return &again
}

// TextOf gives a command the text that it has in the trace.
func TextOf(command any) string { return textOf(command) }

// PointsReached changes whenever Unreached does, and is cheaper.
func PointsReached() (count int) {
	for _, word := range idle.seen {
		count += bits.OnesCount64(word)
	}
	return count
}

// Mix is the hash from which all dice are made.
func Mix(z uint64) uint64 { return mix(z) }

// ParseOff reads a list of decisions in the form of KVRAFT_OFF.
func ParseOff(list string) (func(int) bool, error) { return parseOff(list) }

func (m *Mutex) takeInHunt(kind int) {
	claim := hunter.Claims()
	claim.lock = m
	if m.virtual.lock(kind, false) {
		m.holder = claim
		return
	}
	done := hunter.Waits(&m.holder, claim)
	m.wait(kind)
	m.holder = claim
	done()
}

// Deadlock writes who waits for whom at the lock of this claim. The server is nil for a client.
func (c *Claim) Deadlock(server *int, at string, why Statement) {
	mu.Lock()
	defer mu.Unlock()
	if untraced || c.lock == nil {
		return
	}
	if j := jamAt(c.lock); j != nil {
		l := event("stall")
		if server != nil {
			l = l.number("s", *server)
		}
		write(j.describe(l.text("why", "lock").place("at", at).statement(why), c.lock))
	}
}

// The turns at one moment after which a loop with a counter spins. Such a loop may have much work to do.
const countLimit = 10 * spinLimit

// Count is Turn for a loop that has a counter of its own. Only the hunt watches these.
func (l Loop) Count(at string) Loop {
	if hunter == nil {
		return l
	}
	return l.turnInHunt(at, countLimit)
}

// A loop without a sleep is a finding. It gets a sleep, so that it hides no other finding.
func (l Loop) turnInHunt(at string, limit int) Loop {
	if l.slowed {
		hunter.Sleep(5 * time.Millisecond)
	} else if l.turns++; l.turns%1000 == 0 {
		if now := time.Now().UnixNano(); now != l.at {
			return Loop{at: now}
		}
		l.slowed = hunter.Spins(at, l.turns >= limit)
	}
	return l
}
