// Package kvraft is a key/value service with versions, in the shape of the course's of 2025.
package kvraft

import (
	"encoding/gob"
	"sync"

	"lab/bug"
	"lab/kvraft1/rsm"
	"lab/labrpc"
	"lab/tester"
)

type Err string

const (
	OK             Err = "OK"
	ErrNoKey       Err = "ErrNoKey"
	ErrVersion     Err = "ErrVersion"
	ErrMaybe       Err = "ErrMaybe" // only from the Clerk
	ErrWrongLeader Err = "ErrWrongLeader"
)

// A Tversion counts the writes to a key.
type Tversion uint64

type GetArgs struct{ Key string }

type PutArgs struct {
	Key, Value string
	Version    Tversion
}

type Reply struct {
	Value   string
	Version Tversion
	Err     Err
}

func init() {
	gob.Register(GetArgs{})
	gob.Register(PutArgs{})
}

type item struct {
	Value   string
	Version Tversion
}

type KVServer struct {
	mu    sync.Mutex
	rsm   *rsm.RSM
	items map[string]item
}

func StartKVServer(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []tester.IService {
	kv := &KVServer{items: map[string]item{}}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []tester.IService{kv, kv.rsm.Raft()}
}

func (kv *KVServer) Kill() { kv.rsm.Kill() }

func (kv *KVServer) Get(args *GetArgs, reply *Reply) {
	if bug.Is("get-without-log") {
		if _, leads := kv.rsm.Raft().GetState(); leads {
			*reply = kv.DoOp(*args).(Reply)
			return
		}
	}
	*reply = kv.submit(*args)
}

func (kv *KVServer) Put(args *PutArgs, reply *Reply) { *reply = kv.submit(*args) }

func (kv *KVServer) submit(request interface{}) Reply {
	if result, done := kv.rsm.Submit(request); done {
		return result.(Reply)
	}
	return Reply{Err: ErrWrongLeader}
}

func (kv *KVServer) DoOp(request interface{}) interface{} {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	if put, isPut := request.(PutArgs); isPut {
		return Reply{Err: kv.write(put)}
	}
	if found, exists := kv.items[request.(GetArgs).Key]; exists {
		return Reply{found.Value, found.Version, OK}
	}
	return Reply{Err: ErrNoKey}
}

func (kv *KVServer) write(put PutArgs) Err {
	switch found, exists := kv.items[put.Key]; {
	case put.Version == found.Version:
		kv.items[put.Key] = item{put.Value, put.Version + 1}
		return OK
	case exists:
		return ErrVersion
	}
	return ErrNoKey
}

func (kv *KVServer) Snapshot() []byte {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	return labrpc.Encode(kv.items)
}

func (kv *KVServer) Restore(snapshot []byte) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.items = map[string]item{}
	labrpc.Decode(snapshot, &kv.items)
}
