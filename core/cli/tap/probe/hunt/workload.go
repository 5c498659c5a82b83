//go:build go1.25

package hunt

import (
	"slices"

	"kvraft-tap/probe"
)

// A workload is what a lab's servers are given to do, and what they owe for it. The world has the rest: the network, the
// faults and the clock. All methods are called with mu held.
type workload interface {
	// open gives the servers work while there are faults. close is called after them, and ends the run.
	open()
	close()

	// Raft has been given its apply channel, a service has taken a message from it, or has given Raft a snapshot.
	making(*actor)
	took(a *actor, message any)
	snapshotting(index int, data []byte)
	installed(a *actor, index int) // by CondInstallSnapshot

	// A server has become leader, is no longer cut off, or is the first to apply an index.
	elected(*actor)
	rejoined(*actor)
	advanced()
	// A request is about to leave, or a Query has returned.
	sending(*exchange)
	queried(probe.Config)
	// The state of a server's service may have changed.
	observe(*actor)

	// The orders of a live run.
	callByHand(liveOrder) refusal
	canCompact() bool
	compact(*actor) refusal
}

// withoutShards has the methods that only the sharding lab needs.
type withoutShards struct{}

func (withoutShards) sending(*exchange)    {}
func (withoutShards) queried(probe.Config) {}
func (withoutShards) observe(*actor)       {}

// A labKind is one of the course's labs.
type labKind struct {
	// begin adds its groups to a run.
	begin      func(w *world, servers int) workload
	start      string // the offered function that starts a server with Raft; "" if it has none
	hasClerks  bool
	lacks      kindSet // the kinds of decisions that its runs cannot have
	situations []situation
}

// The labs by their names in ../../workload.go.
var labKinds map[string]labKind

func init() {
	ofRaft := []situation{leaderChanged, staleLeader, indexReused, responseOfOldTerm, requestLate, persisted, restarted,
		snapshotSaved, snapshotInstalled, restartedFromSnapshot}
	ofService := slices.Concat(ofRaft, []situation{replyLost})
	ofMoves := slices.Concat(ofService, []situation{shardMoved, shardReturned, calledInMove, groupRestarted})
	ofOneServer := []situation{requestLate, replyLost}
	needRaft := setOf(partition, crash, snapshot, slowReader, crashAtWrite, fiveServers)
	labKinds = map[string]labKind{
		"raft":        {newRaftAlone, "Make", false, 0, ofRaft},
		"kv":          {newReplicated, "StartKVServer", true, 0, ofService},
		"shards":      {newControlled, "StartServerShardGrp", true, setOf(fiveServers), slices.Concat(ofMoves, []situation{controllerReplaced, controllersCompeted})},
		"shards-2024": {newPolled, "StartServer", true, setOf(fiveServers), ofMoves},
		"single":      {newSingleServer, "", true, needRaft, ofOneServer},
		"lock":        {newLocking, "", true, needRaft, slices.Concat(ofOneServer, []situation{lockContended})},
	}
}

// hasLayers returns whether a finding may be the fault of a service, or of the Raft beneath it.
func (k labKind) hasLayers() bool { return k.hasClerks && k.start != "" }
