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
	// A Raft that backs up by one entry at a time needs a longer calm phase for a longer log.
	commandLimit = 80
	mark         = "state up to index "
)

// raftAlone is the workload of the first Raft lab: numbers as commands.
type raftAlone struct {
	*world
	*group
	withoutShards
	promised  map[any]int // the index that Start has returned for each command
	offers    map[any]int // how often each was given
	given     int         // the number of the last command
	firstCalm int         // the number of the first command after the faults
	goal      int         // the index of such a command; 0 until one is applied
}

func newRaftAlone(w *world, servers int) workload {
	return &raftAlone{world: w, group: w.addGroup(0, servers, "Make"), promised: map[any]int{}, offers: map[any]int{}}
}

func (w *raftAlone) open() {
	probe.UseLetters()
	if w.planBulk(longLog, largeSnapshots) {
		w.planLargeSnapshots()
	}
	w.offerCommands(w.diceFor(theHunt, int(command)))
}

// Some editions read the apply channel before Make returns, so the hunt's service does.
func (w *raftAlone) making(a *actor) {
	probe.Fork()
	go w.serve(a)
	probe.Forked()
}

// The service is the hunt's own, so it needs no word of what that does.
func (w *raftAlone) took(*actor, any)         {}
func (w *raftAlone) snapshotting(int, []byte) {}
func (w *raftAlone) installed(*actor, int)    {}

// A command that follows the election at once may be the leader's only one.
func (w *raftAlone) elected(a *actor) {
	if d := w.diceFor(theHunt, int(w.now()/slotLength)); d.chance(.5) {
		w.after(d.upTo(300*us), func() { w.offer(a, w.decide(command, w.nextPosition(command, theHunt, 1), 1)) })
	}
}

// An outdated leader is about to hear of a later term.
func (w *raftAlone) rejoined(a *actor) {
	w.offer(a, w.decide(command, w.nextPosition(command, theHunt, 2), .5))
}

func (w *raftAlone) advanced() {
	if w.isSurvey() {
		w.end()
	}
}

// The snapshots by their index and their padding. Guarded by mu.
var snapshots = map[[2]int][]byte{}

