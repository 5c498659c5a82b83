//go:build go1.25

package hunt

// What a person can do to servers, links and clients. Each order is checked before it changes or allocates anything.

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"kvraft-tap/probe"
)

// A refusal is the code of the reason why an order is not done.
type refusal string

const (
	done     refusal = ""
	badOrder refusal = "bad-order"
	noServer refusal = "no-server"
	cannot   refusal = "cannot"
	down     refusal = "down"
	paused   refusal = "paused"
)

const lastClient = 8

func (w *world) do(o liveOrder) refusal {
	switch string(o.member("do")) {
	case `"crash"`:
		return w.atServer(o, w.crashByHand)
	case `"restart"`:
		return w.atServer(o, w.restart)
	case `"pause"`:
		return w.atServer(o, w.freeze)
	case `"resume"`:
		return w.atServer(o, w.thaw)
	case `"compact"`:
		return w.atServer(o, w.workload.compact)
	case `"cut"`:
		return w.setCut(o, 1)
	case `"mend"`:
		return w.setCut(o, 0)
	case `"loss"`:
		permille, isGiven := o.number("permille", 0, 1000)
		return w.setRoutes(o, isGiven, func(r *route) { r.permille = permille })
	case `"delay"`:
		shortest, hasMin := o.duration("min", ms, time.Minute)
		longest, hasMax := o.duration("max", shortest, time.Minute)
		return w.setRoutes(o, hasMin && hasMax, func(r *route) { r.shortest, r.longest = shortest, longest })
	case `"hold"`:
		return w.atFlight(o, w.hold)
	case `"release"`:
		return w.atFlight(o, w.release)
	case `"deliver"`:
		return w.atFlight(o, w.hasten)
	case `"drop"`:
		return w.atFlight(o, w.drop)
	case `"copy"`:
		return w.atFlight(o, w.sendAgain)
	case `"call"`:
		return w.workload.callByHand(o)
	}
	return badOrder
}

func (w *world) serverIn(o liveOrder, name string) (int, refusal) {
	switch s := o.whole(name); {
	case s < 0:
		return 0, badOrder
	case s >= int64(len(w.servers)):
		return 0, noServer
	default:
		return int(s), done
	}
}

func (w *world) atServer(o liveOrder, do func(*actor) refusal) refusal {
	s, problem := w.serverIn(o, "s")
	if problem != done {
		return problem
	}
	return do(w.servers[s])
}

func (w *world) atFlight(o liveOrder, do func(*flight) refusal) refusal {
	m, isGiven := o.number("m", 0, math.MaxInt)
	if !isGiven {
		return badOrder
	}
	if f := w.live.flights[m]; f != nil && f.isResponse == o.is("response", "true") {
		return do(f)
	}
	return "no-message"
}

func (w *world) linkIn(o liveOrder) (from, to int, problem refusal) {
	from, first := w.serverIn(o, "from")
	to, second := w.serverIn(o, "to")
	if problem = cmp.Or(first, second); problem == done && from == to {
		problem = badOrder
	}
	return from, to, problem
}

func (w *world) setCut(o liveOrder, cuts int) refusal {
	from, to, problem := w.linkIn(o)
	if problem == done {
		w.cuts[from][to] = cuts
		w.relink()
		w.endSilences()
	}
	return problem
}

func (w *world) setRoutes(o liveOrder, isValid bool, change func(*route)) refusal {
	from, to, problem := everywhere, everywhere, done
	if !isValid {
		return badOrder
	} else if o.has("from") || o.has("to") {
		from, to, problem = w.linkIn(o)
	}
	if problem == done {
		w.changeRoutes(from, to, change)
	}
	return problem
}

func (w *world) crashByHand(a *actor) refusal {
	if a.isDead {
		return down
	}
	w.kill(a)
	w.endPause(a)
	return done
}

func (w *world) restart(a *actor) refusal {
	if !a.isDead {
		return "up"
	}
	w.start(a.number)
	w.endSilences()
	return done
}

// A change is the line of an order that only a live run has.
type change struct {
	E        string `json:"e"`
	S        *int   `json:"s,omitempty"`
	M        int    `json:"m,omitempty"`
	Response bool   `json:"response,omitempty"`
	Due      int64  `json:"due,omitempty"`
}

