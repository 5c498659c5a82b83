package main

// The hunt: it plays the kept findings, searches on all processors, shrinks what it has found, and reports it. The runs
// themselves are in probe/hunt.

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"path/filepath"
	"sort"
	"strings"
	"sync"
	"time"
)

const (
	// One run of this many is traced and given to the judges, which takes several times as long. It is odd, so that
	// both mixes of faults are judged.
	judgedShare = 11
	// The failing runs of a group from which shrinking may start, and with which the next hunt begins.
	examplesKept = 8
	// The time that runs under way get when the search's time is over.
	grace     = 2 * time.Second
	unlimited = 100 * 365 * 24 * time.Hour
)

type hunt struct {
	*runner
	survey
	began time.Time // The survey and the kept runs count towards the time of the search.

	mu               sync.Mutex
	groups           []*group
	noted            []*noteKind // the wrong steps and notes of the judged runs
	runs, requests   int
	counted          tally            // the runs that have a result
	givenUp, reached map[string]int   // the runs, by the reason and by the situation
	next             int              // the number of the search's next run
	unobserved       map[string]bool  // the situations that some run could not observe
	unreached        map[string][]int // by file, ascending; nil until a worker has reported
	searched         time.Duration
	seen             activity
	notUnderstood    map[string]statement // by their texts
	undriven         string               // what the tap cannot call or understand in this lab
}

// A group is the findings of one kind at one place.
type group struct {
	huntLine          // the first
	examples  []order // those with the course's faults first
	hits      [2]int  // the runs of the search that have it, by their mix
	firstTime time.Duration
	best      *shrunk // nil unless a process of its own has repeated it
	kept      *keptFinding
	trace     []byte // of best, as it is kept
	verdict   verdict
	explained explanation
}

func (l huntLine) isLike(other huntLine) bool {
	return l.Finding == other.Finding && l.At == other.At && l.Layer == other.Layer
}

func (r *runner) newHunt() *hunt {
	return &hunt{runner: r, began: time.Now(), givenUp: map[string]int{}, reached: map[string]int{}, unobserved: map[string]bool{}, notUnderstood: map[string]statement{}}
}

func (h *hunt) isTimeOver() bool { return h.ctx.Err() != nil || time.Since(h.began) >= h.duration }

func (h *hunt) searchDeadline() time.Time { return h.began.Add(h.duration).Add(grace) }

func (h *hunt) run() (int, error) {
	kept, err := readKept(h.out)
	if err == nil {
		err = h.takeSurvey()
	}
	if err != nil {
		return noVerdict, err
	}
	if h.Written.isSkeleton() {
		return h.report(&keptFile{}, false)
	}
	if h.next = h.first; h.continues() {
		h.next = int(kept.NextSeed)
	}
	h.announce()
	h.playKept(kept)
	h.search()
	// After Ctrl-C, what was found is still reported. A second one ends that, too.
	isInterrupted, limit, stop := h.ctx.Err() != nil, h.shrinkTime(), func() {}
	if isInterrupted {
		h.ctx, stop = interruptible()
		limit = 4 * time.Second
	}
	defer stop()
	h.shrinkAll(limit)
	h.explainAll()
	if err := h.keep(kept); err != nil {
		return noVerdict, err
	}
	return h.report(kept, isInterrupted)
}

func (h *hunt) newWorker(job int, deadline time.Time) *worker {
	return &worker{hunt: h, deadline: deadline, scratch: filepath.Join(h.options.scratch, fmt.Sprint("hunt-", job, ".jsonl"))}
}

// inParallel gives each processor a worker.
func (h *hunt) inParallel(deadline time.Time, work func(*worker)) {
	var all sync.WaitGroup
	for job := 0; job < h.jobs; job++ {
		all.Add(1)
		go func(w *worker) {
			defer all.Done()
			defer w.stop()
			work(w)
		}(h.newWorker(job, deadline))
	}
	all.Wait()
}

// takeSurvey finds out whether the lab sends requests and applies commands, and how long its timeouts are.
func (h *hunt) takeSurvey() error {
	w := h.newWorker(0, h.searchDeadline())
	defer w.stop()
	// This one ends before the lab runs.
	p := w.play(order{Faults: h.faults, Detail: findingsOnly, UntilMs: -1})
	switch {
	case p.isLate:
		return h.surveyTimeout(p)
	case p.result.Survey == nil:
		return errors.New("the hunt cannot start: " + p.result.GivenUp + strings.TrimSuffix(" "+w.output.String(), " "))
	case p.result.GivenUp != "":
		return errors.New(flagName("faults") + ": " + p.result.GivenUp)
	}
	h.survey = *p.result.Survey
	p = w.play(order{Faults: h.faults, Detail: wholeTrace})
	switch {
	case p.isLate:
		return h.surveyTimeout(p)
	case p.isRefused:
		return errors.New(p.result.GivenUp)
	case p.result.Undriven != "":
		return errors.New("this lab cannot be hunted: " + p.result.Undriven)
	case p.result.Survey != nil:
		h.survey = *p.result.Survey
	}
	h.summary.note(p.remarks...)
	h.seen.add(p)
	return nil
}

