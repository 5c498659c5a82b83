package main

// A worker is a process of the lab that plays runs of the hunt, one for each order. A panic or an exit ends it, and the
// next order starts another.

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"sort"
	"strings"
	"syscall"
	"time"
)

// The goroutines of a run stay behind, and each collection looks at them.
const runsInProcess = 60

// runTimeLimit is the time after which a run is given up, and accuses nobody. Most take milliseconds. Like the limit of
// requests, it grows with the groups: those of shards poll through the 30 s in which a call does not return.
func (l *lab) runTimeLimit() time.Duration {
	const forOneGroup = 20 * time.Second
	if l.workload == sharded {
		return 4 * forOneGroup
	}
	return forOneGroup
}

// How much a run writes, as in probe.Detail.
const (
	findingsOnly = 1 + iota
	withSteps
	wholeTrace
)

// An order is the one in probe/hunt/main.go.
type order struct {
	Seed                           uint64
	Number, Kinds, UntilMs, Detail int
	Faults, Off                    string
	IsHasty                        bool
	Written                        *written
}

type written struct {
	Commands, LacksElections, LacksService      bool
	LacksMoves, LacksRecovery, LacksCompetition bool
	Tempo                                       int
}

type survey struct {
	Written      written
	NetworkFirst int
	FiveServers  int
	Kinds        []struct{ Name, Class string }
	Situations   []string
	Allowed      [2][]string // the faults, by mix
	CanSnapshot  bool
}

// A huntLine is a line that the hunt has added to a trace.
type huntLine struct {
	T int
	statement
	E, What, Step             string
	N, Ends, S                *int
	Requests                  int
	Name                      string // of a command
	Finding, At, Layer, Judge string
	Damage                    bool
	GivenUp, Undriven         string
	Parts                     *activity
	Reached, Unobserved       []string
	Survey                    *survey
	number                    int // in the trace
}

// A played is the outcome of a run.
type played struct {
	order
	lines     []huntLine // steps and findings
	result    huntLine
	trace     []byte
	isJudged  bool
	isRefused bool   // whether a flag does not fit the lab
	isDropped bool   // whether the tap has ended it; it does not count then
	isLate    bool   // whether the watchdog has ended it
	busyAt    string // the line of the lab that ran then, if that is known
	verdict   verdict
	remarks   []*remark
}

func (p played) hasFinding(kind string) bool {
	for _, l := range p.lines {
		if l.Finding == kind {
			return true
		}
	}
	return false
}

type worker struct {
	*hunt
	deadline time.Time // at which a run is dropped
	scratch  string    // a file for traces
	cmd      *exec.Cmd
	orders   io.WriteCloser
	lines    *bufio.Reader
	output   *tail
	runs     int
}

func (w *worker) start() (err error) {
	cmd := exec.CommandContext(w.ctx, w.program, "-test.run=^"+huntTest+"$")
	cmd.Args = append(cmd.Args, w.testFlags...)
	w.output, w.runs = &tail{}, 0
	cmd.Dir, cmd.Env, cmd.Stderr = w.lab.folder, append(os.Environ(), "KVRAFT_ORDERS=1", "GOMAXPROCS=1", "GOTRACEBACK=single",
		"GODEBUG=gcshrinkstackoff=1,"+os.Getenv("GODEBUG")), io.MultiWriter(w.output)
	if w.orders, err = cmd.StdinPipe(); err != nil {
		return err
	}
	lines, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err == nil {
		w.cmd, w.lines = cmd, bufio.NewReaderSize(lines, 1<<16)
	}
	return err
}

// stop ends the process, so that the next run has nothing from those before it.
func (w *worker) stop() {
	if w.cmd != nil {
		w.cmd.Process.Kill()
		w.cmd.Wait()
		w.cmd = nil
	}
}

var (
	lineOfHunt = regexp.MustCompile(`^\{"t":\d+,"e":"(decision|say)"`)
	lastOfRun  = []byte(`,"e":"test","name":"Hunt"`)
)

