//go:build go1.25

package hunt

// The functions of the course have other parameters in each edition, so they are filled by their types.

import (
	"reflect"
	"slices"
)

// supplies are the values for the parameters of a function. Lists and numbers are taken in order.
type supplies struct {
	lists   [][]*link // for lists of ends or of addresses. The first link is also for a single one
	numbers []int     // for plain ints
	group   int       // for the course's type of ids
	name    string    // for a string, unless that is an address
	values  []reflect.Value
}

// callLab releases mu while a function of the lab runs, and returns its results.
func (w *world) callLab(a *actor, function reflect.Value, s supplies) []reflect.Value {
	var args []reflect.Value
	for i := range function.Type().NumIn() {
		if function.Type().IsVariadic() && i == function.Type().NumIn()-1 {
			break // The tester leaves it out, too.
		}
		args = append(args, w.supply(a, function.Type().In(i), &s))
	}
	mu.Unlock()
	results := function.Call(args)
	w.resume(a)
	return results
}

// construct returns the object that an offered function makes, also if that returns an interface.
func (w *world) construct(a *actor, name string, s supplies) reflect.Value {
	return reflect.ValueOf(w.callLab(a, lab.offered[name], s)[0].Interface())
}

func (w *world) supply(a *actor, t reflect.Type, s *supplies) reflect.Value {
	value := reflect.New(t).Elem()
	if at := slices.IndexFunc(s.values, func(v reflect.Value) bool { return v.IsValid() && v.Type().AssignableTo(t) }); at >= 0 {
		return s.values[at]
	}
	switch {
	case t.Kind() == reflect.Slice && len(s.lists) > 0:
		for _, end := range s.lists[0] {
			if t == reflect.TypeFor[[]string]() {
				value = reflect.Append(value, reflect.ValueOf(w.addresses[end.to]))
			} else {
				value = reflect.Append(value, end.clientEnd)
			}
		}
		if len(s.lists) > 1 {
			s.lists = s.lists[1:]
		}
	case t.Kind() == reflect.String && s.name != "":
		value.SetString(s.name)
	case t.Kind() == reflect.String && len(s.lists) > 0:
		value.SetString(w.addresses[s.lists[0][0].to])
	case t == a.ends[0].clientEnd.Type() && len(s.lists) > 0:
		value = s.lists[0][0].clientEnd
	case t == reflect.TypeFor[int]() && len(s.numbers) > 0:
		value, s.numbers = reflect.ValueOf(s.numbers[0]), s.numbers[1:]
	case t.Kind() == reflect.Int:
		value.SetInt(int64(s.group))
	case t.Kind() == reflect.Chan:
		value = reflect.MakeChan(reflect.ChanOf(reflect.BothDir, t.Elem()), 0)
	case t.Kind() == reflect.Func && t.NumIn() == 1 && t.NumOut() == 1:
		value = reflect.MakeFunc(t, func(in []reflect.Value) []reflect.Value { return []reflect.Value{w.endTo(a, in[0].String())} })
	case t.Kind() == reflect.Pointer:
		value = reflect.New(t.Elem())
	}
	return value
}

// endTo is the course's make_end. The calls to an unknown address fail.
func (w *world) endTo(a *actor, address string) reflect.Value {
	if s := slices.Index(w.addresses, address); s >= 0 {
		return a.ends[s].clientEnd
	}
	return lab.offered["End"].Call([]reflect.Value{reflect.ValueOf(address)})[0]
}