// snapshotOf has the form of the course's snapshots, because some solutions read them.
func (w *raftAlone) snapshotOf(index int) []byte {
	key := [2]int{index, w.padding}
	if snapshots[key] == nil {
		var data bytes.Buffer
		encoder := gob.NewEncoder(&data)
		encoder.Encode(index)
		encoder.Encode([]any{fmt.Sprint(mark, index, ";") + w.paddingOf(index)})
		snapshots[key] = data.Bytes()
	}
	return bytes.Clone(snapshots[key])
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
func (w *raftAlone) serve(a *actor) {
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

func (w *raftAlone) serveMessage(a *actor, message reflect.Value) {
	w.resume(a)
	switch m := probe.ReadApplied(message.Interface()); {
	case m.IsUnknown:
		w.cannotDrive("the tap does not understand the messages on applyCh; it expects the course's ApplyMsg, with CommandValid, Command and CommandIndex, or SnapshotValid, Snapshot and SnapshotIndex")
	case m.IsSnapshot:
		w.serveSnapshot(a, m)
	case m.IsCommand:
		w.serveCommand(a, m)
	case m.Command != nil:
		w.seen.Commands = true // It lacks only CommandValid, which is a mistake.
	}
	mu.Unlock()
}

// callRaft releases mu while a method of Raft runs.
func (w *raftAlone) callRaft(a *actor, call func()) {
	mu.Unlock()
	<-a.made
	call()
	w.resume(a)
}

func (w *raftAlone) serveSnapshot(a *actor, m probe.Applied) {
	w.dawdle(a, m.Index)
	accepts := true
	if lab.Conditional {
		var call func() []reflect.Value
		w.callRaft(a, func() {
			call = bind(a.peer, "CondInstallSnapshot", []any{m.Term, m.Index, m.Data}, reflect.Bool)
			accepts = call != nil && call()[0].Bool()
		})
		if call == nil {
			w.cannotDrive("the tap cannot call CondInstallSnapshot; it expects (term, index int, snapshot []byte) bool")
		}
	}
	index := indexIn(m.Data)
	if index < 0 && w.guest != nil && len(m.Data) > 0 {
		index = m.Index // The test's service has written it.
	}
	switch {
	case !accepts, len(m.Data) == 0 && m.Index <= 0:
	case index != m.Index && index < 0:
		w.harm(found("bad-snapshot", saysForeignSnapshot, "server", a, "index", m.Index))
	case index != m.Index:
		w.harm(found("bad-snapshot", saysBadSnapshot, "server", a, "index", m.Index, "actual", index))
	case w.padding > 0 && !bytes.HasPrefix(m.Data, w.snapshotOf(index)): // The course's tester ignores bytes after its own.
		w.harm(found("bad-snapshot", saysChangedSnapshot, "server", a, "index", index, "size", len(m.Data), "written", len(w.snapshotOf(index))))
	default:
		if problem := w.install(a, index); problem != nil {
			w.breaks(problem)
		}
	}
}

func (w *raftAlone) serveCommand(a *actor, m probe.Applied) {
	if lab.Forgiving && m.Index <= a.applied {
		if first, known := w.commands[m.Index]; !known || first.command == probe.TextOf(m.Command) {
			return
		}
	}
	// Until 2021 the tester keeps a server's commands through a crash, and reads on after Kill. So a Raft may go on where it was.
	if lab.Forgiving && a.life > 1 && !a.hasApplied && a.applied >= 0 && m.Index > a.applied+1 {
		w.breaks(found("not-replayed", saysNotReplayed, "server", a, "index", m.Index, "needed", a.applied+1))
		a.applied = m.Index - 1
	}
	a.hasApplied, a.hasNews = true, true
	number, isOurs := m.Command.(int)
	if problem := w.apply(a, m); problem != nil {
		w.harm(problem)
	} else if index, known := w.promiseFor(m.Command); known && index != m.Index {
		w.harm(found("wrong-index", saysWrongIndex, "server", a, "command", probe.TextOf(m.Command), "index", m.Index, "promised", index))
	}
	w.stopIfDead(a)
	if isOurs && w.firstCalm > 0 && number >= w.firstCalm && w.goal == 0 {
		w.goal = m.Index
	}
	w.dawdle(a, m.Index)
	if !w.may(snapshot) {
		return
	}
	d := w.decide(snapshot, w.nextPosition(snapshot, a.number, 0), w.rates[snapshot])
	switch {
	case d == nil || a.peer == nil:
	case lab.HasSnapshots && a.bindSnapshot(0, nil) != nil:
		w.tell(d, step{S: a.id(), Index: m.Index}, "The service of %v takes a snapshot up to index %d.", a, m.Index)
		call := a.bindSnapshot(m.Index, w.snapshotOf(m.Index))
		a.hasNews, w.activity.SnapshotWasDue = false, true
		w.callRaft(a, func() { call() })
	case lab.AsksForSnapshots:
		// The run goes on without snapshots, and may still find something.
		w.undriven = "the tap cannot take snapshots; it expects Snapshot(index int, snapshot []byte), and an ApplyMsg with SnapshotValid and SnapshotIndex"
	}
}

// offerCommands gives commands to all servers that lead, again and again.
func (w *raftAlone) offerCommands(times dice) {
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
func (w *raftAlone) offer(a *actor, d *decision) {
	if d == nil {
		if w.Written != nil && !w.Written.Commands {
			w.ask(a, nil)
		}
		return
	}
	w.ask(a, func() {
		w.giveBurst(a)
		count := d.dice
		for range pick(&count, 1, 1, 1, 2, 5) {
			if w.isCalm || w.live != nil || w.given >= commandLimit+w.extra {
				return
			}
			name := probe.TextOf(w.given + 1)
			w.tell(d, step{S: a.id(), Command: w.given + 1, Name: name}, "%v is given command %s.", a, name)
			w.give(a)
		}
	})
}

func (w *raftAlone) give(a *actor) {
	w.given++
	w.propose(a, w.given)
}

// propose returns whether Start has accepted a command.
func (w *raftAlone) propose(a *actor, command any) (accepted bool) {
	var index, term int
	w.offers[command]++
	if w.callRaft(a, func() { index, term, accepted = a.raft.Start(command) }); accepted {
		w.promised[command] = index
	}
	if accepted && term >= 0 { // The Start of the course's skeleton accepts all, in term -1.
		w.leads(a, term)
	}
	return accepted
}

// promiseFor returns the index that Start has returned for a command. A person may give the same text twice.
func (w *raftAlone) promiseFor(command any) (index int, isKnown bool) {
	switch command.(type) {
	case int, string:
		index, isKnown = w.promised[command]
		return index, isKnown && w.offers[command] == 1
	}
	return 0, false
}
