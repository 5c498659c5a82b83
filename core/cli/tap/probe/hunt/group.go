//go:build go1.25

package hunt

import (
	"fmt"
	"reflect"

	"kvraft-tap/probe"
)

// A group is the servers of one Raft, or a single server without one.
type group struct {
	id           int
	prefix       string // of the names of its servers
	isSpared     bool   // from crashes
	lacksRaft    bool
	isSuspect    bool     // whether its Raft has done something wrong beneath its service
	isOff        bool     // for the rest of the run
	members      []*actor // a part of the world's servers
	first        int      // the number of the first of them
	subject      int      // of the decisions about it
	starter      reflect.Value
	maxRaftState int // -1 for no snapshots
	splitBy      *decision
	ledger
}

// addGroup does not start the servers.
func (w *world) addGroup(id, size int, starter string) *group {
	first := len(w.servers)
	w.servers = w.servers[:first+size]
	g := &group{
		id: id, members: w.servers[first:], first: first, subject: theHunt - len(w.groups), starter: lab.offered[starter],
		maxRaftState: -1, ledger: newLedger(),
	}
	w.addresses = append(w.addresses, g.addresses()...)
	if w.groups = append(w.groups, g); w.numbering == fourGroups {
		g.prefix = g.String() + "."
	}
	if probe.ByGroups && w.isTraced() {
		var names []any
		for _, address := range g.addresses() {
			names = append(names, address)
		}
		probe.AddGroup(w, names...)
	}
	return g
}

func (g *group) String() string { return fmt.Sprint("G", g.id) }

func (g *group) has(number int) bool {
	return g != nil && g.first <= number && number < g.first+len(g.members)
}

// nameOf returns the name of a server in sentences.
func (g *group) nameOf(number int) string { return fmt.Sprint(g.prefix, "S", number-g.first) }

// addresses returns the names that its servers have in the course's network.
func (g *group) addresses() (all []string) {
	for me := range g.members {
		all = append(all, fmt.Sprint("server-", g.id, "-", me))
	}
	return all
}

// endsOf returns the links of an actor to its servers.
func (g *group) endsOf(a *actor) []*link { return a.ends[g.first:][:len(g.members)] }

// inTrace returns the name by which the probe knows a server.
func (w *world) inTrace(number int) any {
	if probe.ByGroups {
		return w.addresses[number]
	}
	return number
}

// addLoneServer adds kvsrv, which has no disk.
func (w *world) addLoneServer() *group {
	g := w.addGroup(0, 1, "StartKVServer")
	g.lacksRaft, g.isSpared = true, true
	return g
}

// groupOf returns the group of a server.
func (w *world) groupOf(number int) *group {
	at := len(w.groups) - 1
	for number < w.groups[at].first {
		at--
	}
	return w.groups[at]
}

// me returns the number that a server has in its group.
func (a *actor) me() int { return a.number - a.group.first }

func (w *world) isSplit() bool {
	for _, g := range w.groups {
		if g.splitBy != nil {
			return true
		}
	}
	return false
}
