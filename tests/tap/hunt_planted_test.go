package tests

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func (p plant) name() string { return p.folder + ":" + p.switches }

func (p plant) isBorneOutBy(f told) bool { return slices.Contains(strings.Fields(p.kinds), f.Kind) }

// hunt searches until the first damage.
func (p plant) hunt(t *testing.T, flags string) (findings []told, summary told) {
	setenv(t, "KVRAFT_BUG", p.switches)
	o := tapAsItIs(t, filepath.Join("lab", p.folder), "-hunt -json -failfast -tries=0 "+flags)
	findings, summary = o.objects()
	if summary.Runs == 0 || summary.Verdict == "none" || len(summary.Unwritten) > 0 {
		t.Fatal(o.output)
	}
	return findings, summary
}

func TestEachSwitchIsListed(t *testing.T) {
	inLab, listed := map[string]bool{}, append(strings.Fields(otherSwitches), missedSwitch)
	for _, text := range filesOf("lab") {
		for _, match := range regexp.MustCompile(`bug\.Is\("(.*?)"\)`).FindAllStringSubmatch(text, -1) {
			inLab[match[1]] = true
		}
	}
	for _, p := range slices.Concat(planted, plantedElsewhere) {
		listed = append(listed, strings.Split(p.switches, ",")...)
	}
	for _, h := range habits {
		listed = append(listed, strings.Fields(strings.ReplaceAll(h.switches, ",", " "))...)
	}
	slices.Sort(listed)
	if names := slices.Sorted(maps.Keys(inLab)); !slices.Equal(names, slices.Compact(listed)) {
		t.Errorf("the lab has\n%v\nand planted_test.go has\n%v", names, listed)
	}
}

// With Go alone, and with one worker, so that the first damage is always the same.
func TestTheHuntFindsThePlantedBugs(t *testing.T) {
	long(t)
	t.Parallel()
	setenv(t, "PATH", goFolder())
	for _, p := range slices.Concat(planted, plantedElsewhere) {
		if p.due == step || p.due == harmless {
			continue
		}
		t.Run(p.name(), func(t *testing.T) {
			t.Parallel()
			// A broken rule does not stop a search, so the first searches for one are short.
			searches := map[due][]string{damage: {"5000"}, rule: {"5", "100", "1000"}}[p.due]
			if seed, isKnown := knownSeeds[p.switches]; isKnown {
				searches = slices.Insert(searches, 0, fmt.Sprintf("%d..%d", seed, seed+1))
			}
			var findings []told
			for _, seeds := range searches {
				findings, _ = p.hunt(t, fmt.Sprintf("-jobs 1 -seeds %s -faults %s", seeds, cmp.Or(neededFaults[p.switches], "all")))
				if slices.ContainsFunc(findings, func(f told) bool { return p.isBorneOutBy(f) && (f.Damage || p.due == rule) }) {
					return
				}
			}
			t.Errorf("expected one of: %s; found: %+v", p.kinds, findings)
		})
	}
}

// Prints the seconds until each bug is found. It takes ten minutes: KVRAFT_MEASURE=1 go test -timeout 1h -run SecondsUntil
func TestSecondsUntilFound(t *testing.T) {
	if os.Getenv("KVRAFT_MEASURE") == "" {
		t.Skip("KVRAFT_MEASURE is not set")
	}
	setenv(t, "PATH", filepath.Dir(given("KVRAFT_LAB"))+string(os.PathListSeparator)+os.Getenv("PATH"))
	fmt.Println("| bug | source | visible failure | violation | runs | Go alone |\n| --- | --- | --- | --- | ---: | --- |")
	for _, p := range slices.Concat(planted, plantedElsewhere) {
		t.Run(p.name(), func(t *testing.T) {
			findings, summary := p.hunt(t, "-for 30s")
			cells, alone := map[bool]string{}, "no"
			slices.SortFunc(findings, func(a, b told) int { return int(1000 * (b.Seconds - a.Seconds)) })
			for _, f := range findings {
				cells[f.Damage] = fmt.Sprintf("%s, %.1f s", f.Kind, f.Seconds) // The earliest comes last.
				if slices.Contains([]string{"", "one-vote", "election-safety", "state-machine-safety"}, f.Judge) {
					alone = "yes"
				}
			}
			fmt.Printf("| %s | %s | %s | %s | %d | %s |\n", p.name(), p.source, cells[true], cells[false], summary.Runs, alone)
			if len(findings) > 0 && !slices.ContainsFunc(findings, p.isBorneOutBy) {
				t.Errorf("expected one of: %s; found: %+v", p.kinds, findings)
			}
		})
	}
}
