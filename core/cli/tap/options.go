package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"time"
)

const usage = `Usage: %s [flags] [FOLDER]

FOLDER has your tests; the default is the current one. Above that, as in src, the tap takes each lab in turn.
None of your files changes.

With -hunt, it is a fuzzer: it drives your Raft, key/value service, shards or lock through random faults, and reports
the runs that break it (Go 1.25 or newer). It keeps them in kvraft-hunt, and plays them first the next time.

  -for 30s    the time of the search; or -seeds N for N new runs, or -seeds A..B for the runs from A to before B
  -faults LIST        network, schedule, late, duplicate, or single kinds; -NAME takes one away
  -require LIST       fails if one of these is not written: elections, commands, persistence, snapshots, service,
                      moves, recovery, competition, or all
  -failfast   stops the search at the first visible failure
  -tries N    the runs for shrinking each finding (default 1200); 0 reports the runs without shrinking
  -json       prints an object for each finding, and a summary
  -o FOLDER   another name for kvraft-hunt
  The variable KVRAFT_SEED_SECRET chooses seeds that nobody can guess. -seed, -jobs, -source, -color, -skip-checker and
  -vars are as below.

With -replay FILE, it plays the run of a trace once on your present code, and writes kvraft-hunt/replay.jsonl.

Otherwise it runs the tests, and writes what the servers did to raft.jsonl.

  -run 3B     only the tests whose name matches, as in go test
  -virtual    in virtual time, where sleeping takes no time (Go 1.25 or newer)
  -seeds N    N runs of each test, or A..B; stops at the first failure or violation, and keeps its trace
  -seed N     the first seed (default 0)
  -jobs N     the runs at once, with -seeds (default: one for each CPU)
  -json       prints a summary for each lab
  -wasm       builds raft.test.wasm, in which a seed repeats exactly (Go 1.25 or newer)
  -o FILE     another name for raft.jsonl or raft.test.wasm
  -source=false       leaves your source out of the trace, which otherwise contains it
  -color WHEN auto, always or never
  -skip-checker ID,…  disables the checkers of these properties, such as one-vote
  -vars NAME=FIELD,…  your fields for lock, term, vote, role, log, last, base, commit, applied, next, match

Exits with 0 if nothing was found and no test has failed; with 1 after a finding, a failure or a missing part;
without a verdict with 2. Other flags are those of go test, such as -race, -v, -count and -timeout.
`

const huntFolder = "kvraft-hunt"

type options struct {
	help, virtual, wasm, failfast bool
	top                           string // the given folder, if the tap has found this lab beneath it
	withSource                    bool
	color                         string // auto, always or never; "" is auto
	seeds, seed, jobs, count      int
	run, skip, list               *regexp.Regexp
	folder, out, scratch          string
	buildFlags, testFlags, cpus   []string
	vars, skipped                 []string

	hunt, wantsJSON bool
	first, tries    int           // first is the number of the hunt's first run
	duration        time.Duration // of the search; it may be unlimited
	faults, secret  string
	required        []string
	replayed        *recording // nil without -replay
	json            io.Writer  // the standard output, which has nothing else then
	given           []givenFlag
}

type givenFlag struct{ name, value string }

func (o *options) has(name string) bool {
	for _, flag := range o.given {
		if flag.name == name {
			return true
		}
	}
	return false
}

// The flags of go test that belong to the test program, and those of the build that are followed by a value.
const (
	testSwitches = " v short fullpath benchmem "
	testValues   = " timeout parallel shuffle outputdir cpuprofile memprofile memprofilerate blockprofile" +
		" blockprofilerate mutexprofile mutexprofilefraction trace "
	buildValues = " tags gcflags ldflags asmflags mod modfile p vet pgo toolexec buildmode compiler pkgdir "
	ownValues   = " color for tries require replay faults vars skip-checker run skip list cpu seeds seed jobs count o "
	// These run something other than each test once, or need the files as they are on disk.
	refused = " c bench fuzz exec overlay cover covermode coverpkg coverprofile "
)

// The variables whose fields -vars can name.
const variables = " lock term vote role log last base commit applied next match "

func among(list, name string) bool { return strings.Contains(list, " "+name+" ") }

func contains(list []string, name string) bool {
	for _, each := range list {
		if each == name {
			return true
		}
	}
	return false
}

