package shardkv

import (
	"math/rand"
	"time"

	"lab/labrpc"
	"lab/shardctrler"
)

func key2shard(key string) int { return int((key + " ")[0]) % shardctrler.NShards }

type Clerk struct {
	controller *shardctrler.Clerk
	config     shardctrler.Config
	makeEnd    func(string) *labrpc.ClientEnd
	id         int64
	number     int
}

func MakeClerk(controllers []*labrpc.ClientEnd, makeEnd func(string) *labrpc.ClientEnd) *Clerk {
	controller := shardctrler.MakeClerk(controllers)
	return &Clerk{controller: controller, config: controller.Query(-1), makeEnd: makeEnd, id: rand.Int63()}
}

func (ck *Clerk) Get(key string) string { return ck.request("get", key, "") }

func (ck *Clerk) Put(key, value string) { ck.request("put", key, value) }

func (ck *Clerk) Append(key, value string) { ck.request("append", key, value) }

func (ck *Clerk) request(kind, key, value string) string {
	ck.number++
	for op := (Op{kind, key, value, ck.id, ck.number}); ; ck.config = ck.controller.Query(-1) {
		for _, server := range ck.config.Groups[ck.config.Shards[key2shard(key)]] {
			var reply Reply
			if ck.makeEnd(server).Call("ShardKV.Request", &op, &reply) && reply.Err == OK {
				return reply.Value
			}
		}
		time.Sleep(100 * time.Millisecond)
	}
}
