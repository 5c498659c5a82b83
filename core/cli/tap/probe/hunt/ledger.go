//go:build go1.25

package hunt

// What the servers hand to their services, and whom they call leader. Both labs are held against this.

import (
	"time"

	"kvraft-tap/probe"
)

type ledger struct {
	commands      map[int]appliedBy // by index
	promised      map[any]int       // the index that Start has returned for each command
	offers        map[any]int       // how often each was given
	taken         map[int]bool      // the indexes that Start has returned
	leaders       map[int]int       // by term
	leader        int               // of the highest term
	term          int
	ledAt         time.Duration // when a server last said that it leads
	highest       int           // index that was applied
	started       int           // the highest index that Start has returned
	startedInCalm int           // the last one, if that was after the faults
	sparedUntil   time.Duration // no moment is answered by a fault before this
	given         int           // the number of the last command
	strayDraws    uint64
}

type appliedBy struct {
	command string
	server  *actor
}

func newLedger() ledger {
	return ledger{commands: map[int]appliedBy{}, promised: map[any]int{}, offers: map[any]int{}, taken: map[int]bool{}, leaders: map[int]int{}}
}

// leads is called when GetState or Start says that a server leads a term.
func (w *world) leads(a *actor, term int) {
	w.ledAt = w.now()
	if term < w.term {
		w.reach(staleLeader)
	}
	first, known := w.leaders[term]
	if known && first != a.number {
		if !w.broken["two-leaders"] {
			w.tell(nil, step{Step: "leader", S: a.id(), Term: term}, "%v becomes the leader of term %d, too.", a, term)
		}
		w.breaks(found("two-leaders", saysTwoLeaders, "other", w.servers[first], "server", a, "term", term))
	}
	if known {
		return
	}
	if len(w.leaders) == 0 {
		w.seen.Tempo = tempoOf(w.now())
	} else if a.number != w.leader {
		w.reach(leaderChanged)
	}
	if w.leaders[term] = a.number; term > w.term {
		w.leader, w.term = a.number, term
	}
	w.tell(nil, step{Step: "leader", S: a.id(), Term: term}, "%v becomes the leader of term %d.", a, term)
	w.strike(elected, a)
	if d := w.diceFor(theHunt, int(w.now()/slotLength)); w.store == nil && d.chance(.5) {
		// A command that follows the election at once may be the leader's only one.
		w.after(d.upTo(300*us), func() { w.offer(a, w.decide(command, w.nextPosition(command, theHunt, 1), 1)) })
	}
}

func (w *world) Started(index int) {
	if a := w.enter(); a != nil {
		if w.taken[index] {
			w.reach(indexReused)
		}
		w.taken[index], w.started = true, max(w.started, index)
		if w.isCalm {
			w.startedInCalm = index
		}
		w.strike(accepted, a)
	}
	mu.Unlock()
}

// apply notes a command that a service has received, and returns what is wrong with it, if anything is.
func (w *world) apply(a *actor, m probe.Applied) *finding {
	text, before := probe.TextOf(m.Command), a.applied
	first, known := w.commands[m.Index]
	switch {
	case known && first.command != text:
		return found("conflict", saysConflict, "server", a, "command", text, "index", m.Index, "other", first.server, "first", first.command)
	case before >= 0 && m.Index > before+1:
		return found("gap", saysGap, "server", a, "index", m.Index, "before", before)
	case before >= 0 && m.Index <= before:
		return found("repeat", saysRepeat, "server", a, "index", m.Index, "before", before)
	}
	if a.applied = m.Index; !known {
		w.commands[m.Index] = appliedBy{text, a}
	}
	if m.Index > w.highest {
		w.highest, w.seen.Commands = m.Index, true
		w.strike(committed, a)
		if w.isSurvey() && (w.store == nil || w.activity.Service) {
			w.end()
		}
	}
	return nil
}

// install notes a snapshot that a service has received, and returns what is wrong with it, if anything is.
func (w *world) install(a *actor, index int) *finding {
	before := a.applied
	if a.applied, a.hasNews = index, false; index < before {
		return found("rollback", saysRollback, "server", a, "index", index, "before", before)
	}
	if index > before {
		w.reach(snapshotInstalled)
		w.strike(installed, a)
	}
	return nil
}
