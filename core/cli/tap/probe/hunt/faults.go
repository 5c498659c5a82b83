//go:build go1.25

package hunt

import (
	"fmt"
	"slices"
	"strings"
)

// A kind is what a decision does. The numbers of decisions contain it, and people keep those: add a kind at the end.
type kind int

const (
	loss kind = iota
	delay
	lateResponse
	partition
	oneWayCut
	crash
	snapshot
	slowReader
	pause
	stall
	crashAtWrite
	lateRequest
	duplicate
	// The rest are no faults.
	command
	clerkCall
	fiveServers
	longLog
	largeSnapshots
	manyCalls
	longValue
	configChange
	switchOff
	kinds
)

// The kinds up to fiveServers. Stored runs depend on this number, so it stays when a kind is added.
const firstKinds = 16

// A description is the name of a kind, and for a fault its class. The hunt for nodes has the same list.
type description struct{ Name, Class string }

var described = [kinds]description{
	{"loss", "network"}, {"delay", "network"}, {"late-response", "network"}, {"partition", "network"},
	{"one-way-cut", "network"}, {"crash", "network"}, {"snapshot", "network"},
	{"slow-reader", "schedule"}, {"pause", "schedule"}, {"stall", "schedule"}, {"crash-at-write", "schedule"},
	{"late-request", "late"}, {"duplicate", "duplicate"},
	{Name: "command"}, {Name: "call"}, {Name: "five-servers"}, {Name: "long-log"}, {Name: "large-snapshots"},
	{Name: "many-calls"}, {Name: "long-value"}, {Name: "change"}, {Name: "switch-off"},
}

type kindSet uint64

func setOf(members ...kind) (set kindSet) {
	for _, k := range members {
		set |= 1 << k
	}
	return set
}

func (set kindSet) has(k kind) bool { return set>>k&1 != 0 }

func (set kindSet) names() (names []string) {
	for k, each := range described {
		if set.has(kind(k)) {
			names = append(names, each.Name)
		}
	}
	return names
}

func named(name string) (set kindSet) {
	for k, each := range described {
		if each.Class != "" && (name == each.Name || name == each.Class || name == "all" && kind(k) != duplicate) {
			set |= 1 << k
		}
	}
	return set
}

// parseFaults reads a list such as network,pause,-snapshot. One that begins by taking away takes away from all.
func parseFaults(list string) (set kindSet, err error) {
	if list == "" || list[0] == '-' {
		set = named("all")
	}
	for _, item := range strings.FieldsFunc(list, func(r rune) bool { return r == ',' || r == ' ' }) {
		name, without := strings.CutPrefix(item, "-")
		switch {
		case named(name) == 0:
			return 0, fmt.Errorf("found %q; expected one of: %s", name, strings.Join(faultNames(), ", "))
		case without:
			set &^= named(name)
		default:
			set |= named(name)
		}
	}
	return set, nil
}

func faultNames() (names []string) {
	classes := []string{"all"}
	for _, each := range described {
		if each.Class == "" {
			continue
		}
		names = append(names, each.Name)
		if each.Class != each.Name && !slices.Contains(classes, each.Class) {
			classes = append(classes, each.Class)
		}
	}
	return append(names, classes...)
}

// The first runs of a search have only the faults of the course's network, because nobody can dispute what they find.
const networkFirst = 200

// inRun returns the faults that the run with this number may have.
func (set kindSet) inRun(number int) kindSet {
	if gentle := set & named("network"); gentle != 0 && number >= 0 && (number < networkFirst || number%2 == 0) {
		return gentle
	}
	return set
}
