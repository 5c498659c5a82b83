package tester

import "sync"

// A Persister is the disk of one life of a server.
type Persister struct {
	mu              sync.Mutex
	state, snapshot []byte
}

func (p *Persister) Save(state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.state, p.snapshot = state, snapshot
}

func (p *Persister) Read() (state, snapshot []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state, p.snapshot
}

func (p *Persister) RaftStateSize() int {
	state, _ := p.Read()
	return len(state)
}

func (p *Persister) ReadSnapshot() []byte {
	_, snapshot := p.Read()
	return snapshot
}