func parseOptions(args []string) (*options, error) {
	o := &options{folder: ".", count: 1, jobs: runtime.NumCPU(), run: regexp.MustCompile(""), tries: 1200, withSource: true, duration: 30 * time.Second}
	for i := 0; i < len(args); i++ {
		if !strings.HasPrefix(args[i], "-") {
			o.folder = args[i]
			continue
		}
		name, value, hasValue := strings.Cut(strings.TrimPrefix(strings.TrimLeft(args[i], "-"), "test."), "=")
		if name == "args" {
			o.testFlags = append(o.testFlags, args[i+1:]...)
			break
		}
		if !hasValue {
			value = "true"
			if among(testValues+buildValues+ownValues, name) {
				if i++; i == len(args) {
					return nil, fmt.Errorf("-%s needs a value", name)
				}
				value = args[i]
			}
		}
		o.given = append(o.given, givenFlag{name, value})
		if err := o.set(name, value); err != nil {
			return nil, fmt.Errorf("%s: %v", flagName(name), err)
		}
	}
	if err := o.checkHunt(); err != nil {
		return nil, err
	}
	if o.wasm && o.seeds > 0 {
		return nil, errors.New("-wasm only builds the .wasm file; give the seeds to kvraft-lab test, or choose them in the page")
	}
	if o.cpus != nil {
		o.count *= len(o.cpus)
	}
	o.virtual = o.virtual || o.wasm || o.hunt
	if !o.hunt {
		o.seed += o.first
	}
	if o.replayed != nil || o.seeds > 0 && !o.has("for") {
		o.duration = unlimited
	}
	if o.out == "" {
		o.out = o.defaultOut()
	}
	return o, nil
}

func (o *options) defaultOut() string {
	switch {
	case o.wasm:
		return "raft.test.wasm"
	case o.hunt || o.replayed != nil:
		return huntFolder
	}
	return "raft.jsonl"
}

// takeSecret removes the secret from the environment, so that no program of the lab gets it.
// Its name before 0.1.3 is refused, because a class would otherwise be graded with public seeds.
func takeSecret() (string, error) {
	secret, earlier := os.Getenv("KVRAFT_SEED_SECRET"), os.Getenv("KVRAFT_SECRET")
	os.Unsetenv("KVRAFT_SEED_SECRET")
	os.Unsetenv("KVRAFT_SECRET")
	if secret == "" && earlier != "" {
		return "", fmt.Errorf("KVRAFT_SECRET is no longer read. Rename it to KVRAFT_SEED_SECRET, or unset it")
	}
	return secret, nil
}

// checkHunt refuses the flags that would have no effect.
func (o *options) checkHunt() error {
	for _, flag := range o.given {
		switch name := flag.name; {
		case among(" for faults tries require seeds seed run skip list count cpu wasm ", name) && o.replayed != nil:
			return fmt.Errorf("a replay plays one run as its trace has it; leave out %s", flagName(name))
		case name == "json" && !o.hunt && (o.wasm || o.list != nil):
			return errors.New("-json prints the result of runs, and -wasm and -list make none")
		case among(" for faults tries require ", name) && !o.hunt:
			return fmt.Errorf("-%s is a flag of the hunt; add -hunt", name)
		case name == "wasm" && o.wasm && o.hunt:
			return errors.New("-wasm builds a file that has the hunt in it; leave out -hunt, and hunt in the page or by kvraft-lab hunt")
		case among(" run skip list count cpu timeout ", name) && o.hunt:
			return fmt.Errorf("-%s is a flag for tests, and the hunt runs none; -for and -seeds say how long it searches", name)
		}
	}
	return nil
}

