//go:build go1.25

package hunt

// The service above each Raft, when Raft alone is hunted. It asks no more of Raft than the tester of its edition does.

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"reflect"
	"strconv"

	"kvraft-tap/probe"
)

const (
	// A longer log could take a Raft that backs up by one entry at a time longer than the calm phase.
	commandLimit = 80
	mark         = "state up to index "
)

// The snapshots by their index. Guarded by mu.
var snapshots = map[int][]byte{}

// snapshotOf has the form of the course's snapshots, because some solutions read them.
func snapshotOf(index int) []byte {
	if snapshots[index] == nil {
		var data bytes.Buffer
		encoder := gob.NewEncoder(&data)
		encoder.Encode(index)
		encoder.Encode([]any{fmt.Sprint(mark, index, ";")})
		snapshots[index] = data.Bytes()
	}
	return bytes.Clone(snapshots[index])
}

// indexIn returns -1 for bytes that have no snapshot of this service in them.
func indexIn(data []byte) int {
	_, rest, _ := bytes.Cut(data, []byte(mark))
	digits, _, _ := bytes.Cut(rest, []byte(";"))
	if index, err := strconv.Atoi(string(digits)); err == nil {
		return index
	}
	return -1
}

// serve reads the apply channel. Like the course's service it calls Snapshot from the same goroutine.
func (w *world) serve(a *actor) {
	for {
		message, open := a.applyCh.Recv()
		if !open {
			return
		}
		if Woke(); w.isTraced() {
			probe.Took(a.applyCh.Interface(), message.Interface())
		}
		w.serveMessage(a, message)
	}
}

func (w *world) serveMessage(a *actor, message reflect.Value) {
	w.resume(a)
	if m := readApplied(message); m.isSnapshot {
		w.serveSnapshot(a, m)
	} else if m.isCommand {
		w.serveCommand(a, m)
	}
	mu.Unlock()
}

// callRaft releases mu while a method of Raft runs.
func (w *world) callRaft(a *actor, call func()) {
	mu.Unlock()
	<-a.made
	call()
	w.resume(a)
}

func (w *world) serveSnapshot(a *actor, m applied) {
	w.dawdle(a, m.index)
	accepts := true
	if lab.Conditional {
		w.callRaft(a, func() {
			if rf, ok := a.raft.(interface{ CondInstallSnapshot(int, int, []byte) bool }); ok {
				accepts = rf.CondInstallSnapshot(m.term, m.index, m.data)
			}
		})
	}
	index := indexIn(m.data)
	if index < 0 && w.guest != nil && len(m.data) > 0 {
		index = m.index // The test's service has written it.
	}
	switch {
	case !accepts, len(m.data) == 0 && m.index <= 0:
	case index != m.index && index < 0:
		w.harm(found("bad-snapshot", saysForeignSnapshot, "server", a, "index", m.index))
	case index != m.index:
		w.harm(found("bad-snapshot", saysBadSnapshot, "server", a, "index", m.index, "actual", index))
	default:
		if problem := w.install(a, index); problem != nil {
			w.breaks(problem)
		}
	}
}

func (w *world) serveCommand(a *actor, m applied) {
	if lab.Forgiving && m.index <= a.applied {
		if first, known := w.commands[m.index]; !known || first.command == probe.TextOf(m.command) {
			return
		}
	}
	// Until 2021 the tester keeps a server's commands through a crash, and reads on after Kill. So a Raft may go on where it was.
	if lab.Forgiving && a.life > 1 && !a.hasApplied && a.applied >= 0 && m.index > a.applied+1 {
		w.breaks(found("not-replayed", saysNotReplayed, "server", a, "index", m.index, "needed", a.applied+1))
		a.applied = m.index - 1
	}
	a.hasApplied, a.hasNews = true, true
	number, isOurs := m.command.(int)
	if problem := w.apply(a, m); problem != nil {
		w.harm(problem)
	} else if index, known := w.promiseFor(m.command); known && index != m.index {
		w.harm(found("wrong-index", saysWrongIndex, "server", a, "command", m.command, "index", m.index, "promised", index))
	}
	w.stopIfDead(a)
	if isOurs && w.firstCalm > 0 && number >= w.firstCalm && w.goal == 0 {
		w.goal = m.index
	}
	w.dawdle(a, m.index)
	if !w.may(snapshot) {
		return
	}
	rf, can := a.raft.(snapshotter)
	if d := w.decide(snapshot, w.nextPosition(snapshot, a.number, 0), w.rates[snapshot]); d != nil && can && lab.HasSnapshots {
		w.tell(d, step{S: a.id(), Index: m.index}, "The service of %v takes a snapshot up to index %d.", a, m.index)
		data := snapshotOf(m.index)
		a.hasNews = false
		w.callRaft(a, func() { rf.Snapshot(m.index, data) })
	}
}

// dawdle lets the service be slow with the message for an index.
func (w *world) dawdle(a *actor, index int) {
	if !w.may(slowReader) {
		return
	}
	if d := w.decide(slowReader, w.nextPosition(slowReader, a.number, 0), w.rates[slowReader]); d != nil {
		length := ms + d.upTo(pick(&d.dice, 2*ms, 30*ms, 30*ms, 600*ms))
		w.tell(d, step{S: a.id(), Index: index, Ms: int(length / ms)}, "The service of %v is busy with index %d.", a, index)
		w.rest(length, nil)
		w.stopIfDead(a)
		w.tellEnd(d)
	}
}

// offerCommands gives commands to all servers that lead, again and again.
func (w *world) offerCommands(times dice) {
	w.after(ms+times.upTo(w.load), func() {
		d := w.decide(command, w.nextPosition(command, theHunt, 0), 1)
		for _, a := range w.servers {
			w.offer(a, d)
		}
		if !w.isCalm {
			w.offerCommands(times)
		}
	})
}

// offer gives the commands of a decision to a server, if it leads. Without a decision it only looks for the leader.
func (w *world) offer(a *actor, d *decision) {
	if d == nil {
		if w.Written != nil && !w.Written.Commands {
			w.ask(a, nil)
		}
		return
	}
	w.ask(a, func() {
		count := d.dice
		for range pick(&count, 1, 1, 1, 2, 5) {
			if w.isCalm || w.live != nil || w.given >= commandLimit {
				return
			}
			w.tell(d, step{S: a.id(), Command: w.given + 1}, "%v is given command %d.", a, w.given+1)
			w.give(a)
		}
	})
}

func (w *world) give(a *actor) {
	w.given++
	w.propose(a, w.given)
}

// propose returns whether Start has accepted a command.
func (w *world) propose(a *actor, command any) (accepted bool) {
	var index, term int
	w.offers[command]++
	if w.callRaft(a, func() { index, term, accepted = a.raft.Start(command) }); accepted {
		w.promised[command] = index
		w.leads(a, term)
	}
	return accepted
}

// promiseFor returns the index that Start has returned for a command. A person may give the same text twice.
func (w *world) promiseFor(command any) (index int, isKnown bool) {
	switch command.(type) {
	case int, string:
		index, isKnown = w.promised[command]
		return index, isKnown && w.offers[command] == 1
	}
	return 0, false
}
