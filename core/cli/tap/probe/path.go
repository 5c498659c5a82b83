package probe

// A path is what one locked section or one handler did. Each goroutine collects its own, so the lines of others cannot
// mix in, and recording needs no lock that would hide the student's races from the race detector.

import (
	"strconv"
	"unsafe"
)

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

// section adds the members that tell of the present locked section to a state line. The caller holds mu.
//
//go:norace
func (s *Trail) section(l line, life *Life, lock site) line {
	l = s.path(l, life, s.from, lock, false)
	if m := s.handled; m != nil && m.sender == life {
		return l.number("m", m.number).truth("response", true)
	} else if m == nil && s.request != nil && s.request.to == life.server {
		return l.number("m", s.request.number)
	}
	return l
}

type pathKey struct {
	layout    *layout
	lock      site
	isHandler bool
	points    string
}

// path adds the number of the path that begins at a place in the trail, and writes that path if it is new. The caller holds mu.
//
//go:norace
func (s *Trail) path(l line, life *Life, from int, lock site, isHandler bool) line {
	c, count := life.cluster, s.count
	if count > len(s.ran) || from >= count {
		return l
	}
	ran := s.ran[from:count]
	bytes := (*[2 * len(s.ran)]byte)(unsafe.Pointer(&s.ran))[2*from : 2*count]
	number, isKnown := c.paths[pathKey{life.view.layout, lock, isHandler, string(bytes)}]
	if !isKnown {
		if members := life.view.describePath(ran, above(lock.frames(), "lock"), isHandler); members != nil {
			number = c.numberPath(members)
		}
		c.paths[pathKey{life.view.layout, lock, isHandler, string(bytes)}] = number
	}
	if number == 0 {
		return l
	}
	return l.number("path", number)
}

// numberPath gives paths that read the same one number.
func (c *cluster) numberPath(members line) int {
	if c.pathNumbers[string(members)] == 0 {
		number := len(c.pathNumbers) + 1
		c.pathNumbers[string(members)] = number
		c.write(append(event("path").number("n", number), members...))
	}
	return c.pathNumbers[string(members)]
}

// describePath returns the members of a path line, or nil if a point is unknown.
func (v *view) describePath(ran []uint16, lock frame, isHandler bool) (l line) {
	var lines, writes grouped
	if !isHandler && lock.file != nil {
		lines.add(lock.file.Name, strconv.Itoa(lock.line))
	}
	for _, number := range ran {
		p := points[number]
		if p.Point == nil {
			return nil
		}
		for _, each := range p.Lines {
			lines.add(p.file.Name, strconv.Itoa(each))
		}
		for _, name := range v.assignedBy(p.Writes) {
			writes.addLast(name, string(quote(nil, p.file.Name+":"+strconv.Itoa(p.Lines[0]))))
		}
	}
	function := lock.function
	if first := points[ran[0]]; isHandler && first.Lines != nil {
		function = first.file.functionAt(first.Lines[0]).Name
	}
	l = l.place("in", function).place("lock", lock.at).object("ran", lines.members())
	if writes.names != nil {
		l = l.object("wrote", writes.members())
	}
	return l
}

// A grouped is lists of JSON values by names, in which no value is twice.
type grouped struct {
	names []string
	lists map[string][]string
}

func (g *grouped) add(name, value string) {
	if g.lists == nil {
		g.lists = map[string][]string{}
	}
	if g.lists[name] == nil {
		g.names = append(g.names, name)
	}
	for _, each := range g.lists[name] {
		if each == value {
			return
		}
	}
	g.lists[name] = append(g.lists[name], value)
}

// addLast also moves a value that is there to the end.
func (g *grouped) addLast(name, value string) {
	g.add(name, value)
	for list, i := g.lists[name], 0; i < len(list)-1; i++ {
		if list[i] == value {
			list[i], list[i+1] = list[i+1], value
		}
	}
}

func (g *grouped) members() (l line) {
	for _, name := range g.names {
		list := g.lists[name]
		l = l.list(name, len(list), func(l line, i int) line { return append(l, list[i]...) })
	}
	return l
}
