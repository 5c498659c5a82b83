//go:build go1.25

package hunt

// Long logs and large snapshots, for the code that sends them in parts. They take time, so few runs have them.

import (
	"sync"
	"time"
)

const (
	// One seed of this many may have them.
	bulkyShare = 7
	// A host does not say which kinds a stored run knows, so its seeds have them only from here on. As in hunt/faults.rs.
	firstBulkySeed = bulkyShare << 48
	burstLength    = 110
	paddingLimit   = 40000
)

type bulk struct {
	burst   *decision // nil unless a leader is still to get burstLength commands at once
	burstAt time.Duration
	extra   int // the commands of the burst, once it has begun
	padding int // the bytes that each snapshot has beside its index
}

func (w *world) planBulk() {
	if w.Seed%bulkyShare != bulkyShare-1 || w.Kinds == firstKinds || !w.may(command) {
		return
	}
	w.on |= setOf(longLog, largeSnapshots)
	if w.burst = w.decide(longLog, 0, .05); w.burst != nil {
		w.burstAt = w.burst.upTo(w.length / 2)
	}
	if d := w.decide(largeSnapshots, 0, 1); d != nil && w.may(snapshot) && lab.HasSnapshots {
		w.padding = pick(&d.dice, 1500, 1500, 10000, 10000, paddingLimit)
		w.tell(d, step{Bytes: w.padding}, "Each snapshot has more than %d bytes.", w.padding)
	}
}

// giveBurst gives a leader the commands of a long log, if they are due.
func (w *world) giveBurst(a *actor) {
	if w.burst == nil || w.now() < w.burstAt || w.isCalm || w.live != nil {
		return
	}
	w.tell(w.burst, step{S: a.id(), Count: burstLength}, "%v is given %d commands.", a, burstLength)
	w.burst, w.extra = nil, burstLength
	for i := 0; i < burstLength && !w.isCalm && w.live == nil; i++ {
		w.give(a)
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
