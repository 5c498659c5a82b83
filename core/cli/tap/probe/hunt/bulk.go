//go:build go1.25

package hunt

// Long logs and large snapshots, for the code that sends them in parts. They take time, so few runs have them.

import (
	"fmt"
	"sync"
	"time"
)

const (
	// One seed of this many may have them.
	bulkyShare = 7
	// A host does not say which kinds a stored run knows, so its seeds have them only from here on, and with clients
	// from twice that. As in hunt/faults.rs.
	firstBulkySeed = bulkyShare << 48
	burstLength    = 110
	paddingLimit   = 40000
)

type bulk struct {
	burst     *decision // nil unless a leader is still to get burstLength commands at once, or a client to make as many calls
	burstAt   time.Duration
	extra     int       // the commands of the burst, once it has begun
	callsLeft int       // of the burst of a client
	padding   int       // the bytes that each snapshot has beside its index
	value     *decision // nil unless a client is still to write a long value
}

// planBulk allows a run the two kinds, if it may have them, and decides on the first.
func (w *world) planBulk(long, large kind) bool {
	if w.Seed%bulkyShare != bulkyShare-1 || w.Kinds > 0 && w.Kinds <= int(long) || !w.may(command) {
		return false
	}
	w.on |= setOf(long, large)
	if w.burst = w.decide(long, 0, .05); w.burst != nil {
		w.burstAt = w.burst.upTo(w.length / 2)
	}
	return true
}

func (w *raftAlone) planLargeSnapshots() {
	if d := w.decide(largeSnapshots, 0, 1); d != nil && w.may(snapshot) && lab.HasSnapshots {
		w.padding = pick(&d.dice, 1500, 1500, 10000, 10000, paddingLimit)
		w.tell(d, step{Bytes: w.padding}, "Each snapshot has more than %d bytes.", w.padding)
	}
}

// giveBurst gives a leader the commands of a long log, if they are due.
func (w *raftAlone) giveBurst(a *actor) {
	if w.burst == nil || w.now() < w.burstAt || w.isCalm || w.live != nil {
		return
	}
	w.tell(w.burst, step{S: a.id(), Count: burstLength}, "%v is given %d commands.", a, burstLength)
	w.burst, w.extra = nil, burstLength
	for i := 0; i < burstLength && !w.isCalm && w.live == nil; i++ {
		w.give(a)
	}
}

// callInBulk makes the calls that are due. The long value has a key of its own, so it stays in all snapshots until it is read back.
func (w *store) callInBulk(c *client) {
	if d := w.value; d != nil && !w.isCalm && w.live == nil {
		w.value, w.padding = nil, pick(&d.dice, 1500, 1500, 10000)
		w.tell(d, step{Client: c.client(), Bytes: w.padding}, "%v writes a value of more than %d bytes.", c, w.padding)
		w.call(c, nil, "Put", "long", fmt.Sprintf("%x", noise()[:w.padding/2]))
	}
	if d := w.burst; d != nil && w.now() >= w.burstAt && !w.isCalm && w.live == nil {
		w.burst, w.extra = nil, burstLength
		w.tell(d, step{Client: c.client(), Count: burstLength}, "%v makes up to %d calls in a row.", c, burstLength)
		for w.callsLeft = burstLength; w.callsLeft > 0 && !w.isCalm; w.callsLeft-- {
			w.call(c, nil, "Put", c.ownKey(), "")
		}
	}
}

// endFaults lets them go on for a while if that client is not done, because its calls come one at a time.
func (w *world) endFaults() {
	if w.callsLeft > 0 && w.now() < w.length+10*time.Second {
		w.after(100*ms, w.endFaults)
	} else {
		w.calmDown()
	}
}

var noise = sync.OnceValue(func() string {
	text, d := make([]byte, 2*paddingLimit), dice(0)
	for i := range text {
		text[i] = byte(d.next())
	}
	return string(text)
})

// paddingOf differs from index to index, so that parts of two snapshots make no third.
func (b bulk) paddingOf(index int) string {
	if b.padding == 0 {
		return ""
	}
	return noise()[uint(index)%paddingLimit:][:b.padding]
}
