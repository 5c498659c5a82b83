package tests

import (
	"fmt"
	"os"
	"regexp"
	"testing"
)

// Not parallel, so that one test alone compiles the standard library for WebAssembly.
func TestAModuleRepeatsAndItsFaultsCanBeSwitchedOff(t *testing.T) {
	long(t)
	module := tap(t, "lab/raft", "-wasm").exits(0).file
	play := func(seed, off string) outcome {
		return run(t, ".", "node", "testdata/host.mjs", module, "TestFigure8Unreliable3C", seed, off).exits(0)
	}
	first := play("1", "").says(`"what":"loss"`, `"what":"delay"`, `"what":"cut"`, `"what":"crash"`)
	if first.output != play("1", "").output || len(first.output) == len(play("2", "").output) {
		t.Error("the trace must depend on the seed, and on nothing else")
	}
	play("1", "!").says(`"e":"apply"`).lacks(`"e":"(decision|lost|cut|crash)"`)
	play("1", "!tester").says(`"e":"crash"`).lacks(`"what":"(loss|delay)"`)
	for _, l := range first.lines() {
		if l.What == "loss" {
			play("1", fmt.Sprint(l.N)).says(`"what":"loss"`).lacks(fmt.Sprintf(`"decision","n":%d,`, l.N))
			break
		}
	}
}

// As WebAssembly, because only there no run can be unlucky.
func TestTheCorrectLabIsNotAccused(t *testing.T) {
	long(t)
	t.Parallel()
	for _, folder := range []string{"lab/raft", "lab/kvraft", "lab/kvraft1"} {
		o, traces := tap(t, folder, "-wasm").exits(0), ""
		module := o.trace().output
		listed := regexp.MustCompile(`kvraft-tap\{.*\}$`).FindString(module[len(module)-1000:])
		for _, test := range regexp.MustCompile(`Test\w+`).FindAllString(listed, -1) {
			traces += run(t, ".", "node", "testdata/host.mjs", o.file, test, "3", "").exits(0).output
		}
		check(os.WriteFile(o.file, []byte(traces), 0o644))
		o.judged().exits(0).says("TestUnreliable")
	}
}
