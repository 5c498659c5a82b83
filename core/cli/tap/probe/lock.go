package probe

import (
	"reflect"
	"sync"
	"sync/atomic"
)

// Mutex replaces sync.Mutex in the lab. A server's lock writes a state line before it is released.
type Mutex struct {
	real    sync.RWMutex
	virtual queueLock
	guard   atomic.Value // a *guard, if it is the lock of a server
	holder  Claim        // the latest, in a hunt
	owner   *routine     // that holds it; of several readers, the latest
}

// RWMutex replaces sync.RWMutex in the lab.
type RWMutex struct{ Mutex }

func isLock(t reflect.Type) bool {
	return t == reflect.TypeOf((*Mutex)(nil)).Elem() || t == reflect.TypeOf((*RWMutex)(nil)).Elem()
}

func (life *Life) bindLock() {
	m := (*Mutex)(life.view.lock.in(life.view.raft))
	if m == nil {
		return
	}
	g := &guard{life: life, lock: m}
	mu.Lock()
	life.guard = g
	mu.Unlock()
	m.guard.Store(g)
	if made := ownTrail().fork(); m.TryLock() {
		if members := g.change(nil); members != nil {
			mu.Lock()
			life.cluster.write(made.lines(append(life.event("state"), members...), life.cluster))
			mu.Unlock()
		}
		m.Unlock()
	}
}

func (m *Mutex) guarded() *guard {
	g, _ := m.guard.Load().(*guard)
	return g
}

func (m *Mutex) Lock() {
	m.take(writer)
	m.taken(writer)
}

func (m *Mutex) TryLock() bool { return m.try(writer) && m.taken(writer) }

func (m *Mutex) Unlock() {
	m.releases(writer)
	if Virtual {
		m.virtual.unlock(writer)
	} else {
		m.real.Unlock()
	}
}

func (m *RWMutex) RLock() {
	m.take(reader)
	m.taken(reader)
}

func (m *RWMutex) TryRLock() bool { return m.try(reader) }

func (m *RWMutex) RUnlock() {
	m.releases(reader)
	if Virtual {
		m.virtual.unlock(reader)
	} else {
		m.real.RUnlock()
	}
}

func (m *Mutex) try(kind int) bool {
	if Virtual {
		return m.virtual.lock(kind, false)
	} else if kind == reader {
		return m.real.TryRLock()
	}
	return m.real.TryLock()
}

func (m *Mutex) take(kind int) {
	if hunter != nil {
		m.takeInHunt(kind)
		return
	}
	if g := m.guarded(); g != nil {
		g.life.stopIfFrozen()
	}
	if !m.try(kind) {
		m.wait(kind)
	}
}

func (m *Mutex) wait(kind int) {
	defer m.queue()()
	if Virtual {
		m.virtual.lock(kind, true)
	} else if kind == reader {
		m.real.RLock()
	} else {
		m.real.Lock()
	}
}

// taken returns true. Like releases, it is called by the method that the lab has called.
//
//go:norace
func (m *Mutex) taken(kind int) bool {
	if untraced {
		return true
	}
	m.owner = ownRoutine()
	if g := m.guarded(); g != nil {
		next := hold{number: g.hold.number + 1, held: true}
		next.site.take(2, 3)
		if g.hold = next; kind == writer {
			ownTrail().lock(next.site)
		}
	}
	return true
}

//go:norace
func (m *Mutex) releases(kind int) {
	if g := m.guarded(); g != nil {
		if kind == writer {
			g.endSection()
		}
		g.hold.held = false
	}
	if kind == writer || m.owner == present() {
		m.owner = nil
	}
}

func (m *RWMutex) RLocker() sync.Locker { return readLocker{m} }

type readLocker struct{ m *RWMutex }

func (r readLocker) Lock()   { r.m.RLock() }
func (r readLocker) Unlock() { r.m.RUnlock() }

// A queueLock waits on channels. Virtual time passes only while all goroutines are idle, and one that waits for a
// sync.Mutex does not count as idle: with that, any sleep under a lock would stop the clock.
type queueLock struct {
	mu    sync.Mutex
	held  int // the sum of the kinds of its holders
	queue []waiter
}

const writer, reader = -1, 1

type waiter struct {
	kind int
	turn chan struct{}
}

func (q *queueLock) admits(kind int) bool { return q.held == 0 || q.held > 0 && kind == reader }

func (q *queueLock) lock(kind int, wait bool) bool {
	q.mu.Lock()
	if free := len(q.queue) == 0 && q.admits(kind); free || !wait {
		if free {
			q.held += kind
		}
		q.mu.Unlock()
		return free
	}
	turn := make(chan struct{})
	q.queue = append(q.queue, waiter{kind, turn})
	q.mu.Unlock()
	<-turn
	return true
}

func (q *queueLock) unlock(kind int) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.held*kind <= 0 {
		panic("sync: unlock of unlocked mutex")
	}
	q.held -= kind
	for len(q.queue) > 0 && q.admits(q.queue[0].kind) {
		q.held += q.queue[0].kind
		close(q.queue[0].turn)
		q.queue = q.queue[1:]
	}
}
