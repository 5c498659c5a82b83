//go:build go1.25

package hunt

// The lock on the single server: its holders never overlap, a free one is acquired, and two names are two locks.

import (
	"reflect"
	"time"

	"kvraft-tap/probe"
)

type locking struct {
	*store
	withoutShards
	holders map[string]*client // by the name of the lock, from the return of Acquire to the call of Release
	locks   map[lockOf]reflect.Value
	working int // the clients that have not ended
}

type lockOf struct {
	client *client
	name   string
}

func newLocking(w *world, _ int) workload {
	w.addLoneServer()
	return &locking{store: newStore(w), holders: map[string]*client{}, locks: map[lockOf]reflect.Value{}}
}

func (w *locking) advanced() {}

func (w *locking) open() { w.addClients(w.work, 2, 3, 4) }

// work holds one lock at a time.
func (w *locking) work(c *client) {
	w.working++
	times, at := w.diceFor(c.number, int(clerkCall)), time.Duration(0)
	for i := 0; i < callLimit && !w.isCalm; i++ {
		at += times.upTo(2 * w.length / callLimit)
		w.rest(max(0, at-w.now()), nil)
		w.stopIfDead(c.actor)
		if d := w.decide(clerkCall, w.positionAt(0, c.number, i), 1); d != nil {
			name := pick(&d.dice, "a", "a", "a", "b")
			w.acquire(c, d, name)
			w.rest(d.upTo(pick(&d.dice, 0, 20*ms, 300*ms)), nil)
			w.stopIfDead(c.actor)
			delete(w.holders, name)
			w.use(c, d, "Release", name)
		}
	}
	w.working--
}

func (w *locking) acquire(c *client, d *decision, name string) {
	if w.holders[name] != nil {
		w.reach(lockContended)
	}
	o := w.use(c, d, "Acquire", name)
	// The survey goes on, to see whether any request is ever sent.
	if other := w.holders[name]; other != nil && (w.activity.Service || !w.isSurvey()) {
		f := found("two-holders", saysTwoHolders, "call", o, "client", c, "client2", other)
		f.Path = probe.PathHere()
		w.harm(f)
		w.stopIfDead(c.actor)
	}
	w.holders[name] = c
}

// use calls a method of the client's Lock for a name.
func (w *locking) use(c *client, d *decision, method, name string) *operation {
	o := &operation{client: c.actor, kind: method, key: name}
	if c.doing, c.tries = o, 0; !w.locks[lockOf{c, name}].IsValid() {
		made := w.construct(c.actor, "MakeLock", supplies{name: name, values: []reflect.Value{c.clerk}})
		w.locks[lockOf{c, name}] = made
	}
	call := bind(w.locks[lockOf{c, name}].Interface(), method, nil)
	if call == nil {
		w.cannotDrive("the Lock does not have the course's " + method)
		w.stopIfDead(c.actor)
	}
	if d != nil {
		w.tell(d, step{Client: c.client(), Command: o.String()}, "%v calls %v.", c, o)
	}
	mu.Unlock()
	probe.BeginPath()
	call()
	w.resume(c.actor)
	c.doing = nil
	return o
}

// close waits until all have released their locks. Then a new client takes one and keeps it, and another takes the other.
func (w *locking) close() {
	w.await(func() bool { return w.working == 0 }, func() {
		w.takeAnew("a", saysLockStuck, func() { w.takeAnew("b", saysLockShared, w.end) })
	}, func() *finding {
		var stuck *operation
		for _, c := range w.clients {
			// One that cannot release keeps the others waiting.
			if c.doing != nil && (stuck == nil || c.doing.kind == "Release") {
				stuck = c.doing
			}
		}
		if stuck == nil {
			return nil
		}
		return found("lock-stuck", saysLockStuck, "call", stuck, "client", stuck.client)
	})
}

func (w *locking) takeAnew(name string, says sentence, then func()) {
	c := w.join(func(c *client) { w.acquire(c, nil, name) })
	w.await(func() bool { return w.holders[name] == c }, then, func() *finding {
		if c.doing == nil {
			return nil
		}
		return found("lock-stuck", says, "call", c.doing, "client", c)
	})
}
