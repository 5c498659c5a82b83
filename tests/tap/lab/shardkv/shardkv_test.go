package shardkv

import (
	"fmt"
	"testing"

	"lab/labrpc"
	"lab/shardctrler"
	"lab/tester"
)

// The network is unreliable, and the shard of the key moves between any two Appends.
func TestUnreliableMoves(t *testing.T) {
	g := tester.NewGroups()
	controllers := g.MakeGroup(0, 3, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
		sc := shardctrler.StartServer(ends, me, disk)
		return []interface{}{sc, sc.Raft()}
	})
	groups := map[int][]string{}
	for _, gid := range []int{100, 101} {
		gid := gid
		groups[gid] = g.MakeGroup(tester.Tgid(gid), 3, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
			kv := StartServer(ends, me, disk, -1, gid, g.MakeEnds(controllers), g.MakeEnd)
			return []interface{}{kv, kv.rsm.Raft()}
		})
	}
	admin := shardctrler.MakeClerk(g.MakeEnds(controllers))
	admin.Join(map[int][]string{100: groups[100]})
	g.Net.Reliable(false)
	ck, wanted := MakeClerk(g.MakeEnds(controllers), g.MakeEnd), ""
	for i := 0; i < 4; i++ {
		next := 100 + (i+1)%2
		admin.Join(map[int][]string{next: groups[next]})
		admin.Leave([]int{100 + i%2})
		wanted += fmt.Sprint(i, ";")
		ck.Append("a", fmt.Sprint(i, ";"))
	}
	if value := ck.Get("a"); value != wanted {
		t.Fatalf("Get(a): expected:\n%s\nreceived:\n%s", wanted, value)
	}
}
