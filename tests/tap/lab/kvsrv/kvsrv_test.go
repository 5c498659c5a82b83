package kvsrv

import (
	"runtime"
	"testing"

	"lab/labrpc"
	"lab/tester"
)

func TestBasic2(t *testing.T) {
	g := tester.NewGroups()
	g.Net.AddServer("0", labrpc.MakeServer(StartKVServer()))
	ck := MakeClerk(g.MakeEnd("0"))
	ck.Put("x", "a")
	if old := ck.Append("x", "b"); old != "a" || ck.Get("x") != "ab" {
		t.Fatalf("Append returned %q", old)
	}
}

func TestMemGet2(t *testing.T) {
	var stats runtime.MemStats
	if runtime.ReadMemStats(&stats); stats.HeapAlloc > 50<<20 {
		t.Fatal("the server uses too much memory")
	}
}
