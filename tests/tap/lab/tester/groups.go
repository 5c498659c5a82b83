package tester

// Several groups on one network, whose servers have names.

import (
	"fmt"
	"sync"

	"lab/labrpc"
)

type Groups struct {
	Net  *labrpc.Network
	mu   sync.Mutex
	ends int
}

func NewGroups() *Groups { return &Groups{Net: labrpc.MakeNetwork()} }

// MakeEnd makes a new end to the server with this name.
func (g *Groups) MakeEnd(server string) *labrpc.ClientEnd {
	g.mu.Lock()
	g.ends++
	name := fmt.Sprint("end", g.ends)
	g.mu.Unlock()
	end := g.Net.MakeEnd(name)
	g.Net.Connect(name, server)
	g.Net.Enable(name, true)
	return end
}

func (g *Groups) MakeEnds(servers []string) (ends []*labrpc.ClientEnd) {
	for _, server := range servers {
		ends = append(ends, g.MakeEnd(server))
	}
	return ends
}

// Isolate disables all ends that were made so far.
func (g *Groups) Isolate() {
	g.mu.Lock()
	defer g.mu.Unlock()
	for i := g.ends; i > 0; i-- {
		g.Net.Enable(fmt.Sprint("end", i), false)
	}
}

// MakeClient returns a client that reaches all servers, also later ones.
func (g *Groups) MakeClient() *Clnt { return &Clnt{groups: g} }

// MakeGroup starts a group, and returns the names of its servers. The function returns the services of one.
func (g *Groups) MakeGroup(gid Tgid, n int, start func(peers []*labrpc.ClientEnd, me int, disk *Persister) []interface{}) (servers []string) {
	for i := 0; i < n; i++ {
		servers = append(servers, ServerName(gid, i))
	}
	for i, server := range servers {
		g.Net.AddServer(server, labrpc.MakeServer(start(g.MakeEnds(servers), i, &Persister{})...))
	}
	return servers
}
