//go:build go1.25

package hunt

import (
	"bytes"
	"encoding/gob"
	"reflect"
	"testing"
)

type plainOp struct{ Key string }

type secretOp struct {
	Key    string
	hidden int
}

type entry struct {
	Term    int
	Command any
	hidden  int
}

type message struct {
	Term    int
	Success bool
	Entries []entry
	Data    []byte
	hidden  int
}

type withMap struct {
	Table map[string]int
	Next  *int
}

func TestMessagesAreCopiedAsByANewGobStream(t *testing.T) {
	gob.Register(plainOp{})
	gob.Register(secretOp{})
	gob.Register(&withMap{})
	used := func() any {
		return &message{Term: 9, Success: true, Entries: []entry{{Term: 9, Command: 9}, {Term: 8}}, hidden: 9}
	}
	empty := func() any { return &message{} }
	for _, each := range []struct {
		from any
		to   func() any
	}{
		{message{hidden: 1, Entries: []entry{}, Data: []byte{}}, empty},
		{message{Term: 1, Entries: []entry{{1, 7, 1}, {}, {2, "x", 1}, {3, plainOp{"k"}, 1}}, Data: []byte{0, 1}}, empty},
		{message{Entries: []entry{{1, 7, 1}, {1, secretOp{"k", 1}, 1}, {2, withMap{Table: map[string]int{"a": 1}}, 0}}}, empty},
		{message{}, used},
		{message{Term: 2, Entries: []entry{{Term: 0, Command: 1}}}, used},
		{withMap{map[string]int{}, new(int)}, func() any { return &withMap{} }},
		{message{Term: 3, Success: true}, func() any { return &struct{ Term int32 }{} }},
	} {
		var wire bytes.Buffer
		want, got := each.to(), each.to()
		if gob.NewEncoder(&wire).Encode(each.from) != nil || gob.NewDecoder(&wire).Decode(want) != nil {
			t.Fatalf("gob refuses %+v", each.from)
		}
		if err := transfer(reflect.ValueOf(got), reflect.ValueOf(each.from)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%+v, expected %+v: %v", got, want, err)
		}
	}
}

func TestACopySharesNoSlice(t *testing.T) {
	original, copied := message{Entries: []entry{{Term: 1}}, Data: []byte{1}}, message{}
	err := transfer(reflect.ValueOf(&copied), reflect.ValueOf(&original))
	if original.Entries[0].Term, original.Data[0] = 2, 2; err != nil || copied.Entries[0].Term != 1 || copied.Data[0] != 1 {
		t.Errorf("%+v: %v", copied, err)
	}
}

func TestATypeThatIsNotRegisteredIsRefused(t *testing.T) {
	type unknown struct{ Key string }
	if transfer(reflect.ValueOf(&message{}), reflect.ValueOf(message{Entries: []entry{{Command: unknown{}}}})) == nil {
		t.Error("it was sent")
	}
}