// canAct returns why a server can do nothing now.
func (a *actor) canAct() refusal {
	if !a.isUp() {
		return down
	} else if a.isPaused() {
		return paused
	}
	return done
}

func (w *world) freeze(a *actor) refusal {
	if problem := a.canAct(); problem != done {
		return problem
	}
	a.thawed = make(chan struct{})
	write(change{E: "pause", S: a.id()})
	return done
}

func (w *world) thaw(a *actor) refusal {
	if !a.isPaused() {
		return "not-paused"
	}
	write(change{E: "resume", S: a.id()})
	w.endPause(a)
	return done
}

// endPause lets the goroutines of a server go on, and then the messages that wait at it, in the order of their arrival.
func (w *world) endPause(a *actor) {
	if !a.isPaused() {
		return
	}
	close(a.thawed)
	a.thawed = nil
	w.pass(w.now())
	for _, f := range slices.SortedFunc(maps.Values(w.live.flights), compareFlights) {
		if f.waitsAt == a {
			f.nudge()
			w.pass(w.now())
		}
	}
}

func (w *raftAlone) canCompact() bool {
	first := w.servers[0]
	return lab.HasSnapshots && (first.peer == nil || first.bindSnapshot(0, nil) != nil)
}

func (w *raftAlone) compact(a *actor) refusal {
	hasMethod := a.bindSnapshot(0, nil) != nil
	switch problem := a.canAct(); {
	case !w.canCompact() || problem == done && !hasMethod:
		return cannot
	case problem != done:
		return problem
	case !a.hasNews:
		return "nothing-new"
	}
	call := a.bindSnapshot(a.applied, w.snapshotOf(a.applied))
	a.hasNews = false
	a.spawn(func() { call() })
	return done
}

// A service takes its snapshots by itself.
func (w *store) canCompact() bool       { return false }
func (w *store) compact(*actor) refusal { return cannot }

func (w *raftAlone) callByHand(o liveOrder) refusal {
	return w.atServer(o, func(a *actor) refusal { return w.giveByHand(a, o) })
}

func (w *store) callByHand(o liveOrder) refusal {
	number, isGiven := o.number("client", 0, lastClient)
	isWrite := o.is("op", `"put"`) || o.is("op", `"append"`)
	if !isGiven || !o.hasText("key") || isWrite && !o.hasText("value") || !isWrite && !o.is("op", `"get"`) {
		return badOrder
	}
	at := slices.IndexFunc(w.clients, func(c *client) bool { return c.client() == number })
	if at >= 0 && w.clients[at].isBusy() || probe.IsCalling(number) {
		return "busy"
	}
	kind := map[string]string{"put": "Put", "append": "Append", "get": "Get"}[o.text("op")]
	script := w.scriptOf(operation{kind: kind, key: o.text("key"), value: o.text("value")})
	if at < 0 {
		w.joinAs(firstLiveClient+number, number, script)
		return done
	}
	c := w.clients[at]
	c.spawn(func() {
		w.resume(c.actor)
		script(c)
		mu.Unlock()
	})
	return done
}

// scriptOf makes the calls for an operation. With versions a write needs a Get first, and there is no Append. The values
// are a person's, so the checks of history.go do not fit; the readers of the trace judge the calls.
func (w *store) scriptOf(wish operation) func(*client) {
	return func(c *client) {
		o := wish
		if o.kind != "Get" && c.hasVersions() {
			present := &operation{kind: "Get", key: o.key}
			if w.invoke(c, present); o.kind == "Append" {
				o.value = present.value + o.value
			}
			o.kind, o.version, o.hasVersion = "Put", present.version, true
		}
		w.invoke(c, &o)
	}
}

// giveByHand refuses by what the trace shows, because a call of GetState would leave a mark.
func (w *raftAlone) giveByHand(a *actor, o liveOrder) refusal {
	if !o.hasText("text") {
		return badOrder
	} else if problem := a.canAct(); problem != done {
		return problem
	} else if probe.DoesNotLead(a.number) {
		return "not-leader"
	}
	var command any = o.text("text")
	if w.given++; lab.NeedsNumbers {
		command = w.given
	}
	a.spawn(func() {
		if w.resume(a); !w.propose(a, command) {
			w.tell(nil, step{S: a.id()}, "Start of %v has declined the command %v.", a, command)
		}
		mu.Unlock()
	})
	return done
}
