//go:build go1.25

package hunt

// Which parts of the sharding lab of 2025 are written: the moves (A), recovery (B), and competing controllers (C).

import "time"

// surveyMoves lets a group join and leave.
func (w *controlled) surveyMoves() {
	w.succeed(firstController, func(k *controller) {
		for _, joins := range []bool{true, false} {
			before, present := w.query(k)
			if before.Number == 0 || !w.propose(k, w.changed(k, present, w.stores[1], joins)) || len(w.asked) == 0 {
				break
			}
		}
		w.retire(k)
		if len(w.asked) == 0 {
			w.seen.LacksMoves, w.seen.LacksRecovery, w.seen.LacksCompetition = true, true, true
			w.end()
		} else if len(w.proposals) < 2 || w.pending() != nil {
			w.end() // The hunt will find what has stopped it.
		} else {
			w.after(0, w.surveyControllers)
		}
	})
}

// surveyControllers gives two new controllers different groups to let join, at the same moment.
func (w *controlled) surveyControllers() {
	clear(w.asked)
	ready, done := 0, 0
	for i := range w.posts {
		w.succeed(firstController+i, func(k *controller) {
			if k.requests == 0 {
				w.seen.LacksRecovery, w.seen.LacksCompetition = true, true
				w.end()
			}
			_, present := w.query(k)
			for ready++; ready < len(w.posts); w.stopIfDead(k.actor) {
				w.rest(ms, nil)
			}
			// A controller that expects no rival may panic. The tap then takes this line for the result.
			w.seen.LacksCompetition, w.seen.Commands, w.seen.Tempo = true, true, max(w.seen.Tempo, 1)
			write(result{E: "say", Parts: &w.activity, Survey: w.survey()})
			w.propose(k, w.changed(k, present, w.stores[1+i], true))
			if done++; done == len(w.posts) {
				w.endCompetition()
			}
		})
	}
	w.after(10*time.Second, w.endCompetition)
}

func (w *controlled) endCompetition() {
	w.seen.LacksCompetition = w.asked[w.stores[1]] && w.asked[w.stores[2]]
	w.end()
}

func (w *controlled) surveyRequest(x *exchange) {
	if g := w.groupOf(x.to); g.id != 0 {
		w.asked[g] = true
	}
	if w.asked[w.stores[1]] && w.asked[w.stores[2]] {
		w.endCompetition()
		w.stopIfDead(x.from)
	}
}
