package probe

// In WebAssembly a live run can take its servers over from a test. For that, every test there notes which goroutines are
// whose, and what each server was started with. After a take-over the tester's goroutines, which have no team, stop
// before they can touch a server or end the test.

import (
	"reflect"
	"time"
)

// A LiveRunner is the hunt, as a test sees it.
type LiveRunner interface {
	// Expect is called when the clock of a test begins.
	Expect()
	// CopyDisk returns a copy of the Persister among the arguments of Make.
	CopyDisk(arguments []any) any
}

// TheLiveRunner is nil unless the program is WebAssembly and has the hunt.
var TheLiveRunner LiveRunner

// An Incarnation is a server of a test between two restarts.
type Incarnation struct {
	Team           *Team
	Server, Life   int
	IsDead         bool
	Arguments      []any // of Make
	Raft           any
	ServiceStart   []any // the arguments of StartKVServer
	Services       []any // whose handlers it has
	Disk           any   // as it was at the crash
	Applied, Saved int   // the indexes of its service, and of that service's last snapshot; 0 if they are unknown
}

// A TestCluster is what a test leaves to a live run.
type TestCluster struct {
	Began   time.Time
	Servers int
	Lives   []*Incarnation // the earliest first
	Ends    []TestEnd
	Cuts    map[[2]int]bool
}

// A TestEnd is a ClientEnd of the test's network.
type TestEnd struct {
	Name  any
	Owner *Incarnation // nil for a client's
	To    int
}

// WebAssembly has one thread, so these need no lock.
var (
	canBeTakenOver bool // whether a test runs that can be taken over
	isTakenOver    bool
	starting       int // the calls of Make and StartKVServer that have not returned
	incarnations   []*Incarnation
	teams          = map[any]*Team{} // by their Raft and their services
	network        any               // the test's, after a take-over
)

func nothing() {}

func isStoppedTester() bool { return isTakenOver && PresentTeam() == nil }

// StopTester does not return to a goroutine of the tester after a take-over.
func StopTester() {
	if isStoppedTester() {
		select {}
	}
}

// visit makes a goroutine of the tester one of a server until the result is called.
func (t *Team) visit() (leave func()) {
	StopTester()
	r := ownRoutine()
	r.team = t
	return func() { r.team = nil }
}

// Visit is called first in the methods of Raft that a tester calls, and its result last.
func Visit(raft any) (leave func()) {
	if !canBeTakenOver || PresentTeam() != nil {
		return nothing
	}
	return teamFor(reflect.ValueOf(raft)).visit()
}

// Starting is called with the arguments of Make or of StartKVServer, and its result with theirs.
func Starting(isRaft bool, arguments ...any) (done func(results ...any)) {
	if !canBeTakenOver || isTakenOver && PresentTeam() != nil {
		return func(...any) {}
	}
	team, leave := PresentTeam(), nothing
	if team == nil {
		team = NewTeam()
		team.incarnation, leave = &Incarnation{Team: team}, team.visit()
	}
	starting++
	l := team.incarnation
	if isRaft {
		l.Arguments = arguments
	} else {
		l.ServiceStart = arguments
	}
	return func(results ...any) {
		if isRaft {
			l.Raft = results[0]
		}
		for _, service := range Flattened(results) {
			if l.Services = append(l.Services, service); reflect.ValueOf(service).Kind() == reflect.Ptr {
				teams[service] = team
			}
		}
		starting--
		leave()
	}
}

// Flattened returns the results of a function, with the items of a list in place of the list.
func Flattened(results []any) (all []any) {
	for _, result := range results {
		list := reflect.ValueOf(result)
		if list.Kind() != reflect.Slice {
			all = append(all, result)
		}
		for i := 0; list.Kind() == reflect.Slice && i < list.Len(); i++ {
			all = append(all, list.Index(i).Interface())
		}
	}
	return all
}

// teamFor returns the team that runs a method of this service.
func teamFor(service reflect.Value) *Team {
	if team := PresentTeam(); team != nil || !canBeTakenOver || service.Kind() != reflect.Ptr {
		return team
	}
	return teams[service.Interface()]
}

func presentIncarnation() *Incarnation {
	if team := PresentTeam(); team != nil {
		return team.incarnation
	}
	return nil
}

// begin is called when a life is traced. The caller holds mu.
func (l *Incarnation) begin(life *Life) {
	if life.incarnation = l; l != nil {
		l.Server, l.Life = life.server, life.number
		incarnations = append(incarnations, l)
	}
}

// end is called at a crash. After a take-over, the test's network must fail the calls that it has still given to this life.
func (l *Incarnation) end(life *Life) {
	if l == nil {
		return
	}
	if l.IsDead = true; !isTakenOver {
		l.Disk = TheLiveRunner.CopyDisk(l.Arguments)
	} else if n, can := network.(interface{ DeleteServer(any) }); can {
		go n.DeleteServer(life.ends[life.server].target)
	}
}

// apply notes what a service has received. Some testers ignore an index that they have had.
func (l *Incarnation) apply(index int, isSnapshot bool) {
	if l != nil && isSnapshot {
		l.Applied, l.Saved = index, index
	} else if l != nil && index > l.Applied {
		l.Applied = index
	}
}

// HandOver stops the tester, and gives its servers to the hunt. It returns nil while that cannot be done: a server is
// starting, or the test has no single group of at most so many servers.
func HandOver(h Hunter, serverLimit int) *TestCluster {
	mu.Lock()
	defer mu.Unlock()
	c := current
	if starting > 0 || c.servers == nil || len(c.servers) > serverLimit || c.over || c.hasGroups || len(clusters) != 1 {
		return nil
	}
	b := &TestCluster{Began: trace.began, Servers: len(c.servers), Lives: incarnations, Cuts: c.cut}
	for name, e := range c.ends {
		if to, isKnown := c.numbers[e.target]; isKnown && e.owner != nil {
			b.Ends = append(b.Ends, TestEnd{name, e.owner.incarnation, to})
		} else if isKnown {
			b.Ends = append(b.Ends, TestEnd{name, nil, to})
		}
	}
	for name := range clusters {
		network = name
	}
	for server := range c.servers {
		c.numbers[server] = server
	}
	hunter, isTakenOver, clusters = h, true, map[any]*cluster{h: c}
	return b
}
