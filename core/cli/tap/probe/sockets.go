package probe

// This file is compiled only into labs that have sockets, because the package net is large.

import (
	"io"
	"net"
	"sync"
	"time"
)

type socket struct {
	net.UnixAddr
	arriving chan net.Conn
	closed   chan struct{}
	closing  sync.Once
	pipes    []net.Conn // guarded by mu
}

var sockets = map[string]*socket{}

func socketAt(name string) *socket {
	mu.Lock()
	defer mu.Unlock()
	if sockets[name] == nil {
		sockets[name] = &socket{UnixAddr: net.UnixAddr{Name: name}, arriving: make(chan net.Conn), closed: make(chan struct{})}
	}
	return sockets[name]
}

// Listen replaces net.Listen. The tester adds its services only after it has begun to listen, and relies on the time
// that a process takes to connect.
func Listen(network, name string) (net.Listener, error) {
	time.Sleep(25 * time.Millisecond)
	return socketAt(name), nil
}

// Dial replaces net.Dial. It waits for the listener.
func Dial(network, name string) (net.Conn, error) {
	s := socketAt(name)
	near, far := net.Pipe()
	mu.Lock()
	s.pipes = append(s.pipes, near)
	mu.Unlock()
	select {
	case s.arriving <- far:
		return near, nil
	case <-s.closed:
		return nil, io.ErrClosedPipe
	}
}

// Remove replaces os.Remove for the socket of a killed server, and breaks the connections to it.
func Remove(name string) error {
	s := socketAt(name)
	mu.Lock()
	defer mu.Unlock()
	for _, pipe := range s.pipes {
		pipe.Close()
	}
	return s.Close()
}

func (s *socket) Accept() (net.Conn, error) {
	select {
	case pipe := <-s.arriving:
		return pipe, nil
	case <-s.closed:
		return nil, net.ErrClosed
	}
}

func (s *socket) Close() error {
	s.closing.Do(func() { close(s.closed) })
	return nil
}

func (s *socket) Addr() net.Addr { return &s.UnixAddr }
