//go:build go1.25

package hunt

// A live run: the orders of a host of WebAssembly take the place of the nemesis.
//
// The trace must not depend on how the host cuts up the time. Each timer, switch of goroutines, allocation and growth
// of a stack leaves a mark: it can change what Go's scheduler does later. So the conductor wakes in every millisecond,
// whether an order waits there or not; and to read an order, to refuse it and to answer it leaves no mark.

import (
	"testing/synctest"
	"time"

	"kvraft-tap/probe"
)

const (
	// The conductor wakes at the end of a microsecond, which is the unit of the trace.
	endOfInstant = us - 1
	liveLimit    = 12 * time.Hour
	never        = 1000 * time.Hour
)

// live is what a run has once a person makes its faults.
type live struct {
	routes      [liveServerLimit + 1][liveServerLimit + 1]route // in the direction of travel; the last is that of all clients
	flights     map[int]*flight                                 // by the number of the request
	disturbedAt time.Duration                                   // when a fault was last seen
}

// beginLive starts a cluster that has no faults of the hunt.
func (w *world) beginLive() {
	w.resume(nil)
	if w.workload = lab.begin(w, w.opening.servers); lab.hasClerks {
		w.groups[0].maxRaftState = courseLimit
	}
	w.goLive()
	for s := range w.servers {
		w.start(s)
		w.pass(time.Duration(s+1) * 13 * us) // Some servers take their dice from the clock.
	}
	w.tick()
	w.conduct()
}

// takeOver ends the hunt's faults, repairs and commands. Cuts and crashes stay, and messages keep their fate.
func (w *world) takeOver() {
	w.resume(nil)
	w.pass(w.now())
	var cuts [subjectLimit][serverLimit]int
	for from, a := range w.servers {
		for _, l := range a.ends {
			if w.isCut(l) {
				cuts[from][l.to] = 1
			}
		}
	}
	w.cuts, w.groups[0].splitBy, w.side, w.plan, w.isCalm = cuts, nil, [serverLimit]bool{}, plan{}, false
	close(w.takenOver)
	w.takenOver = nil
	w.handOver()
}

func (w *world) handOver() {
	w.tell(nil, step{Step: "live"}, "From here on, the faults are made by hand.")
	w.goLive()
	w.relink()
	w.pass(w.now())
	w.conduct()
}

func (w *world) goLive() {
	w.live = &live{flights: map[int]*flight{}, disturbedAt: w.now()}
	w.changeRoutes(everywhere, everywhere, func(r *route) { *r = usualRoute })
	probe.GoLive(w.schedule)
}

// conduct answers the first order, and leaves the module. The host comes back by obey, in this goroutine.
func (w *world) conduct() {
	answer(w.now()).number("servers", len(w.servers)).truth("service", lab.hasClerks).truth("snapshots", w.workload.canCompact()).send()
	withRoom(leave)
}

// obey does one order. The conductor keeps mu between two orders, when nothing else runs.
func (w *world) obey() {
	o, refusal := readOrder(), badOrder
	if until, isGiven := o.duration("until", 0, 1<<62); isGiven && o.is("do", `"run"`) {
		refusal = done
		isStep, written := o.is("step", "true"), probe.Written()
		for w.now().Truncate(us) < until && !(isStep && probe.Written() > written) {
			w.tick()
		}
	} else if refusal = w.do(o); refusal == done {
		w.pass(w.now())
		w.watch()
	}
	answer(w.now()).refused(refusal).send()
}

// pass releases mu until a time has come, and all that is due then is done. It does not return once the run is over.
func (w *world) pass(until time.Duration) {
	mu.Unlock()
	time.Sleep(until - w.now())
	synctest.Wait()
	w.resume(nil)
}

func (w *world) tick() {
	next := w.now().Truncate(ms) + ms
	if w.pass(next + endOfInstant); next%time.Second != 0 {
		return
	}
	if w.watch(); next >= liveLimit {
		w.giveUp("a live run ends after 12 hours")
	} else if w.now()-w.live.disturbedAt >= w.patience() && w.isWaitNeedless() {
		w.blameLock()
	}
	w.stopIfDead(nil)
}

// watch notes whether a fault is on. No progress is owed while one is.
func (w *world) watch() {
	isDisturbed := w.cuts != [subjectLimit][serverLimit]int{}
	for _, a := range w.servers {
		isDisturbed = isDisturbed || a.isDead || a.isPaused()
	}
	for _, f := range w.live.flights {
		isDisturbed = isDisturbed || f.isHeld || f.due > w.now()+longestDelay
	}
	for from := range w.live.routes {
		for _, r := range w.live.routes[from] {
			isDisturbed = isDisturbed || r.permille > 0 || r.longest > longestDelay
		}
	}
	if isDisturbed {
		w.live.disturbedAt = w.now()
	}
}

// isWaitNeedless returns whether an old wait for a lock cannot be a wait for a command. The course lets a service wait
// until another command comes, and in a live run none may come.
func (w *world) isWaitNeedless() bool {
	for _, each := range w.waitsOver(w.patience() / 3) {
		if !lab.hasClerks || layerOf(each.holder.At) == "raft" {
			return true
		}
		for at, count := range each.waiter.By.(*actor).sending {
			if count > 0 && layerOf(at) == "raft" {
				return true
			}
		}
	}
	return false
}
