package tester

// The names of the course's tester of 2025 that a key/value service uses.

import (
	"fmt"

	"lab/labrpc"
)

// A Tgid is the number of a group of servers.
type Tgid int

type IService interface{ Kill() }

// A Clnt is a client's access to the network.
type Clnt struct {
	ends   map[string]end // by the name of the server
	groups *Groups        // nil unless it makes its ends as it needs them
}

type end struct {
	name string
	end  *labrpc.ClientEnd
}

func ServerName(gid Tgid, i int) string { return fmt.Sprintf("server-%d-%d", gid, i) }

// MakeClient returns a client that reaches all servers, and their names.
func (g *ServerGrp) MakeClient(owner string) (clnt *Clnt, servers []string) {
	clnt = &Clnt{ends: map[string]end{}}
	for i, each := range g.Ends(owner, true) {
		servers = append(servers, ServerName(0, i))
		clnt.ends[servers[i]] = end{fmt.Sprint(owner, i), each}
	}
	return clnt, servers
}

func (clnt *Clnt) Call(server, method string, args, reply interface{}) bool {
	if clnt.groups != nil {
		return clnt.groups.MakeEnd(server).Call(method, args, reply)
	}
	return clnt.ends[server].end.Call(method, args, reply)
}