func (o *options) set(name, value string) (err error) {
	switches := map[string]*bool{"h": &o.help, "help": &o.help, "virtual": &o.virtual, "wasm": &o.wasm, "failfast": &o.failfast,
		"hunt": &o.hunt, "json": &o.wantsJSON, "source": &o.withSource}
	counts := map[string]*int{"tries": &o.tries, "seed": &o.seed, "jobs": &o.jobs, "count": &o.count}
	switch {
	case switches[name] != nil:
		if *switches[name], err = strconv.ParseBool(value); err != nil {
			return fmt.Errorf("found %q; expected true or false", value)
		}
	case counts[name] != nil:
		least := 1
		if name == "seed" || name == "tries" {
			least = 0
		}
		if *counts[name], err = strconv.Atoi(value); err != nil || *counts[name] < least || *counts[name] > 1e9 {
			return fmt.Errorf("found %q; expected a number from %d to 1000000000", value, least)
		}
	case name == "for":
		if o.duration, err = time.ParseDuration(value); err != nil {
			o.duration, err = time.ParseDuration(value + "s")
		}
		if err != nil || o.duration <= 0 {
			return fmt.Errorf("found %q; expected a time such as 30s, 5m or 1h", value)
		}
	case name == "seeds":
		o.first, o.seeds, err = parseSeeds(value)
	case name == "replay":
		o.replayed = &recording{file: value}
	case name == "require":
		for _, part := range strings.Split(value, ",") {
			part = strings.TrimSpace(part)
			if part != "all" && !contains(parts, part) {
				return fmt.Errorf("found %q; expected all, or some of: %s", part, strings.Join(parts, ", "))
			}
			o.required = append(o.required, part)
		}
	case name == "color":
		if o.color = value; value != "auto" && value != "always" && value != "never" {
			return fmt.Errorf("found %q; expected auto, always or never", value)
		}
	case name == "faults":
		o.faults = value
	case name == "run":
		o.run, err = regexp.Compile(value)
	case name == "skip":
		o.skip, err = regexp.Compile(value)
	case name == "list":
		o.list, err = regexp.Compile(value)
	case name == "cpu":
		if !regexp.MustCompile(`^[1-9]\d{0,3}(,[1-9]\d{0,3})*$`).MatchString(value) {
			return fmt.Errorf("found %q; expected numbers such as 1,2,4", value)
		}
		o.cpus = strings.Split(value, ",")
	case name == "vars":
		for _, each := range strings.Split(value, ",") {
			if what, field, _ := strings.Cut(each, "="); !among(variables, what) || strings.Contains(what, " ") || field == "" {
				return fmt.Errorf("found %q; expected NAME=FIELD, where NAME is one of: %s", each, strings.TrimSpace(variables))
			}
			o.vars = append(o.vars, each)
		}
	case name == "skip-checker":
		o.skipped = append(o.skipped, strings.Split(value, ",")...)
	case name == "o":
		o.out = value
	case among(refused, name):
		return errors.New("the tap cannot do this; use go test itself")
	case among(testSwitches+testValues, name):
		o.testFlags = append(o.testFlags, "-test."+name+"="+value)
	case name != "vet":
		o.buildFlags = append(o.buildFlags, "-"+name+"="+value)
	}
	return err
}

// parseSeeds reads a count, or a range without its end.
func parseSeeds(text string) (first, count int, err error) {
	from, to, isRange := strings.Cut(text, "..")
	if !isRange {
		from, to = "0", text
	}
	first, firstErr := strconv.Atoi(from)
	end, endErr := strconv.Atoi(to)
	if firstErr != nil || endErr != nil || first < 0 || end <= first || end-first > 1e9 || int64(end) > 1<<53 {
		return 0, 0, fmt.Errorf("found %q; expected a number from 1 to 1000000000, or a range such as 200..300, which ends before 300", text)
	}
	return first, end - first, nil
}

// fitTo gives up what this version of Go cannot do.
func (o *options) fitTo(goMinor int) error {
	if goMinor >= 25 || !o.virtual {
		return nil
	}
	needs := fmt.Sprintf("needs Go 1.25 or newer, and this is Go 1.%d.", goMinor)
	advice := "Get it at https://go.dev/dl; your go.mod can stay as it is"
	if goMinor >= 21 {
		advice = "This line downloads it once, and changes neither your Go nor your go.mod:\n  " + withToolchain("go1.25.0", o.commandLine())
	}
	switch {
	case o.replayed != nil:
		return fmt.Errorf("this replay %s %s", needs, advice)
	case o.hunt:
		return fmt.Errorf("the hunt %s %s", needs, advice)
	case o.wasm:
		return fmt.Errorf("-wasm %s %s", needs, advice)
	}
	fmt.Printf("The tests run in real time. Virtual time %s %s\n", needs, advice)
	o.virtual = false
	return nil
}

func (o *options) choose(tests []string) (chosen []string) {
	for _, test := range tests {
		if o.run.MatchString(test) && (o.skip == nil || !o.skip.MatchString(test)) {
			chosen = append(chosen, test)
		}
	}
	return chosen
}
