//go:build go1.25

package hunt

// The clients of the key/value lab: the student's Clerks, each with one call at a time.

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"kvraft-tap/probe"
)

const (
	sharedKey = "x"
	// The course's own limit, and the bound that its tests give the log with it.
	courseLimit, logBound = 1000, 8 * 1000
	callLimit             = 20 // for each client
)

// A store is the part of a workload that has Clerks.
type store struct {
	*world
	calls
	layers
	limitedBy    *decision
	maxRaftState int
	// The parameters of MakeClerk, and the finding for a call of a new Clerk that does not return.
	forClerk func(*actor) supplies
	unserved func(*operation) *finding
}

// replicated is the workload of the key/value lab, and of that with a single server.
type replicated struct {
	*store
	withoutShards
	group *group
}

type client struct {
	*actor
	clerk    reflect.Value
	doing    *operation
	versions map[string]int // the last that it has seen
	written  int
}

func newStore(w *world) *store {
	s := &store{world: w, calls: calls{keys: map[string]*history{}}, layers: layers{snapshots: map[string][]int{}}, maxRaftState: -1}
	if s.limitedBy = w.decide(snapshot, 0, 1); s.limitedBy != nil {
		s.maxRaftState = pick(&s.limitedBy.dice, 100, 400, courseLimit)
	}
	s.forClerk = func(a *actor) supplies {
		first := 0
		if lab.Shuffles {
			first = a.number % len(a.ends)
		}
		return supplies{lists: [][]*link{slices.Concat(a.ends[first:], a.ends[:first])}}
	}
	s.unserved = func(o *operation) *finding { return s.blameForDelay(found("no-service", saysNoService, "call", o)) }
	return s
}

func newSingleServer(w *world, _ int) workload {
	return &replicated{store: newStore(w), group: w.addLoneServer()}
}

func newReplicated(w *world, servers int) workload {
	r := &replicated{store: newStore(w), group: w.addGroup(0, servers, "StartKVServer")}
	r.group.maxRaftState = r.maxRaftState
	return r
}

func (w *store) making(*actor)   {}
func (w *store) elected(*actor)  {}
func (w *store) rejoined(*actor) {}

func (w *replicated) advanced() {
	if w.isSurvey() && w.activity.Service {
		w.end()
	}
}

func (w *replicated) open() {
	if !w.group.lacksRaft && w.planBulk(manyCalls, longValue) && w.maxRaftState > 0 {
		w.value = w.decide(longValue, 0, .5)
	}
	w.addClients(w.work, 1, 2, 3, 3, 4)
}

// addClients starts one of these numbers of clients.
func (w *store) addClients(script func(*client), counts ...int) {
	if d := w.limitedBy; d != nil {
		w.tell(d, step{Bytes: w.maxRaftState}, "The servers have a maxraftstate of %d bytes.", w.maxRaftState)
	}
	d := w.diceFor(theHunt, int(clerkCall))
	for i := range pick(&d, counts...) {
		// Some Clerks take their id from the clock.
		w.after(time.Duration(i+1)*2*ms, func() { w.join(script) })
	}
}

// join adds a client. Its script runs with mu held, which a call releases.
func (w *store) join(script func(*client)) *client {
	return w.joinAs(w.firstClient+len(w.clients), len(w.clients)+1, script)
}

func (w *store) joinAs(number, asClient int, script func(*client)) *client {
	c := &client{versions: map[string]int{}}
	c.actor = w.newActor(number, 1, func(a *actor) {
		w.resume(a)
		c.clerk = w.construct(a, "MakeClerk", w.forClerk(a))
		probe.NameClerk(c.clerk.Interface(), a.client())
		script(c)
		mu.Unlock() // Not deferred: the Clerk may panic, and does not hold it then.
	})
	c.isClient, c.asClient = true, asClient
	w.connect(c.actor)
	w.clients = append(w.clients, c)
	return c
}

func (c *client) hasVersions() bool { return bind(c.clerk.Interface(), "Put", []any{"", "", 0}) != nil }

func (c *client) isBusy() bool { return c.doing != nil || !c.clerk.IsValid() }

func (c *client) ownKey() string { return strings.ToLower(c.String()) }

// work makes the calls of a client while there are faults. All write to the shared key, each to its own, and all read all.
func (w *store) work(c *client) {
	times, at := w.diceFor(c.number, int(clerkCall)), 250*ms
	for i := 0; i < callLimit && !w.isCalm && w.live == nil; i++ {
		at += times.upTo(max(w.load, w.length/10) * 2 * time.Duration(times.below(2)))
		w.rest(max(0, at-w.now()), nil)
		w.stopIfDead(c.actor)
		w.callInBulk(c)
		d := w.decide(clerkCall, w.positionAt(0, c.number, i), 1)
		if d == nil {
			continue
		}
		other := fmt.Sprint("c", 1+d.below(3))
		call := pick(&d.dice, [][2]string{
			{"Append", sharedKey}, {"Append", sharedKey}, {"Append", sharedKey}, {"Append", c.ownKey()}, {"Put", c.ownKey()},
			{"Get", sharedKey}, {"Get", sharedKey}, {"Get", sharedKey}, {"Get", c.ownKey()}, {"Get", other},
		}...)
		w.callAndLook(c, d, call[0], call[1])
	}
}

