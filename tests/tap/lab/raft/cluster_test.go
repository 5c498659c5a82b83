package raft

import (
	"log"
	"sync"
	"testing"
	"time"

	"lab/labrpc"
	"lab/tester"
)

// The attempts after which a test gives up. They are counted, not timed, so that a busy machine fails no test.
const patience = 200

type cluster struct {
	*tester.ServerGrp
	t        *testing.T
	rafts    []*Raft
	commands int

	mu      sync.Mutex
	agreed  map[int]interface{}
	applied map[*Raft]int
}

// makeCluster starts n servers. With an interval above 0 they take snapshots.
func makeCluster(t *testing.T, n, interval int) *cluster {
	c := &cluster{t: t, rafts: make([]*Raft, n), commands: 100, agreed: map[int]interface{}{}, applied: map[*Raft]int{}}
	c.ServerGrp = tester.MakeGroup(n, func(peers []*labrpc.ClientEnd, me int, disk *tester.Persister) (*labrpc.Server, func()) {
		applyCh := make(chan ApplyMsg)
		rf := Make(peers, me, disk, applyCh)
		c.rafts[me] = rf
		go func() {
			for m := range applyCh {
				c.check(rf, m)
				if m.CommandValid && interval > 0 && m.CommandIndex%interval == 0 {
					rf.Snapshot(m.CommandIndex, []byte{1})
				}
			}
		}()
		return labrpc.MakeServer(rf), rf.Kill
	})
	return c
}

func (c *cluster) check(rf *Raft, m ApplyMsg) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if m.SnapshotValid {
		c.applied[rf] = m.SnapshotIndex
		return
	}
	if m.CommandIndex != c.applied[rf]+1 {
		log.Fatalf("server %d applied index %d after %d", rf.me, m.CommandIndex, c.applied[rf])
	}
	if other, known := c.agreed[m.CommandIndex]; known && other != m.Command {
		log.Fatalf("server %d applied %v at index %d, and another %v", rf.me, m.Command, m.CommandIndex, other)
	}
	c.agreed[m.CommandIndex], c.applied[rf] = m.Command, m.CommandIndex
}

func pause(ms int) { time.Sleep(time.Duration(ms) * time.Millisecond) }

// leader waits for a connected leader in the latest term.
func (c *cluster) leader() int {
	for attempt := 0; attempt < patience; attempt++ {
		leaders, latest := map[int]int{}, 0
		for i, rf := range c.rafts {
			if !c.IsConnected(i) {
				continue
			}
			term, leads := rf.GetState()
			if _, taken := leaders[term]; leads && taken {
				c.t.Fatalf("term %d has two leaders", term)
			} else if leads {
				leaders[term] = i
			}
			if term > latest {
				latest = term
			}
		}
		if leader, found := leaders[latest]; found {
			return leader
		}
		pause(100)
	}
	c.t.Fatal("no leader was elected")
	return -1
}

func (c *cluster) propose(server int) (index int, accepted bool) {
	c.commands++
	index, _, accepted = c.rafts[server].Start(c.commands)
	return index, accepted
}

// agree waits until all connected servers have applied a new command.
func (c *cluster) agree() {
	for attempt := 0; attempt < patience/10; attempt++ {
		index, accepted := c.propose(c.leader())
		for wait := 0; accepted && wait < 20; wait++ {
			if pause(50); c.allApplied(index) {
				return
			}
		}
	}
	c.t.Fatalf("no agreement on command %d", c.commands)
}

func (c *cluster) allApplied(index int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, rf := range c.rafts {
		if c.IsConnected(i) && c.applied[rf] < index {
			return false
		}
	}
	return c.agreed[index] == c.commands
}
