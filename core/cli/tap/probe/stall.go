package probe

import (
	"runtime"
	"strings"
	"sync/atomic"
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

// A guard watches the lock of a server.
type guard struct {
	life      *Life
	lock      *Mutex
	hold      hold // the latest; read without the lock, which matters only once it no longer changes
	seen      hold // at the watcher's last look
	intervals int  // since seen changed
}

type hold struct {
	number int
	held   bool
	site   site
}

// section returns the trail of this goroutine if it has taken the lock for writing, and otherwise nil.
//
//go:norace
func (g *guard) section() *Trail {
	if r := present(); g != nil && r != nil && r == g.lock.owner && r.trail != nil && r.trail.isLocked {
		return r.trail
	}
	return nil
}

// endSection is called in Unlock, by way of releases.
//
//go:norace
func (g *guard) endSection() {
	trail := g.section()
	if members := g.change(trail); members != nil {
		var unlock site
		unlock.take(3, 3)
		g.show(members, unlock, trail)
	} else if trail != nil && trail.handled != nil && trail.handled.sender == g.life && !trail.handled.isGranted {
		// A refusal that changes nothing may be why a run stalls.
		mu.Lock()
		g.life.cluster.write(trail.section(event("ran"), g.life, g.hold.site))
		mu.Unlock()
	}
	if trail != nil {
		trail.unlock()
	}
}

// change returns the members of a state line if something has changed. The caller holds the server's lock.
//
//go:norace
func (g *guard) change(trail *Trail) line {
	if !g.life.alive() {
		return nil
	}
	snapshot := 0
	if trail != nil {
		snapshot = trail.snapshot
	}
	g.life.view.learnBase(&g.life.cluster.learned, snapshot)
	return g.life.view.change()
}

//go:norace
func (g *guard) show(members line, unlock site, trail *Trail) {
	mu.Lock()
	defer mu.Unlock()
	l := append(g.life.event("state"), members...).place("at", above(unlock.frames(), "lock").at)
	if trail != nil {
		l = trail.section(l, g.life, g.hold.site)
	}
	g.life.cluster.write(l)
}

func watch() {
	for began := time.Now(); ; {
		time.Sleep(watchInterval)
		StopTester()
		mu.Lock()
		for _, life := range current.servers {
			if life.alive() && life.guard != nil && !trace.closed {
				life.guard.look()
			}
		}
		if Virtual && time.Since(began) > virtualLimit {
			abort(neverEnds.With())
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
	taker := above(g.seen.site.frames(), "lock")
	taken := taker.at
	if !stalled && (!Virtual || slowHolds[taken]) {
		return
	}
	j, at := jamAt(g.lock), ""
	if j == nil || j.placesBefore(g.lock) == nil {
		return
	}
	// A holder that has left the function has forgotten to unlock.
	for _, f := range j.stacks[g.lock.owner] {
		if f.function == taker.function {
			at = j.frameOf(g.lock.owner).at
		}
	}
	what := waitsWithLock
	if at == "" {
		at, what = taken, keepsLock
	}
	why := what.With("server", g.life.name(), "at", at, "taken", taken, "waiting", strings.Join(j.placesBefore(g.lock), ", "))
	if !stalled {
		slowHolds[taken] = true
		noteWith(why.Text, line{}.text("topic", taken+" "+at))
		return
	}
	stall := event("stall")
	if g.life.cluster.isShown() {
		stall = g.life.inWhole("stall")
	}
	write(j.describe(stall.text("why", "lock").text("at", at).statement(why), g.lock))
	abort(why)
}

// The places of Lock that have been noted for a wait under the lock. Guarded by mu.
var slowHolds = map[string]bool{}

// A Loop counts the turns that a loop has made since virtual time last moved.
type Loop struct {
	turns  int
	at     int64
	slowed bool // by the hunt
}

// 1 while ParkBusyLoops runs.
var parksLoops int32

// ParkBusyLoops stops the goroutines that TestMain or an init has started, and that loop without a sleep. The hunt
// preempts no goroutine, so one of them would keep its only processor.
func ParkBusyLoops() {
	atomic.StoreInt32(&parksLoops, 1)
	defer atomic.StoreInt32(&parksLoops, 0)
	for i := 0; i < 2000; i++ { // Turn looks once in 1000 turns, and a loop may yield in each.
		runtime.Gosched()
	}
}

// Turn is called after each turn of a loop that has no counter of its own.
func (l Loop) Turn(at string) Loop {
	if hunter != nil {
		return l.turnInHunt(at, spinLimit)
	}
	if l.turns++; l.turns%1000 != 0 {
		return l
	}
	if atomic.LoadInt32(&parksLoops) == 1 {
		select {}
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
		why := stopsTime.With("at", at)
		write(event("stall").text("why", "spin").text("at", at).statement(why))
		abort(why)
	}
	return l
}
