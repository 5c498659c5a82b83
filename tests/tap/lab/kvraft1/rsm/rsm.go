// Package rsm replicates a state machine by the lab's Raft.
package rsm

import (
	"encoding/gob"
	"math/rand"
	"sync"
	"sync/atomic"
	"time"

	"lab/bug"
	"lab/labrpc"
	"lab/raft"
	"lab/tester"
)

type StateMachine interface {
	DoOp(request interface{}) interface{}
	Snapshot() []byte
	Restore(snapshot []byte)
}

// An Op is a command in the log. Its Id tells it from another leader's at the same index.
type Op struct {
	Id      int64
	Request interface{}
}

func init() { gob.Register(Op{}) }

type RSM struct {
	mu           sync.Mutex
	rf           *raft.Raft
	persister    *tester.Persister
	maxraftstate int // -1 for no snapshots
	machine      StateMachine
	waiting      map[int]waiter // by index
	dead         int32
}

type waiter struct {
	id   int64
	done chan interface{}
}

func MakeRSM(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int, machine StateMachine) *RSM {
	rsm := &RSM{persister: persister, maxraftstate: maxraftstate, machine: machine, waiting: map[int]waiter{}}
	if snapshot := persister.ReadSnapshot(); len(snapshot) > 0 {
		machine.Restore(snapshot)
	}
	applyCh := make(chan raft.ApplyMsg)
	rsm.rf = raft.Make(servers, me, persister, applyCh)
	go func() {
		for message := range applyCh {
			rsm.apply(message)
		}
	}()
	return rsm
}

func (rsm *RSM) Raft() *raft.Raft { return rsm.rf }

func (rsm *RSM) Kill() { atomic.StoreInt32(&rsm.dead, 1) }

func (rsm *RSM) apply(message raft.ApplyMsg) {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	if message.SnapshotValid {
		rsm.machine.Restore(message.Snapshot)
		return
	}
	index, op := message.CommandIndex, message.Command.(Op)
	result := rsm.machine.DoOp(op.Request)
	if w, waits := rsm.waiting[index]; waits && (w.id == op.Id || bug.Is("waits-by-index")) {
		w.done <- result
	}
	if rsm.wantsSnapshot() {
		rsm.rf.Snapshot(index, rsm.machine.Snapshot())
	}
}

func (rsm *RSM) wantsSnapshot() bool {
	if bug.Is("only-leader-snapshots") {
		if _, leads := rsm.rf.GetState(); !leads {
			return false
		}
	}
	return rsm.maxraftstate >= 0 && rsm.persister.RaftStateSize() >= rsm.maxraftstate
}

// Submit returns the result of a request. If it returns false, the request may or may not be executed.
func (rsm *RSM) Submit(request interface{}) (interface{}, bool) {
	w := waiter{rand.Int63(), make(chan interface{}, 1)}
	if bug.Is("blocking-reply") {
		w = waiter{rand.Int63(), make(chan interface{})}
	}
	// The lock is held until the waiter is there, so that the entry cannot be applied before.
	rsm.mu.Lock()
	index, term, leads := rsm.rf.Start(Op{w.id, request})
	if leads {
		rsm.waiting[index] = w
	}
	rsm.mu.Unlock()
	if !leads {
		return nil, false
	}
	defer rsm.leave(index, w.id)
	for round := 0; round < 20 && atomic.LoadInt32(&rsm.dead) == 0; round++ {
		select {
		case result := <-w.done:
			return result, true
		case <-time.After(50 * time.Millisecond):
		}
		if current, _ := rsm.rf.GetState(); current != term {
			break
		}
	}
	return nil, false
}

func (rsm *RSM) leave(index int, id int64) {
	rsm.mu.Lock()
	defer rsm.mu.Unlock()
	if rsm.waiting[index].id == id {
		delete(rsm.waiting, index)
	}
}
