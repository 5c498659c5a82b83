package kvraft

import (
	"lab/bug"
	"lab/labrpc"
)

// A store is the state machine, and so the content of a snapshot.
type store struct {
	Values  map[string]string
	Latest  map[int64]int // the number of each client's last executed operation
	Applied int           // the index of the last applied entry
}

func restore(snapshot []byte) store {
	s := store{Values: map[string]string{}, Latest: map[int64]int{}}
	if len(snapshot) > 0 {
		labrpc.Decode(snapshot, &s)
	}
	return s
}

func (s *store) snapshot() []byte {
	if bug.Is("table-not-in-snapshot") {
		return labrpc.Encode(store{Values: s.Values, Applied: s.Applied})
	}
	return labrpc.Encode(*s)
}

// hasExecuted is also true of a request that arrives after its client's next one.
func (s *store) hasExecuted(op Op) bool {
	if bug.Is("duplicates-by-equality") {
		return op.Number == s.Latest[op.Client]
	}
	return op.Number <= s.Latest[op.Client]
}

func (s *store) execute(index int, op Op) {
	s.Applied = index
	if s.hasExecuted(op) && !bug.Is("executes-twice") && !bug.Is("no-check-at-apply") {
		return
	}
	s.Latest[op.Client] = op.Number
	if op.Kind == "put" {
		delete(s.Values, op.Key)
	}
	s.Values[op.Key] += op.Value
}
