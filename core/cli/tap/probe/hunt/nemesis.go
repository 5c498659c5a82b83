//go:build go1.25

package hunt

// Partitions, cuts and crashes: at random times, and aimed at the moments of Raft.

import (
	"fmt"
	"strings"
	"time"
)

type moment int

const (
	elected moment = iota
	accepted
	voted
	appended
	committed
	installed
	moments
)

// disturb gives a chance for a partition, for cuts and for crashes, again and again.
func (w *world) disturb(times dice) {
	w.after(ms+times.upTo(w.pace), func() {
		if d := w.decide(partition, w.nextPosition(partition, theHunt, 0), w.rates[partition]); d != nil {
			w.isolate(d, w.victim(d))
		}
		blackout := times.chance(.1)
		for i := range len(w.servers) {
			if d := w.decide(oneWayCut, w.nextPosition(oneWayCut, theHunt, i), w.rates[oneWayCut]/2); d != nil {
				w.cut(d)
			}
			at := w.nextPosition(crash, theHunt, i)
			if d := w.decide(crash, at, 1); d != nil && blackout {
				w.crash(d, w.servers[i])
			} else if d := w.decide(crash, at, w.rates[crash]/2); d != nil {
				w.crash(d, w.victim(d))
			}
		}
		if !w.isCalm {
			w.disturb(times)
		}
	})
}

// victim names the server by its place beside the leader, so that a decision keeps its meaning under another leader.
func (w *world) victim(d *decision) *actor {
	return w.servers[(w.leader+pick(&d.dice, 0, 0, 1, 2, 1+d.below(4)))%len(w.servers)]
}

// strike may answer a moment by isolating or crashing a server.
func (w *world) strike(at moment, a *actor) {
	if w.aim[at] == 0 || w.isCalm || w.now() < w.sparedUntil {
		return
	}
	position := w.nextPosition(partition, theHunt, 8+int(at))
	// The choice depends on the seed alone, so that a run stays the same when fewer kinds are allowed.
	choice := w.diceFor(int(position))
	k := pick(&choice, w.strikes...)
	d := w.decide(k, position, w.aim[at])
	if d == nil {
		return
	}
	w.sparedUntil = w.now() + d.upTo(w.pace/2)
	w.after(d.upTo(pick(&d.dice, 0, 0, 2*ms, 30*ms, 150*ms)), func() {
		if !w.isCalm && k == crash {
			w.crash(d, a)
		} else if !w.isCalm {
			w.isolate(d, a)
		}
	})
}

// stored is called when a handler has written to the disk and returned.
func (w *world) stored(x *exchange) {
	if d := w.diceFor(int(x.position), 1); isVote(x.method) {
		w.strike(voted, x.by)
	} else {
		w.strike(appended, pick(&d, x.by, x.from))
	}
}

// isolate replaces the partition by one that has this server in a minority. The rest can go on.
func (w *world) isolate(d *decision, a *actor) {
	w.split(d, a)
	w.after((200*ms+d.upTo(2000*ms))*w.Written.Tempo, func() {
		if w.splitBy != d {
			return
		}
		w.heal()
		if w.relink(); w.store == nil {
			// An outdated leader is about to hear of a later term.
			w.offer(w.servers[a.number], w.decide(command, w.nextPosition(command, theHunt, 2), .5))
		}
	})
}

func (w *world) split(d *decision, a *actor) {
	w.heal()
	w.splitBy, w.side[a.number] = d, true
	if other := (a.number + 1 + d.below(4)) % len(w.servers); d.chance(.5) && len(w.servers) > 3 {
		w.side[other] = true
	}
	var side []int
	var names []string
	for s := range w.servers {
		if w.side[s] {
			side, names = append(side, s), append(names, fmt.Sprint("S", s))
		}
	}
	w.tell(d, step{Side: side}, "%s %s cut off from the others.", strings.Join(names, " and "), []string{"is", "are"}[len(side)-1])
	w.relink()
}

func (w *world) heal() {
	if w.splitBy != nil {
		w.tellEnd(w.splitBy)
	}
	w.splitBy, w.side = nil, [serverLimit]bool{}
}

func (w *world) cut(d *decision) {
	from := w.victim(d)
	to := (from.number + 1 + d.below(len(w.servers)-1)) % len(w.servers)
	if w.store != nil && len(w.store.clients) > 0 && d.chance(.3) {
		from, to = w.store.clients[d.below(len(w.store.clients))].actor, w.leader
	}
	w.tell(d, step{S: from.id(), Client: from.client(), To: &to}, "The calls from %v to S%d fail.", from, to)
	w.cuts[from.number][to]++
	w.relink()
	w.untilCalm(d, 100*ms+d.upTo(w.pace), func() {
		w.cuts[from.number][to]--
		w.relink()
	})
}

func (w *world) crash(d *decision, a *actor) {
	if a.isUp() && w.hasPersistence() {
		w.tell(d, step{S: a.id()}, "%v crashes, and is down.", a)
		w.takeDown(a, d)
	}
}

func (w *world) takeDown(a *actor, d *decision) {
	w.kill(a)
	w.untilCalm(d, 20*us+d.upTo(pick(&d.dice, 0, w.outage, w.outage)), func() { w.start(a.number) })
}

// untilCalm ends a decision after a time, or when the faults end.
func (w *world) untilCalm(d *decision, after time.Duration, end func()) {
	go func() {
		mu.Lock()
		defer mu.Unlock()
		if w.rest(after, nil); !w.isOver && w.live == nil {
			w.tellEnd(d)
			end()
		}
	}()
}