// callAndLook reads a key after a Put that may have failed, before its value is overwritten.
func (w *store) callAndLook(c *client, d *decision, kind, key string) {
	if o := w.call(c, d, kind, key, ""); o.err == "ErrVersion" || o.err == "ErrMaybe" {
		w.call(c, nil, "Get", key, "")
	}
}

// call makes one call and judges it. Each value is written once, and ends with a semicolon.
func (w *store) call(c *client, d *decision, kind, key, padding string) *operation {
	w.stopIfLive()
	o := &operation{client: c.actor, kind: kind, key: key}
	if kind != "Get" {
		c.written++
		if o.value = fmt.Sprintf("%s%c%d;", padding, 'a'+c.number-w.firstClient, c.written); c.hasVersions() {
			o.kind, o.version, o.hasVersion = "Put", c.versions[key], true
		}
	}
	if d != nil {
		w.tell(d, step{Client: c.client(), Command: o.String()}, "%v calls %v, and waits.", c, o)
	}
	w.noteCall(o)
	w.invoke(c, o)
	w.stopIfLive()
	if o.kind == "Get" {
		c.versions[key] = o.version
	} else if o.err == "OK" {
		c.versions[key]++
	}
	if d != nil {
		w.tellEnd(d)
	}
	// The survey goes on, to see whether any Clerk ever sends a request.
	if problem := w.noteReturn(o); problem != nil && (w.activity.Service || !w.isSurvey()) {
		w.harm(w.blame(problem))
		w.stopIfDead(c.actor)
	}
	return o
}

// stopIfLive ends a script of the hunt. Its Clerk is the person's from then on.
func (w *world) stopIfLive() {
	if w.live != nil {
		mu.Unlock()
		select {}
	}
}

// invoke calls a method of the Clerk, and notes its results in the operation.
func (w *store) invoke(c *client, o *operation) {
	args := []any{o.key}
	if o.kind != "Get" {
		args = append(args, o.value)
	}
	if o.hasVersion {
		args = append(args, o.version)
	}
	call := bind(c.clerk.Interface(), o.kind, args)
	if call == nil {
		w.cannotDrive("the Clerk does not have the course's " + o.kind)
		w.stopIfDead(c.actor)
	}
	c.doing, c.tries = o, 0
	mu.Unlock()
	results := call()
	w.resume(c.actor)
	c.doing = nil
	o.read(results)
}

// close waits for the calls that are open, while a new client writes. The course lets a server find out that it has
// lost a request by another one at the same index, so those indexes are filled.
func (w *replicated) close() {
	waiting := func() *operation {
		for _, c := range w.clients {
			if c.doing != nil && c != w.clients[len(w.clients)-1] {
				return c.doing
			}
		}
		return nil
	}
	isDone, served := false, 0
	last := w.join(func(c *client) {
		fill := w.group.started + 2
		for w.rest(30*ms, nil); waiting() != nil && (w.group.highest <= fill || served < 3) && served < 200; served++ {
			if served == 0 {
				w.tell(nil, step{Step: "clerk"}, "A new Clerk, %v, writes to %q again and again.", c, c.ownKey())
			}
			w.call(c, nil, "Append", c.ownKey(), "")
			fill = max(fill, w.group.started-served)
		}
		isDone = true
	})
	w.awaitCalls(last, func() bool { return isDone }, func() {
		w.await(func() bool { return waiting() == nil }, w.readBack, func() *finding {
			if o := waiting(); o != nil {
				return w.blameForDelay(found("never-returns", saysNeverReturns, "call", o, "client", o.client))
			}
			return nil
		})
	})
}

// awaitCalls waits for a client's script, and gives each of its calls all the patience.
func (w *store) awaitCalls(c *client, isDone func() bool, then func()) {
	doing := c.doing
	w.await(func() bool { return isDone() || c.doing != doing }, func() {
		if isDone() {
			then()
		} else {
			w.awaitCalls(c, isDone, then)
		}
	}, func() *finding {
		if c.doing == nil || c.doing != doing {
			return nil
		}
		return w.unserved(c.doing)
	})
}

// readBack reads every key. Some runs then write enough to hold the log against its bound.
func (w *store) readBack() {
	d, isDone := w.diceFor(theHunt, int(snapshot)), false
	fills := w.maxRaftState > 0 && d.chance(.1) && w.padding == 0 // The bound is for short values.
	reader := w.join(func(c *client) {
		for _, key := range w.usedKeys {
			w.call(c, nil, "Get", key, "")
		}
		if fills {
			w.tell(nil, step{Step: "clerk"}, "A new Clerk, %v, makes 80 Puts of 100 bytes.", c)
		}
		for i := 0; fills && i < 80; i++ {
			w.call(c, nil, "Put", c.ownKey(), strings.Repeat(".", 100))
		}
		isDone = true
	})
	w.awaitCalls(reader, func() bool { return isDone }, func() {
		tooLong := func() *finding {
			for _, a := range w.servers {
				if !fills || a.group.maxRaftState < 0 || a.group.isOff {
					continue
				}
				if state, _ := readDisk(a.disk); len(state) > logBound && w.has(snapshotSaved) {
					return w.blameForDelay(found("log-size", saysLogSize, "server", a, "size", len(state), "limit", w.maxRaftState, "bound", logBound))
				}
			}
			return nil
		}
		w.await(func() bool { return tooLong() == nil }, w.end, tooLong)
	})
}
