//go:build go1.25

package hunt

// A test can call a method that has named types, optional parameters or more results than the course's. So can the hunt.

import (
	"reflect"

	"kvraft-tap/probe"
)

// bind returns a call of a method with these arguments, or nil if the method does not take them or lacks results of
// these kinds. Integers of all types count as reflect.Int.
func bind(receiver any, name string, args []any, results ...reflect.Kind) func() []reflect.Value {
	if receiver == nil {
		return nil
	}
	method := reflect.ValueOf(receiver).MethodByName(name)
	if !method.IsValid() {
		return nil
	}
	t := method.Type()
	required := t.NumIn()
	if t.IsVariadic() {
		required--
	}
	if required != len(args) || t.NumOut() < len(results) {
		return nil
	}
	for i, kind := range results {
		if kindOf(t.Out(i)) != kind {
			return nil
		}
	}
	in := make([]reflect.Value, len(args))
	for i, arg := range args {
		v, wanted := reflect.ValueOf(arg), t.In(i)
		if !v.CanConvert(wanted) || wanted.Kind() != reflect.Interface && kindOf(wanted) != v.Kind() {
			return nil
		}
		in[i] = v.Convert(wanted)
	}
	return func() []reflect.Value { return method.Call(in) }
}

func kindOf(t reflect.Type) reflect.Kind {
	if _, isNumber := probe.NumberIn(reflect.Zero(t)); isNumber {
		return reflect.Int
	}
	return t.Kind()
}

// What the hunt needs of a Raft in every edition.
type raft interface {
	GetState() (int, bool)
	Start(any) (int, int, bool)
}

// setRaft takes the result of Make. The field raft stays nil if the hunt cannot call it.
func (s *server) setRaft(made any) {
	s.peer = made
	s.raft, _ = made.(raft)
	if r := (reflectedRaft{made}); s.raft == nil && r.getState() != nil && r.start(0) != nil {
		s.raft = r
	}
}

func (s *server) bindSnapshot(index int, data []byte) func() []reflect.Value {
	return bind(s.peer, "Snapshot", []any{index, data})
}

type reflectedRaft struct{ peer any }

func (r reflectedRaft) getState() func() []reflect.Value {
	return bind(r.peer, "GetState", nil, reflect.Int, reflect.Bool)
}

func (r reflectedRaft) start(command any) func() []reflect.Value {
	return bind(r.peer, "Start", []any{command}, reflect.Int, reflect.Int, reflect.Bool)
}

func (r reflectedRaft) GetState() (int, bool) {
	results := r.getState()()
	term, _ := probe.NumberIn(results[0])
	return term, results[1].Bool()
}

// Start declines a command of a type that the method does not take.
func (r reflectedRaft) Start(command any) (int, int, bool) {
	start := r.start(command)
	if start == nil {
		return 0, 0, false
	}
	results := start()
	index, _ := probe.NumberIn(results[0])
	term, _ := probe.NumberIn(results[1])
	return index, term, results[2].Bool()
}
