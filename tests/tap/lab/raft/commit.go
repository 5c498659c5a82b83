package raft

import (
	"sort"

	"lab/bug"
)

// countCopies commits an entry of the current term that a majority has (paper §5.4.2).
func (rf *Raft) countCopies() {
	ends := append([]int{}, rf.matchIndex...)
	ends[rf.me] = rf.last().Index
	sort.Ints(ends)
	index := ends[(len(ends)-1)/2]
	if bug.Is("commits-most-frequent") {
		index = mostFrequent(ends)
	}
	if bug.Is("commit-stops-at-old-term") {
		for rf.commitIndex < index && rf.at(rf.commitIndex+1).Term == rf.currentTerm {
			rf.commit(rf.commitIndex + 1)
		}
	} else if index > rf.commitIndex && (rf.at(index).Term == rf.currentTerm || bug.Is("commits-old-terms")) {
		rf.commit(index)
	}
}

// mostFrequent returns the lowest of the most frequent numbers.
func mostFrequent(sorted []int) int {
	counts, best := map[int]int{}, sorted[0]
	for _, each := range sorted {
		if counts[each]++; counts[each] > counts[best] {
			best = each
		}
	}
	return best
}

func (rf *Raft) commit(index int) {
	if index > rf.commitIndex {
		rf.commitIndex = index
		rf.committed.Signal()
	}
}
