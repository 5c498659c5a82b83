package raft

import (
	"math/rand"
	"testing"
)

func TestInitialElection3A(t *testing.T) {
	c := makeCluster(t, 3, 0)
	leader := c.rafts[c.leader()]
	term, _ := leader.GetState()
	before := c.Net.GetTotalCount()
	pause(2000)
	if later, _ := leader.GetState(); later > term+1 {
		t.Fatalf("the term went from %d to %d without a fault", term, later)
	}
	if count := c.Net.GetTotalCount() - before; count > 60 {
		t.Fatalf("%d requests in two idle seconds", count)
	}
}

func TestReElection3A(t *testing.T) {
	c := makeCluster(t, 5, 0)
	for round := 0; round < 3; round++ {
		old := c.leader()
		c.DisconnectAll(old)
		c.leader()
		c.ConnectOne(old)
		pause(150)
	}
}

func TestUnreliableElections3A(t *testing.T) {
	c := makeCluster(t, 3, 0)
	c.Net.Reliable(false)
	for round := 0; round < 8; round++ {
		old := c.leader()
		c.DisconnectAll(old)
		c.leader()
		c.ConnectOne(old)
	}
}

// An isolated leader collects entries, and returns when the others have committed fewer.
func TestRejoin3B(t *testing.T) {
	c := makeCluster(t, 3, 0)
	c.agree()
	old := c.leader()
	c.DisconnectAll(old)
	for i := 0; i < 3; i++ {
		c.propose(old)
	}
	c.agree()
	c.DisconnectAll(c.leader())
	c.ConnectOne(old)
	c.agree()
	c.Heal()
	c.agree()
}

func TestUnreliableAgree3B(t *testing.T) {
	c := makeCluster(t, 3, 0)
	c.Net.Reliable(false)
	for i := 0; i < 30; i++ {
		c.propose(c.leader())
		pause(rand.Intn(15))
	}
	c.Heal()
	c.agree()
}

func TestPersist3C(t *testing.T) {
	c := makeCluster(t, 3, 0)
	c.leader()
	for round := 0; round < 2; round++ {
		for i := range c.rafts {
			c.ShutdownServer(i)
		}
		c.Heal()
		c.agree()
	}
	pause(2000)
}

// Leaders are isolated or crash soon after they have accepted a command.
func TestFigure8Unreliable3C(t *testing.T) {
	c := makeCluster(t, 3, 0)
	c.Net.Reliable(false)
	for round, away := 0, 0; round < 12; round++ {
		leader := c.leader()
		pause(rand.Intn(2) * 300)
		if rand.Intn(3) > 0 {
			c.propose(leader)
		}
		pause(rand.Intn(2) * 30)
		c.ConnectOne(away)
		if away = leader; rand.Intn(2) == 0 {
			c.DisconnectAll(leader)
		} else {
			c.ShutdownServer(leader)
		}
	}
	c.Heal()
	c.agree()
}

func TestSnapshot3D(t *testing.T) {
	c := makeCluster(t, 3, 4)
	for round := 0; round < 2; round++ {
		c.agree()
		c.ShutdownServer((c.leader() + round) % 3)
		for i := 0; i < 6; i++ {
			c.propose(c.leader())
		}
		c.agree()
		c.Heal()
	}
	c.agree()
}

func TestSnapshotUnreliable3D(t *testing.T) {
	c := makeCluster(t, 3, 2)
	c.Net.Reliable(false)
	for i := 0; i < 60; i++ {
		c.propose(c.leader())
		pause(rand.Intn(8))
	}
	c.Heal()
	c.agree()
}
