// Package kvsrv is a single key/value server in the shape of the course's of 2024, whose Append returns the old value.
package kvsrv

import (
	"math/rand"
	"sync"

	"lab/bug"
	"lab/labrpc"
)

type Op struct {
	Kind, Key, Value string
	Client           int64
	Number           int
}

type Reply struct {
	Value  string
	Number int
}

type KVServer struct {
	mu     sync.Mutex
	values map[string]string
	latest map[int64]Reply // to each client's last write
}

func StartKVServer() *KVServer {
	return &KVServer{values: map[string]string{}, latest: map[int64]Reply{}}
}

func (kv *KVServer) Request(op *Op, reply *Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = Reply{kv.values[op.Key], op.Number}
	switch latest := kv.latest[op.Client]; {
	case op.Kind == "get":
	case op.Number > latest.Number:
		if kv.latest[op.Client] = *reply; op.Kind == "put" {
			delete(kv.values, op.Key)
		}
		kv.values[op.Key] += op.Value
	case !bug.Is("old-value-not-kept"):
		*reply = latest
	}
}

type Clerk struct {
	server *labrpc.ClientEnd
	id     int64
	number int
}

func MakeClerk(server *labrpc.ClientEnd) *Clerk { return &Clerk{server: server, id: rand.Int63()} }

func (ck *Clerk) Get(key string) string { return ck.request("get", key, "") }

func (ck *Clerk) Put(key, value string) { ck.request("put", key, value) }

func (ck *Clerk) Append(key, value string) string { return ck.request("append", key, value) }

func (ck *Clerk) request(kind, key, value string) string {
	for ck.number++; ; {
		var reply Reply
		if ck.server.Call("KVServer.Request", &Op{kind, key, value, ck.id, ck.number}, &reply) {
			return reply.Value
		}
	}
}
