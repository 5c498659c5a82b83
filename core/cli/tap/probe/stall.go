package probe

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"runtime"
	"runtime/pprof"
	"sort"
	"strconv"
	"strings"
	"time"
)

const (
	watchInterval = 100 * time.Millisecond
	// The intervals for which a lock is held, while others wait, until the test is ended. Real time has more, because a
	// busy machine can keep any goroutine waiting.
	virtualPatience, realPatience = 20, 100
	virtualLimit                  = 10 * time.Minute
	spinLimit                     = 100000 // turns of one loop at one moment
)

// A guard watches the lock of a server. Goroutines carry a profiler label while they hold it or wait for it, so that a
// profile shows where they are.
type guard struct {
	life             *Life
	name             string
	holding, waiting context.Context
	hold             hold // the latest; read without the lock, which matters only once it no longer changes
	seen             hold // at the watcher's last look
	intervals        int  // since seen changed
}

type hold struct {
	number int
	held   bool
	stack  [3]uintptr
}

func newGuard(life *Life) *guard {
	name := fmt.Sprintf("%d.%d", life.server, life.number)
	label := func(key string) context.Context {
		return pprof.WithLabels(context.Background(), pprof.Labels(key, name))
	}
	return &guard{life: life, name: name, holding: label("holds"), waiting: label("waits")}
}

// The hunt has labels of its own, and watches the locks itself.
func (g *guard) isWatched() bool { return g != nil && hunter == nil }

func (g *guard) waits() {
	if g.isWatched() {
		g.life.stopIfFrozen()
		pprof.SetGoroutineLabels(g.waiting)
	}
}

//go:norace
func (g *guard) holds() {
	if g.isWatched() {
		pprof.SetGoroutineLabels(g.holding)
		next := hold{number: g.hold.number + 1, held: true}
		runtime.Callers(3, next.stack[:])
		g.hold = next
	}
}

//go:norace
func (g *guard) releases() {
	if g.isWatched() {
		pprof.SetGoroutineLabels(context.Background())
		g.hold.held = false
	}
}

// show writes a state line if something has changed. The caller holds the server's lock.
func (g *guard) show(withPlace bool) {
	if !g.life.alive() {
		return
	}
	if members := g.life.view.change(); members != nil {
		if withPlace {
			var stack [4]uintptr
			runtime.Callers(3, stack[:])
			if _, at := callerIn(stack[:]); at != "" {
				members = members.text("at", at)
			}
		}
		g.life.cluster.lockAndWrite(append(g.life.event("state"), members...))
	}
}

// isOwn is whether a function is the student's or the tester's, and more than a wrapper of the lock.
func isOwn(function string) bool {
	name := strings.ToLower(function)
	for _, prefix := range [...]string{"runtime", "sync.", "time.", "reflect.", "testing", "internal/"} {
		if strings.HasPrefix(name, prefix) {
			return false
		}
	}
	return name != "" && !strings.Contains(name, "labrpc") && !strings.HasSuffix(name, ".lock") && !strings.HasSuffix(name, ".unlock")
}

func callerIn(stack []uintptr) (function, at string) {
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		if frame, more = frames.Next(); isOwn(frame.Function) {
			return frame.Function, path.Base(frame.File) + ":" + strconv.Itoa(frame.Line)
		}
	}
	return "", ""
}

func watch() {
	for began := time.Now(); ; {
		time.Sleep(watchInterval)
		mu.Lock()
		for _, life := range current.servers {
			if life.alive() && life.guard != nil && !trace.closed {
				life.guard.look()
			}
		}
		if Virtual && time.Since(began) > virtualLimit {
			abort("The test has not ended after 10 minutes of virtual time.")
		}
		mu.Unlock()
	}
}

//go:norace
func (g *guard) look() {
	if now := g.hold; !now.held || now != g.seen {
		g.seen, g.intervals = now, 0
		return
	}
	g.intervals++
	stalled := g.intervals%realPatience == 0 || Virtual && g.intervals%virtualPatience == 0
	function, taken := callerIn(g.seen.stack[:])
	if !stalled && (!Virtual || slowHolds[taken]) {
		return
	}
	at, waiting := g.places(function)
	if len(waiting) == 0 {
		return
	}
	what := "waits at " + at + " with the lock that it took at " + taken
	if at == "" {
		at, what = taken, "has not released the lock that it took at "+taken
	}
	text := fmt.Sprintf("S%d %s. Waiting for the lock: %s.", g.life.server, what, strings.Join(waiting, ", "))
	if !stalled {
		slowHolds[taken] = true
		note(text)
		return
	}
	l := g.life.event("stall").text("why", "lock").text("at", at).text("text", text)
	write(l.list("waiting", len(waiting), func(l line, i int) line { return quote(l, waiting[i]) }))
	abort(text)
}

// The places of Lock that have been noted for a wait under the lock. Guarded by mu.
var slowHolds = map[string]bool{}

// places finds the holder, which took the lock in this function, and the goroutines that wait for the lock.
func (g *guard) places(function string) (holder string, waiting []string) {
	var profile strings.Builder
	pprof.Lookup("goroutine").WriteTo(&profile, 1)
	frames, listed := regexp.MustCompile(`(?m)^#\t0x\w+\t+(\S+)\+0x\w+\t+(.*)$`), map[string]bool{}
	for _, stack := range strings.Split(profile.String(), "\n\n") {
		at := ""
		for _, frame := range frames.FindAllStringSubmatch(stack, -1) {
			if at == "" && isOwn(frame[1]) {
				at = path.Base(frame[2])
			}
		}
		// A goroutine inherits the label of the one that started it, so the label alone is not enough.
		if strings.Contains(stack, `"holds":"`+g.name+`"`) && strings.Contains(stack, function+"+") {
			holder = at
		}
		if strings.Contains(stack, `"waits":"`+g.name+`"`) && at != "" && !listed[at] {
			listed[at], waiting = true, append(waiting, at)
		}
	}
	sort.Strings(waiting)
	return holder, waiting
}

// A Loop counts the turns that a loop has made since virtual time last moved.
type Loop struct {
	turns  int
	at     int64
	slowed bool // by the hunt
}

// Turn is called after each turn of a loop that has no counter of its own.
func (l Loop) Turn(at string) Loop {
	if hunter != nil {
		return l.turnInHunt(at, spinLimit)
	}
	if l.turns++; l.turns%1000 != 0 {
		return l
	}
	runtime.Gosched() // WebAssembly has no preemption, and the loop may wait for another goroutine.
	if now := time.Now().UnixNano(); now != l.at {
		return Loop{at: now}
	}
	if l.turns >= spinLimit {
		mu.Lock()
		if trace.closed || current.over {
			mu.Unlock()
			select {} // The test is over, and only this loop keeps it from ending.
		}
		if !trace.opened {
			beginRun(nil)
		}
		text := "The loop at " + at + " runs without a sleep, so virtual time cannot pass."
		write(event("stall").text("why", "spin").text("at", at).text("text", text))
		abort(text)
	}
	return l
}
