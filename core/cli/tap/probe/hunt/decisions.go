//go:build go1.25

package hunt

import (
	"time"

	"kvraft-tap/probe"
)

const ms, us = time.Millisecond, time.Microsecond

// Dice are a stream of random numbers.
type dice uint64

func (d *dice) next() uint64 {
	*d = dice(probe.Mix(uint64(*d)))
	return uint64(*d)
}

func (d *dice) below(n int) int { return int(d.next() >> 1 % uint64(n)) }

func (d *dice) chance(p float64) bool { return float64(d.next()>>11) < p*(1<<53) }

func (d *dice) upTo(limit time.Duration) time.Duration {
	return time.Duration(d.below(int(limit/us)+1)) * us
}

func pick[T any](d *dice, of ...T) T { return of[d.below(len(of))] }

// diceFor returns the dice of this run for one purpose.
func (w *world) diceFor(purpose ...int) dice {
	state := w.Seed
	for _, part := range purpose {
		state = probe.Mix(state) + uint64(part)
	}
	return dice(state)
}

// A position is a chance for a decision: a slot of time, a subject, an object, and a turn among such chances. Counting
// turns within a slot keeps the positions of later decisions when an earlier one is switched off.
type position int

const (
	slotLength = 50 * ms
	objects    = 64
	turns      = 64
	theHunt    = 15 // as a subject. Further groups have the numbers below it
)

// A numbering divides the subjects and the objects of a run. Stored runs depend on it.
type numbering struct {
	subjects    int
	firstClient int
	responseLeg int // a request has its receiver's number as its object, and a response that number plus this
}

// For one group of up to five servers, and for four groups of three.
var oneGroup, fourGroups = numbering{16, 5, 8}, numbering{subjectLimit, 20, 16}

const subjectLimit = 32

func (n numbering) positionAt(at time.Duration, subject, object int) position {
	return position(((int(at/slotLength)*n.subjects+subject)*objects + object%objects) * turns)
}

// nextPosition counts the turns for each series of chances apart.
func (w *world) nextPosition(series kind, subject, object int) position {
	return w.nextTurn(series, w.positionAt(w.now(), subject, object))
}

func (w *world) nextTurn(series kind, first position) position {
	key := int(first) + int(series)
	turn := min(w.turns[key], turns-1)
	w.turns[key] = turn + 1
	return first + position(turn)
}

func (p position) turn() int { return int(p) % turns }

// A decision is a fault, command or call that happens. Its dice choose the details.
type decision struct {
	dice
	number int
	kind   kind
}

// numberOf gives each later kind a range of its own, above the first kinds and below 2^53, where JavaScript is exact.
func numberOf(k kind, at position) int {
	if k < firstKinds {
		return int(at)*firstKinds + int(k)
	}
	return int(k)<<46 + int(at)
}

// may returns whether this run can still have decisions of a kind.
func (w *world) may(k kind) bool { return w.on.has(k) && !w.isCalm }

// decide returns nil unless the dice of a position choose the decision, and it is not switched off.
func (w *world) decide(k kind, at position, rate float64) *decision {
	if !w.may(k) || at.turn() == turns-1 {
		return nil
	}
	number := numberOf(k, at)
	if d := w.diceFor(number); d.chance(rate) && !w.isOff(number) {
		return &decision{d, number, k}
	}
	return nil
}
