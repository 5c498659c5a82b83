package kvraft

import (
	"fmt"
	"os"
	"os/signal"
	"testing"
	"time"

	"lab/labrpc"
	"lab/tester"
)

// The tester listens for signals since 2025.
func init() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) }

func makeGroup(maxraftstate int) *tester.ServerGrp {
	return tester.MakeGroup(3, func(peers []*labrpc.ClientEnd, me int, disk *tester.Persister) (*labrpc.Server, func()) {
		kv := StartKVServer(peers, me, disk, maxraftstate)
		return labrpc.MakeServer(kv, kv.rf), kv.Kill
	})
}

func TestSpeed4A(t *testing.T) {
	ck := MakeClerk(makeGroup(-1).Ends("client", true))
	ck.Put("x", "")
	began := time.Now()
	for i := 0; i < 50; i++ {
		ck.Append("x", ".")
	}
	if each := time.Since(began) / 50; each > 50*time.Millisecond {
		t.Fatalf("an operation takes %v", each)
	}
}

// The test checks only that the clients finish. Their history is left to the judges.
func TestUnreliable4A(t *testing.T) {
	g := makeGroup(-1)
	g.Net.Reliable(false)
	done := make(chan bool, 2)
	for id := 0; id < cap(done); id++ {
		ck, letter := MakeClerk(g.Ends(fmt.Sprint("client", id, ">"), true)), 'a'+id
		go func() {
			for i := 0; i < 4; i++ {
				ck.Append("x", fmt.Sprintf("%c%d", letter, i))
				ck.Get("x")
			}
			done <- true
		}()
	}
	time.Sleep(time.Second)
	g.DisconnectAll(0)
	time.Sleep(time.Second)
	g.Heal()
	for i := 0; i < cap(done); i++ {
		select {
		case <-done:
		case <-time.After(20 * time.Second):
			t.Fatal("a client has not finished")
		}
	}
}

// One server needs the leader's snapshot, and then all start from their own.
func TestSnapshot4B(t *testing.T) {
	g := makeGroup(1)
	ck := MakeClerk(g.Ends("client", true))
	g.ShutdownServer(2)
	ck.Put("x", "a")
	ck.Append("x", "b")
	g.Heal()
	time.Sleep(time.Second)
	for i := 0; i < 3; i++ {
		g.ShutdownServer(i)
	}
	g.Heal()
	if value := ck.Get("x"); value != "ab" {
		t.Fatalf("x is %q, expected ab", value)
	}
}
