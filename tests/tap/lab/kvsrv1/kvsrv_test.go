package kvsrv

import (
	"testing"

	"lab/labrpc"
	"lab/tester"
)

func TestUnreliableNet(t *testing.T) {
	g := tester.NewGroups()
	servers := g.MakeGroup(0, 1, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
		return StartKVServer(ends, 0, me, disk)
	})
	g.Net.Reliable(false)
	ck := MakeClerk(g.MakeClient(), servers[0])
	for version := 0; version < 40; version++ {
		if err := ck.Put("x", string(rune('A'+version)), version); err != OK && err != ErrMaybe {
			ck.Get("x")
			t.Fatalf("Put with version %d returned %s", version, err)
		}
	}
}
