//go:build go1.25

package hunt

// The calls that the tap adds to a lab only for the hunt. In a test they do nothing.

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"kvraft-tap/probe"
)

// The share of the places in the source at which one run pauses. To pause often at a few finds the races at those.
const pausingShare = .35

// nap lets the goroutine pause at a place, if a decision says so. The site is a number for the place that stays the same
// when lines move.
func (w *world) nap(a *actor, k kind, site int, before, at string) {
	if a == nil || !w.may(k) {
		return
	}
	if d := w.diceFor(int(k), site); !d.chance(pausingShare) {
		return
	}
	d := w.decide(k, w.nextPosition(k, a.number, site), w.rates[k])
	if d == nil {
		return
	}
	length := w.plan.nap
	if k == stall && d.chance(.2) {
		length = 3000 * ms // Long enough for a timeout on the other side of the channel.
	} else if length > 30*ms && d.chance(.8) {
		length = 30 * ms
	}
	length = 100*us + d.upTo(length)
	w.tell(d, step{S: a.id(), Client: a.client(), Controller: a.asController, At: at, Ms: int(length / ms)}, "A goroutine of %v pauses before %s at %s.", a, before, at)
	w.rest(length, nil)
	w.stopIfDead(a)
	w.tellEnd(d)
}

// Locking is called before a statement that takes a lock.
func Locking(site int, at string) {
	if w := hunted; w != nil {
		a := w.enter()
		if w.nap(a, pause, site, "the lock", at); a != nil {
			a.locking = at
		}
		mu.Unlock()
	}
}

// Sending is called before a statement that sends on a channel, and Sent after it.
func Sending(site int, at string) {
	if w := hunted; w != nil {
		a := w.enter()
		if w.nap(a, stall, site, "the send", at); a != nil {
			a.sending[at]++
		}
		mu.Unlock()
	}
}

func Sent(at string) {
	if w := hunted; w != nil {
		if a := w.enter(); a != nil {
			a.sending[at]--
		}
		mu.Unlock()
	}
}

// Woke is called after a wait on channels. Without it, a crashed server could complain that its other goroutines have stopped.
func Woke() {
	if w := hunted; w != nil {
		w.Woke()
	}
}

// AfterFunc replaces time.AfterFunc, whose goroutine would belong to nobody.
func AfterFunc(d time.Duration, do func()) *time.Timer {
	w := hunted
	if team := probe.PresentTeam(); w == nil && team != nil {
		return time.AfterFunc(d, func() {
			team.Join() // The test may be taken over.
			Woke()
			do()
		})
	} else if w == nil {
		return time.AfterFunc(d, do)
	}
	a := w.enter()
	mu.Unlock()
	return time.AfterFunc(d, func() {
		if a != nil {
			a.team.Join()
		}
		Woke()
		do()
	})
}

// Exit is called with the argument of os.Exit.
func Exit(code int) int {
	if w := hunted; w != nil {
		probe.StopTester()
		w.Exits(fmt.Sprintf("os.Exit(%d)", code))
	}
	return code
}

// IsOn returns whether the hunt runs, and not a test.
func IsOn() bool { return hunted != nil }

// CallByName replaces the method by which a Clerk calls a server since 2025.
func CallByName(name, method string, args, reply any) bool {
	a := cmp.Or(hunted.enter(), hunted.guest)
	hunted.activity.Service = hunted.activity.Service || a == nil || a.asController == 0
	s := slices.Index(hunted.addresses, name)
	mu.Unlock()
	return a != nil && s >= 0 && s < len(a.ends) && a.ends[s].clientEnd.Interface().(interface{ Call(string, any, any) bool }).Call(method, args, reply)
}
