package probe

// Who waits for whom: a deadlock is told as a cycle only if each of its links is known.

import (
	"sort"
	"strings"
	"sync"
)

// A Wait is a statement that can block, with the first and last line of its function or closure.
type Wait struct {
	Line, Kind  int
	Name        string // of the lock or channel
	First, Last int
}

// The kinds of waits.
const (
	ToLock = iota
	ToSend
	ToReceive
)

// The goroutines that wait for a lock. Only those that find it taken come here.
var waiters = struct {
	sync.Mutex
	locks map[*routine]*Mutex
}{locks: map[*routine]*Mutex{}}

// queue notes that this goroutine waits for the lock, until the result is called.
func (m *Mutex) queue() (done func()) {
	if untraced {
		return func() {}
	}
	r := ownRoutine()
	waiters.Lock()
	defer waiters.Unlock()
	waiters.locks[r] = m
	return func() {
		waiters.Lock()
		defer waiters.Unlock()
		delete(waiters.locks, r)
	}
}

// A jam is the goroutines that wait for locks and those that hold these, at one moment.
type jam struct {
	locks   map[*routine]*Mutex
	stacks  map[*routine][]frame
	waiting []*routine // in the order of their places
}

// jamAt returns nil if nobody waits for this lock. The caller holds mu.
//
//go:norace
func jamAt(m *Mutex) *jam {
	j, isWanted := &jam{locks: map[*routine]*Mutex{}}, false
	var holders []*routine
	waiters.Lock()
	for r, lock := range waiters.locks {
		j.locks[r], j.waiting, isWanted = lock, append(j.waiting, r), isWanted || lock == m
		if holder := lock.owner; holder != nil && waiters.locks[holder] == nil {
			holders = append(holders, holder)
		}
	}
	waiters.Unlock()
	if !isWanted {
		return nil
	}
	j.stacks = stacksOf(append(holders, j.waiting...))
	sort.Slice(j.waiting, func(a, b int) bool { return j.frameOf(j.waiting[a]).at < j.frameOf(j.waiting[b]).at })
	return j
}

func (j *jam) frameOf(r *routine) frame { return above(j.stacks[r], "lock") }

// placesBefore returns the places at which goroutines wait for a lock.
func (j *jam) placesBefore(m *Mutex) (places []string) {
	for _, r := range j.waiting {
		if at := j.frameOf(r).at; j.locks[r] == m && at != "" && (places == nil || places[len(places)-1] != at) {
			places = append(places, at)
		}
	}
	return places
}

// waitsIn returns what the statement of a frame can wait for.
func waitsIn(f frame) (waits []Wait) {
	for i := 0; f.file != nil && i < len(f.file.Waits); i++ {
		if f.file.Waits[i].Line == f.line {
			waits = append(waits, f.file.Waits[i])
		}
	}
	return waits
}

// A need is a goroutine that must go on before another can, and the name of what that one waits for.
type need struct {
	of     *routine
	name   string
	isLock bool
}

//go:norace
func (j *jam) needs(r *routine) (needs []need) {
	stack := j.stacks[r]
	if len(stack) == 0 {
		return nil
	}
	if lock := j.locks[r]; lock != nil {
		name := "mutex"
		for _, wait := range waitsIn(stack[0]) {
			if wait.Kind == ToLock {
				name = wait.Name
			}
		}
		return []need{{lock.owner, name, true}}
	}
	if m := r.calls; m != nil {
		return []need{{m.handler, m.method, false}}
	}
	for _, wait := range waitsIn(stack[0]) {
		for _, other := range j.waiting {
			if wait.Kind != ToLock && (j.serves(other, wait) && j.isBehind(other, r) || wait.Kind == ToSend && readsFrom(other, r, stack[0].at)) {
				needs = append(needs, need{other, wait.Name, false})
			}
		}
	}
	return needs
}

// serves returns whether a goroutine is in a function that has the other end of a channel of this name.
func (j *jam) serves(r *routine, wait Wait) bool {
	field := func(name string) string { return name[strings.LastIndexByte(name, '.')+1:] }
	for _, f := range j.stacks[r] {
		for i := 0; f.file != nil && i < len(f.file.Waits); i++ {
			other := f.file.Waits[i]
			if other.Kind+wait.Kind == ToSend+ToReceive && field(other.Name) == field(wait.Name) && other.First <= f.line && f.line <= other.Last {
				return true
			}
		}
	}
	return false
}

// isBehind returns whether locks alone make a goroutine wait for another. All servers have the same names for channels.
//
//go:norace
func (j *jam) isBehind(r, holder *routine) bool {
	for range j.locks {
		if j.locks[r] == nil {
			break
		} else if r = j.locks[r].owner; r == holder {
			return true
		}
	}
	return false
}

// readsFrom returns whether a goroutine is the reader of the apply channel on which another sends at this place.
//
//go:norace
func readsFrom(reader, sender *routine, at string) bool {
	return sender.applies != nil && sender.appliesAt == at && sender.applies.reader == reader
}

// cycleFrom returns the goroutines that wait for each other, and what each needs; nil if this one leads to no such cycle.
func (j *jam) cycleFrom(r *routine, way []need, visited map[*routine]bool) []need {
	for i, each := range way[:len(way)-1] {
		if each.of == r {
			return way[i+1:]
		}
	}
	if visited[r] {
		return nil
	}
	visited[r] = true
	for _, next := range j.needs(r) {
		if cycle := j.cycleFrom(next.of, append(way, next), visited); cycle != nil {
			return cycle
		}
	}
	return nil
}

// describe adds the members `waiting` and `cycle`, and the holder's path so far, to the line of a stall at this lock.
//
//go:norace
func (j *jam) describe(l line, m *Mutex) line {
	places := j.placesBefore(m)
	l = l.list("waiting", len(places), func(l line, i int) line { return quote(l, places[i]) })
	holder := m.owner
	if g := m.guarded(); g != nil && holder != nil && holder.trail != nil && holder.trail.isLocked {
		trail := *holder.trail // The race detector does not see this copy.
		l = trail.path(l, g.life.cluster.whole(), trail.from, pathKey{layout: g.life.view.layout, lock: g.hold.site})
	} else if holder != nil {
		l = holder.trail.lines(l, current)
	}
	cycle := j.cycleFrom(holder, []need{{of: holder}}, map[*routine]bool{})
	if cycle == nil {
		return l
	}
	return l.list("cycle", len(cycle), func(l line, i int) line {
		needed := cycle[(i+len(cycle)-1)%len(cycle)]
		f := j.frameOf(needed.of)
		link := line{}.text("in", f.function).text("at", f.at)
		if needed.isLock {
			link = link.text("holds", needed.name)
		}
		return append(append(append(l, '{'), link.text("waits", cycle[i].name)[1:]...), '}')
	})
}
