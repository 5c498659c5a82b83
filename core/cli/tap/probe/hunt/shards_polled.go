//go:build go1.25

package hunt

// The sharding lab until 2024. The controller is a service on Raft, which the groups poll; they move the shards themselves.
// Nothing signals the end of a move, so a group that has left keeps running. The two challenges are never owed.

import (
	"reflect"
	"slices"
	"time"
)

type polled struct {
	*sharded
	timetable
	members []int // the ids of the groups that have joined, ascending
}

func newPolled(w *world, _ int) workload {
	// The course's tests restart no controller.
	p := &polled{sharded: newSharded(w, func() { w.addGroup(0, 3, "StartController").isSpared = true }, 100)}
	p.forClerk = func(a *actor) supplies { return supplies{lists: [][]*link{w.groups[0].endsOf(a)}} }
	return p
}

func (w *polled) open() {
	w.timetable = w.newTimetable(firstController)
	w.after(ms, func() {
		w.addController(firstController, "MakeController", func(k *controller) {
			first := w.stores[:1]
			if !w.isSurvey() && w.Written.LacksMoves {
				first = w.stores
			}
			if w.change(k, first...); w.latest.Number == 0 && !w.isSurvey() {
				w.giveUp("Query has returned no configuration after Join")
			} else if w.latest.Number > 0 && w.isSurvey() {
				w.surveyService(func() { w.let(k, w.surveyMoves) })
			} else if !w.isSurvey() {
				w.serve()
				w.planChange(k)
			}
		})
	})
}

func (w *polled) planChange(k *controller) {
	w.atNextChange(&w.timetable, func(d *decision) {
		k.job = w.job()
		w.let(k, func(*controller) {
			w.change(k, w.tellChange(k, d, w.isMember))
			w.planChange(k)
		})
	})
}

func (w *polled) isMember(g *group) bool { return slices.Contains(w.members, g.id) }

// change lets groups join, or one leave.
func (w *polled) change(k *controller, groups ...*group) {
	before := w.latest
	if id := groups[0].id; w.isMember(groups[0]) {
		w.direct(k, "Leave", []int{id})
		w.members = slices.DeleteFunc(w.members, func(each int) bool { return each == id })
	} else {
		w.direct(k, "Join", naming(reflect.TypeFor[map[int][]string](), groups...).Interface())
		for _, g := range groups {
			w.members = append(w.members, g.id)
		}
		slices.Sort(w.members)
	}
	if after, _ := w.query(k, -1); after.Number > 0 {
		w.judgeBalance(before, after, w.members)
		w.stopIfDead(k.actor)
	}
}

// surveyMoves waits for a request from one group to another.
func (w *polled) surveyMoves(k *controller) {
	before := w.latest
	if w.change(k, w.stores[1]); moved(before, w.latest) == nil {
		w.end() // No move is owed, and the hunt will find the controller's mistake.
	}
	w.after(10*time.Second, func() {
		w.seen.LacksMoves = true
		w.end()
	})
}

func (w *polled) sending(x *exchange) {
	if w.isSurvey() && !x.from.isClient && !x.isOfRaft() && !w.groups[0].has(x.to) && len(w.members) > 1 {
		w.end()
	}
}

// close allows for groups that still have to go through all configurations.
func (w *polled) close() {
	w.morePatience = time.Duration(w.latest.Number) * 3 * time.Second
	w.awaitControllers(w.checkShards)
}
