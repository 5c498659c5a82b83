//go:build go1.25

package hunt

import (
	"reflect"
	"strconv"

	"kvraft-tap/probe"
)

// A server is the part of an actor that a client does not have.
type server struct {
	group      *group
	disk       reflect.Value
	peer       any // the result of Make
	raft       raft
	applyCh    reflect.Value
	services   []reflect.Value // nil until the server has started
	handlers   map[string]reflect.Method
	made       chan struct{} // closed then
	writes     int
	asking     int               // the hunt's calls of GetState and Start that have not returned
	round      round             // of its last request to another server
	newRound   chan struct{}     // closed when that changes; nil if nobody waits for it
	applied    int               // the last index that its service has; -1 if that is unknown
	hasApplied bool              // any command, in this life
	hasTaken   bool              // any message from applyCh, in this life
	hasNews    bool              // whether it has applied a command after its last snapshot
	thawed     chan struct{}     // closed when its pause ends; nil unless it is paused
	held       map[string]string // what the trace last showed of each key in its service
	inbox      int               // the messages that wait for that
}

func (a *actor) String() string {
	if a.asController > 0 {
		return "K" + strconv.Itoa(a.asController)
	} else if a.isClient {
		return "C" + strconv.Itoa(a.client())
	}
	return a.group.nameOf(a.number)
}

// id returns the number of a server for a line of the trace; nil for a client.
func (a *actor) id() *int {
	if a.isClient {
		return nil
	}
	return &a.number
}

// client returns the number of a client for a line of the trace; 0 for a server.
func (a *actor) client() int { return a.asClient }

func (a *actor) isPaused() bool { return a.thawed != nil }

func (a *actor) isUp() bool { return a != nil && !a.isDead && a.services != nil }

// start begins a life of a server that is down.
func (w *world) start(s int) {
	before, life := w.servers[s], 1
	var saved reflect.Value
	if before != nil {
		if !before.isDead || before.group.isOff {
			return
		}
		saved, life = before.disk, before.life+1
		w.reach(restarted)
	}
	a := w.newActor(s, life, w.boot)
	a.group = w.groupOf(s)
	a.made, a.handlers, w.servers[s] = make(chan struct{}), map[string]reflect.Method{}, a
	if !a.group.lacksRaft {
		a.disk = copyDisk(saved)
		if _, data := readDisk(a.disk); len(data) > 0 {
			// The service reads its own snapshot. Until 2021 Raft may wrap it, and that of a key/value service is unreadable.
			a.applied = indexIn(data)
			w.reach(restartedFromSnapshot)
		}
	}
	w.connect(a)
}

func (w *world) boot(a *actor) {
	w.resume(a)
	g := a.group
	// Until 2024, a server of shards also takes its group's id as a plain int, and ends to the controller.
	results := w.callLab(a, g.starter, supplies{
		lists: [][]*link{g.endsOf(a), w.groups[0].endsOf(a)}, numbers: []int{a.me(), g.maxRaftState, g.id}, group: g.id, values: []reflect.Value{a.disk},
	})
	defer mu.Unlock()
	if a.raft == nil && !g.lacksRaft {
		w.cannotDrive("the server has no Raft with the course's GetState and Start")
		return
	}
	a.services = []reflect.Value{reflect.ValueOf(a.peer)}
	for _, result := range results {
		for _, service := range probe.Flattened([]any{result.Interface()}) {
			a.services = append(a.services, reflect.ValueOf(service))
		}
	}
	close(a.made)
	w.workload.observe(a)
}

// Making learns the apply channel.
func (w *world) Making(things []any) {
	a := w.enter()
	defer mu.Unlock()
	for _, thing := range things {
		if v := reflect.ValueOf(thing); a != nil && v.Kind() == reflect.Chan {
			a.applyCh = v
			w.workload.making(a)
		}
	}
}

func (w *world) Made(made any) {
	if a := w.enter(); a != nil {
		a.setRaft(made)
	}
	mu.Unlock()
}

// kill ends a life. Kill is not called, because a crash runs no code.
func (w *world) kill(a *actor) {
	w.workload.observe(a)
	a.isDead, a.disk = true, copyDisk(a.disk)
	if w.isTraced() {
		probe.DeleteServer(w, w.inTrace(a.number))
	}
	w.abandonCalls()
}

// Writing is called before each write to a Persister.
func Writing() {
	if w := hunted; w != nil {
		a := w.enter()
		w.nap(a, pause, 0, "a write", "the Persister")
		w.crashAtWrite(a, 0, "just before")
		mu.Unlock()
	}
}

func (w *world) Wrote() {
	if a := w.enter(); a != nil && a.disk.IsValid() {
		a.writes++
		w.reach(persisted)
		state, data := readDisk(a.disk)
		if len(data) > 0 {
			w.reach(snapshotSaved)
		}
		if limit := a.group.maxRaftState; limit > 0 && len(state) > limit {
			w.activity.SnapshotWasDue = true
		}
		w.crashAtWrite(a, 1, "just after")
	}
	mu.Unlock()
}

func (w *world) crashAtWrite(a *actor, side int, when string) {
	if !a.isUp() || a.group == nil || a.group.isSpared || !w.may(crashAtWrite) || !w.has(persisted) {
		return
	}
	if d := w.decide(crashAtWrite, w.nextPosition(crashAtWrite, a.number, side), w.rates[crashAtWrite]); d != nil {
		at := w.placeOfCaller("Persister")
		w.tell(d, step{S: a.id(), At: at}, "%v crashes %s its write at %s, and is down.", a, when, at)
		w.takeDown(a, d)
		w.stopIfDead(a)
	}
}

// ask calls GetState in a goroutine of the server. If the server leads, then is called with mu held.
func (w *world) ask(a *actor, then func()) {
	// A server that is stuck must not collect goroutines.
	if !a.isUp() || a.asking > 3 {
		return
	}
	a.asking++
	a.spawn(func() {
		Woke()
		term, leads := a.raft.GetState()
		w.resume(a)
		if leads {
			w.leads(a, term)
		}
		if leads && then != nil && !a.isDead {
			then()
		}
		a.asking--
		mu.Unlock() // Not deferred: Start may panic, and does not hold it then.
	})
}

// dawdle lets the service be slow with the message for an index.
func (w *world) dawdle(a *actor, index int) {
	if !w.may(slowReader) {
		return
	}
	if d := w.decide(slowReader, w.nextPosition(slowReader, a.number, 0), w.rates[slowReader]); d != nil {
		length := ms + d.upTo(pick(&d.dice, 2*ms, 30*ms, 30*ms, 600*ms))
		w.tell(d, step{S: a.id(), Index: index, Ms: int(length / ms)}, "The service of %v is busy with index %d.", a, index)
		w.rest(length, nil)
		w.stopIfDead(a)
		w.tellEnd(d)
	}
}
