package main

// The hunt: it plays the kept findings, searches on all processors, shrinks what it has found, and tells it. The runs
// themselves are in probe/hunt.

import (
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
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
)

type hunt struct {
	*runner
	survey
	began time.Time

	mu               sync.Mutex
	groups           []*group
	noted            []*noteKind // the wrong steps and notes of the judged runs
	runs, requests   int
	counted          tally          // the runs that have a result
	givenUp, reached map[string]int // the runs, by the reason and by the situation
	searched         time.Duration
}

// A group is the findings of one kind at one place.
type group struct {
	huntLine          // the first
	examples  []order // those with the course's faults first
	hits      [2]int  // the runs of the search that have it, by their mix
	firstTime time.Duration
	best      *shrunk // nil unless a process of its own has repeated it
	kept      *keptFinding
}

func (l huntLine) isLike(other huntLine) bool {
	return l.Finding == other.Finding && l.At == other.At && l.Layer == other.Layer
}

func (r *runner) hunt() (int, error) {
	h := &hunt{runner: r, givenUp: map[string]int{}, reached: map[string]int{}}
	kept, err := readKept(r.out)
	if err == nil {
		err = h.takeSurvey()
	}
	if err != nil {
		return noVerdict, err
	}
	h.announce()
	h.began = time.Now()
	h.playKept(kept)
	h.search()
	// After Ctrl-C, what was found is still told. A second one ends that, too.
	isInterrupted, limit, stop := h.ctx.Err() != nil, shrinkTime, func() {}
	if isInterrupted {
		h.ctx, stop = interruptible()
		limit /= 5
	}
	defer stop()
	h.shrinkAll(limit)
	if err := h.keep(kept); err != nil {
		return noVerdict, err
	}
	return h.report(kept, isInterrupted)
}

func (h *hunt) newWorker(job int) *worker {
	return &worker{hunt: h, scratch: filepath.Join(h.options.scratch, fmt.Sprint("hunt-", job, ".jsonl"))}
}

// inParallel gives each processor a worker.
func (h *hunt) inParallel(work func(*worker)) {
	var all sync.WaitGroup
	for job := 0; job < h.jobs; job++ {
		all.Add(1)
		go func(w *worker) {
			defer all.Done()
			defer w.stop()
			work(w)
		}(h.newWorker(job))
	}
	all.Wait()
}

// takeSurvey finds out whether the lab applies commands, and how long its timeouts are.
func (h *hunt) takeSurvey() error {
	w := h.newWorker(0)
	defer w.stop()
	// This one ends before the lab runs.
	p := w.play(order{Faults: h.faults, Detail: findingsOnly, UntilMs: -1})
	if p.result.Survey == nil {
		return errors.New("the hunt cannot start: " + p.result.GivenUp + strings.TrimSuffix(" "+w.output.String(), " "))
	} else if p.result.GivenUp != "" {
		return errors.New("-faults: " + p.result.GivenUp)
	}
	h.survey = *p.result.Survey
	if p = w.play(order{Detail: wholeTrace}); p.result.Survey != nil {
		h.survey = *p.result.Survey
	} else if p.isRefused {
		return errors.New(p.result.GivenUp)
	}
	return nil
}

// seedOf hides the secret, if there is one: the seeds of findings tell nothing of the others.
func (h *hunt) seedOf(number int) uint64 {
	secret := os.Getenv(secretName)
	if secret == "" {
		return uint64(h.seed + number)
	}
	hash := sha256.Sum256([]byte(fmt.Sprint(h.seed+number, " ", secret)))
	return binary.LittleEndian.Uint64(hash[:]) >> 16
}

func (h *hunt) search() {
	ctx, stop := context.WithCancel(h.ctx)
	if h.seeds == 0 || h.hasDuration {
		ctx, stop = context.WithTimeout(h.ctx, h.duration)
	}
	defer stop()
	progress, next, began := h.showProgress(), 0, time.Now()
	defer progress()
	h.inParallel(func(w *worker) {
		for {
			h.mu.Lock()
			number := next
			next++
			isOver := ctx.Err() != nil || h.seeds > 0 && number >= h.seeds || h.failfast && h.hasDamage()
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
	if h.runs, h.requests = h.runs+1, h.requests+p.result.Requests; p.isJudged {
		h.counted.judged[mix]++
		h.noted = countNotes(h.noted, judged{result: result{test: "Hunt", trace: p.trace}, verdict: p.verdict})
	}
	if p.result.GivenUp != "" {
		h.givenUp[p.result.GivenUp]++
	} else {
		h.counted.all[mix]++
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
