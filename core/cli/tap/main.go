// The tap of KVRaft Lab runs the tests of a 6.5840-style lab and writes what the servers did to raft.jsonl:
//
//	go run kvraft-tap.go -run 3B
//
// Or it hunts for the run that breaks a Raft which passes them:
//
//	go run kvraft-tap.go -hunt
//
// It changes none of your files: go test -overlay compiles copies of them that have calls to a probe added.
// Its licence is MIT or Apache-2.0, at your choice.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
)

func main() { os.Exit(tap(os.Args[1:])) }

// interruptible returns a context that Ctrl-C ends.
func interruptible() (context.Context, func()) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

// printJSON does nothing without -json.
func (o *options) printJSON(value interface{}) error {
	if o.json == nil {
		return nil
	}
	return json.NewEncoder(o.json).Encode(value)
}

// fail reports an error, and returns the exit code.
func (o *options) fail(err error) int {
	o.printJSON(object{"type": "summary", "target": o.folder, "verdict": "none", "error": err.Error()})
	prefix := "kvraft-tap:" // class.sh looks for it.
	if parent != "" {
		prefix = "error:"
	}
	fmt.Fprintln(os.Stderr, prefix, printable(err.Error()))
	return noVerdict
}

func tap(args []string) int {
	o, err := parseOptions(args)
	if err != nil {
		return new(options).fail(err)
	}
	if o.help {
		fmt.Printf(usage, invocation())
		return allClean
	}
	if o.wantsJSON {
		o.json, os.Stdout = os.Stdout, os.Stderr
	}
	ctx, stop := interruptible()
	defer stop()
	if o.secret, err = takeSecret(); err != nil && o.hunt {
		return o.fail(err)
	}
	o.scratch, err = os.MkdirTemp("", "kvraft-tap-")
	defer os.RemoveAll(o.scratch)
	if err == nil && o.replayed != nil {
		err = o.prepareReplay()
	}
	if err != nil {
		return o.fail(err)
	}
	targets, err := o.targets()
	if err != nil {
		return o.fail(err)
	}
	if contains(o.required, "service") && readCandidate(targets[len(targets)-1].folder).isRaft {
		return o.fail(fmt.Errorf("%s service: %s has no key/value service; hunt in its folder, or above both", flagName("require"), o.folder))
	}
	return runLabs(ctx, targets)
}

// runLabs returns faultFound if any lab has a fault, and otherwise noVerdict if any lacks a verdict.
func runLabs(ctx context.Context, targets []*options) (code int) {
	for i, o := range targets {
		if o.top != "" {
			fmt.Printf("\n== %s ==\n", printable(o.folder))
		}
		own, err := runLab(ctx, o, i > 0)
		if err != nil {
			own = o.fail(err)
		}
		if own == allClean && ctx.Err() != nil && i < len(targets)-1 {
			own = noVerdict
		}
		if code == allClean || own == faultFound {
			code = own
		}
		if ctx.Err() != nil || o.failfast && code == faultFound {
			break
		}
	}
	return code
}

// runLab returns allClean for a later lab that is neither written yet nor required.
func runLab(ctx context.Context, o *options, isLater bool) (int, error) {
	r := &runner{ctx: ctx, options: o, summary: summary{known: map[string]bool{}}}
	if err := r.readLab(); err != nil {
		return noVerdict, err
	}
	for _, part := range shardParts {
		if contains(o.required, part) && r.lab.workload != sharded {
			return noVerdict, fmt.Errorf("%s %s: %s has no shards; hunt in the folder of that lab", flagName("require"), part, o.folder)
		}
	}
	if o.list != nil {
		o.run = o.list
		fmt.Println(strings.Join(o.choose(r.lab.tests), "\n"))
		return allClean, nil
	}
	if left := o.choose(r.lab.ofMemory); left != nil && !o.hunt {
		fmt.Printf("Left out, because tracing takes memory: %s. Run these with go test.\n", strings.Join(left, ", "))
	}
	tests := o.choose(r.lab.tests)
	if len(tests) == 0 && !o.hunt {
		return noVerdict, fmt.Errorf("no test matches %s %q; this folder has %v", flagName("run"), o.run, r.lab.tests)
	}
	if isLater && !o.hunt && r.lab.hasEmptyClerk() {
		fmt.Println("The Clerk sends no request, so this lab seems not written yet. Its tests are left out.")
		return allClean, o.printJSON(testSummary{Type: "summary", Target: o.folder, Verdict: "none"})
	}
	if err := r.build(); err != nil {
		return noVerdict, err
	}
	switch {
	case o.wasm:
		return allClean, r.lab.writeModule(r.program, o.out, tests)
	case !o.hunt:
		return r.test(tests)
	case o.replayed != nil:
		return r.newHunt().replay()
	}
	h := r.newHunt()
	code, err := h.run()
	if isLater && code == noVerdict && h.Written.isSkeleton() {
		code = allClean
	}
	return code, err
}

func (r *runner) readLab() (err error) {
	r.scratch, err = os.MkdirTemp(r.scratch, "")
	if err == nil {
		r.lab, err = readLab(r.options)
	}
	if err == nil {
		err = r.fitTo(r.lab.goMinor)
	}
	if err == nil {
		err = r.lab.instrument(r.options)
	}
	return err
}

func (r *runner) build() (err error) {
	r.judge, err = findJudge(r.options)
	if err != nil {
		return err
	}
	if r.hunt {
		fmt.Println("Building … The first time takes most of a minute.")
	}
	r.program, err = r.lab.build(r.ctx, r.options)
	if r.ctx.Err() != nil {
		return errors.New("interrupted")
	}
	if err == nil && !r.hunt && (r.top != "" || r.replayed != nil) {
		err = os.MkdirAll(filepath.Dir(r.out), 0755)
	}
	return err
}
