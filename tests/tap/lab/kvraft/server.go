// Package kvraft is a key/value service on the lab's Raft, in the shape of the course's of 2023.
package kvraft

import (
	"encoding/gob"
	"sync"
	"time"

	"lab/bug"
	"lab/labrpc"
	"lab/raft"
	"lab/tester"
)

const patience = 300 * time.Millisecond

type Op struct {
	Kind, Key, Value string
	Client           int64
	Number           int
}

type Reply struct {
	Done  bool
	Value string
}

func init() { gob.Register(Op{}) }

type KVServer struct {
	mu           sync.Mutex
	rf           *raft.Raft
	persister    *tester.Persister
	maxraftstate int // -1 for no snapshots

	store   store
	waiting map[ticket]chan string
}

// A ticket says what a request waits for. Another leader can put another operation at its index.
type ticket struct {
	index int
	op    Op
}

func ticketOf(index int, op Op) ticket {
	if bug.Is("waits-by-index") {
		return ticket{index: index}
	}
	return ticket{index, op}
}

func StartKVServer(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate int) *KVServer {
	kv := &KVServer{persister: persister, maxraftstate: maxraftstate, waiting: map[ticket]chan string{}}
	kv.store = restore(persister.ReadSnapshot())
	applyCh := make(chan raft.ApplyMsg)
	kv.rf = raft.Make(servers, me, persister, applyCh)
	go func() {
		for message := range applyCh {
			kv.apply(message)
		}
	}()
	return kv
}

func (kv *KVServer) Kill() { kv.rf.Kill() }

func (kv *KVServer) apply(message raft.ApplyMsg) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if message.SnapshotValid {
		kv.store = restore(message.Snapshot)
		return
	}
	index, op := message.CommandIndex, message.Command.(Op)
	if bug.Is("duplicate-unanswered") && op.Kind != "get" && kv.store.hasExecuted(op) {
		return
	}
	kv.store.execute(index, op)
	if done := kv.waiting[ticketOf(index, op)]; done != nil {
		done <- kv.store.Values[op.Key]
		delete(kv.waiting, ticketOf(index, op))
	}
	if kv.wantsSnapshot() {
		kv.rf.Snapshot(index, kv.store.snapshot())
	}
}

func (kv *KVServer) wantsSnapshot() bool {
	if bug.Is("only-leader-snapshots") && !kv.leads() {
		return false
	}
	return kv.maxraftstate >= 0 && kv.persister.RaftStateSize() >= kv.maxraftstate
}

func (kv *KVServer) leads() bool {
	_, leads := kv.rf.GetState()
	return leads
}

func (kv *KVServer) Request(op *Op, reply *Reply) {
	switch {
	case op.Kind == "get" && bug.Is("get-without-log"):
		if kv.leads() {
			*reply = kv.read(op.Key, 0)
		}
	case op.Kind == "get" && bug.Is("read-before-commit"):
		if index, leads := kv.rf.ReadIndex(); leads {
			*reply = kv.read(op.Key, index)
		}
	default:
		*reply = kv.submit(*op)
	}
}

// submit puts an operation into the log, and waits until it is applied.
func (kv *KVServer) submit(op Op) (reply Reply) {
	done, timeout := make(chan string, 1), time.After(patience)
	if bug.Is("blocking-reply") {
		done = make(chan string)
	}
	// The lock is held until the ticket is there, so that the entry cannot be applied before.
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if bug.Is("no-check-at-apply") && op.Kind != "get" && kv.store.hasExecuted(op) {
		return Reply{Done: true}
	}
	index, _, leads := kv.rf.Start(op)
	if !leads {
		return reply
	}
	kv.waiting[ticketOf(index, op)] = done
	kv.mu.Unlock()
	if bug.Is("never-replies") {
		reply.Value, reply.Done = <-done, true
	} else {
		select {
		case reply.Value = <-done:
			reply.Done = true
		case <-timeout:
		}
	}
	kv.mu.Lock()
	delete(kv.waiting, ticketOf(index, op))
	return reply
}

// read returns a value from this server's store, once that has reached an index.
func (kv *KVServer) read(key string, index int) Reply {
	for began := time.Now(); time.Since(began) < patience; time.Sleep(10 * time.Millisecond) {
		kv.mu.Lock()
		value, applied := kv.store.Values[key], kv.store.Applied
		kv.mu.Unlock()
		if applied >= index {
			return Reply{true, value}
		}
	}
	return Reply{}
}
