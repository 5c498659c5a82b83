package probe

// Each goroutine collects the lines that it runs by itself, so the lines of others cannot mix in,
// and recording needs no lock that would hide the student's races from the race detector.

const pointLimit = 4096

// A Point is lines of Raft that run together, or one statement that assigns.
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

// A Trail is the points that a goroutine has passed in its handler, or else since it took the lock.
type Trail struct {
	seen              [pointLimit / 64]uint64 // since it took or released the lock, or had a response
	ran               [256]uint16
	count             int // more than fit into ran if the path is too long to be known
	from              int // where the locked section begins
	isLocked          bool
	snapshot          int      // the index with which it is in Raft.Snapshot, or 0
	firstLock         site     // of the handler
	request, response *Message // that it handles, and that it has just received
	handled           *Message // the response that the locked section is for
	hasRead           bool     // whether only its reply has told that
}

// The trail of all goroutines while nothing is traced. It has seen every point, so it never changes.
var idle = func() (s Trail) {
	for i := range s.seen {
		s.seen[i] = ^uint64(0)
	}
	return s
}()

// Here is called first in each function of Raft.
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
	s.seen[point/64] |= 1 << (point % 64)
	if p := points[point].Point; p == nil || p.Pauses {
		s.response = nil
	}
	if s.isLocked || s.request != nil {
		s.add(uint16(point))
	}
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
	if s.forget(); s.request == nil {
		s.count = 0
	} else if s.firstLock == (site{}) {
		s.firstLock = at
	}
	s.from, s.isLocked, s.handled, s.hasRead = s.count, true, s.response, false
}

//go:norace
func (s *Trail) unlock() {
	s.forget()
	s.isLocked = false
}

//go:norace
func (s *Trail) receive(response *Message) {
	if s.response = response; !s.isLocked {
		s.forget()
	}
}
