package tests

// The speed of the hunt, and what the tap costs a test. README.md has the commands.

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"
)

// cost returns the seconds of processor and of wall clock that a command and its children take.
func cost(b *testing.B, folder string, words ...string) (processor, wall float64) {
	cmd, began := exec.Command(words[0], words[1:]...), time.Now()
	cmd.Dir = folder
	if output, _ := cmd.CombinedOutput(); cmd.ProcessState == nil || cmd.ProcessState.ExitCode() > 1 {
		b.Fatalf("%v: %s", words, output)
	}
	return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), time.Since(began).Seconds()
}

// KVRAFT_HUNTED is the folder of another lab. KVRAFT_PEER is a shell command of another tester that plays
// KVRAFT_PEER_RUNS runs of the same code. The time of a hunt with one run, which is mostly its build, is subtracted.
func BenchmarkHunt(b *testing.B) {
	const runs = 1500
	b.Setenv("PATH", filepath.Dir(given("KVRAFT_LAB"))+string(os.PathListSeparator)+os.Getenv("PATH"))
	hunt := func(seeds, jobs int) (processor, wall float64) {
		return cost(b, cmp.Or(os.Getenv("KVRAFT_HUNTED"), "lab/raft"), given("KVRAFT_TAP"), "-hunt", "-tries=0",
			fmt.Sprint("-seeds=", seeds), fmt.Sprint("-jobs=", jobs), "-o", b.TempDir())
	}
	hunt(1, 1)
	for b.Loop() {
		buildProcessor, buildWall := hunt(1, 1)
		processor, alone := hunt(runs+1, 1)
		_, together := hunt(runs+1, 2)
		rate := runs / (processor - buildProcessor)
		b.ReportMetric(rate, "runs/CPU-s")
		b.ReportMetric((alone-buildWall)/(together-buildWall), "×with-two-jobs")
		if peer := os.Getenv("KVRAFT_PEER"); peer != "" {
			processor, _ = cost(b, ".", "sh", "-c", peer)
			b.ReportMetric(rate/(must(strconv.ParseFloat(given("KVRAFT_PEER_RUNS"), 64))/processor), "×peer")
		}
	}
}

// From an empty cache of Go and the tap as one file to the report of a first finding.
func BenchmarkColdHunt(b *testing.B) {
	b.Setenv("KVRAFT_BUG", "always-truncates")
	for b.Loop() {
		b.Setenv("GOCACHE", b.TempDir())
		cost(b, "lab/raft", "go", "run", given("KVRAFT_TAP_SOURCE"), "-hunt", "-failfast", "-o", filepath.Join(b.TempDir(), "found"))
	}
}

// A test in real time, with the tap and without. KVRAFT_HUNTED is the folder of another lab, and KVRAFT_TEST its test.
// The time of one run, which has the build in it, is subtracted.
func BenchmarkTappedTest(b *testing.B) {
	const runs = 3
	folder, test := cmp.Or(os.Getenv("KVRAFT_HUNTED"), "lab/raft"), cmp.Or(os.Getenv("KVRAFT_TEST"), "Snapshot3D")
	trace := filepath.Join(b.TempDir(), "raft.jsonl")
	measure := func(words ...string) (processor, wall float64) {
		with := func(count int) (processor, wall float64) {
			return cost(b, folder, append(words, "-run="+test, fmt.Sprint("-count=", count))...)
		}
		with(1)
		buildProcessor, buildWall := with(1)
		processor, wall = with(runs + 1)
		return (processor - buildProcessor) / runs, (wall - buildWall) / runs
	}
	for b.Loop() {
		plainProcessor, plainWall := measure("go", "test")
		processor, wall := measure(given("KVRAFT_TAP"), "-o", trace)
		b.ReportMetric(wall/plainWall, "×time")
		b.ReportMetric(plainProcessor, "CPU-s-without")
		b.ReportMetric(processor, "CPU-s-with")
		b.ReportMetric(float64(must(os.Stat(trace)).Size())/(runs+1)/1000, "kB/trace")
	}
}