func (w *worker) play(o order) (p played) {
	if p.order = o; w.runs >= runsInProcess {
		w.stop()
	}
	if w.cmd == nil {
		if err := w.start(); err != nil {
			p.result.GivenUp, p.isDropped = err.Error(), w.ctx.Err() != nil
			return p
		}
	}
	w.runs++
	watchdog := w.startWatchdog()
	json.NewEncoder(w.orders).Encode(o)
	for number, runsLeft := 1, 1; ; {
		text, err := w.lines.ReadBytes('\n')
		if err != nil {
			break
		} else if !bytes.HasPrefix(text, []byte(`{"t":`)) {
			continue // The lab has printed it before the probe took its place.
		} else if w.takeUnreached(text) {
			continue
		}
		if o.Detail == wholeTrace {
			p.trace = append(p.trace, text...)
		}
		if at := bytes.IndexByte(text, ','); at > 0 && bytes.HasPrefix(text[at:], lastOfRun) {
			var result struct{ Groups int } // whose runs follow
			json.Unmarshal(text, &result)
			runsLeft += result.Groups - 1
		}
		if runsLeft == 0 {
			isLate := !watchdog.Stop()
			if isLate || p.result.GivenUp != "" && o.UntilMs == 0 {
				w.stop()
			}
			return p
		}
		p.add(text, number)
		number++
	}
	w.cmd.Wait()
	w.explainEnd(&p, !watchdog.Stop())
	w.cmd = nil
	return p
}

// startWatchdog ends the process when the run's time is over. On SIGQUIT, Go first prints what each goroutine does.
func (w *worker) startWatchdog() *time.Timer {
	process, limit := w.cmd.Process, time.Until(w.deadline)
	if longest := w.lab.runTimeLimit(); limit > longest {
		limit = longest
	}
	return time.AfterFunc(limit, func() {
		if process.Signal(syscall.SIGQUIT) == nil {
			time.Sleep(200 * time.Millisecond)
		}
		process.Kill()
	})
}

var runningGoroutine = regexp.MustCompile(`(?m)^goroutine .*\[running.*(\n.+)+`)

func (p *played) add(text []byte, number int) {
	l := huntLine{number: number}
	if !lineOfHunt.Match(text) || json.Unmarshal(text, &l) != nil {
		return
	}
	if r := remarkIn(text); r != nil && r.Refused {
		p.result.GivenUp, p.isRefused = r.text, true // The process ends next.
	} else if r != nil {
		p.remarks = append(p.remarks, r)
	} else if l.Parts != nil {
		p.result = l
	} else if l.N != nil || l.Ends != nil || l.Step != "" || l.Finding != "" {
		p.lines = append(p.lines, l)
	}
}

// The innermost frame that is not Go's own is one of the tap's.
var failsInTap = regexp.MustCompile(`\A[^\[]*(?:\[signal.*)?\s*goroutine .*\n(?:(?:panic|runtime|reflect|sync|testing|internal)\W.*\n\t.*\n)*.*kvrafttap/labrpc/probe`)

