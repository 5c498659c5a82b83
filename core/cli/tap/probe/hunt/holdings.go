//go:build go1.25

package hunt

// Where the values of the clients' keys are in the memory of each service. A trace tells each change, so that its reader can
// follow a shard from group to group without knowing any name of the lab. No verdict depends on it.

import (
	"reflect"
	"slices"
	"strings"
)

// A holding is the line `holds`.
type holding struct {
	E      string   `json:"e"`
	S      int      `json:"s"`
	Index  *int     `json:"index,omitempty"` // that the service has last been given; none just after its start
	Key    string   `json:"key"`
	Values []string `json:"values"`
	In     []string `json:"in,omitempty"` // the fields that lead to them, the outermost first, such as KVServer.data
}

// A search goes through all that a service points to.
type search struct {
	keys  map[string]*history
	raft  reflect.Type // whose log has commands with the same keys
	seen  map[[2]any]bool
	found map[string]*holding
}

const searchDepth = 16

// observe takes no step of any dice, so a traced run stays the same. Only the steady scheduler lets it read without a lock.
func (w *sharded) observe(a *actor) {
	if !w.isTraced() || !isSteady || w.isOver || !a.isUp() || a.group.id == 0 {
		return
	}
	s := search{keys: w.keys, raft: reflect.TypeOf(a.peer), seen: map[[2]any]bool{}, found: map[string]*holding{}}
	for _, service := range a.services {
		s.visit(service, nil)
	}
	if a.held == nil {
		a.held = map[string]string{}
	}
	for _, key := range w.usedKeys {
		h := s.found[key]
		if h == nil {
			h = &holding{Values: []string{}}
		}
		slices.Sort(h.Values)
		h.E, h.S, h.Key, h.Values = "holds", a.number, key, slices.Compact(h.Values)
		if a.applied > 0 {
			h.Index = &a.applied
		}
		// A new life tells what it lacks, too.
		if before, isKnown := a.held[key]; before != strings.Join(h.Values, " ") || !isKnown && a.life > 1 {
			a.held[key] = strings.Join(h.Values, " ")
			write(h)
		}
	}
}

func (s *search) visit(v reflect.Value, fields []string) {
	if !v.IsValid() || len(fields) > searchDepth || v.Type() == s.raft || isOfCourse(v.Type()) {
		return
	}
	switch v.Kind() {
	case reflect.Pointer, reflect.Map:
		id := [2]any{v.Type(), v.UnsafePointer()}
		if v.IsNil() || s.seen[id] {
			return
		}
		if s.seen[id] = true; v.Kind() == reflect.Pointer {
			s.visit(v.Elem(), fields)
		}
		for key, value := range entriesOf(v) {
			if key.Kind() == reflect.String && s.keys[key.String()] != nil {
				s.note(key.String(), value, fields)
			} else {
				s.visit(value, fields)
			}
		}
	case reflect.Interface:
		s.visit(v.Elem(), fields)
	case reflect.Struct:
		for i := range v.NumField() {
			s.visit(v.Field(i), append(fields[:len(fields):len(fields)], v.Type().Name()+"."+v.Type().Field(i).Name))
		}
	case reflect.Slice, reflect.Array:
		for i := 0; !isScalar(v.Type().Elem()) && i < v.Len(); i++ {
			s.visit(v.Index(i), fields)
		}
	}
}

func entriesOf(v reflect.Value) func(func(key, value reflect.Value) bool) {
	if v.Kind() == reflect.Map {
		return v.Seq2()
	}
	return func(func(key, value reflect.Value) bool) {}
}

// isOfCourse is true of the types of the network, of the tester and of the tap, which lead to other servers.
func isOfCourse(t reflect.Type) bool {
	return strings.Contains(t.PkgPath(), "labrpc") || strings.Contains(t.PkgPath(), "tester")
}

// note takes the value of a key, which may be a field beside its version.
func (s *search) note(key string, v reflect.Value, fields []string) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if v = v.Elem(); v.Kind() == reflect.Struct || v.Kind() == reflect.String {
			s.note(key, v, fields)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if v.Field(i).Kind() == reflect.String {
				s.note(key, v.Field(i), fields)
			}
		}
	case reflect.String:
		if text := v.String(); strings.HasSuffix(text, ";") {
			if s.found[key] == nil {
				s.found[key] = &holding{}
			}
			h := s.found[key]
			h.Values = append(h.Values, text)
			for _, field := range fields {
				if !slices.Contains(h.In, field) {
					h.In = append(h.In, field)
				}
			}
		}
	}
}
