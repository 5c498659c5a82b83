package shardkv

import (
	"testing"
	"time"

	kvsrv "lab/kvsrv1"
	"lab/labrpc"
	"lab/shardkv1/shardcfg"
	"lab/shardkv1/shardctrler"
	"lab/shardkv1/shardgrp"
	"lab/tester"
)

// Like the course's test of this name, it gives many Gets in a row little time.
func TestProgressJoin5A(t *testing.T) {
	g := tester.NewGroups()
	g.MakeGroup(0, 1, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
		return kvsrv.StartKVServer(ends, 0, me, disk)
	})
	config := shardcfg.MakeShardConfig()
	join := func(gid tester.Tgid) *shardcfg.ShardConfig {
		config.JoinBalance(map[tester.Tgid][]string{gid: g.MakeGroup(gid, 3, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
			return shardgrp.StartServerShardGrp(ends, gid, me, disk, -1)
		})})
		return config.Copy()
	}
	sck := shardctrler.MakeShardCtrler(g.MakeClient())
	sck.InitConfig(join(1))
	ck := MakeClerk(g.MakeClient(), shardctrler.MakeShardCtrler(g.MakeClient()))
	ck.Put("a", "1", 0)
	sck.ChangeConfigTo(join(2))
	began := time.Now()
	for i := 0; i < 100; i++ {
		if value, _, _ := ck.Get("a"); value != "1" {
			t.Fatalf("Get(a): expected 1, received %q", value)
		}
	}
	if time.Since(began) > 2*time.Second {
		t.Fatal("too few Gets")
	}
}

// A group that has left joins again, with new disks.
func TestGroupAgain5A(t *testing.T) {
	g := tester.NewGroups()
	for _, key := range []string{"a", "b"} {
		servers := g.MakeGroup(1, 3, func(ends []*labrpc.ClientEnd, me int, disk *tester.Persister) []interface{} {
			return shardgrp.StartServerShardGrp(ends, 1, me, disk, -1)
		})
		time.Sleep(2 * time.Second)
		shardgrp.Ask(g.MakeClient(), servers, "Put", &kvsrv.PutArgs{Key: key})
		g.Isolate()
	}
}
