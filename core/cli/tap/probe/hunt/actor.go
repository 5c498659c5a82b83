//go:build go1.25

package hunt

import (
	"context"
	"runtime/pprof"
	"time"
	"unsafe"

	"kvraft-tap/probe"
)

// An actor is one life of a server, or a client. Its goroutines carry its profiler label, which those that they start
// inherit, so each hook knows whose code has called it.
type actor struct {
	number, life int // clients have the numbers from firstClient on
	labels       context.Context
	isDead       bool
	ends         []*link
	lag          time.Duration // by which its sleeps are longer than asked
	dice         dice          // for the lab's own random numbers in the slot diceSlot
	diceSlot     time.Duration
	locking      string         // the place of the Lock that is about to be called
	sending      map[string]int // the places at which goroutines wait to send
	tries        int            // the requests of a client's present call
	server
}

const firstClient = 5

type label unsafe.Pointer

// The runtime promises to keep this function for packages that link to it.
//
//go:linkname presentLabel runtime/pprof.runtime_getProfLabel
func presentLabel() unsafe.Pointer

// newActor returns an actor, and runs its first goroutine. The caller is a goroutine of the hunt, which needs no label.
func (w *world) newActor(number, life int, first func(*actor)) *actor {
	a := &actor{number: number, life: life, diceSlot: -1, sending: map[string]int{}}
	d := w.diceFor(number, life, 0)
	a.labels, a.lag = pprof.WithLabels(context.Background(), pprof.Labels("of", a.String())), time.Duration(1+d.below(50000))
	pprof.SetGoroutineLabels(a.labels)
	w.actors[label(presentLabel())] = a
	go first(a)
	pprof.SetGoroutineLabels(context.Background())
	return a
}

// spawn starts a goroutine of the actor.
func (a *actor) spawn(do func()) {
	go func() {
		pprof.SetGoroutineLabels(a.labels)
		do()
	}()
}

// enter takes mu, and returns the actor of this goroutine; nil for a goroutine from before the run.
func (w *world) enter() *actor {
	mu.Lock()
	a := w.actors[label(presentLabel())]
	w.stopIfDead(a)
	return a
}

// resume takes mu in a goroutine of a known actor.
func (w *world) resume(a *actor) {
	mu.Lock()
	w.stopIfDead(a)
}

// stopIfDead ends the goroutine of a crashed server as a killed process would end: it runs nothing more, not even a defer.
func (w *world) stopIfDead(a *actor) {
	if w.isOver || a != nil && a.isDead {
		mu.Unlock()
		select {}
	}
}

// rest releases mu for a time, or until the faults end.
func (w *world) rest(d time.Duration, wake <-chan struct{}) {
	calmed := w.calmed
	mu.Unlock()
	defer mu.Lock()
	if d <= 30*ms {
		time.Sleep(d)
		return
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-wake:
	case <-calmed:
	}
}

// Sleep takes a little longer than asked, as a real one does.
func (w *world) Sleep(d time.Duration) {
	a, lag := w.enter(), time.Duration(1)
	if a != nil {
		lag = a.lag
	}
	mu.Unlock()
	time.Sleep(d + lag)
	w.resume(a)
	mu.Unlock()
}

// random returns the next number for the lab's code. It depends on the time and not on the numbers before it, so that an
// election timeout stays the same when an earlier decision is switched off.
func (w *world) random() uint64 {
	a := w.enter()
	defer mu.Unlock()
	if a == nil {
		w.strayDraws++
		return probe.Mix(w.Seed + w.strayDraws)
	}
	if slot := w.now() / slotLength; slot != a.diceSlot {
		a.dice, a.diceSlot = w.diceFor(a.number, a.life, int(slot)), slot
	}
	return a.dice.next()
}
