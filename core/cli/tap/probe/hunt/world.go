//go:build go1.25

package hunt

import (
	"cmp"
	"errors"
	"fmt"
	"sync"
	"time"

	"kvraft-tap/probe"
)

// mu guards the world. No code of the lab runs while it is held.
var mu sync.Mutex

// The present run; nil in a test.
var hunted *world

// A world is one run.
type world struct {
	order
	numbering
	plan
	bulk
	report
	network
	takenTest
	workload     workload
	addresses    []string // of the servers
	groups       []*group
	clients      []*client
	strayDraws   uint64
	sparedUntil  time.Duration // no moment is answered by a fault before this
	isOff        func(number int) bool
	turns        map[int]int
	began        time.Time
	servers      []*actor // the latest life of each
	actors       map[*probe.Team]*actor
	waits        map[*wait]bool
	spinning     map[string]bool
	output       output
	morePatience time.Duration // for work that may be left from the faults
	isCalm       bool
	lastSplit    *decision     // for a partition after the faults, if the workload wants one
	calmed       chan struct{} // closed when the faults end, and again when a last partition does
	over         chan struct{} // closed when the run ends
	isOver       bool
	live         *live // nil while the hunt makes the faults
	// nil unless the run can still be taken over. The channel is closed then.
	takenOver     chan struct{}
	takeOverTimer *time.Timer
}

func emptyWorld(o order) *world {
	return &world{
		order: o, numbering: oneGroup, turns: map[int]int{}, began: time.Now(), actors: map[*probe.Team]*actor{}, waits: map[*wait]bool{},
		spinning: map[string]bool{}, calmed: make(chan struct{}), over: make(chan struct{}),
		servers: make([]*actor, 0, serverLimit),
	}
}

func newWorld(o order) *world {
	w := emptyWorld(o)
	hunted = w
	probe.BeginHunt(w, o.Seed, o.Detail)
	return w
}

func (w *world) now() time.Duration { return time.Since(w.began) }

func (w *world) isSurvey() bool { return w.Written == nil }

// tempo is 1 in a survey.
func (w *world) tempo() time.Duration {
	if w.isSurvey() {
		return 1
	}
	return w.Written.Tempo
}

// after calls a function with mu held, unless the run is over or live by then.
func (w *world) after(d time.Duration, do func()) {
	time.AfterFunc(d, func() {
		mu.Lock()
		defer mu.Unlock()
		if !w.isOver && w.live == nil {
			do()
		}
	})
}

func (w *world) run() {
	mu.Lock()
	if w.opening.servers > 0 {
		go w.beginLive()
	} else if err := w.begin(); err != nil && w.opening.isLive {
		refuseToBegin("no-such-run")
	} else if err != nil {
		w.giveUp(err.Error())
	}
	mu.Unlock()
	w.finish()
}

// finish waits for the end of the run, and writes it.
func (w *world) finish() {
	<-w.over
	mu.Lock()
	defer mu.Unlock()
	w.writeResult()
}

func (w *world) begin() error {
	allowed, err := parseFaults(w.Faults)
	if err == nil {
		w.isOff, err = probe.ParseOff(w.Off)
	}
	if err != nil {
		return err
	}
	if allowed &^= lab.lacks; w.Kinds > 0 {
		allowed &= 1<<w.Kinds - 1
	}
	if w.UntilMs < 0 && allowed == 0 {
		return fmt.Errorf("found %q, which leaves no fault", w.Faults)
	} else if w.UntilMs < 0 {
		w.end() // The tap asks only for the lists.
		return nil
	}
	if !w.isSurvey() && !w.opening.isLive && w.Written.LacksElections {
		return errors.New("no server sends a request, so elections seem not written yet")
	} else if !w.isSurvey() && !w.opening.isLive && w.Written.LacksService {
		return errors.New("no Clerk sends a request, so the service seems not written yet")
	}
	if w.plan = surveyPlan(); !w.isSurvey() {
		w.plan = makePlan(w.diceFor(), allowed.inRun(w.Number), w.Number >= 0, *w.Written)
	}
	w.on &^= lab.lacks
	five := w.decide(fiveServers, 0, w.rates[fiveServers])
	size := 3
	if five != nil {
		size = 5
	}
	w.workload = lab.begin(w, size)
	for s := range w.servers {
		w.after(time.Duration(s)*13*us, func() { w.start(s) })
	}
	w.after(11*us, func() {
		if five != nil {
			w.tell(five, step{}, "The cluster has five servers.")
		}
		w.workload.open()
		for _, g := range w.groups {
			w.disturb(g, w.diceFor(g.subject, int(partition)))
		}
	})
	w.after(w.length, w.endFaults)
	// Each timer changes the order of maps, on which controllers may depend. Stored runs of other labs lack this one.
	if w.UntilMs > 0 || w.numbering == fourGroups {
		w.after(cmp.Or(time.Duration(w.UntilMs)*ms, never), func() { w.giveUp("its time is over") })
	}
	if w.isHosted {
		w.takenOver, w.takeOverTimer = make(chan struct{}), w.opening.setTakeOver(w.takeOver)
	}
	return nil
}

// end stops all servers and clients, each goroutine at its next hook.
func (w *world) end() {
	if w.isOver {
		return
	}
	if w.opening.isLive && w.damage == nil && w.givenUp == "" {
		if w.takeOverTimer.Stop() {
			w.takeOverTimer.Reset(endOfInstant - w.now()%us) // The servers still live, so the person gets them.
		}
		return
	}
	w.isOver = true
	for _, a := range w.actors {
		a.isDead = true
	}
	probe.StopTracing()
	close(w.over)
}
