package kvraft

import (
	"crypto/rand"
	"math/big"
	"time"

	"lab/labrpc"
)

type Clerk struct {
	servers        []*labrpc.ClientEnd
	id             int64
	number, leader int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk {
	id, err := rand.Int(rand.Reader, big.NewInt(1<<62))
	if err != nil {
		panic(err)
	}
	return &Clerk{servers: servers, id: id.Int64()}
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
