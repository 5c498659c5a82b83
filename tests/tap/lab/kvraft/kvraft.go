// Package kvraft is a key/value service on the lab's Raft.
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

type Op struct {
	Kind, Key, Value string
	Client, Number   int
}

type Reply struct {
	Done  bool
	Value string
}

func init() { gob.Register(Op{}) }

type KVServer struct {
	mu      sync.Mutex
	rf      *raft.Raft
	values  map[string]string
	latest  map[int]int // the number of each client's last executed operation
	waiting map[Op]chan string
}

func StartKVServer(peers []*labrpc.ClientEnd, me int, disk *tester.Persister) (*labrpc.Server, func()) {
	applyCh := make(chan raft.ApplyMsg)
	kv := &KVServer{values: map[string]string{}, latest: map[int]int{}, waiting: map[Op]chan string{}}
	kv.rf = raft.Make(peers, me, disk, applyCh)
	go func() {
		for {
			message := <-applyCh
			kv.execute(message.Command.(Op))
		}
	}()
	return labrpc.MakeServer(kv, kv.rf), kv.rf.Kill
}

func (kv *KVServer) execute(op Op) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if op.Number > kv.latest[op.Client] || bug.Is("executes-twice") {
		kv.latest[op.Client] = op.Number
		if op.Kind == "put" {
			delete(kv.values, op.Key)
		}
		kv.values[op.Key] += op.Value
	}
	if done := kv.waiting[op]; done != nil {
		done <- kv.values[op.Key]
		delete(kv.waiting, op)
	}
}

func (kv *KVServer) Request(op *Op, reply *Reply) {
	done, timeout := make(chan string, 1), time.After(300*time.Millisecond)
	if bug.Is("never-replies") {
		timeout = nil
	}
	kv.mu.Lock()
	kv.waiting[*op] = done
	kv.mu.Unlock()
	if _, _, leads := kv.rf.Start(*op); leads {
		select {
		case reply.Value = <-done:
			reply.Done = true
		case <-timeout:
		}
	}
}

type Clerk struct {
	servers            []*labrpc.ClientEnd
	id, number, leader int
}

func (ck *Clerk) Get(key string) string { return ck.request("get", key, "") }

func (ck *Clerk) Put(key, value string) { ck.request("put", key, value) }

func (ck *Clerk) Append(key, value string) { ck.request("append", key, value) }

func (ck *Clerk) request(kind, key, value string) string {
	ck.number++
	for {
		var reply Reply
		if ck.servers[ck.leader].Call("KVServer.Request", &Op{kind, key, value, ck.id, ck.number}, &reply) && reply.Done {
			return reply.Value
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(50 * time.Millisecond)
	}
}
