//go:build go1.25

package hunt

// The sharding lab in all editions: three groups, a controller in group 0, and clients that call for the shards that move.
// It uses only the course's outer interface, and judges answers, not which group has given them.

import (
	"fmt"
	"slices"
	"time"

	"kvraft-tap/probe"
)

// The jobs of clients and controllers are later slots than any that has faults.
const firstJob = 2000

type sharded struct {
	*store
	configs
	stores      []*group // the groups that hold shards
	controllers []*controller
	mishaps     float64 // the rate at which whole groups restart, and a tenth of it that at which a controller's request is its last
}

// newSharded adds the groups with shards after that of the controller.
func newSharded(w *world, addController func(), firstID int) *sharded {
	w.numbering = fourGroups
	s := &sharded{store: newStore(w), configs: configs{known: map[int]probe.Config{}}}
	addController()
	for id := firstID; id < firstID+3; id++ {
		g := w.addGroup(id, 3, lab.start)
		g.maxRaftState, s.stores = s.maxRaftState, append(s.stores, g)
	}
	s.forgivesMaybe, s.unserved = true, s.unservedShard
	if w.isSurvey() {
		w.length = 30 * time.Second
		return s
	}
	// Shards move only while the groups have leaders, and Raft has a hunt of its own.
	d := w.diceFor(theHunt, int(configChange))
	w.length, w.pace, w.spared = pick(&d, 4000*ms, 6000*ms, 9000*ms)*w.tempo(), 2*w.pace, pick(&d, .9, 1, 1)
	share := pick(&d, .03, .1, .3)
	for _, k := range []kind{partition, oneWayCut, crash, crashAtWrite, pause, stall, slowReader} {
		w.rates[k] *= share
	}
	for at := range w.aim {
		w.aim[at] *= share / 3
	}
	for _, k := range []kind{loss, lateResponse, lateRequest, duplicate} {
		w.rates[k] *= .5
	}
	s.mishaps = pick(&d, .1, .3)
	w.on |= setOf(configChange, switchOff)
	return s
}

func (w *sharded) advanced() {}

// serve starts the clients, once there is a first configuration.
func (w *sharded) serve() {
	w.addClients(w.work, 1, 2, 3, 3)
	for _, g := range w.stores {
		w.restartAtTimes(g, w.diceFor(g.subject, int(crash)))
	}
}

// work makes the calls of a client while there are faults. Each key has one writer.
func (w *sharded) work(c *client) {
	times, at := w.diceFor(c.number, int(clerkCall)), time.Duration(0)
	for i := 0; i < callLimit && !w.isCalm; i++ {
		at += times.upTo(2 * w.length / callLimit)
		w.rest(max(0, at-w.now()), nil)
		w.stopIfDead(c.actor)
		d := w.decide(clerkCall, w.positionAt(0, c.number, i), 1)
		if d == nil {
			continue
		}
		c.job = firstJob + i
		shard := d.below(len(w.latest.Owners))
		if recent := d.below(3); d.chance(.7) && len(w.moving) > 0 {
			shard = w.moving[recent%len(w.moving)]
		}
		w.callAndLook(c, d, pick(&d.dice, "Append", "Append", "Append", "Get"), keyIn(shard, c))
	}
}

// keyIn returns the key that a client has in a shard. Until 2024, only the first letter chooses the shard.
func keyIn(shard int, c *client) (key string) {
	for i := range 26 * 10 {
		if key = fmt.Sprintf("%c-%d", 'a'+i%26, c.client()+i/26*10); probe.ShardOf(key) == shard {
			break
		}
	}
	return key
}

// restartAtTimes gives a chance for all servers of a group to crash at once, again and again.
func (w *sharded) restartAtTimes(g *group, times dice) {
	w.after(ms+times.upTo(w.length/2), func() {
		if w.isCalm || g.isOff {
			return
		}
		w.restartAtTimes(g, times)
		d := w.decide(crash, w.nextPosition(crash, g.subject, objects-2), w.mishaps)
		if d == nil || !w.hasPersistence() {
			return
		}
		w.tell(d, step{Group: &g.id}, "All servers of %v crash, and are down.", g)
		w.killAll(g)
		w.untilCalm(d, ms+d.upTo(w.outage), func() {
			w.reach(groupRestarted)
			for i := range g.members {
				w.after(time.Duration(i)*13*us, func() { w.start(g.first + i) })
			}
		})
	})
}

func (w *sharded) killAll(g *group) {
	for _, a := range g.members {
		if !a.isDead {
			w.kill(a)
		}
	}
}

// checkShards writes to each shard that was to move, because a frozen one may still serve Gets. Then the open calls must
// return, and all keys are read.
func (w *sharded) checkShards() {
	isDone := false
	writer := w.join(func(c *client) {
		for shard := range w.latest.Owners {
			if w.touched[shard] {
				w.call(c, nil, "Append", keyIn(shard, c), "")
			}
		}
		w.fillIndexes(c)
		isDone = true
	})
	w.awaitCalls(writer, func() bool { return isDone }, func() {
		w.await(func() bool { return w.waiting() == nil }, w.readBack, func() *finding {
			if o := w.waiting(); o != nil {
				return w.blameForDelayOf(found("never-returns", saysNeverReturns, "call", o, "client", o.client))
			}
			return nil
		})
	})
}

// fillIndexes writes to the groups in which a request waits. The course lets a server find out that it has lost a request
// by another one at the same index.
func (w *sharded) fillIndexes(c *client) {
	for _, g := range w.stores {
		shard, fill := slices.Index(w.latest.Owners, g.id), g.started+2
		isAsked := func() bool {
			return slices.ContainsFunc(w.handling, func(x *exchange) bool { return x.from.client() != 0 && g.has(x.to) })
		}
		for served := 0; shard >= 0 && isAsked() && (g.highest <= fill || served < 3) && served < 200; served++ {
			w.callAndLook(c, nil, "Append", keyIn(shard, c))
		}
	}
}

// waiting returns an open call that is owed a result. One that waits in a group without shards is not, because no other
// request can come there.
func (w *sharded) waiting() *operation {
	for _, c := range w.clients {
		isBeyondHelp := func(x *exchange) bool {
			return x.from == c.actor && x.by.group.id != 0 && !slices.Contains(w.latest.Owners, x.by.group.id)
		}
		if c.doing != nil && !slices.ContainsFunc(w.handling, isBeyondHelp) {
			return c.doing
		}
	}
	return nil
}

func (w *sharded) unservedShard(o *operation) *finding {
	shard := probe.ShardOf(o.key) % len(w.latest.Owners)
	return w.blameForDelayOf(found("shard-stuck", saysShardStuck, "call", o, "shard", shard, "number", w.latest.Number, "group", fmt.Sprint("G", w.latest.Owners[shard])))
}

// blameForDelayOf leaves the layer open if a Raft has a command that it has not applied for long.
func (w *sharded) blameForDelayOf(f *finding) *finding {
	isStuck := func(g *group) bool {
		return !g.isOff && g.startedInCalm > g.highest && g.advancedAt < w.now()-2*time.Second
	}
	if w.blame(f); f.Layer == "service" && slices.ContainsFunc(w.groups, isStuck) {
		f.Layer = ""
	}
	return f
}
