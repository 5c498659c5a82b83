//go:build go1.25

package hunt

// Partitions, cuts and crashes: at random times, and aimed at the moments of Raft.

import (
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
func (w *world) disturb(g *group, times dice) {
	w.after(ms+times.upTo(w.pace), func() {
		if d := w.decide(partition, w.nextPosition(partition, g.subject, 0), w.rates[partition]); d != nil && !g.lacksRaft {
			w.isolate(d, w.victim(g, d))
		}
		blackout := times.chance(.1)
		for i := range len(g.members) {
			if d := w.decide(oneWayCut, w.nextPosition(oneWayCut, g.subject, i), w.rates[oneWayCut]/2); d != nil {
				w.cut(g, d)
			}
			at := w.nextPosition(crash, g.subject, i)
			if d := w.decide(crash, at, 1); d != nil && blackout {
				w.crash(d, g.members[i])
			} else if d := w.decide(crash, at, w.rates[crash]/2); d != nil {
				w.crash(d, w.victim(g, d))
			}
		}
		if !w.isCalm && !g.isOff {
			w.disturb(g, times)
		}
	})
}

// victim names the server by its place beside the leader, so that a decision keeps its meaning under another leader.
func (w *world) victim(g *group, d *decision) *actor {
	return g.members[(g.leader+pick(&d.dice, 0, 0, 1, 2, 1+d.below(4)))%len(g.members)]
}

// strike may answer a moment by isolating or crashing a server.
func (w *world) strike(at moment, a *actor) {
	if w.aim[at] == 0 || w.isCalm || w.now() < w.sparedUntil {
		return
	}
	position := w.nextPosition(partition, a.group.subject, 8+int(at))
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
		if a.group.splitBy == d {
			w.heal(a.group)
			w.relink()
			w.workload.rejoined(w.servers[a.number])
		}
	})
}

func (w *world) split(d *decision, a *actor) {
	g := a.group
	w.heal(g)
	g.splitBy, w.side[a.number] = d, true
	if other := (a.me() + 1 + d.below(4)) % len(g.members); d.chance(.5) && len(g.members) > 3 {
		w.side[g.first+other] = true
	}
	var side []int
	var names []string
	for _, member := range g.members {
		if w.side[member.number] {
			side, names = append(side, member.number), append(names, member.String())
		}
	}
	w.tell(d, step{Side: side}, "%s %s cut off from the others.", strings.Join(names, " and "), []string{"is", "are"}[len(side)-1])
	w.relink()
}

func (w *world) heal(g *group) {
	if g.splitBy != nil {
		w.tellEnd(g.splitBy)
	}
	g.splitBy = nil
	clear(w.side[g.first:][:len(g.members)])
}

func (w *world) cut(g *group, d *decision) {
	from := w.victim(g, d)
	to := g.first + (from.me()+1+d.below(max(1, len(g.members)-1)))%len(g.members)
	if len(w.clients) > 0 && (d.chance(.3) || g.lacksRaft) {
		from, to = w.clients[d.below(len(w.clients))].actor, g.first+g.leader
	} else if g.lacksRaft {
		return
	}
	w.tell(d, step{S: from.id(), Client: from.client(), To: &to}, "The calls from %v to %s fail.", from, g.nameOf(to))
	w.cuts[from.number][to]++
	w.relink()
	w.untilCalm(d, 100*ms+d.upTo(w.pace), func() {
		w.cuts[from.number][to]--
		w.relink()
	})
}

func (w *world) crash(d *decision, a *actor) {
	if a.isUp() && !a.group.isSpared && w.hasPersistence() {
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
