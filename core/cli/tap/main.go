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
	"strings"
	"syscall"
)

func main() {
	code, err := tap(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "kvraft-tap:", printable(err.Error()))
		code = noVerdict
	}
	os.Exit(code)
}

// interruptible returns a context that Ctrl-C ends.
func interruptible() (context.Context, func()) {
	return signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
}

func tap(args []string) (code int, err error) {
	o, err := parseOptions(args)
	if err != nil {
		return noVerdict, err
	}
	if o.help {
		fmt.Printf(usage, invocation())
		return allClean, nil
	}
	if o.wantsJSON {
		o.json, os.Stdout = os.Stdout, os.Stderr
		defer func() {
			if err != nil {
				json.NewEncoder(o.json).Encode(object{"type": "summary", "verdict": "none", "error": err.Error()})
			}
		}()
	}
	ctx, stop := interruptible()
	defer stop()
	if o.scratch, err = os.MkdirTemp("", "kvraft-tap-"); err != nil {
		return noVerdict, err
	}
	defer os.RemoveAll(o.scratch)
	l, err := readLab(o)
	if err != nil {
		return noVerdict, err
	}
	if err := o.fitTo(l.goMinor); err != nil {
		return noVerdict, err
	}
	if err := l.instrument(o); err != nil {
		return noVerdict, err
	}
	if o.list != nil {
		o.run = o.list
		fmt.Println(strings.Join(o.choose(l.tests), "\n"))
		return allClean, nil
	}
	tests := o.choose(l.tests)
	if len(tests) == 0 && !o.hunt {
		return noVerdict, fmt.Errorf("no test matches -run %q; this folder has %v", o.run, l.tests)
	}
	j, err := findJudge(o)
	if err != nil {
		return noVerdict, err
	}
	if o.hunt {
		fmt.Println("Building … The first time takes most of a minute.")
	}
	program, err := l.build(ctx, o)
	if ctx.Err() != nil {
		err = errors.New("interrupted")
	}
	if err != nil {
		return noVerdict, err
	}
	r := &runner{ctx: ctx, options: o, lab: l, program: program, judge: j, summary: summary{known: map[string]bool{}}}
	switch {
	case o.wasm:
		return allClean, l.writeModule(program, o.out, tests)
	case o.hunt:
		return r.hunt()
	case o.seeds > 0:
		return r.search(tests)
	}
	return r.record(tests)
}
