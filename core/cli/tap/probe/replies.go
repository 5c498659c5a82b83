package probe

// A response may be handled by another goroutine than the one that has received it. The address of its reply then tells
// which one it is.

import (
	"reflect"
	"unsafe"
)

const repliesKept = 1024

// The replies are the latest responses by their addresses, which cannot be used again while they are here. Guarded by mu.
type replies struct{ newer, older map[unsafe.Pointer]*Message }

// set forgets the address for nil.
func (r *replies) set(reply any, m *Message) {
	if v := reflect.ValueOf(reply); v.Kind() == reflect.Ptr {
		if r.newer == nil || len(r.newer) >= repliesKept {
			r.newer, r.older = map[unsafe.Pointer]*Message{}, r.newer
		}
		r.newer[v.UnsafePointer()] = m
	}
}

func (r *replies) at(address unsafe.Pointer) *Message {
	if m, isNewer := r.newer[address]; isNewer {
		return m
	}
	return r.older[address]
}

// Reads is called with the address of a variable that may be a reply or point to one, before a field of it is read.
//
//go:norace
func (s *Trail) Reads(variable any) {
	if s == &idle || s.request != nil || s.isLocked && s.handled != nil && !s.hasRead || !s.isLocked && s.response != nil {
		return
	}
	v := reflect.ValueOf(variable)
	address := v.UnsafePointer()
	if v.Type().Elem().Kind() == reflect.Ptr {
		address = *(*unsafe.Pointer)(address)
	}
	mu.Lock()
	m := current.replies.at(address)
	mu.Unlock()
	switch {
	case !s.isLocked:
		s.receive(m)
	case !s.hasRead:
		s.handled, s.hasRead = m, m != nil
	case m != s.handled:
		s.handled = nil // The section is for several responses.
	}
}
