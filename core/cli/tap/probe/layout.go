package probe

import (
	"fmt"
	"os"
	"reflect"
	"strings"
)

// A layout is where the variables of Figure 2 are in the Raft struct. Those that are not traced are nil.
type layout struct {
	numbers         [len(numbers)]*variable
	lock, role, log *variable
	lists           [2]*variable // nextIndex and matchIndex
	shape           *shape
	ends            []*endField
	bases           []*variable // if no field has a sure name for that
}

// The layout of the one Raft type of this program. Guarded by mu.
var raftLayout *layout

// A finder chooses among the fields of Raft, and collects what the student has to be told.
type finder struct {
	source         Source
	all            []*variable
	lock           *variable
	taken          map[*variable]bool
	missing        []string
	fits           map[string]func(reflect.Type) bool
	apart, insists []string // the fields under another lock, and the values of -vars that trace them all the same
}

func layoutOf(source Source) *layout {
	f := &finder{source: source, all: variablesOf(reflect.TypeOf(source.Raft).Elem()), taken: map[*variable]bool{}}
	f.fits = map[string]func(reflect.Type) bool{}
	if f.lock = f.chooseLock(); f.lock == nil || !source.Locks {
		note("Raft uses no sync.Mutex or sync.RWMutex, so its variables are not traced. Its messages are.")
		return &layout{}
	}
	found := &layout{lock: f.lock}
	for i, each := range numbers {
		found.numbers[i] = f.choose(each.member, isNumber, find(f.all, isNumber, each.names...))
	}
	found.role = f.chooseRole()
	isLog := func(t reflect.Type) bool { return shapeOf(t) != nil }
	found.log = f.choose("log", isLog, find(f.all, isLog, "logs?", `(raft|tail)?logs?(entry|entries|entrys|list)?|entries|logs?\.\w+`))
	isList := func(t reflect.Type) bool { return t.Kind() == reflect.Slice && isNumber(t.Elem()) }
	found.lists[0] = f.choose("next", isList, find(f.all, isList, "next(index(e?s)?)?"))
	found.lists[1] = f.choose("match", isList, find(f.all, isList, "match(ed)?(index(e?s)?)?"))
	if found.log != nil {
		found.shape, found.ends = shapeOf(found.log.typ), f.endFields(found.log)
		if found.numbers[baseNumber] == nil {
			found.bases = f.baseCandidates()
		}
	}
	f.tell()
	return found
}

// assignedBy returns the traced variables among the targets of a statement. The caller holds mu.
func (l *layout) assignedBy(targets []string) (names []string) {
	add := func(name string, v *variable) {
		for _, target := range targets {
			if v != nil && v.overlaps(target) {
				names = append(names, name)
			}
		}
	}
	for i, each := range l.numbers {
		add(numbers[i].member, each)
	}
	add("role", l.role)
	add("log", l.log)
	for _, end := range l.ends {
		if end.isLazy {
			add("log", end.variable)
		}
	}
	add("next", l.lists[0])
	add("match", l.lists[1])
	add("reply", &variable{routes: []string{"reply"}})
	return names
}

// overlaps returns whether a target is the variable, a part of it, or a struct around it.
func (v *variable) overlaps(target string) bool {
	for _, route := range v.routes {
		if strings.HasPrefix(target+".", route+".") || strings.HasPrefix(route, target+".") {
			return true
		}
	}
	return false
}

// given returns the field that -vars names; nil for "none". A wrong name ends the process.
func (f *finder) given(what string, fits func(reflect.Type) bool) (field *variable, isGiven bool) {
	name := ""
	for _, each := range strings.Split(named, ",") {
		if strings.HasPrefix(each, what+"=") {
			name = each[len(what)+1:]
		}
	}
	if name == "" || name == "none" {
		return nil, name != ""
	}
	var fitting []string
	for _, v := range f.all {
		if fits(v.typ) && v.is(name) {
			return v, true
		} else if fits(v.typ) {
			fitting = append(fitting, v.name)
		}
	}
	text := fmt.Sprintf("-vars %s=%s: Raft has no such field of a fitting type; expected one of: %s", what, name,
		strings.Join(append(fitting, "none"), ", "))
	beginRun(nil)
	noteWith(text, line{}.truth("refused", true))
	os.Exit(2)
	return nil, false
}

