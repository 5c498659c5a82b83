//go:build go1.25

package hunt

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

	// The orders of a live run.
	callByHand(liveOrder) refusal
	canCompact() bool
	compact(*actor) refusal
}

// A labKind is one of the course's labs.
type labKind struct {
	// begin adds its groups to a run.
	begin      func(w *world, servers int) workload
	start      string // the offered function that starts a server with a Persister
	hasClerks  bool
	situations []situation
}

// The labs by their names in ../../workload.go.
var labKinds map[string]labKind

func init() {
	ofRaft := []situation{leaderChanged, staleLeader, indexReused, responseOfOldTerm, requestLate, persisted, restarted,
		snapshotSaved, snapshotInstalled, restartedFromSnapshot}
	labKinds = map[string]labKind{
		"raft": {begin: newRaftAlone, start: "Make", situations: ofRaft},
		"kv":   {begin: newReplicated, start: "StartKVServer", hasClerks: true, situations: append(ofRaft, replyLost)},
	}
}
