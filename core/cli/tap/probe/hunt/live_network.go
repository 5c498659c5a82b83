//go:build go1.25

package hunt

// The messages of a live run take a time that can be seen, and a person can hold, deliver, drop or copy each.

import (
	"cmp"
	"time"
)

// A route is how messages travel in one direction.
type route struct {
	permille          int // of them are lost
	shortest, longest time.Duration
}

var usualRoute = route{shortest: 10 * ms, longest: 15 * ms}

const (
	everywhere = -1
	inboxLimit = 256 // messages that wait at a paused server
	// The calls over one link that fail at once in a slot of time. Further ones take as long as in labrpc, or else a
	// retry without an end for each heartbeat would flood the run.
	quickFailures = 8
)

// A flight is a request or a response on its way. The goroutine of its call carries it.
type flight struct {
	*exchange
	isResponse bool
	due        time.Duration // while it is held, the time that is left
	isHeld     bool
	isDoomed   bool // whether it is lost when it is due
	isForced   bool // whether it arrives in spite of a cut
	isDropped  bool
	waitsAt    *actor // a paused server
	changed    chan struct{}
}

func compareFlights(a, b *flight) int {
	return cmp.Or(cmp.Compare(a.due, b.due), cmp.Compare(a.traced.Number(), b.traced.Number()))
}

func (w *world) changeRoutes(from, to int, change func(*route)) {
	for i := range w.live.routes {
		for j := range w.live.routes[i] {
			if from == everywhere || i == from && j == to {
				change(&w.live.routes[i][j])
			}
		}
	}
}

// fateOf returns how long a message takes that leaves now, and whether chance loses it.
func (w *world) fateOf(l *link, message int, isResponse bool) (time.Duration, bool) {
	from, to, leg := l.from.number, l.to, 0
	if l.from.isClient {
		from = liveServerLimit
	}
	if isResponse {
		from, to, leg = to, from, 1
	}
	r, d := w.live.routes[from][to], w.diceFor(theHunt, firstKinds, message, leg)
	return r.shortest + d.upTo(r.longest-r.shortest), d.below(1000) < r.permille
}

// schedule cannot take mu, and need not: WebAssembly has one thread, and routes change only while all else is idle.
func (w *world) schedule(end any, message int, isResponse bool) (due time.Duration, client int) {
	l := w.linkOf(end)
	takes, _ := w.fateOf(l, message, isResponse)
	if client = -1; l.from.isClient {
		client = l.from.client()
	}
	return w.now().Truncate(us) + takes, client
}

// launch carries a message that leaves now, and returns whether it arrives.
func (w *world) launch(x *exchange, isResponse bool) bool {
	if x.traced == nil {
		w.giveUp("the tap cannot follow the servers")
		w.stopIfDead(nil)
	}
	_, isLost := w.fateOf(x.link, x.traced.Number(), isResponse)
	return w.fly(&flight{exchange: x, isResponse: isResponse, due: x.traced.Due, isDoomed: isLost || w.isCut(x.link) && !x.passesCut})
}

// adopt does the same for a message that was under way when the run was taken over.
func (w *world) adopt(x *exchange, isResponse, isDoomed bool) bool {
	x.passesCut = !isDoomed && w.isCut(x.link)
	f := &flight{exchange: x, isResponse: isResponse, due: max(x.due.Truncate(us), w.now()+us), isDoomed: isDoomed}
	f.tell("release", f.due)
	return w.fly(f)
}

func (w *world) receiverOf(f *flight) *actor {
	if f.isResponse {
		return f.from
	}
	return w.servers[f.to]
}

func (w *world) fly(f *flight) bool {
	f.changed = make(chan struct{}, 1)
	w.live.flights[f.traced.Number()] = f
	defer delete(w.live.flights, f.traced.Number())
	for !f.isDropped && (f.isHeld || f.due > w.now()) {
		f.wait(w.now())
	}
	a := w.receiverOf(f)
	switch {
	case f.isDropped, f.isDoomed, a.isDead, f.isResponse && f.isCopy, w.isCut(f.link) && !f.isForced && !f.passesCut:
		return false
	case !a.isPaused():
		return true
	case a.inbox >= inboxLimit:
		return false
	}
	f.waitsAt = a
	a.inbox++
	for a.isPaused() && !f.isDropped && !f.isHeld {
		f.wait(w.now())
	}
	f.waitsAt = nil
	a.inbox--
	if f.isHeld {
		return w.fly(f)
	}
	return !f.isDropped && !a.isDead
}

// wait releases mu until the flight is due, or is changed.
func (f *flight) wait(now time.Duration) {
	var due <-chan time.Time
	if !f.isHeld && f.due > now {
		timer := time.NewTimer(f.due - now)
		defer timer.Stop()
		due = timer.C
	}
	mu.Unlock()
	defer mu.Lock()
	select {
	case <-due:
	case <-f.changed:
	}
}

func (f *flight) nudge() {
	select {
	case f.changed <- struct{}{}:
	default:
	}
}

func (f *flight) tell(kind string, due time.Duration) {
	write(change{E: kind, M: f.traced.Number(), Response: f.isResponse, Due: due.Microseconds()})
}

// fail tells that a call has failed, because a caller that has crashed or is paused cannot.
func (w *world) fail(x *exchange) {
	x.traced.Lose()
	if slot := w.now() / slotLength; slot != x.failedIn {
		x.failedIn, x.failures = slot, 0
	}
	if x.failures++; x.failures > quickFailures && (w.isCut(x.link) || !w.servers[x.to].isUp()) {
		d := w.diceFor(theHunt, firstKinds, x.traced.Number(), 2)
		w.rest(d.upTo(longSilence), nil)
	}
}

func (w *world) hold(f *flight) refusal {
	if f.isHeld {
		return "held"
	}
	f.isHeld, f.due = true, f.due-w.now().Truncate(us)
	f.tell("hold", 0)
	f.nudge()
	return done
}

func (w *world) release(f *flight) refusal {
	if !f.isHeld {
		return "not-held"
	}
	f.isHeld, f.due = false, w.now().Truncate(us)+max(f.due, ms)
	f.tell("release", f.due)
	f.nudge()
	return done
}

func (w *world) hasten(f *flight) refusal {
	if w.receiverOf(f).isPaused() {
		return paused
	}
	f.isHeld, f.isDoomed, f.isForced, f.due = false, false, true, w.now()
	f.nudge()
	return done
}

func (w *world) drop(f *flight) refusal {
	f.isDropped = true
	f.nudge()
	return done
}

func (w *world) sendAgain(f *flight) refusal {
	if f.isResponse || f.from.isClient {
		return cannot
	}
	x := &exchange{link: f.link, round: f.round, args: w.copyOf(f.args), isCopy: true, traced: f.traced.Copy(f.args)}
	go func() {
		mu.Lock()
		defer mu.Unlock()
		w.carry(x)
	}()
	return done
}
