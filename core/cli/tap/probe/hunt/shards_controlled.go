//go:build go1.25

package hunt

// The sharding lab since 2025. A controller moves the shards itself, and keeps the configurations in kvsrv or kvraft.

import (
	"reflect"
	"slices"
	"time"

	"kvraft-tap/probe"
)

type controlled struct {
	*sharded
	posts     [2]post
	proposals []proposal
	asked     map[*group]bool // the groups that controllers have sent a request
}

// A post is held by one controller after the other.
type post struct {
	timetable
	holder *controller // nil if the next change needs a new one
}

// A proposal is a configuration that ChangeConfigTo was given.
type proposal struct {
	probe.Config
	object reflect.Value
}

func newControlled(w *world, _ int) workload {
	c := &controlled{sharded: newSharded(w, w.addConfigStore, 1), asked: map[*group]bool{}}
	c.forClerk = func(a *actor) supplies {
		return supplies{values: []reflect.Value{w.construct(a, "MakeShardCtrler", supplies{})}}
	}
	return c
}

// addConfigStore knows kvraft by its last parameter, maxraftstate.
func (w *world) addConfigStore() {
	if start := lab.offered["StartKVServer"].Type(); start.In(start.NumIn()-1).Kind() == reflect.Int {
		w.addGroup(0, 3, "StartKVServer").isSpared = true
	} else {
		w.addLoneServer()
	}
}

func (w *controlled) open() {
	w.after(ms, func() {
		w.addController(firstController, "MakeShardCtrler", func(k *controller) {
			first := w.changed(k, w.construct(k.actor, "MakeShardConfig", supplies{}), w.stores[0], true)
			w.direct(k, "InitConfig", first.object.Interface())
			if w.query(k); w.latest.Number == 0 && !w.isSurvey() {
				w.giveUp("Query has returned no configuration after InitConfig")
			} else if w.latest.Number > 0 && w.isSurvey() {
				w.surveyService(w.surveyMoves)
			} else if !w.isSurvey() {
				w.after(0, w.beginChanges)
			}
		})
	})
}

func (w *controlled) beginChanges() {
	w.serve()
	for i := range w.posts {
		w.posts[i].timetable = w.newTimetable(firstController + i)
	}
	w.planChange(&w.posts[0])
	if d := w.diceFor(theHunt, int(configChange), 2); !w.Written.LacksCompetition && d.chance(.5) {
		w.planChange(&w.posts[1])
	}
}

// changed returns a copy of a configuration in which a group has joined or left. The methods are the course's own.
func (w *controlled) changed(k *controller, present reflect.Value, g *group, joins bool) proposal {
	method := func(of reflect.Value, name string) reflect.Value {
		found := of.MethodByName(name)
		if !found.IsValid() {
			w.cannotDrive("ShardConfig does not have the course's " + name)
			w.stopIfDead(k.actor)
		}
		return found
	}
	next := w.callLab(k.actor, method(present, "Copy"), supplies{})[0]
	change := method(next, map[bool]string{true: "JoinBalance", false: "LeaveBalance"}[joins])
	w.callLab(k.actor, change, supplies{values: []reflect.Value{naming(change.Type().In(0), g)}})
	return proposal{probe.ReadConfig(next.Interface()), next}
}

// naming returns the argument of a Join, which is a map, or of a Leave, which is a list.
func naming(t reflect.Type, groups ...*group) reflect.Value {
	if t.Kind() == reflect.Slice {
		return reflect.Append(reflect.Zero(t), reflect.ValueOf(groups[0].id).Convert(t.Elem()))
	}
	named := reflect.MakeMap(t)
	for _, g := range groups {
		named.SetMapIndex(reflect.ValueOf(g.id).Convert(t.Key()), reflect.ValueOf(g.addresses()))
	}
	return named
}

// succeed begins a new controller as the course's tests do.
func (w *controlled) succeed(subject int, script func(*controller)) *controller {
	return w.addController(subject, "MakeShardCtrler", func(k *controller) {
		w.direct(k, "InitController")
		script(k)
	})
}

// planChange lets the holder of a post make its next change.
func (w *controlled) planChange(p *post) {
	w.atNextChange(&p.timetable, func(d *decision) {
		script := func(k *controller) {
			hasEffect := w.change(k, d)
			if p.holder != k {
				return // It was cut off, and has a successor.
			}
			if !hasEffect || k.isContested {
				w.retire(k)
				p.holder = nil
			}
			w.planChange(p)
		}
		if p.holder == nil {
			p.holder = w.succeed(p.subject, script)
			w.tell(d, step{Controller: p.holder.asController, Does: "start"}, "A new controller, %v, starts.", p.holder)
		} else {
			w.let(p.holder, script)
		}
		p.holder.job = p.job()
	})
}

// retire ends a controller between two calls. In the first edition of 2025 it has to return a lease.
func (w *controlled) retire(k *controller) {
	if bind(k.object.Interface(), "ExitController", nil) != nil {
		w.direct(k, "ExitController")
	}
	k.isDead = true
}

