//go:build go1.25

package hunt

// Whether the service or the Raft beneath it is at fault. The hunt watches what Raft hands to each service. A service
// may cope with much, so nothing that it sees there is damage; it only moves the blame for damage that follows.

import (
	"reflect"
	"slices"
	"strings"

	"kvraft-tap/probe"
)

type layers struct {
	isBlind   bool             // whether a service has received something that the hunt cannot follow
	snapshots map[string][]int // the indexes at which services have taken each snapshot
	taken     []string         // its keys: to range over a map would use the runtime's dice, and change stored runs
}

// Snapshotting is called by Raft.Snapshot.
func Snapshotting(index int, snapshot any) {
	data, isBytes := probe.BytesIn(reflect.ValueOf(snapshot))
	if w := hunted; isBytes && w != nil && lab.hasClerks {
		w.enter()
		defer mu.Unlock()
		w.workload.snapshotting(index, data)
	}
}

func (w *store) snapshotting(index int, data []byte) {
	text := string(data)
	w.snapshots[text], w.taken = append(w.snapshots[text], index), append(w.taken, text)
}

func (w *world) suspect(problem *finding) {
	if problem != nil && w.suspicion == nil && !w.isOver {
		w.suspicion = problem
		write(step{E: "say", Step: "raft", Statement: problem.Statement}) // At once, because a panic may follow.
	}
}

// suspectAt does that for what a server's service has received.
func (w *store) suspectAt(a *actor, problem *finding) {
	a.group.isSuspect = a.group.isSuspect || problem != nil
	w.suspect(problem)
}

func (w *world) Took(channel, message any) {
	if own, isOwn := w.workload.(*raftAlone); isOwn {
		if w.guest != nil && probe.PresentTeam() == nil {
			own.replaceReader(channel, message)
		}
		return
	}
	a := w.enter()
	defer mu.Unlock()
	if v := reflect.ValueOf(channel); a != nil && v.Kind() == reflect.Chan && a.applyCh.IsValid() && v.UnsafePointer() == a.applyCh.UnsafePointer() {
		w.workload.observe(a)
		w.workload.took(a, message)
	}
}

func (w *store) took(a *actor, message any) {
	m := probe.ReadApplied(message)
	if !lab.HasSnapshots && a.group.maxRaftState > 0 {
		// Until 2020, each solution has its own way to hand over a snapshot, even as a command.
		a.group.highest, w.isBlind = max(a.group.highest, m.Index), true
	} else if m.IsUnknown || !m.IsCommand && !m.IsSnapshot {
		a.applied, w.isBlind = -1, w.isBlind || a.group.maxRaftState > 0
	} else if m.IsCommand && m.Index >= 0 { // A service may send itself messages on that channel.
		w.tookCommand(a, m)
	} else if m.IsSnapshot {
		if at := w.snapshots[string(m.Data)]; at != nil && !slices.Contains(at, m.Index) {
			w.suspectAt(a, found("bad-snapshot", saysBadSnapshot, "server", a, "index", m.Index, "actual", at[0]))
		} else if at == nil {
			w.suspectAt(a, w.changed(a, m))
		}
		if !lab.Conditional && (m.Index > 0 || len(m.Data) > 0) {
			w.suspectAt(a, w.install(a, m.Index))
		}
	}
	a.hasTaken = true
	w.dawdle(a, m.Index)
}

// changed is the finding for a snapshot that contains none of those that services have taken, though one has its index.
func (l *layers) changed(a *actor, m probe.Applied) (problem *finding) {
	for _, data := range l.taken {
		if strings.Contains(string(m.Data), data) {
			return nil
		} else if slices.Contains(l.snapshots[data], m.Index) && len(m.Data) > 0 {
			problem = found("bad-snapshot", saysForeignSnapshot, "server", a, "index", m.Index)
		}
	}
	return problem
}

func (w *store) tookCommand(a *actor, m probe.Applied) {
	if a.applied < 0 && !a.hasTaken && lab.HasSnapshots {
		// This is its first command after a restart, and the service has read the snapshot on the disk.
		_, data := readDisk(a.disk)
		if at := w.snapshots[string(data)]; at == nil {
			w.isBlind = true
		} else if m.Index > slices.Max(at)+1 {
			a.applied = slices.Max(at)
		}
	}
	if problem := w.apply(a, m); problem != nil && problem.Kind == "changed-command" {
		problem.Layer, a.applied = "service", m.Index
		w.breaks(problem)
	} else if problem == nil || problem.Kind != "repeat" || !lab.Conditional {
		w.suspectAt(a, problem)
		a.applied = m.Index
	}
}

func (w *world) Installed(index int) {
	if a := w.enter(); a != nil && lab.Conditional {
		w.workload.installed(a, index)
	}
	mu.Unlock()
}

func (w *store) installed(a *actor, index int) { w.suspectAt(a, w.install(a, index)) }

// blame names the layer of a wrong result, if the run tells it.
func (w *store) blame(f *finding) *finding {
	if w.suspicion != nil {
		f.Layer = "raft"
	} else if !w.isBlind && slices.ContainsFunc(w.groups, func(g *group) bool { return g.highest > 0 }) {
		f.Layer = "service"
	}
	return f
}

// blameForDelay does the same for something that does not happen. Raft has done its part only if every service has the
// last command that Start has accepted.
func (w *store) blameForDelay(f *finding) *finding {
	isBehind := func(a *actor) bool { return a.applied < a.group.startedInCalm }
	if w.blame(f); f.Layer == "service" && (w.groups[0].startedInCalm == 0 || slices.ContainsFunc(w.servers, isBehind)) {
		f.Layer = ""
	}
	return f
}

func (w *world) Queried(c probe.Config) {
	w.enter()
	defer mu.Unlock()
	w.workload.queried(c)
}
