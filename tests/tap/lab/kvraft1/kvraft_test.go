package kvraft

import (
	"testing"

	"lab/labrpc"
	"lab/tester"
)

func start(peers []*labrpc.ClientEnd, me int, disk *tester.Persister) (*labrpc.Server, func()) {
	services := StartKVServer(peers, 0, me, disk, 1)
	return labrpc.MakeServer(services[0], services[1]), func() {
		services[0].Kill()
		services[1].Kill()
	}
}

// The network is unreliable, and all servers start again from their snapshots.
func TestUnreliableVersions4C(t *testing.T) {
	g := tester.MakeGroup(3, start)
	g.Net.Reliable(false)
	ck := MakeClerk(g.MakeClient("client"))
	if _, _, err := ck.Get("x"); err != ErrNoKey {
		t.Fatalf("Get of a new key returned %s", err)
	}
	for version, value := range []string{"a", "b", "c"} {
		if err := ck.Put("x", value, Tversion(version)); err != OK && err != ErrMaybe {
			t.Fatalf("Put with version %d returned %s", version, err)
		}
	}
	if err := ck.Put("x", "d", 1); err != ErrVersion && err != ErrMaybe {
		t.Fatalf("Put with an old version returned %s", err)
	}
	for i := 0; i < 3; i++ {
		g.ShutdownServer(i)
	}
	g.Heal()
	if value, version, err := ck.Get("x"); value != "c" || version != 3 || err != OK {
		t.Fatalf("Get returned %q, %d, %s; expected c, 3, OK", value, version, err)
	}
}
