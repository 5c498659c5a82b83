//go:build go1.25

package hunt

import (
	"time"

	"kvraft-tap/probe"
)

// An actor is one life of a server, or a client. Its goroutines are a team, so each hook knows whose code has called it.
type actor struct {
	number, life int // the hunt's clients have the numbers from firstClient on
	isClient     bool
	asClient     int  // the number that a client has in the trace
	asController int  // the same for a controller of shards, which is a client without such a number
	isCutOff     bool // from all servers
	team         *probe.Team
	isDead       bool
	ends         []*link
	lag          time.Duration // by which its sleeps are longer than asked
	dice         dice          // for the lab's own random numbers in the slot diceSlot
	diceSlot     time.Duration
	locking      string         // the place of the Lock that is about to be called
	sending      map[string]int // the places at which goroutines wait to send
	tries        int            // the requests of a client's present call
	// Takes the place of the slot of time in the positions of its requests, unless it is 0. The faults of a call or a change
	// then stay the same when an earlier one is switched off.
	job       int
	laggingIn int // the job for which jobLag holds
	jobLag    time.Duration
	server
}

// The most servers of any run, and of a live one. The clients of a live run have the numbers from firstLiveClient on.
const serverLimit, liveServerLimit, firstLiveClient = 12, 7, 16

// newActor returns an actor, and runs its first goroutine. The caller is a goroutine of the hunt, which needs no team.
func (w *world) newActor(number, life int, first func(*actor)) *actor {
	a := w.actorOf(probe.NewTeam(), number, life)
	a.team.Join()
	go first(a)
	(*probe.Team)(nil).Join()
	return a
}

func (w *world) actorOf(team *probe.Team, number, life int) *actor {
	d := w.diceFor(number, life, 0)
	a := &actor{number: number, life: life, team: team, lag: time.Duration(1 + d.below(50000)), diceSlot: -1, sending: map[string]int{}}
	w.actors[team] = a
	return a
}

// spawn starts a goroutine of the actor.
func (a *actor) spawn(do func()) {
	go func() {
		a.team.Join()
		do()
	}()
}

// enter takes mu, and returns the actor of this goroutine; nil for a goroutine from before the run.
func (w *world) enter() *actor {
	mu.Lock()
	a := w.actors[probe.PresentTeam()]
	w.stopIfDead(a)
	return a
}

// resume takes mu in a goroutine of a known actor.
func (w *world) resume(a *actor) {
	mu.Lock()
	w.stopIfDead(a)
}

// stopIfDead ends the goroutine of a crashed server as a killed process would end: it runs nothing more, not even a defer.
// That of a paused server waits here.
func (w *world) stopIfDead(a *actor) {
	for a != nil && a.isPaused() {
		thawed := a.thawed
		mu.Unlock()
		<-thawed
		mu.Lock()
	}
	if w.isOver || a != nil && a.isDead {
		mu.Unlock()
		select {}
	}
}

// rest releases mu for a time, or until the faults end.
func (w *world) rest(d time.Duration, wake <-chan struct{}) {
	if d <= 30*ms {
		w.doze(d)
		return
	}
	calmed, takenOver := w.calmed, w.takenOver
	mu.Unlock()
	defer mu.Lock()
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-wake:
	case <-calmed:
	case <-takenOver:
	}
}

// doze releases mu for a time that only a take-over shortens.
func (w *world) doze(d time.Duration) {
	takenOver := w.takenOver
	mu.Unlock()
	defer mu.Lock()
	if takenOver == nil || d <= 0 {
		time.Sleep(d)
		return
	}
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-takenOver:
	}
}

func (w *world) Woke() {
	w.enter()
	mu.Unlock()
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
