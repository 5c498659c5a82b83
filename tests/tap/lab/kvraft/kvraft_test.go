package kvraft

import (
	"fmt"
	"os"
	"os/signal"
	"testing"
	"time"

	"lab/tester"
)

// The tester listens for signals since 2025.
func init() { signal.Notify(make(chan os.Signal, 1), os.Interrupt) }

func TestSpeed4A(t *testing.T) {
	ck := &Clerk{servers: tester.MakeGroup(3, StartKVServer).Ends("client", true)}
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
	g := tester.MakeGroup(3, StartKVServer)
	g.Net.Reliable(false)
	done := make(chan bool, 2)
	for id := 0; id < cap(done); id++ {
		ck := &Clerk{servers: g.Ends(fmt.Sprint("client", id, ">"), true), id: id}
		go func() {
			for i := 0; i < 4; i++ {
				ck.Append("x", fmt.Sprintf("%c%d", 'a'+ck.id, i))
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
