//go:build go1.25

package hunt

// All that differs between the editions is reached by reflection, so that the hunt compiles with any lab.

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"unsafe"

	"kvraft-tap/probe"
)

// An Edition is what the tap has read in the source of the tester.
type Edition struct {
	Workload         string // a key of labKinds
	Folder           string // the last name in the path of the hunted package
	RaftFolder       string
	ControllerFolder string // "" without shards
	HasSnapshots     bool   // whether it has the course's Snapshot and ApplyMsg, which came in 2021
	AsksForSnapshots bool   // whether the tester of Raft calls Snapshot, whatever its ApplyMsg has
	Conditional      bool   // whether it calls CondInstallSnapshot
	Forgiving        bool   // whether it ignores an index that it has applied before
	Shuffles         bool   // whether each Clerk gets the servers in another order; since 2025 a hint can name the leader
	NeedsNumbers     bool   // whether Raft takes a command for an int
}

type seam struct {
	Edition
	labKind
	offered map[string]reflect.Value
	disk    reflect.Type // the struct Persister
}

var lab = seam{offered: map[string]reflect.Value{}}

// Offer is called by the lab's packages with the functions that a tester calls, and with End, which makes a ClientEnd.
func Offer(name string, function any) bool {
	lab.offered[name] = reflect.ValueOf(function)
	return true
}

// Describe is called once by the package of the tests.
func Describe(edition Edition) { lab.Edition = edition }

func (l *seam) prepare() error {
	seedCrypto()
	if l.labKind = labKinds[l.Workload]; l.start == "" {
		return nil
	}
	start := l.offered[l.start]
	if !start.IsValid() || !l.offered["End"].IsValid() {
		return errors.New("the hunt needs func Make of Raft, or func StartKVServer")
	}
	for i := range start.Type().NumIn() {
		switch t := start.Type().In(i); {
		case t.Kind() == reflect.Pointer && t.Elem().Name() == "Persister":
			l.disk = t.Elem()
		case t.Kind() != reflect.Slice && t.Kind() != reflect.Int && t.Kind() != reflect.Chan && t.Kind() != reflect.Func:
			return fmt.Errorf("the hunt cannot start a server that needs a %v; restore the course's parameters", t)
		}
	}
	if l.disk == nil {
		return errors.New("the hunt cannot start a server without a Persister; restore the course's parameters")
	}
	for range contents(reflect.New(l.disk)) {
		return nil
	}
	return errors.New("the hunt cannot copy a Persister that has no field of type []byte; restore the course's Persister")
}

// contents returns the addresses of the bytes in a Persister, by the names of its fields.
func contents(disk reflect.Value) func(func(string, *[]byte) bool) {
	return func(yield func(string, *[]byte) bool) {
		for i := range lab.disk.NumField() {
			field := lab.disk.Field(i)
			if field.Type.AssignableTo(reflect.TypeFor[[]byte]()) && !yield(field.Name, (*[]byte)(unsafe.Add(disk.UnsafePointer(), field.Offset))) {
				return
			}
		}
	}
}

// copyDisk returns a new Persister with the bytes of another, which may be missing.
func copyDisk(old reflect.Value) reflect.Value {
	fresh, saved := reflect.New(lab.disk), map[string][]byte{}
	if old.IsValid() {
		for name, bytes := range contents(old) {
			saved[name] = append([]byte(nil), *bytes...)
		}
	}
	for name, bytes := range contents(fresh) {
		*bytes = saved[name]
	}
	return fresh
}

func readDisk(disk reflect.Value) (state, snapshot []byte) {
	for name, bytes := range contents(disk) {
		if strings.Contains(strings.ToLower(name), "snap") {
			snapshot = *bytes
		} else if state == nil {
			state = *bytes
		}
	}
	return state, snapshot
}

// The indexes of fields, by the struct and their name; nil for one that is missing. Guarded by mu.
var fieldIndexes = map[reflect.Type]map[string][]int{}

func fieldOf(v reflect.Value, name string) reflect.Value {
	if v = reflect.Indirect(v); v.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	known := fieldIndexes[v.Type()]
	if known == nil {
		known = map[string][]int{}
		for _, field := range reflect.VisibleFields(v.Type()) {
			known[field.Name] = field.Index
		}
		fieldIndexes[v.Type()] = known
	}
	if known[name] == nil {
		return reflect.Value{}
	}
	field, _ := v.FieldByIndexErr(known[name])
	return field
}

func numberIn(v reflect.Value, name string) int {
	number, _ := probe.NumberIn(fieldOf(v, name))
	return number
}
