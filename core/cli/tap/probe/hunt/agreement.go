//go:build go1.25

package hunt

// What Raft alone owes after the faults.

import "time"

func (w *raftAlone) close() {
	switch last := w.lastSplit; {
	case !w.Written.Commands:
		w.awaitLeader()
	case last != nil:
		// A majority owes progress without the others.
		w.split(last, w.victim(w.group, last))
		w.awaitAgreement(func() {
			w.mend()
			w.awaitAgreement(w.end)
		})
	default:
		w.awaitAgreement(w.end)
	}
}

func (w *raftAlone) noLeader() *finding {
	return found("no-leader", saysNoElection)
}

func (w *raftAlone) awaitLeader() {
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
func (w *raftAlone) awaitAgreement(then func()) {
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
