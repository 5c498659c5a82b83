package lock

import (
	"testing"

	kvsrv "lab/kvsrv1"
	"lab/labrpc"
	"lab/tester"
)

func TestOneClient(t *testing.T) {
	g := tester.NewGroups()
	servers := g.MakeGroup(0, 1, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
		return kvsrv.StartKVServer(ends, 0, me, disk)
	})
	ck := kvsrv.MakeClerk(g.MakeClient(), servers[0])
	lk := MakeLock(ck, "l")
	lk.Acquire()
	lk.Release()
	if holder, _, _ := ck.Get("l"); holder != "" {
		t.Fatalf("%s still holds the lock", holder)
	}
}
