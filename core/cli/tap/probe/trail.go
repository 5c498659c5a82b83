package probe

// Each goroutine collects the lines that it runs by itself, so the lines of others cannot mix in,
// and recording needs no lock that would hide the student's races from the race detector.

import "sort"

const pointLimit = 4096

// A Point is lines that run together, or one statement that assigns.
type Point struct {
	Number int
	Lines  []int
	// Whether it waits, or begins a turn of a loop. What follows it is not known to be for the last response.
	Pauses bool
	Writes []string // such as Raft.log
}

type filePoint struct {
	*Point
	file *File
}

var points [pointLimit]filePoint

// A Trail is the points that a goroutine has passed in its handler or its task, or else since it last took the lock.
type Trail struct {
	seen              [pointLimit / 64]uint64 // since it took or released the lock, or had a response
	ran               [256]uint16
	count             int // more than fit into ran if the path is too long to be known
	from              int // where the locked section begins
	isLocked          bool
	task              *task
	snapshot          int      // the index with which it is in Raft.Snapshot, or 0
	firstLock         site     // of the handler, or else the one with which the trail begins
	request, response *Message // that it handles, and that it has just received
	handled           *Message // the response that the locked section is for
	hasRead           bool     // whether only its reply has told that
}

// The trail of all goroutines while nothing is traced. It has seen the points that any goroutine of this process has passed.
var idle Trail

// Unreached returns the lines of each file that this process has not run, in order.
func Unreached() map[string][]int {
	unreached := map[string][]int{}
	for name, f := range filesByName {
		hasRun := map[int]bool{}
		for _, p := range f.Points {
			for _, each := range p.Lines {
				hasRun[each] = hasRun[each] || idle.seen[p.Number/64]&(1<<uint(p.Number%64)) != 0
			}
		}
		for each := range hasRun {
			if !hasRun[each] {
				unreached[name] = append(unreached[name], each)
			}
		}
		sort.Ints(unreached[name])
	}
	return unreached
}

// Here is called first in each function that has points.
func Here() *Trail {
	if untraced {
		return &idle
	}
	return ownTrail()
}

//go:norace
func ownTrail() *Trail {
	r := ownRoutine()
	if r.trail == nil {
		r.trail = &Trail{}
	}
	return r.trail
}

// At is called before the lines of a point. It returns 0, so that it can be a part of a condition.
//
//go:norace
func (s *Trail) At(point uint) int {
	if s.seen[point/64]&(1<<(point%64)) == 0 {
		s.reach(point)
	}
	return 0
}

//go:norace
func (s *Trail) reach(point uint) {
	idle.seen[point/64] |= 1 << (point % 64)
	if s == &idle {
		return
	}
	s.seen[point/64] |= 1 << (point % 64)
	if p := points[point].Point; p == nil || p.Pauses {
		s.response = nil
	}
	for i := 0; !s.isLocked && i < s.count && i < len(s.ran); i++ {
		if s.ran[i] == uint16(point) {
			return
		}
	}
	s.add(uint16(point))
}

//go:norace
func (s *Trail) add(point uint16) {
	at := s.count
	if at < len(s.ran) {
		s.ran[at] = point
	}
	s.count = at + 1
}

// Wrote is called after a statement that assigns. In a loop, only its last time counts.
//
//go:norace
func (s *Trail) Wrote(point uint16) {
	count := s.count
	if !s.isLocked && s.request == nil || count > len(s.ran) {
		return
	}
	for i := count - 1; i >= s.from; i-- {
		if s.ran[i] == point {
			for ; i < count-1; i++ {
				s.ran[i] = s.ran[i+1]
			}
			s.ran[i] = point
			return
		}
	}
	s.add(point)
}

//go:norace
func (s *Trail) forget() { s.seen = [len(s.seen)]uint64{} }

// lock begins a locked section.
//
//go:norace
func (s *Trail) lock(at site) {
	if s.forget(); s.request == nil && s.task == nil {
		s.count, s.firstLock = 0, at
	} else if s.firstLock == (site{}) && s.task == nil {
		s.firstLock = at
	}
	s.from, s.isLocked, s.handled, s.hasRead = s.count, true, s.response, false
}

//go:norace
func (s *Trail) unlock() {
	s.forget()
	if s.isLocked = false; s.task != nil {
		s.count = s.from // A service may call Raft again and again.
	}
}

// fork returns the points so far, as a new trail.
//
//go:norace
func (s *Trail) fork() *Trail {
	if s == nil {
		return nil
	}
	return &Trail{ran: s.ran, count: s.count, firstLock: s.firstLock}
}

//go:norace
func (s *Trail) receive(response *Message) {
	if s.response = response; !s.isLocked {
		s.forget()
	}
}
