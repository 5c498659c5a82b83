//go:build go1.25

package hunt

// What the servers hand to their services, and whom they call leader. Each group of every lab is held against this.

import (
	"time"

	"kvraft-tap/probe"
)

type ledger struct {
	commands      map[int]appliedBy // by index
	taken         map[int]bool      // the indexes that Start has returned
	leaders       map[int]int       // by term
	leader        int               // of the highest term
	term          int
	ledAt         time.Duration // when a server last said that it leads
	highest       int           // index that was applied
	advancedAt    time.Duration // when that was
	started       int           // the highest index that Start has returned
	startedInCalm int           // the last one, if that was after the faults
}

type appliedBy struct {
	command string
	object  any // of which that was the text
	server  *actor
}

func newLedger() ledger {
	return ledger{commands: map[int]appliedBy{}, taken: map[int]bool{}, leaders: map[int]int{}}
}

// leads is called when GetState or Start says that a server leads a term.
func (w *world) leads(a *actor, term int) {
	g := a.group
	g.ledAt = w.now()
	if term < g.term {
		w.reach(staleLeader)
	}
	first, known := g.leaders[term]
	if known && first != a.me() {
		if !w.broken["two-leaders"] {
			w.tell(nil, step{Step: "leader", S: a.id(), Term: term}, "%v becomes the leader of term %d, too.", a, term)
		}
		g.isSuspect = true
		w.breaks(found("two-leaders", saysTwoLeaders, "other", g.members[first], "server", a, "term", term))
	}
	if known {
		return
	}
	if len(g.leaders) == 0 {
		w.seen.Tempo = tempoOf(w.now())
	} else if a.me() != g.leader {
		w.reach(leaderChanged)
	}
	if g.leaders[term] = a.me(); term > g.term {
		g.leader, g.term = a.me(), term
	}
	if len(w.groups) == 1 { // The elections of several groups would hide the rest of a story.
		w.tell(nil, step{Step: "leader", S: a.id(), Term: term}, "%v becomes the leader of term %d.", a, term)
	}
	w.strike(elected, a)
	w.workload.elected(a)
}

func (w *world) Started(index int) {
	if a := w.enter(); a != nil {
		g := a.group
		if g.taken[index] {
			w.reach(indexReused)
		}
		g.taken[index], g.started = true, max(g.started, index)
		if w.isCalm {
			g.startedInCalm = index
		}
		w.strike(accepted, a)
	}
	mu.Unlock()
}

// apply notes a command that a service has received, and returns what is wrong with it, if anything is.
func (w *world) apply(a *actor, m probe.Applied) *finding {
	g, text, before := a.group, probe.TextOf(m.Command), a.applied
	first, known := g.commands[m.Index]
	switch {
	case known && first.command != text && first.command != probe.TextOf(first.object):
		return found("changed-command", saysChangedCommand, "server", first.server, "index", m.Index)
	case known && first.command != text:
		return found("conflict", saysConflict, "server", a, "command", text, "index", m.Index, "other", first.server, "first", first.command)
	case before >= 0 && m.Index > before+1:
		return found("gap", saysGap, "server", a, "index", m.Index, "before", before)
	case before >= 0 && m.Index <= before:
		return found("repeat", saysRepeat, "server", a, "index", m.Index, "before", before)
	}
	if a.applied = m.Index; !known {
		g.commands[m.Index] = appliedBy{text, m.Command, a}
	}
	if m.Index > g.highest {
		g.highest, g.advancedAt, w.seen.Commands = m.Index, w.now(), true
		w.strike(committed, a)
		w.workload.advanced()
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
