//go:build go1.25

// Package hunt is a tester that drives an unchanged Raft, or the key/value service on it, through faults in virtual time.
//
// A run is a seed and the decisions that stay on. Each fault, command and call is a numbered decision with dice of its
// own (decisions.go), so that a failing run can be cut down by switching decisions off. After the faults comes a calm
// phase in which progress is owed. The judges need no names of variables: they see what a service or a client sees.
package hunt

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"kvraft-tap/probe"
)

// An order asks for one run.
type order struct {
	Seed    uint64
	Number  int    // of the run in its search; it chooses the classes of faults. Negative for all allowed kinds at once
	Faults  string // as in the flag -faults
	Off     string // as in KVRAFT_OFF
	Kinds   int    // for a stored run, the number of kinds that existed then; 0 for all
	UntilMs int    // the run is given up at this time; 0 for never, and negative for at once
	IsHasty bool   // whether it waits only briefly for progress. Its finding is then a guess, for shrinking
	Detail  probe.Detail
	Written *traits // nil for a survey, which finds that out
	// Whether a host of WebAssembly has asked for it, and that host's first order.
	isHosted bool
	opening  opening
}

// Main plays the orders on the standard input. A host of WebAssembly gives one by variables, as it does for a test.
func Main(t *testing.T) {
	runtime.GOMAXPROCS(1)
	debug.SetMaxStack(16 << 20)
	var first opening
	if runtime.GOARCH == "wasm" {
		first = readOpening()
	}
	if first.isAlone && lab.offered["Make"].IsValid() {
		lab.Workload = "raft"
	}
	if err := lab.prepare(); err != nil {
		fmt.Fprintln(os.Stderr, "kvraft-tap:", err)
		os.Exit(2)
	}
	if os.Getenv("KVRAFT_ORDERS") == "" {
		playOne(t, first)
		return
	}
	probe.ParkBusyLoops()
	// A collection reorders goroutines, so it happens between runs.
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(1 << 30)
	for orders := json.NewDecoder(os.Stdin); ; collect() {
		var o order
		if orders.Decode(&o) != nil {
			return
		}
		play(t, o)
	}
}

func playOne(t *testing.T, first opening) {
	o := order{Faults: os.Getenv("KVRAFT_FAULTS"), Off: os.Getenv("KVRAFT_OFF"), Detail: probe.Everything, Number: -1}
	if o.Seed, _ = strconv.ParseUint(os.Getenv("KVRAFT_SEED"), 10, 64); !strings.HasPrefix(o.Off, "!") {
		if o.Number = int(o.Seed % (1 << 62)); o.Seed < firstBulkySeed {
			o.Kinds = firstKinds
		} else if o.Seed < 2*firstBulkySeed {
			o.Kinds = int(manyCalls)
		}
	} else if o.Faults == "" {
		o.Faults = "all,duplicate" // The list says which faults happen.
	}
	o.isHosted, o.opening = runtime.GOARCH == "wasm", first
	if first.servers > 0 {
		o.Written = &traits{Commands: true, Tempo: 1}
	} else {
		o.Written = &play(t, order{Detail: probe.Silent}).seen
	}
	if play(t, o).damage != nil {
		t.Fail()
	}
}

func play(t *testing.T, o order) (w *world) {
	defer func() {
		// The lab's goroutines stay behind, which synctest reports as a deadlock.
		if problem := recover(); problem != nil && !strings.HasPrefix(fmt.Sprint(problem), "deadlock") {
			panic(problem)
		}
	}()
	synctest.Test(t, func(*testing.T) {
		// The clock begins at the same moment in every bubble, and some solutions take their dice from it.
		time.Sleep(time.Duration(probe.Mix(o.Seed) % uint64(time.Hour)))
		steady(probe.Mix(o.Seed))
		w = newWorld(o)
		w.run()
	})
	return w
}

// steady makes the scheduler depend on nothing but a seed. It needs a patched runtime.
var steady, isSteady = func(seed uint64) {}, false

// The bytes that had been allocated at the last collection.
var collected uint64

func collect() {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	if metrics.Read(sample); sample[0].Value.Uint64() > collected+16<<20 {
		collected = sample[0].Value.Uint64()
		runtime.GC()
	}
}
