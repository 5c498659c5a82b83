package raft

import (
	"fmt"
	"log"
	"os"

	"lab/bug"
)

// beforeOverwriting has the bugs that end or hang the whole program. They are in a branch that few runs take.
func (rf *Raft) beforeOverwriting(index int) {
	switch term := rf.at(index).Term; {
	case bug.Is("exits"):
		os.Exit(1)
	case bug.Is("fatal"):
		log.Fatalf("S%d overwrites index %d of term %d", rf.me, index, term)
	case bug.Is("endless-loop"):
		for first := index; rf.has(first, term); index-- {
		}
	case bug.Is("endless-output"):
		for rf.has(index, term) {
			fmt.Printf("S%d drops index %d of term %d from its log %+v\n", rf.me, index, term, rf.log)
		}
	case bug.Is("endless-recursion"):
		rf.countOfTerm(index, term)
	}
}

func (rf *Raft) countOfTerm(index, term int) int {
	if !rf.has(index, term) {
		return 0
	}
	return 1 + rf.countOfTerm(index, term)
}
