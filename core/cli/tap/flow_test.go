package main

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

func TestFlow(t *testing.T) {
	w := &workspace{added: map[string]string{"/raft/raft.go": `package raft
import "unknown"
type Args struct{ Term int }
type Raft struct { term int; next []int; done chan Args; other unknown.Type }
func (rf *Raft) isOld(term int) (is bool) { is = term < rf.term; return }
func (rf *Raft) Handle(args *Args, peer int) {
	switch {
	case rf.isOld(args.Term):
		return
	case peer == 0:
		rf.next[peer]++
	}
	go func() { rf.done <- Args{rf.term} }()
	rf.other.Decode(&rf.term)
}`}}
	f, err := w.parseFile("/raft/raft.go")
	if err != nil {
		t.Fatal(err)
	}
	f.name = "raft.go"
	p := &pkg{listed{Dir: "/raft"}, []*file{f}}
	var rows []string
	for _, row := range newNamer(&lab{packages: []*pkg{p}, raft: p, own: p.files}).flowOf(f) {
		rows = append(rows, strings.Join(strings.Fields(fmt.Sprintf("%d %s in %d: %s = %s", row...)), " "))
	}
	const expected = `5 func in 0: Raft.isOld() = is
5 do in 1: is = < term Raft.term
5 exit in 1: Raft.isOld() = is
6 func in 0: Raft.Handle() =
8 if in 4: = args Args.Term Raft.isOld()
8 part in 5: term = args Args.Term
9 exit in 5: =
10 else in 5: =
10 if in 8: = == peer
11 do in 9: Raft.next = Raft.next peer
11 part in 10: [] = peer
13 do in 4: = func()
13 func in 12: func() =
13 do in 13: <-Args = Raft.done Raft.term
13 part in 14: Args.Term = Raft.term
14 do in 4: Raft.term = Decode() Raft.term Raft.other`
	if found := regexp.MustCompile(`#\d+`).ReplaceAllString(strings.Join(rows, "\n"), ""); found != expected {
		t.Error(found)
	}
}
