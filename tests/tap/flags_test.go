package tests

import "testing"

func TestListAndCPU(t *testing.T) {
	t.Parallel()
	tapAlone(t, "lab/raft", "-list 3C").exits(0).says("TestPersist3C").lacks("3A")
	tapAlone(t, "lab/raft", "-virtual -run InitialElection -cpu 1,2").exits(0).says("2 of 2 tests passed").judged().exits(0)
	tapAlone(t, "lab/raft", "-cpu many").exits(2).says("expected numbers such as 1,2,4")
}
