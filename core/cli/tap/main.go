// The tap of KVRaft Lab runs the tests of a 6.5840-style lab and writes what the servers did to raft.jsonl:
//
//	go run kvraft-tap.go -run 3B
//
// It changes none of your files: go test -overlay compiles copies of them that have calls to a probe added.
// Its licence is MIT or Apache-2.0, at your choice.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"strings"
	"syscall"
)

func main() {
	clean, err := tap(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "kvraft-tap:", err)
		os.Exit(2)
	}
	if !clean {
		os.Exit(1)
	}
}

func tap(args []string) (clean bool, err error) {
	o, err := parseOptions(args)
	if err != nil {
		return false, err
	}
	if o.help {
		fmt.Printf(usage, invocation())
		return true, nil
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if o.scratch, err = os.MkdirTemp("", "kvraft-tap-"); err != nil {
		return false, err
	}
	defer os.RemoveAll(o.scratch)
	l, err := readLab(o)
	if err != nil {
		return false, err
	}
	if err := o.fitTo(l.goMinor); err != nil {
		return false, err
	}
	if err := l.instrument(o); err != nil {
		return false, err
	}
	if o.list != nil {
		o.run = o.list
		fmt.Println(strings.Join(o.choose(l.tests), "\n"))
		return true, nil
	}
	tests := o.choose(l.tests)
	if len(tests) == 0 {
		return false, fmt.Errorf("no test matches -run %q; this folder has %v", o.run, l.tests)
	}
	program, err := l.build(ctx, o)
	if ctx.Err() != nil {
		err = errors.New("interrupted")
	}
	if err != nil {
		return false, err
	}
	r := &runner{ctx: ctx, options: o, lab: l, program: program, judge: findJudge()}
	switch {
	case o.wasm:
		return true, writeModule(program, o.out, l.target.Name, tests)
	case o.seeds > 0:
		return r.search(tests)
	}
	return r.record(tests)
}
