//go:build go1.25

package hunt

// What stops a server: a lock that is never free, a loop without a sleep, output without end, an exit.

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"runtime"
	"slices"
	"strings"
	"time"

	"kvraft-tap/probe"
)

// A wait is a goroutine that waits for a lock.
type wait struct {
	holder *probe.Claim
	waiter probe.Claim
}

func (w *world) Claims() probe.Claim {
	a := w.enter()
	defer mu.Unlock()
	if a == nil {
		return probe.Claim{}
	}
	claim := probe.Claim{By: a, At: a.locking, Since: w.now()}
	a.locking = ""
	return claim
}

func (w *world) Waits(holder *probe.Claim, waiter probe.Claim) func() {
	this := &wait{holder, waiter}
	mu.Lock()
	defer mu.Unlock()
	w.waits[this] = true
	return func() {
		mu.Lock()
		delete(w.waits, this)
		holder.Since = w.now()
		mu.Unlock()
		Woke()
	}
}

// waitsOver returns the waits of living servers for a lock that one goroutine has held for this long, the oldest first. A
// long queue that moves is no such wait.
func (w *world) waitsOver(length time.Duration) (waits []*wait) {
	for each := range w.waits {
		if a, _ := each.waiter.By.(*actor); a != nil && !a.isDead && w.now()-max(each.holder.Since, each.waiter.Since) > length {
			waits = append(waits, each)
		}
	}
	slices.SortFunc(waits, func(a, b *wait) int {
		return cmp.Or(cmp.Compare(a.waiter.Since, b.waiter.Since), cmp.Compare(a.waiter.At, b.waiter.At), cmp.Compare(a.holder.At, b.holder.At))
	})
	return waits
}

func (w *world) hasOldWait() bool { return w.waitsOver(time.Second) != nil }

// blameLock ends the run if a lock is the reason why it is stuck.
func (w *world) blameLock() bool {
	waits := w.waitsOver(w.patience() / 3)
	if waits == nil {
		return false
	}
	for _, each := range waits {
		// A lock that was taken in a test has no holder.
		if each.holder.By != each.waiter.By && (each.holder.By != nil || w.guest == nil) {
			w.giveUp("servers share a lock, which one of them held when it crashed")
			return true
		}
	}
	first := waits[0]
	a, waiting := first.waiter.By.(*actor), map[string]bool{}
	for _, each := range waits {
		if each.holder == first.holder && each.waiter.At != "" {
			waiting[each.waiter.At] = true
		}
	}
	maps.DeleteFunc(a.sending, func(_ string, count int) bool { return count == 0 })
	says := saysDeadlock
	switch {
	case first.holder.At == "" && len(a.sending) > 0:
		says = saysDeadlockUnplacedSending
	case first.holder.At == "":
		says = saysDeadlockUnplaced
	case len(a.sending) > 0:
		says = saysDeadlockSending
	}
	problem := found("deadlock", says, "server", a, "taken", first.holder.At, "sending", listOf(a.sending), "waiting", listOf(waiting))
	// With several locks that wait for each other, the first in time need not be the cause.
	if problem.At = first.holder.At; !slices.ContainsFunc(waits, func(each *wait) bool { return layerOf(each.holder.At) != layerOf(problem.At) }) {
		problem.Layer = layerOf(problem.At)
	}
	if problem.At == "" && len(a.sending) == 1 {
		problem.At = slices.Min(slices.Collect(maps.Keys(a.sending))) // It has the lock from a sync.Cond.
	}
	if problem.Layer == "raft" && len(a.sending) > 0 {
		problem.Layer = "" // It may wait for a service that has stopped reading.
	}
	if w.suspicion != nil {
		problem.Layer = "raft"
	}
	if !w.isOver {
		first.holder.Deadlock(a.id(), problem.At, problem.Statement)
	}
	w.harm(problem)
	return true
}

func listOf[V any](places map[string]V) string {
	return cmp.Or(strings.Join(slices.Sorted(maps.Keys(places)), ", "), "?")
}

func (w *world) Spins(at string, isSure bool) bool {
	// The loop may wait for a goroutine that can run.
	runtime.Gosched()
	a := w.enter()
	defer mu.Unlock()
	if isSure && a != nil {
		w.spinning[at] = true
		problem := found("spin", saysSpin, "at", at)
		problem.At = at
		w.breaks(problem)
	}
	return isSure || w.spinning[at]
}

// The output of the lab at one moment of virtual time.
type output struct {
	at    time.Duration
	bytes int
}

const outputLimit = 2 << 20

func (w *world) Printed(bytes int) {
	// The writer may hold a lock of the package log, so a crashed server is not stopped here.
	mu.Lock()
	defer mu.Unlock()
	if w.output.at != w.now() {
		w.output = output{at: w.now()}
	}
	if w.output.bytes += bytes; w.output.bytes > outputLimit && !w.isOver {
		problem := found("endless-output", saysEndlessOutput)
		problem.At = w.placeOfCaller("")
		w.harm(problem)
	}
}

func (w *world) Exits(why string) {
	a := w.enter()
	says := saysExitUnnamed
	if a != nil {
		says = saysExit
	}
	at := w.placeOfCaller("")
	problem := found("exit", says, "server", a, "at", at, "message", why)
	problem.At, problem.Layer = at, layerOf(at)
	if w.suspicion != nil {
		problem.Layer = "raft"
	}
	w.harm(problem)
	w.stopIfDead(a)
}

// placeOfCaller returns the innermost line of the lab on this goroutine's stack that is not in a method of this type.
func (w *world) placeOfCaller(outside string) string {
	var stack [32]uintptr
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		inLibrary := slices.ContainsFunc([]string{"runtime.", "reflect.", "fmt.", "log.", "log/", "io."}, func(prefix string) bool {
			return strings.HasPrefix(frame.Function, prefix)
		})
		if !inLibrary && !strings.Contains(frame.File, "kvrafttap") && (outside == "" || !strings.Contains(frame.Function, outside)) {
			place := fmt.Sprintf("%s/%s:%d", path.Base(path.Dir(frame.File)), path.Base(frame.File), frame.Line)
			return strings.TrimPrefix(place, lab.Folder+"/")
		}
	}
	return ""
}

// layerOf returns "" in a lab without layers.
func layerOf(at string) string {
	switch {
	case at == "" || !lab.hasLayers():
		return ""
	case strings.HasPrefix(at, lab.RaftFolder+"/"):
		return "raft"
	case strings.HasPrefix(at, lab.ControllerFolder+"/"):
		return "controller"
	}
	return "service"
}