// explainEnd tells from the output why the process has ended in a run.
func (w *worker) explainEnd(p *played, isLate bool) {
	output := w.output.String()
	last := strings.TrimSpace(output)
	last = last[strings.LastIndexByte(last, '\n')+1:]
	status := fmt.Sprint(w.cmd.ProcessState.ExitCode())
	f := huntLine{Finding: "exit", Damage: true, statement: exited.with(map[string]string{"status": status})}
	var message, panicStack string
	switch all := panicLine.FindAllStringIndex(output, -1); {
	case p.result.GivenUp != "":
	case w.ctx.Err() != nil:
		p.result.GivenUp, p.isDropped = "interrupted", true
	case isLate:
		p.result.GivenUp = fmt.Sprintf("it has taken more than %.0f s of real time", w.lab.runTimeLimit().Seconds())
		p.isLate, p.isDropped = true, !time.Now().Before(w.deadline)
		p.busyAt = w.lab.firstPlace(runningGoroutine.FindString(output))
	case strings.HasPrefix(last, "kvraft-tap: "):
		p.result.GivenUp = strings.TrimPrefix(last, "kvraft-tap: ")
	case w.cmd.ProcessState.ExitCode() < 0:
		p.result.GivenUp = "its process has ended: " + w.cmd.ProcessState.String()
	case all != nil:
		text, stack := panicAt(output, all[len(all)-1])
		in, place := w.lab.firstFrame(stack)
		isOurs := failsInTap.MatchString(stack) && !strings.Contains(text, "unlock of unlocked") && !strings.Contains(text, "stack overflow")
		if in == nil || isOurs || strings.Contains(text, "bubble") || strings.Contains(text, "synctest") || strings.Contains(text, "out of memory") {
			p.result.GivenUp = "the lab cannot run under the hunt: " + text
			break
		}
		f.Finding, f.At, f.Layer = "panic", w.lab.folderOf(in)+place, w.lab.layerOf(in, p.lines)
		message, panicStack = strings.TrimPrefix(text, "panic: "), stack
		f.statement = panicked.with(map[string]string{"at": f.At, "message": message})
	case last != "" && p.Detail != findingsOnly:
		f.statement = exitedWithOutput.with(map[string]string{"status": status, "output": last})
	}
	if p.result.GivenUp != "" {
		return
	}
	f.number = bytes.Count(p.trace, []byte("\n")) + 1
	if p.trace != nil {
		json.Unmarshal(p.trace[bytes.LastIndex(p.trace, []byte(`{"t":`)):], &struct{ T *int }{&f.T})
		done := result{test: "Hunt", trace: p.trace}
		done.add(f.in(object{"e": "say", "finding": f.Finding, "damage": true, "at": f.At, "layer": f.Layer}))
		if f.Finding == "panic" {
			done.addPanicIn(w.lab, message, f.At, panicStack)
		}
		done.add(f.in(object{"e": "test", "name": done.test, "ok": false}))
		p.trace = done.trace
	}
	p.lines = append(p.lines, f)
}

// layerOf names the layer that is at fault for a panic in a package, if the lab has two.
func (l *lab) layerOf(p *pkg, before []huntLine) string {
	if !l.hasLayers() {
		return ""
	}
	for _, line := range before {
		if line.Step == "raft" {
			return "raft"
		}
	}
	if p == l.raft {
		return "raft"
	} else if p == l.controller() {
		return "controller"
	}
	return "service"
}

// The hunt has judges of its own for these. It knows when progress is owed, and what the edition's tester forgives.
const judgedByHunt = " leader-elected followers-catch-up quiet-terms state-order linearizability "

func countsInHunt(f finding) bool {
	return f.Property != "" && !among(judgedByHunt, f.Property) && !strings.HasPrefix(f.Code, "applied-")
}

// judged plays a run with its whole trace, and adds the rules that the judges see broken in it.
func (w *worker) judged(o order) played {
	o.Detail = wholeTrace
	p := w.play(o)
	if p.trace == nil || p.isDropped || os.WriteFile(w.scratch, p.trace, 0600) != nil {
		return p
	}
	ctx, stop := context.WithDeadline(w.ctx, w.deadline)
	defer stop()
	j := w.judge
	j.ctx = ctx
	v, err := j.check(w.scratch)
	p.isDropped = err != nil && ctx.Err() != nil
	p.verdict, p.isJudged = v, err == nil && !v.untold
	lines := bytes.Split(p.trace, []byte("\n"))
	sort.SliceStable(v.violations, func(i, j int) bool { return v.violations[i].Line < v.violations[j].Line })
	for _, f := range v.violations {
		// Logs that a service has changed differ without a fault of Raft.
		if !countsInHunt(f) || p.hasFinding("changed-command") || f.Line < 1 || f.Line > len(lines) {
			continue
		}
		l := huntLine{Finding: f.Code, Judge: f.Property, statement: statement{Text: f.Text}, number: f.Line}
		if json.Unmarshal(lines[f.Line-1], &struct{ T *int }{&l.T}); w.lab.hasLayers() {
			l.Layer = "raft"
		}
		p.lines = append(p.lines, l)
	}
	return p
}
