//go:build go1.25

package hunt

// The judge of configurations. It sees each result of Query, whoever has called that.

import (
	"fmt"
	"slices"

	"kvraft-tap/probe"
)

type configs struct {
	known   map[int]probe.Config // by their numbers
	latest  probe.Config
	moving  []int        // the shards that the latest change gives to another group
	touched map[int]bool // those of all changes
}

func (w *sharded) queried(c probe.Config) {
	if first, isKnown := w.known[c.Number]; isKnown {
		if shard := moved(first, c); shard != nil {
			w.harm(w.ofConfig("bad-config", saysTwoMeanings, shard[0], c, "first", fmt.Sprint("G", first.Owners[shard[0]])))
		}
		return
	}
	if w.known[c.Number] = c; c.Number < w.latest.Number {
		return
	}
	w.aimAt(c)
	for _, shard := range moved(w.latest, c) {
		w.reach(shardMoved)
		for _, earlier := range w.known {
			if earlier.Number < c.Number && earlier.Owners[shard] == c.Owners[shard] {
				w.reach(shardReturned)
			}
		}
		if slices.ContainsFunc(w.clients, func(each *client) bool { return each.doing != nil && probe.ShardOf(each.doing.key) == shard }) {
			w.reach(calledInMove)
		}
	}
	w.latest = c
}

// aimAt sends the clients to the shards that a configuration moves.
func (c *configs) aimAt(next probe.Config) {
	shards := moved(c.latest, next)
	if shards == nil {
		return
	}
	if c.moving = shards; c.touched == nil {
		c.touched = map[int]bool{}
	}
	for _, shard := range shards {
		c.touched[shard] = true
	}
}

// moved returns the shards that two configurations give to different groups.
func moved(one, other probe.Config) (shards []int) {
	for shard := range min(len(one.Owners), len(other.Owners)) {
		if one.Owners[shard] != other.Owners[shard] {
			shards = append(shards, shard)
		}
	}
	return shards
}

// ofConfig returns a finding about a shard in a configuration.
func (w *sharded) ofConfig(kind string, says sentence, shard int, c probe.Config, facts ...any) *finding {
	f := found(kind, says, append(facts, "number", c.Number, "shard", shard, "group", fmt.Sprint("G", c.Owners[shard]))...)
	f.Shard = &shard
	return w.blameController(f)
}

func (w *sharded) blameController(f *finding) *finding {
	isBeneath := func(g *group) bool { return g.id == 0 && g.isSuspect }
	if f.Layer = "controller"; slices.ContainsFunc(w.groups, isBeneath) {
		f.Layer = "raft"
	}
	return f
}

// judgeBalance holds the result of one Join or Leave against the course's rules. The members are in the order of their ids.
func (w *sharded) judgeBalance(before, after probe.Config, members []int) {
	counts := map[int]int{}
	for shard, owner := range after.Owners {
		if counts[owner]++; !slices.Contains(members, owner) {
			w.harm(w.ofConfig("bad-config", saysNoMember, shard, after))
		}
	}
	for shard, owner := range after.Owners {
		for _, other := range members {
			if counts[owner] > counts[other]+1 {
				w.breaks(w.ofConfig("unbalanced", saysUnbalanced, shard, after, "count", counts[owner], "other", fmt.Sprint("G", other), "least", counts[other]))
			}
		}
	}
	for _, shard := range moved(before, after) {
		if from := before.Owners[shard]; after.Number == before.Number+1 && slices.Contains(members, from) && slices.Contains(before.Owners, after.Owners[shard]) {
			w.breaks(w.ofConfig("unbalanced", saysNeedlessMove, shard, after, "first", fmt.Sprint("G", from)))
		}
	}
}
