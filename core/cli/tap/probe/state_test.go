package probe

import (
	"strings"
	"testing"
	"unsafe"
)

type item struct {
	Term    int
	Command any
}

// Its log begins after its base, which begins at -1.
type raftFromMinusOne struct {
	mu                Mutex
	log               []item
	lastIncludedIndex int
}

func TestALogIsUnknownAfterASnapshotAtIndexZero(t *testing.T) {
	rf := &raftFromMinusOne{log: []item{{}, {1, "a"}, {1, "b"}}, lastIncludedIndex: -1}
	v := &view{layout: layoutOf(Source{Raft: rf, Locks: true}), raft: unsafe.Pointer(rf)}
	for base, isShown := range []bool{true, false, true} {
		if l := string(v.change()); strings.Contains(l, `"1:b"`) != isShown {
			t.Errorf("base %d: %s", base-1, l)
		}
		rf.log, rf.lastIncludedIndex = rf.log[1:], base
	}
}

type raftWithAnEnd struct {
	mu                              Mutex
	log                             []item
	currentTerm, votedFor           int
	lastLogIndex, lastIncludedIndex int
}

func TestAPersistTellsNoDeadItem(t *testing.T) {
	baseBeginsBelowZero = 0
	rf := &raftWithAnEnd{log: []item{{}, {1, "a"}, {2, "b"}}, currentTerm: 3, votedFor: 7, lastLogIndex: 2}
	v := &view{layout: layoutOf(Source{Raft: rf, Locks: true}), raft: unsafe.Pointer(rf), servers: 3}
	v.change()
	if l := string(v.durable()); l != `,"term":3,"vote":-1,"length":3,"last":2,"lastTerm":2` {
		t.Error(l)
	}
	rf.lastLogIndex = 1
	if l := string(v.durable()); l != `,"term":3,"vote":-1` {
		t.Error(l)
	}
}

type indexedItem struct {
	Term, Index int
	Command     any
}

type raftWithoutBase struct {
	mu  Mutex
	log []indexedItem
}

func TestALonePlaceholderIsUnknownAfterASnapshot(t *testing.T) {
	type Persister struct{ snapshot []byte }
	rf, disk := &raftWithoutBase{log: []indexedItem{{}}}, &Persister{[]byte("x")}
	v := &view{layout: layoutOf(Source{Raft: rf, Locks: true}), raft: unsafe.Pointer(rf)}
	if v.watchDisk(disk); strings.Contains(string(v.change()), `"from"`) {
		t.Error("it is taken for an empty log")
	}
}

func TestALogWithoutBaseIsUnknownOnceItIsEmptied(t *testing.T) {
	rf := &raftWithoutBase{log: []indexedItem{{Term: 1}}}
	v := &view{layout: layoutOf(Source{Raft: rf, Locks: true}), raft: unsafe.Pointer(rf)}
	v.change()
	if rf.log = nil; strings.Contains(string(v.change()), `"log"`) {
		t.Error("its entry is taken for removed")
	}
}
