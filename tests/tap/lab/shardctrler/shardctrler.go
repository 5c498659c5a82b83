// Package shardctrler keeps the configurations, in the shape of the course's controller of 2023, without Move.
package shardctrler

import (
	"encoding/gob"
	"math/rand"
	"sort"
	"time"

	"lab/bug"
	"lab/kvraft1/rsm"
	"lab/labrpc"
	"lab/raft"
	"lab/tester"
)

const NShards = 10

type Config struct {
	Num    int
	Shards [NShards]int
	Groups map[int][]string
}

// A Request is a Query if it has no number.
type Request struct {
	Joining map[int][]string
	Leaving []int
	Num     int
	Client  int64
	Number  int
}

type Reply struct {
	Done   bool
	Config Config
}

func init() { gob.Register(Request{}) }

// Only the goroutine of the rsm touches the configurations.
type ShardCtrler struct {
	rsm     *rsm.RSM
	configs []Config
	latest  map[int64]int
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *tester.Persister) *ShardCtrler {
	sc := &ShardCtrler{configs: []Config{{}}, latest: map[int64]int{}}
	sc.rsm = rsm.MakeRSM(servers, me, persister, -1, sc)
	return sc
}

func (sc *ShardCtrler) Raft() *raft.Raft { return sc.rsm.Raft() }
func (sc *ShardCtrler) Snapshot() []byte { return nil }
func (sc *ShardCtrler) Restore([]byte)   {}

func (sc *ShardCtrler) Request(args *Request, reply *Reply) {
	if result, done := sc.rsm.Submit(*args); done {
		*reply = Reply{true, result.(Config)}
	}
}

func (sc *ShardCtrler) DoOp(request interface{}) interface{} {
	r, last := request.(Request), sc.configs[len(sc.configs)-1]
	if r.Number > sc.latest[r.Client] {
		sc.latest[r.Client], sc.configs = r.Number, append(sc.configs, last.after(r))
	} else if 0 <= r.Num && r.Num < last.Num {
		return sc.configs[r.Num]
	}
	return last
}

func (c Config) after(r Request) Config {
	next := Config{c.Num + 1, c.Shards, map[int][]string{}}
	for _, groups := range []map[int][]string{c.Groups, r.Joining} {
		for gid, servers := range groups {
			next.Groups[gid] = servers
		}
	}
	for _, gid := range r.Leaving {
		delete(next.Groups, gid)
	}
	next.balance()
	return next
}

func (c *Config) balance() {
	var gids []int
	for gid := range c.Groups {
		gids = append(gids, gid)
	}
	if !bug.Is("order-of-map") {
		sort.Ints(gids)
	}
	counts := map[int]int{}
	for _, gid := range c.Shards {
		counts[gid]++
	}
	for i := 0; i < 3*NShards; i++ {
		sort.SliceStable(gids, func(i, j int) bool { return counts[gids[i]] < counts[gids[j]] })
		from, least, most := c.Shards[i%NShards], gids[0], gids[len(gids)-1]
		if c.Groups[from] == nil || counts[from] == counts[most] && counts[from] > counts[least]+1 && !bug.Is("no-balance") {
			c.Shards[i%NShards], counts[from], counts[least] = least, counts[from]-1, counts[least]+1
		}
	}
}

type Clerk struct {
	servers        []*labrpc.ClientEnd
	id             int64
	number, leader int
}

func MakeClerk(servers []*labrpc.ClientEnd) *Clerk { return &Clerk{servers: servers, id: rand.Int63()} }

func (ck *Clerk) Query(num int) Config { return ck.request(Request{Num: num}) }

func (ck *Clerk) Join(groups map[int][]string) {
	ck.number++
	ck.request(Request{Joining: groups, Client: ck.id, Number: ck.number})
}

func (ck *Clerk) Leave(gids []int) {
	ck.number++
	ck.request(Request{Leaving: gids, Client: ck.id, Number: ck.number})
}

func (ck *Clerk) request(r Request) Config {
	for ; ; time.Sleep(50 * time.Millisecond) {
		var reply Reply
		if ck.servers[ck.leader].Call("ShardCtrler.Request", &r, &reply) && reply.Done {
			return reply.Config
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
	}
}
