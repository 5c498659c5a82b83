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
		return 5 * time.Second * w.Written.Tempo
	}
	return 30 * time.Second * time.Duration(commandLimit+w.extra) / commandLimit
}

// Retries without a sleep and without an effect would take a hundred runs' time to wait out. They prove no damage.
const stormLimit = 15000

func (w *world) calmDown() {
	if w.isCalm {
		return
	}
	last := w.decide(partition, positionAt(0, theHunt, objects-1), .25)
	w.isCalm = true
	w.tell(nil, step{Step: "calm"}, "All faults so far end.")
	switch w.mend(); {
	case w.isSurvey():
		w.endSurvey()
	case w.store != nil:
		w.closeStore()
	case !w.Written.Commands:
		w.awaitLeader()
	case last != nil:
		// A majority owes progress without the others.
		w.split(last, w.victim(last))
		w.awaitAgreement(func() {
			w.mend()
			w.awaitAgreement(w.end)
		})
	default:
		w.awaitAgreement(w.end)
	}
}

// mend heals the network, and ends each wait that a fault has caused.
func (w *world) mend() {
	w.heal()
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
		case done() && (w.splitBy != nil || !w.hasOldWait()):
			then()
		case w.requests > requests+stormLimit && w.extra > 0:
			w.giveUp("its long log takes too many requests")
		case w.requests > requests+stormLimit:
			w.breaks(found("storm", saysStorm, "count", w.requests-requests, "seconds", fmt.Sprintf("%.1f", (w.now()-began).Seconds())))
			w.end()
		case w.now() < began+w.patience():
			w.after(50*ms, look)
		case w.splitBy != nil && w.hasOldWait():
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

func (w *world) noLeader() *finding {
	return found("no-leader", saysNoElection)
}

func (w *world) awaitLeader() {
	calm := w.now()
	w.await(func() bool {
		for _, a := range w.servers {
			w.ask(a, nil)
		}
		return w.ledAt > calm+500*ms // An outdated leader has heard of the later term by then.
	}, w.end, w.noLeader)
}

// awaitAgreement gives new commands until all connected services have one of them. A leader may not commit older entries before it
// has one of its own, so the commands go on.
func (w *world) awaitAgreement(then func()) {
	var next time.Duration
	w.firstCalm, w.goal = w.given+1, 0
	either := func(healed, partitioned sentence) sentence {
		if w.splitBy != nil {
			return partitioned
		}
		return healed
	}
	behind := func() *actor {
		for _, a := range w.servers {
			if !w.side[a.number] && (a.isDead || a.applied < w.goal) {
				return a
			}
		}
		return nil
	}
	w.await(func() bool {
		if w.goal > 0 && behind() == nil {
			return true
		}
		for s := 0; s < len(w.servers) && w.now() >= next; s++ {
			if a := w.servers[s]; !w.side[s] {
				w.ask(a, func() { next = w.now() + time.Second; w.give(a) })
			}
		}
		return false
	}, then, func() *finding {
		switch a := behind(); {
		case w.goal == 0 && w.ledAt < w.now()-w.patience()/2:
			return found("no-leader", either(saysNoLeader, saysNoLeaderInMajority))
		case w.goal == 0:
			return found("no-commit", either(saysNoCommit, saysNoCommitInMajority))
		case a == nil:
			return nil
		case a.applied > 0:
			return found("left-behind", either(saysLeftBehind, saysLeftBehindInMajority), "server", a, "index", a.applied, "highest", w.highest)
		default:
			return found("left-behind", either(saysLeftEmpty, saysLeftEmptyInMajority), "server", a, "highest", w.highest)
		}
	})
}
