// Package labrpc is a small lossy network. It has the names and signatures of the course's that the tap relies on.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"reflect"
	"strings"
	"sync"
	"time"
)

type Network struct {
	mu      sync.Mutex
	lossy   bool
	count   int
	ends    map[interface{}]*ClientEnd
	servers map[interface{}]*Server
}

type ClientEnd struct {
	network         *Network
	endname, target interface{}
	enabled         bool
}

// A Server has its services by the names of their types.
type Server map[string]*Service

type Service struct{ receiver reflect.Value }

type request struct {
	end     *ClientEnd
	svcMeth string
	args    []byte
}

func MakeNetwork() *Network {
	return &Network{ends: map[interface{}]*ClientEnd{}, servers: map[interface{}]*Server{}}
}

func MakeServer(receivers ...interface{}) *Server {
	server := Server{}
	for _, receiver := range receivers {
		server[reflect.TypeOf(receiver).Elem().Name()] = &Service{reflect.ValueOf(receiver)}
	}
	return &server
}

func (n *Network) locked(change func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	change()
}

func (n *Network) MakeEnd(name interface{}) *ClientEnd {
	end := &ClientEnd{network: n, endname: name}
	n.locked(func() { n.ends[name] = end })
	return end
}

func (n *Network) Connect(end, server interface{}) { n.locked(func() { n.ends[end].target = server }) }

func (n *Network) Enable(end interface{}, on bool) { n.locked(func() { n.ends[end].enabled = on }) }

func (n *Network) AddServer(name interface{}, s *Server) { n.locked(func() { n.servers[name] = s }) }

func (n *Network) DeleteServer(name interface{}) { n.locked(func() { delete(n.servers, name) }) }

func (n *Network) Reliable(yes bool) { n.locked(func() { n.lossy = !yes }) }

func (n *Network) GetTotalCount() (count int) {
	n.locked(func() { count = n.count })
	return count
}

func (n *Network) reach(end *ClientEnd) (server *Server, lossy bool) {
	n.locked(func() {
		if end.enabled {
			server, lossy = n.servers[end.target], n.lossy
		}
	})
	return server, lossy
}

func (e *ClientEnd) Call(svcMeth string, args interface{}, reply interface{}) bool {
	response := e.network.processReq(request{e, svcMeth, Encode(args)})
	if response == nil {
		time.Sleep(50 * time.Millisecond)
		return false
	}
	Decode(response, reply)
	return true
}

func (n *Network) processReq(req request) []byte {
	n.locked(func() { n.count++ })
	server, lossy := n.reach(req.end)
	if server == nil {
		return nil
	}
	if lossy {
		time.Sleep(time.Duration(rand.Intn(25)) * time.Millisecond)
	}
	if lossy && rand.Intn(10) == 0 {
		return nil
	}
	names := strings.SplitN(req.svcMeth, ".", 2)
	response := (*server)[names[0]].dispatch(names[1], req)
	if still, _ := n.reach(req.end); still != server {
		return nil
	}
	if lossy && rand.Intn(10) == 0 {
		return nil
	}
	if lossy && rand.Intn(5) == 0 {
		time.Sleep(time.Duration(100+rand.Intn(900)) * time.Millisecond)
	}
	return response
}

func (s *Service) dispatch(name string, req request) []byte {
	method, _ := s.receiver.Type().MethodByName(name)
	args, reply := reflect.New(method.Type.In(1).Elem()), reflect.New(method.Type.In(2).Elem())
	Decode(req.args, args.Interface())
	method.Func.Call([]reflect.Value{s.receiver, args, reply})
	return Encode(reply.Interface())
}

func Encode(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func Decode(encoded []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(encoded)).Decode(value); err != nil {
		panic(err)
	}
}
