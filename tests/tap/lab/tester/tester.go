// Package tester starts, crashes and isolates servers.
package tester

import (
	"fmt"

	"lab/labrpc"
)

// A Starter makes a server, and returns its services and the function that kills it.
type Starter func(peers []*labrpc.ClientEnd, me int, disk *Persister) (*labrpc.Server, func())

type server struct {
	life      int
	connected bool
	disk      *Persister
	kill      func() // nil while it is down
}

// A ServerGrp is a cluster. Only the goroutine of the test uses it.
type ServerGrp struct {
	Net     *labrpc.Network
	servers []server
	start   Starter
}

func MakeGroup(n int, start Starter) *ServerGrp {
	g := &ServerGrp{labrpc.MakeNetwork(), make([]server, n), start}
	for i := range g.servers {
		g.servers[i].disk = &Persister{}
		g.StartServer(i)
	}
	g.Heal()
	return g
}

// Ends makes an end to each server, named by its owner and the server's number.
func (g *ServerGrp) Ends(owner string, enabled bool) (ends []*labrpc.ClientEnd) {
	for to := range g.servers {
		name := fmt.Sprint(owner, to)
		ends = append(ends, g.Net.MakeEnd(name))
		g.Net.Connect(name, to)
		g.Net.Enable(name, enabled)
	}
	return ends
}

func (g *ServerGrp) owner(i int) string { return fmt.Sprintf("%d.%d>", i, g.servers[i].life) }

func (g *ServerGrp) StartServer(i int) {
	g.ShutdownServer(i)
	s := &g.servers[i]
	s.life++
	services, kill := g.start(g.Ends(g.owner(i), false), i, s.disk)
	s.kill = kill
	g.Net.AddServer(i, services)
}

func (g *ServerGrp) ShutdownServer(i int) {
	if s := &g.servers[i]; s.kill != nil {
		g.DisconnectAll(i)
		g.Net.DeleteServer(i)
		s.kill()
		state, snapshot := s.disk.Read()
		s.disk, s.kill = &Persister{state: state, snapshot: snapshot}, nil
	}
}

func (g *ServerGrp) DisconnectAll(i int) { g.link(i, false) }

// ConnectOne also starts the server if it is down.
func (g *ServerGrp) ConnectOne(i int) {
	if g.servers[i].kill == nil {
		g.StartServer(i)
	}
	g.link(i, true)
}

func (g *ServerGrp) IsConnected(i int) bool { return g.servers[i].connected }

func (g *ServerGrp) link(i int, on bool) {
	g.servers[i].connected = on
	for j, other := range g.servers {
		if other.connected {
			g.Net.Enable(fmt.Sprint(g.owner(i), j), on)
			g.Net.Enable(fmt.Sprint(g.owner(j), i), on)
		}
	}
}

// Heal ends all faults.
func (g *ServerGrp) Heal() {
	g.Net.Reliable(true)
	for i := range g.servers {
		g.ConnectOne(i)
	}
}
