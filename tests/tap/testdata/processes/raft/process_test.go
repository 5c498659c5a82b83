package raft

import (
	"fmt"
	"testing"

	"lab/tester"
)

// The leader's process is killed, without a call of its Kill.
func TestProcess(t *testing.T) {
	tester.Visit("raft1d", fmt.Sprint(makeCluster(t, 3, 0).leader(), ".1>0"))
	pause(10000)
}