func (h *hunt) surveyTimeout(p played) error {
	text := fmt.Sprintf("this lab cannot be hunted: a run without faults has not ended in %.0f s of real time", time.Since(h.began).Seconds())
	if p.isDropped {
		text += ", which is all that " + flagName("for") + " allows"
	}
	if p.busyAt != "" {
		return fmt.Errorf("%s. A goroutine was busy at %s, or was started there; if it loops, give it a sleep", text, p.busyAt)
	}
	return errors.New(text + ". A goroutine may loop without a sleep, or wait for something that TestMain or an init has made")
}

// seedOf hides the secret, if there is one: the seeds of findings tell nothing of the others.
func (h *hunt) seedOf(number int) uint64 {
	if h.secret == "" {
		return uint64(h.seed + number)
	}
	hash := sha256.Sum256([]byte(fmt.Sprint(h.seed+number, " ", h.secret)))
	return binary.LittleEndian.Uint64(hash[:]) >> 16
}

func (h *hunt) search() {
	progress, end, began := h.showProgress(), h.next+h.seeds, time.Now()
	defer progress()
	h.inParallel(h.searchDeadline(), func(w *worker) {
		for {
			h.mu.Lock()
			number := h.nextNumber(h.next, time.Since(h.began))
			isOver := h.isTimeOver() || h.seeds > 0 && number >= end || h.failfast && h.hasDamage()
			if !isOver {
				h.next = number + 1
			}
			h.mu.Unlock()
			if isOver {
				return
			}
			o := order{Seed: h.seedOf(number), Number: number, Faults: h.faults, Written: &h.Written, Detail: findingsOnly}
			if number%judgedShare == judgedShare-1 {
				h.count(w.judged(o))
			} else {
				h.count(w.play(o))
			}
		}
	})
	h.searched = time.Since(began)
}

// nextNumber jumps to the first harsh run at half time, so that a slow program gets all faults, too.
func (h *hunt) nextNumber(next int, passed time.Duration) int {
	if h.seeds == 0 && passed >= h.duration/2 && next < h.NetworkFirst {
		return h.NetworkFirst + 1
	}
	return next
}

func (h *hunt) hasDamage() bool {
	for _, g := range h.groups {
		if g.Damage {
			return true
		}
	}
	return false
}

func (h *hunt) count(p played) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if p.isDropped {
		return
	}
	mix := h.mixOf(p.order)
	h.runs, h.requests = h.runs+1, h.requests+p.result.Requests
	h.seen.add(p)
	h.summary.note(p.remarks...)
	h.noteNotUnderstood(p.verdict)
	if p.result.Undriven != "" {
		h.undriven = p.result.Undriven
	}
	if p.isJudged {
		h.counted.judged[mix]++
		h.noted = countNotes(h.noted, judged{result: result{test: "Hunt", trace: h.traceToKeep(p)}, verdict: p.verdict})
	}
	if p.result.GivenUp != "" {
		h.givenUp[p.result.GivenUp]++
	} else {
		h.counted.all[mix]++
	}
	for _, situation := range p.result.Unobserved {
		h.unobserved[situation] = true
	}
	for _, situation := range p.result.Reached {
		h.reached[situation]++
	}
	counted := map[*group]bool{}
	for _, l := range p.lines {
		// After a first finding, what the judges see is mostly its consequence.
		if l.Finding == "" || l.Judge != "" && len(counted) > 0 {
			continue
		}
		if g := h.addTo(l, p.order); !counted[g] {
			counted[g] = true
			g.hits[mix]++
		}
	}
}

func (h *hunt) noteNotUnderstood(v verdict) {
	for _, each := range v.notUnderstood {
		h.notUnderstood[each.Text] = each
	}
}

// addTo adds a run to the group of a finding. The caller holds mu.
func (h *hunt) addTo(l huntLine, o order) *group {
	var g *group
	for _, each := range h.groups {
		if each.isLike(l) {
			g = each
		}
	}
	if g == nil {
		g = &group{huntLine: l, firstTime: time.Since(h.began)}
		h.groups = append(h.groups, g)
	}
	g.examples = append(g.examples, o)
	// The order of the runs, and not that in which the processors have finished them.
	sort.SliceStable(g.examples, func(i, j int) bool { return h.precedes(g.examples[i], g.examples[j]) })
	if len(g.examples) > examplesKept {
		g.examples = g.examples[:examplesKept]
	}
	return g
}

// precedes prefers a run that is shrunk already, then one with only the faults of the course's network.
func (h *hunt) precedes(o, other order) bool {
	if h.mixOf(o) != h.mixOf(other) {
		return h.mixOf(o) == gentle
	}
	return o.Number < other.Number
}

// The mixes of faults: only those of the course's network, or all that are allowed.
const gentle, harsh = 0, 1

func (h *hunt) mixOf(o order) int {
	if o.Number >= h.NetworkFirst && o.Number%2 == 1 {
		return harsh
	}
	return gentle
}

// A tally counts runs by their mix.
type tally struct{ all, judged [2]int }

// seenBy returns the runs in which a judge could have found something; "" is the hunt itself.
func (t tally) seenBy(judge string) [2]int {
	if judge != "" {
		return t.judged
	}
	return t.all
}

func total(byMix [2]int) int { return byMix[gentle] + byMix[harsh] }
