// Package kvsrv is a single key/value server with versions, in the shape of the course's of 2025.
package kvsrv

import (
	"sync"

	"lab/bug"
	"lab/labrpc"
	"lab/tester"
)

type Err string

const (
	OK         Err = "OK"
	ErrNoKey   Err = "ErrNoKey"
	ErrVersion Err = "ErrVersion"
	ErrMaybe   Err = "ErrMaybe" // only from a Clerk
)

type GetArgs struct{ Key string }

type PutArgs struct {
	Key, Value string
	Version    int
	Config     int // with shards: the number of the configuration that the Clerk has
}

type Reply struct {
	Value   string
	Version int
	Err     Err
}

type Item struct {
	Value   string
	Version int
}

// Items are the state of a server, or of one shard.
type Items map[string]Item

func (items Items) Read(key string) Reply {
	if item, exists := items[key]; exists {
		return Reply{item.Value, item.Version, OK}
	}
	return Reply{Err: ErrNoKey}
}

func (items Items) Write(put PutArgs) Reply {
	item, exists := items[put.Key]
	if put.Version == item.Version || put.Version < item.Version && bug.Is("takes-old-version") {
		items[put.Key] = Item{put.Value, item.Version + 1}
		return Reply{Err: OK}
	} else if exists {
		return Reply{Err: ErrVersion}
	}
	return Reply{Err: ErrNoKey}
}

type KVServer struct {
	mu    sync.Mutex
	items Items
}

func StartKVServer(ends []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister) []interface{} {
	return []interface{}{&KVServer{items: Items{}}}
}

func (kv *KVServer) Get(args *GetArgs, reply *Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.items.Read(args.Key)
}

func (kv *KVServer) Put(args *PutArgs, reply *Reply) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	*reply = kv.items.Write(*args)
}
