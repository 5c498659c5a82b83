package main

// A native run repeats only if Go's scheduler has no chance and no clock of its own. These patches see to that. They go
// into the overlay, so the installed Go is not changed.

import (
	"os"
	"path/filepath"
	"strings"
)

var runtimePatches = []struct{ file, old, new string }{
	// The order in which select tries its cases, and in which timers of one moment fire.
	{"select.go", "cheaprandn(uint32(norder + 1))", "uint32(kvrafttapRand() % uint64(norder+1))"},
	{"time.go", "t.rand = cheaprand()", "t.rand = uint32(kvrafttapRand())"},
	// The order of maps. It takes no step of the dice, because caches make their maps only in a process's first run.
	{"rand.go", "func maps_rand() uint64 {", "func maps_rand() uint64 { if kvrafttapDice != 0 { return kvrafttapMix(^kvrafttapDice) };"},
	{"rand.go", "func bootstrapRand() uint64 {", "func bootstrapRand() uint64 { if kvrafttapBoot++; true { return kvrafttapMix(kvrafttapBoot) };"},
	// A goroutine is not preempted for its time, or for that of a system call.
	{"proc.go", "func retake(now int64) uint32 {", "func retake(now int64) uint32 { if kvrafttapDice != 0 { return 0 };"},
}

const runtimeAddition = `package runtime

var kvrafttapDice, kvrafttapBoot uint64

//go:nosplit
func kvrafttapMix(z uint64) uint64 {
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

func kvrafttapRand() uint64 {
	if getg().bubble == nil {
		return uint64(cheaprand())
	}
	kvrafttapDice += 0x9e3779b97f4a7c16
	return kvrafttapMix(kvrafttapDice) >> 16
}

// The stack is large enough for gob, because a sixth of the time would go into growing it.
func KvrafttapSteady(seed uint64) { kvrafttapDice, getg().m.p.ptr().schedtick, startingStackSize = seed|1, 0, 8<<10 }
`

const steadyHook = `package hunt

import "runtime"

func init() { steady, isSteady = runtime.KvrafttapSteady, true }
`

// patchedRuntime returns the patched files by their paths; nil unless each patch fits exactly one place.
func patchedRuntime(goroot string) map[string]string {
	folder := filepath.Join(goroot, "src", "runtime")
	files := map[string]string{filepath.Join(folder, "kvrafttap.go"): runtimeAddition}
	for _, patch := range runtimePatches {
		name := filepath.Join(folder, patch.file)
		if files[name] == "" {
			text, _ := os.ReadFile(name)
			files[name] = string(text)
		}
		if strings.Count(files[name], patch.old) != 1 {
			return nil
		}
		files[name] = strings.Replace(files[name], patch.old, patch.new, 1)
	}
	return files
}
