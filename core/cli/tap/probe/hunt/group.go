//go:build go1.25

package hunt

import "reflect"

// A group is the servers of one Raft.
type group struct {
	members      []*actor // a part of the world's servers
	first        int      // the number of the first of them
	subject      int      // of the decisions about it
	starter      reflect.Value
	maxRaftState int // -1 for no snapshots
	splitBy      *decision
	ledger
}

// addGroup does not start the servers.
func (w *world) addGroup(size int, starter string) *group {
	first := len(w.servers)
	w.servers = w.servers[:first+size]
	g := &group{
		members: w.servers[first:], first: first, subject: theHunt - len(w.groups), starter: lab.offered[starter],
		maxRaftState: -1, ledger: newLedger(),
	}
	w.groups = append(w.groups, g)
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
