package probe

// A live run is a run of the hunt in which a person makes the faults. Somebody reads its trace while it grows, so the
// trace tells when each message is due, and tells each call at once.

import (
	"reflect"
	"time"
)

// A Schedule returns when a request from the end with this name will arrive or be lost, or else its response; and the
// client whose end it is, or -1. It is called with mu held.
type Schedule func(end any, message int, isResponse bool) (due time.Duration, client int)

// nil unless the run is live. Only WebAssembly has live runs, so no other thread reads it.
var schedule Schedule

// GoLive makes the present run of the hunt a live one.
func GoLive(s Schedule) {
	mu.Lock()
	defer mu.Unlock()
	if schedule = s; !trace.opened {
		trace.test = "Live"
	}
	if current.unseen != nil {
		write(current.unseen)
	}
	for _, each := range current.calls {
		if write(each.line()); !each.returned {
			earlierCalls = append(earlierCalls, each)
		}
	}
	current.calls = nil
}

// The calls that were under way when the run became live. Guarded by mu.
var earlierCalls []*call

// IsCalling returns whether such a call of this client has not returned.
func IsCalling(client int) bool {
	mu.Lock()
	defer mu.Unlock()
	for _, each := range earlierCalls {
		if each.client == client && !each.returned {
			return true
		}
	}
	return false
}

// Written returns the bytes of the trace so far.
func Written() int {
	mu.Lock()
	defer mu.Unlock()
	return trace.written
}

// DoesNotLead returns whether the trace shows this server as a follower or a candidate.
func DoesNotLead(server int) bool {
	mu.Lock()
	defer mu.Unlock()
	if server >= len(current.servers) || current.servers[server] == nil {
		return false
	}
	role := current.servers[server].view.roleAs
	return role == roleNames[0] || role == roleNames[1]
}

// scheduled adds to the line of a send or an answer when the message is due. The caller holds mu.
func (m *Message) scheduled(l line, isResponse bool) line {
	if schedule == nil || m.isLost || m.isOfTest {
		return l
	}
	due, client := schedule(m.end, m.number, isResponse)
	if m.Due = due; client >= 0 && !isResponse {
		l = l.number("client", client)
	}
	return l.number("due", int(due.Microseconds()))
}

// Number returns the number that the message has in the trace.
func (m *Message) Number() int { return m.number }

// Lose writes that no response will arrive. The sender may learn that later, or never.
func (m *Message) Lose() {
	mu.Lock()
	defer mu.Unlock()
	m.isLost = true
	m.cluster.write(m.event("lost", m.sender))
}

// arriveFromTest is called when the course's network ends a call after a take-over.
func (m *Message) arriveFromTest() {
	if m.sender != nil && !m.sender.alive() {
		m.Lose()
	}
	hunter.Woke()
}

// Copy sends a request with these arguments a second time, under a number of its own.
func (m *Message) Copy(args reflect.Value) *Message {
	fields, count := fieldsOf(args)
	mu.Lock()
	defer mu.Unlock()
	sent++
	second := &Message{cluster: m.cluster, number: sent, sender: m.sender, end: m.end, to: m.to, method: m.method}
	m.cluster.write(second.sendLine(fields, count).number("copy", m.number))
	return second
}