func (v *variable) is(path string) bool { return path == v.name || path == v.short }

func (v *variable) isAmong(paths []string) bool {
	for _, path := range paths {
		if v.is(path) {
			return true
		}
	}
	return false
}

// chooseLock prefers the lock under which the term changes.
func (f *finder) chooseLock() *variable {
	if lock, isGiven := f.given("lock", isLock); isGiven {
		return lock
	}
	f.lock = find(f.all, isLock, `^mu(\.\w+)?`, "^(rw)?(mu|mutex|lock|mtx)", `^\w+`)
	if term := find(f.all, isNumber, numbers[0].names...); f.lock != nil && term != nil && f.otherLock(term) != nil {
		return f.otherLock(term)
	}
	return f.lock
}

// otherLock returns a lock under which a field is assigned while the server's lock is not held.
func (f *finder) otherLock(field *variable) *variable {
	for _, write := range f.source.Writes {
		target, held := write[0], write[1:]
		if !field.is(target) && !strings.HasPrefix(field.short, target+".") || f.lock.isAmong(held) {
			continue
		}
		for _, v := range f.all {
			if isLock(v.typ) && v.isAmong(held) {
				return v
			}
		}
	}
	return nil
}

// choose returns the field that -vars names, or else the one that was found by its name, if it can be read safely.
func (f *finder) choose(what string, fits func(reflect.Type) bool, found *variable) *variable {
	if field, isGiven := f.given(what, fits); isGiven {
		f.taken[field] = true
		return field
	}
	if found == nil {
		if what != "base" && what != "next" && what != "match" {
			f.missing, f.fits[what] = append(f.missing, what), fits
		}
		return nil
	}
	f.taken[found] = true
	// lastApplied often belongs to one goroutine, and is read without its lock in any case.
	if other := f.otherLock(found); other != nil && what != "applied" {
		f.apart, f.insists = append(f.apart, found.name+" (under "+other.name+")"), append(f.insists, what+"="+found.name)
		return nil
	}
	return found
}

func (f *finder) chooseRole() *variable {
	const whose = "(cur|curr|current|my|raft|server|node|peer)?"
	isName := func(t reflect.Type) bool { return isNumber(t) || t.Kind() == reflect.String }
	isTruth := func(t reflect.Type) bool { return t.Kind() == reflect.Bool }
	fits := func(t reflect.Type) bool { return isName(t) || isTruth(t) }
	found := find(f.all, isName, whose+"role", whose+"(state|status|identity)")
	if found == nil {
		if found = find(f.all, isTruth, "(is|i?am)?(the)?lead(er|ing|s)(flag)?"); found == nil {
			found = find(f.all, isNumber, "(is|i?am)lead(er|ing)")
		}
		if found != nil {
			found.truth = true
		}
	}
	return f.choose("role", fits, found)
}

// tell ends each note with the flag that is the way out; the tap makes a command of it.
func (f *finder) tell() {
	if f.apart != nil {
		suggestVars("Not traced, because the tap reads under "+f.lock.name+", and Raft changes them under another lock: "+
			strings.Join(f.apart, ", ")+". Only if "+f.lock.name+" is held at each change,", strings.Join(f.insists, ","))
	}
	var choices, values []string
	for _, what := range f.missing {
		var free []string
		for _, v := range f.all {
			if f.fits[what](v.typ) && !f.taken[v] && v.name != "me" && v.name != "dead" {
				free = append(free, v.name)
			}
		}
		field := "FIELD"
		if len(free) == 1 && len(f.missing) == 1 {
			field = free[0]
		}
		choices, values = append(choices, what+": "+strings.Join(append(free, "none"), ", ")), append(values, what+"="+field)
	}
	if f.missing != nil {
		suggestVars("Not found in Raft, and so not traced: "+strings.Join(f.missing, ", ")+". The choices for "+
			strings.Join(choices, "; for ")+". To name your own fields,", strings.Join(values, ","))
	}
}
