package probe

// The tester of 2026 starts each server as a process, and talks to it through sockets. Here the processes are
// goroutines and the sockets are pipes, so that they have one trace and one clock.

import (
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
)

// Programs has the main function of each server program, by its name.
var Programs = map[string]func(args []string){}

// FirstServer guards what each process would set in a global variable.
var FirstServer sync.Once

// Cmd replaces exec.Cmd.
type Cmd struct {
	Stdout, Stderr io.Writer
	Process        *Cmd
	args           []string
}

// Command replaces exec.Command.
func Command(program string, args ...string) *Cmd {
	cmd := &Cmd{args: append([]string{filepath.Base(program)}, args...)}
	cmd.Process = cmd
	return cmd
}

// Start runs the program. Its flags are variables that all servers share, so only the first server sets them.
func (cmd *Cmd) Start() error {
	program := Programs[cmd.args[0]]
	if program == nil {
		stopAt(fmt.Errorf("the tester starts %s, but main/%[1]s.go was not found", cmd.args[0]))
	}
	for _, arg := range cmd.args[1:] {
		if !strings.HasPrefix(arg, "-") {
			break
		}
		name, value, hasValue := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		if known := flag.Lookup(name); known != nil && hasValue && known.Value.String() != value {
			stopAt(known.Value.Set(value))
		}
	}
	Fork()
	go program(cmd.args)
	Forked()
	return nil
}

// Kill stops the server whose ends are named in the arguments: each goroutine at its next Lock or Call.
func (cmd *Cmd) Kill() error {
	mu.Lock()
	defer mu.Unlock()
	for _, arg := range cmd.args {
		if e := current.ends[arg]; e != nil && e.owner != nil {
			e.owner.crash()
			atomic.StoreInt32(&e.owner.ended, frozen)
		}
	}
	return nil
}

// Wait returns at once, because Kill has done all that can be done.
func (cmd *Cmd) Wait() error { return nil }

func (life *Life) stopIfFrozen() {
	if life != nil && atomic.LoadInt32(&life.ended) == frozen {
		select {}
	}
}

// Getwd replaces os.Getwd where the tester looks for the programs. WebAssembly has no folders.
func Getwd() (string, error) { return "/src", nil }