// pending returns the last proposal, unless Query has shown its number.
func (w *controlled) pending() *proposal {
	if last := len(w.proposals) - 1; last >= 0 && w.proposals[last].Number > w.latest.Number {
		return &w.proposals[last]
	}
	return nil
}

// change returns whether the controller has reached the next configuration. ChangeConfigTo may return without that.
func (w *controlled) change(k *controller, d *decision) bool {
	present, object := w.query(k)
	if present.Number == 0 || w.isCalm {
		return present.Number > 0
	}
	// Only a controller that can compete is given a second meaning for one number.
	if again := w.pending(); again != nil && w.Written.LacksCompetition {
		w.tell(d, step{Controller: k.asController, Does: "repeat"}, "%v asks for the last change again.", k)
		return w.propose(k, *again)
	}
	isMember := func(g *group) bool { return slices.Contains(present.Owners, g.id) }
	g := w.tellChange(k, d, isMember)
	if g == nil {
		return true
	}
	next := w.changed(k, object, g, !isMember(g))
	hasEffect := w.propose(k, next)
	if hasEffect && isMember(g) {
		w.maySwitchOff(k, g, d)
	}
	return hasEffect
}

func (w *controlled) propose(k *controller, next proposal) bool {
	w.proposals = append(w.proposals, next)
	w.aimAt(next.Config)
	w.direct(k, "ChangeConfigTo", w.callLab(k.actor, next.object.MethodByName("Copy"), supplies{})[0].Interface())
	after, _ := w.query(k)
	return after.Number >= next.Number
}

// maySwitchOff shuts down a group that has left, as the course's tests do, if nobody can still want it.
func (w *controlled) maySwitchOff(k *controller, g *group, after *decision) {
	isWanted := slices.Contains(w.latest.Owners, g.id) ||
		slices.ContainsFunc(w.proposals, func(p proposal) bool { return p.Number >= w.latest.Number && slices.Contains(p.Owners, g.id) }) ||
		slices.ContainsFunc(w.controllers, func(other *controller) bool { return other != k && other.isBusy && !other.isDead })
	if d := w.decide(switchOff, position(after.number-numberOf(configChange, 0)), .2); d != nil && !isWanted {
		w.tell(d, step{Group: &g.id}, "%v has left, and is switched off.", g)
		g.isOff = true
		w.killAll(g)
	}
}

// sending may crash a controller or cut it off in the middle of its work. A successor then takes its post.
func (w *controlled) sending(x *exchange) {
	if x.from.asController == 0 {
		return
	}
	k := w.controllers[x.from.asController-1]
	if k.requests++; w.isSurvey() {
		w.surveyRequest(x)
		return
	}
	p := &w.posts[k.number-firstController]
	if p.holder != k || k.doing == "Query" || w.Written.LacksRecovery {
		return
	}
	d := w.decide(crash, x.position, w.mishaps/10)
	if d != nil {
		w.tell(d, step{Controller: k.asController}, "%v crashes.", k)
		k.isDead = true
	} else if d = w.decide(oneWayCut, x.position, w.mishaps/10); d != nil && !w.Written.LacksCompetition {
		w.tell(d, step{Controller: k.asController}, "%v is cut off from all servers.", k)
		k.isCutOff = true
		w.untilCalm(d, 200*ms+d.upTo(3000*ms)*w.tempo(), func() { k.isCutOff = false })
	} else {
		return
	}
	p.holder = nil
	w.after(d.upTo(300*ms), func() {
		if w.reach(controllerReplaced); !w.isCalm {
			p.holder = w.succeed(p.subject, func(successor *controller) {
				if w.query(successor); p.holder == successor {
					w.planChange(p)
				}
			})
			p.holder.job = k.job + 1
		}
	})
	w.stopIfDead(k.actor)
}

// close lets the controllers end their work, and the groups elect leaders. Then a new controller finishes what is left.
func (w *controlled) close() {
	until := w.now() + 3*time.Second*w.tempo()
	isBusy := func(k *controller) bool { return k.isBusy && !k.isDead }
	w.after(time.Second*w.tempo(), func() {
		w.awaitControllers(func() {
			w.await(func() bool { return w.now() > until || !slices.ContainsFunc(w.controllers, isBusy) }, func() { w.recover(3) }, func() *finding { return nil })
		})
	})
}

// recover tries more than once, because a controller may give up on a slow group.
func (w *controlled) recover(tries int) {
	for _, k := range w.controllers {
		if k.isBusy && !k.isDead && w.Written.LacksRecovery {
			w.end() // Nothing more is owed.
			return
		}
		k.isDead = true
	}
	last := w.succeed(firstController, func(k *controller) {
		if w.query(k); w.pending() != nil && w.Written.LacksRecovery {
			w.propose(k, *w.pending())
		}
	})
	last.isLast = true
	w.awaitControllers(func() {
		if w.pending() != nil && tries > 1 {
			w.recover(tries - 1)
		} else {
			w.checkShards()
		}
	})
}
