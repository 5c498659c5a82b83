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
