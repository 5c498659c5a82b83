package probe

// Go has no variables that belong to a goroutine, except for the pointer to its profiler labels. Here that points to a
// routine, which begins like an empty set of labels.

import (
	"context"
	"regexp"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
	"unsafe"
)

// A routine is what the probe knows of one goroutine.
type routine struct {
	labels       [4]uintptr // zero, except while stacksOf takes a profile
	self         uintptr    // tells a routine from labels that the lab has set
	team         *Team
	parent       *routine // during the go statement that starts it
	trail        *Trail
	operation    *task    // of the Clerk for which it works
	isAboveClerk bool     // whether the lines before a Clerk's call are the student's, as in a lock
	calls        *Message // the request whose response it waits for
	// The server on whose apply channel it has last begun to send, and where.
	applies   *Life
	appliesAt string
}

// A Team is a goroutine and all that it starts. They share its routine until they need one of their own.
type Team struct {
	routine
	incarnation *Incarnation // nil unless it is a server of a test that can be taken over
}

// The runtime promises to keep these two functions for packages that link to them.
//
//go:linkname presentLabels runtime/pprof.runtime_getProfLabel
func presentLabels() unsafe.Pointer

//go:linkname setLabels runtime/pprof.runtime_setProfLabel
func setLabels(unsafe.Pointer)

//go:norace
//go:nocheckptr
func present() *routine {
	if p := presentLabels(); p != nil && (*routine)(p).self == uintptr(p) {
		return (*routine)(p)
	}
	return nil
}

func (r *routine) enter() *routine {
	r.self = uintptr(unsafe.Pointer(r))
	setLabels(unsafe.Pointer(r))
	return r
}

// ownRoutine returns the routine of this goroutine alone.
//
//go:norace
func ownRoutine() *routine {
	if r := present(); r != nil && (r.team == nil || r != &r.team.routine) {
		return r
	}
	return (&routine{team: PresentTeam()}).enter()
}

// Fork is called before a go statement, and Forked after it. A goroutine inherits the routine of that moment.
//
//go:norace
func Fork() {
	if untraced {
		return
	}
	if child := (&routine{team: PresentTeam(), parent: present()}).enter(); child.parent != nil {
		child.trail, child.operation = child.parent.trail.fork(), child.parent.operation
	}
}

//go:norace
func Forked() {
	if child := present(); child != nil && !untraced {
		setLabels(unsafe.Pointer(child.parent))
		child.parent = nil
	}
}

// NewTeam returns a team without goroutines.
func NewTeam() *Team {
	t := &Team{}
	t.team, t.self = t, uintptr(unsafe.Pointer(t))
	return t
}

// Join moves this goroutine to the team; for nil, out of any.
func (t *Team) Join() { setLabels(unsafe.Pointer(t)) }

// PresentTeam returns the team of this goroutine, or nil.
//
//go:norace
func PresentTeam() *Team {
	if r := present(); r != nil {
		return r.team
	}
	return nil
}

var (
	profiledLabel = regexp.MustCompile(`"routine":"(\d+)"`)
	profiledFrame = regexp.MustCompile(`(?m)^#\t0x\w+\t+(\S+)\+0x\w+\t+(.*):(\d+)$`)
)

// stacksOf returns the stacks of the goroutines that have not ended. It lends each of them a label, by which it finds
// them in a profile.
//
//go:norace
//go:nocheckptr
func stacksOf(routines []*routine) map[*routine][]frame {
	mine, lent := presentLabels(), make([]context.Context, len(routines))
	for i, r := range routines {
		lent[i] = pprof.WithLabels(context.Background(), pprof.Labels("routine", strconv.Itoa(i)))
		pprof.SetGoroutineLabels(lent[i])
		for word := 0; word < 3; word++ { // A map has one, and since Go 1.24 it is a slice.
			r.labels[word] = (*[3]uintptr)(presentLabels())[word]
		}
	}
	setLabels(mine)
	var profile strings.Builder
	pprof.Lookup("goroutine").WriteTo(&profile, 1)
	for _, r := range routines {
		r.labels = [4]uintptr{}
	}
	runtime.KeepAlive(lent)
	stacks := map[*routine][]frame{}
	for _, stack := range strings.Split(profile.String(), "\n\n") {
		if label := profiledLabel.FindStringSubmatch(stack); label != nil {
			i, _ := strconv.Atoi(label[1])
			var frames []frame
			for _, found := range profiledFrame.FindAllStringSubmatch(stack, -1) {
				line, _ := strconv.Atoi(found[3])
				frames = appendFrame(frames, found[1], found[2], line)
			}
			stacks[routines[i]] = frames
		}
	}
	return stacks
}
