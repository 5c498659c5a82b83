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
	g := newGuard(life)
	mu.Lock()
	life.guard = g
	mu.Unlock()
	m.guard.Store(g)
	if m.TryLock() {
		g.show(false)
		m.Unlock()
	}
}

func (m *Mutex) guarded() *guard {
	g, _ := m.guard.Load().(*guard)
	return g
}

func (m *Mutex) Lock() {
	m.guarded().waits()
	if hunter != nil {
		m.takeInHunt(writer)
	} else if Virtual {
		m.virtual.lock(writer, true)
	} else {
		m.real.Lock()
	}
	m.guarded().holds()
}

func (m *Mutex) TryLock() bool {
	taken := Virtual && m.virtual.lock(writer, false) || !Virtual && m.real.TryLock()
	if taken {
		m.guarded().holds()
	}
	return taken
}

func (m *Mutex) Unlock() {
	if g := m.guarded(); g != nil {
		g.show(true)
		g.releases()
	}
	if Virtual {
		m.virtual.unlock(writer)
	} else {
		m.real.Unlock()
	}
}

func (m *RWMutex) RLock() {
	m.guarded().waits()
	if hunter != nil {
		m.takeInHunt(reader)
	} else if Virtual {
		m.virtual.lock(reader, true)
	} else {
		m.real.RLock()
	}
	m.guarded().holds()
}

func (m *RWMutex) TryRLock() bool {
	return Virtual && m.virtual.lock(reader, false) || !Virtual && m.real.TryRLock()
}

func (m *RWMutex) RUnlock() {
	m.guarded().releases()
	if Virtual {
		m.virtual.unlock(reader)
	} else {
		m.real.RUnlock()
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
