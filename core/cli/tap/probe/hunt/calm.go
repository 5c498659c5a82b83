//go:build go1.25

package hunt

// After the faults all servers are up and connected, and progress is owed.

import (
	"fmt"
	"time"
)

// The course allows 10 s for an agreement. The hunt accuses only after three times as long, and later for a long log.
func (w *world) patience() time.Duration {
	if w.IsHasty {
		return 5*time.Second*w.Written.Tempo + w.morePatience/3
	}
	return 30*time.Second*time.Duration(commandLimit+w.extra)/commandLimit + w.morePatience
}

// Retries without a sleep and without an effect would take a hundred runs' time to wait out. They prove no damage.
const stormLimit = 15000

func (w *world) calmDown() {
	if w.isCalm {
		return
	}
	w.lastSplit = w.decide(partition, w.positionAt(0, theHunt, objects-1), .25)
	w.isCalm = true
	w.tell(nil, step{Step: "calm"}, "All faults so far end.")
	if w.mend(); w.isSurvey() {
		w.endSurvey()
	} else {
		w.workload.close()
	}
}

// mend heals the network, and ends each wait that a fault has caused.
func (w *world) mend() {
	for _, g := range w.groups {
		w.heal(g)
	}
	w.relink()
	w.endSilences()
}

func (w *world) endSilences() {
	close(w.calmed)
	w.calmed = make(chan struct{})
}

// await looks every 50 ms until something is done. If patience ends first, a lock that is never free is the finding, or
// else the one that late returns.
func (w *world) await(done func() bool, then func(), late func() *finding) {
	began, requests := w.now(), w.requests
	var look func()
	look = func() {
		switch {
		// A goroutine may keep a lock for one peer for as long as that peer is cut off.
		case done() && (w.isSplit() || !w.hasOldWait()):
			then()
		case w.requests > requests+stormLimit*len(w.groups) && w.extra > 0:
			w.giveUp("its long log takes too many requests")
		case w.requests > requests+stormLimit*len(w.groups):
			w.breaks(found("storm", saysStorm, "count", w.requests-requests, "seconds", fmt.Sprintf("%.1f", (w.now()-began).Seconds())))
			w.end()
		case w.now() < began+w.patience():
			w.after(50*ms, look)
		case w.isSplit() && w.hasOldWait():
			problem := late()
			w.mend()
			w.after(w.patience()/2, func() {
				if !w.blameLock() {
					w.harm(problem)
				}
			})
		case !w.blameLock():
			w.harm(late())
		}
	}
	w.after(ms, look)
}
