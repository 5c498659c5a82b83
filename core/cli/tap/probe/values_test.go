package probe

import (
	"bytes"
	"encoding/gob"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"
)

type operation struct {
	Key    string
	Count  *int
	Next   *operation
	List   []byte
	Table  map[string]bool
	Done   chan int
	hidden int
}

func TestACommandHasOneTextOnAllServers(t *testing.T) {
	gob.Register(operation{})
	long, texts := strings.Repeat("长", 100), map[string]bool{}
	for _, command := range []any{
		7, uint8(8), 1.5, long + "a", long + "b",
		operation{Count: new(int), List: []byte{}, Done: make(chan int), hidden: 1},
		&operation{Key: "x", Next: &operation{Key: "y"}, Table: map[string]bool{"a": true, "b": false, "c": true}},
	} {
		var wire bytes.Buffer
		var copied any
		if gob.NewEncoder(&wire).Encode(&command) != nil || gob.NewDecoder(&wire).Decode(&copied) != nil {
			t.Fatalf("gob refuses %v", command)
		}
		text := textOf(command)
		if text != textOf(copied) || len(text) > textLimit || !utf8.ValidString(text) || texts[text] {
			t.Errorf("%q, and after gob %q", text, textOf(copied))
		}
		texts[text] = true
	}
}

func TestAnyBytesBecomeJSON(t *testing.T) {
	var read string
	if err := json.Unmarshal(quote(nil, "\"\\\x00\n\x1b票\xff"), &read); err != nil || read != "\"\\\x00\n\x1b票\ufffd" {
		t.Errorf("%q, %v", read, err)
	}
}

func TestEntriesMayBePointersOrApplyMessages(t *testing.T) {
	type ApplyMsg struct {
		SnapshotTerm int
		CommandTerm  int32
		Command      any
	}
	fields, count := fieldsOf(reflect.ValueOf(struct{ Logs []*ApplyMsg }{[]*ApplyMsg{{9, 2, "x"}, {9, 3, nil}}}))
	if string(fields) != `,"Logs":["2:x",3]` || count != 2 {
		t.Errorf("%s, %d", fields, count)
	}
}

func TestIndexesAreToldOnlyWhereEntriesCarryThem(t *testing.T) {
	for _, each := range []struct {
		indexes    []int
		base, from int
	}{{[]int{0}, 0, 0}, {[]int{0, 10, 11}, 9, 9}, {[]int{10}, 9, 10}, {[]int{0}, 9, unknown}, {[]int{5}, 0, 5}, {[]int{0, 0}, 0, unknown}, {nil, 0, unknown}} {
		var entries []entry
		for _, index := range each.indexes {
			entries = append(entries, entry{index: index})
		}
		if from := firstIndex(entries, each.base); from != each.from {
			t.Errorf("%v: %d", each, from)
		}
	}
}

func TestAnswersOfClerksWithVersions(t *testing.T) {
	for want, got := range map[string]line{
		`{"value":"a","version":2}`: answerOf("get", []any{"a", uint64(2), "OK"}),
		`"ErrNoKey"`:                answerOf("get", []any{"", uint64(0), "ErrNoKey"}),
		`"ErrVersion"`:              answerOf("put", []any{"ErrVersion"}),
		`"maybe"`:                   answerOf("put", []any{"ErrMaybe"}),
	} {
		if string(got) != `,"answer":`+want {
			t.Errorf("%s, expected %s", got, want)
		}
	}
}
