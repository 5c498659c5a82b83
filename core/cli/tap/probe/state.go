package probe

import (
	"reflect"
	"strconv"
	"strings"
	"unsafe"
)

// The numbers in a state line, and the names that programs give them.
var numbers = [...]struct {
	member string
	names  []string
}{
	{"term", []string{"cur(r|rent)?term(id)?", `(^|state\.)(my)?term(id)?`}},
	{"vote", []string{"voted?(for|to)(id)?"}},
	{"commit", []string{"commit(t?ed)?index", "(last)?commit(t?ed)?(log)?(index|id)?"}},
	{"applied", []string{"lastapplied(index|id)?", "(last)?appl(y|ied|yed)(log)?index|applied|lastapply"}},
	{"base", []string{"(snap(shot)?)?lastincluded?(log)?index", `(last)?snap(shot)?\.?(last)?(log)?index`}},
}

const voteNumber, baseNumber = 1, 4

var roleNames = [...]string{`"follower"`, `"candidate"`, `"leader"`}

// A layout is where the variables of Figure 2 are in the Raft struct. Those that were not found are nil.
type layout struct {
	numbers         [len(numbers)]*variable
	lock, role, log *variable
	lists           [2]*variable // nextIndex and matchIndex
	shape           *shape
}

// The layout of the one Raft type of this program. Guarded by mu.
var raftLayout *layout

func layoutOf(source Source) *layout {
	all, found := variablesOf(reflect.TypeOf(source.Raft).Elem()), &layout{}
	found.lock = find(all, isLock, `^mu(\.\w+)?`, "^(rw)?(mu|mutex|lock|mtx)", `^\w+`)
	if found.lock == nil || !source.Locks {
		note("Raft uses no sync.Mutex or sync.RWMutex, so its variables are not traced. Its messages are.")
		return &layout{}
	}
	for _, v := range all {
		if v != found.lock && find([]*variable{v}, isLock, ".*(log|term|vote|state|role|index).*") != nil {
			note("Raft has the locks " + found.lock.name + " and " + v.name + ", so its variables are not traced. Its messages are.")
			return &layout{lock: found.lock}
		}
	}
	var missing []string
	need := func(what string, v *variable) *variable {
		if v == nil && what != "base" {
			missing = append(missing, what)
		}
		return v
	}
	for i, each := range numbers {
		found.numbers[i] = need(each.member, find(all, isNumber, each.names...))
	}
	isRole := func(t reflect.Type) bool { return isNumber(t) || t.Kind() == reflect.String }
	const whose = "(cur|curr|current|my|raft|server|node|peer)?"
	found.role = need("role", find(all, isRole, whose+"role", whose+"(state|status|identity)"))
	isLog := func(t reflect.Type) bool { return shapeOf(t) != nil }
	if found.log = need("log", find(all, isLog, "logs?", `(raft|tail)?logs?(entry|entries|entrys|list)?|entries|logs?\.\w+`)); found.log != nil {
		found.shape = shapeOf(found.log.typ)
	}
	isList := func(t reflect.Type) bool { return t.Kind() == reflect.Slice && isNumber(t.Elem()) }
	found.lists = [2]*variable{find(all, isList, "next(index(e?s)?)?"), find(all, isList, "match(ed)?(index(e?s)?)?")}
	if missing != nil {
		note("Not found in Raft, and so not traced: " + strings.Join(missing, ", ") + ". The tap knows the names of Figure 2.")
	}
	return found
}

// A view is what the trace has shown of one life. It is guarded by the server's own lock.
type view struct {
	*layout
	source  Source
	servers int
	raft    unsafe.Pointer
	begun   bool
	values  [len(numbers)]int
	roleAs  string // as JSON
	indexes [2][]int
	entries []entry
	bytes   []byte // the memory of those entries
}

func newView(source Source, servers int) *view {
	if raftLayout == nil {
		raftLayout = layoutOf(source)
	}
	return &view{layout: raftLayout, source: source, servers: servers}
}

func (v *view) names() (l line) {
	for i, each := range v.numbers[:baseNumber] {
		if each != nil {
			l = l.text(numbers[i].member, each.name)
		}
	}
	if v.log != nil {
		l = l.text("log", v.log.name)
	}
	for i := 0; i < len(v.source.Handlers); i += 2 {
		l = l.text(v.source.Handlers[i], v.source.Handlers[i+1])
	}
	return l
}

// change returns the members of a state line, or nothing if the server is as it was shown last.
func (v *view) change() (l line) {
	values, role := v.values, v.readRole()
	for i, each := range v.numbers {
		values[i] = each.number(v.raft)
	}
	if vote := values[voteNumber]; v.numbers[voteNumber] != nil && (vote < 0 || vote >= v.servers) {
		values[voteNumber] = -1
	}
	lists := v.logChange(values[baseNumber])
	if role != `"follower"` && role != `"candidate"` {
		lists = append(lists, v.indexChange(role != v.roleAs)...)
	}
	if v.begun && values == v.values && role == v.roleAs && lists == nil {
		return nil
	}
	v.begun, v.values, v.roleAs = true, values, role
	for i, value := range values {
		if value != unknown {
			l = l.number(numbers[i].member, value)
		}
	}
	if role != "" {
		l = append(l.key("role"), role...)
	}
	return append(l, lists...)
}

func (v *view) readRole() string {
	p := v.role.in(v.raft)
	if p == nil {
		return ""
	}
	isText := v.role.typ.Kind() == reflect.String
	for i, constant := range v.source.Roles {
		c := reflect.ValueOf(constant)
		if isText && c.Kind() == reflect.String && c.String() == stringAt(p) ||
			!isText && c.CanInt() && int(c.Int()) == v.role.number(v.raft) ||
			!isText && c.CanUint() && int(c.Uint()) == v.role.number(v.raft) {
			return roleNames[i]
		}
	}
	if isText {
		return string(quote(nil, strings.ToLower(stringAt(p))))
	}
	return strconv.Itoa(v.role.number(v.raft))
}

func (v *view) indexChange(changed bool) (l line) {
	for which, list := range v.lists {
		now := list.slice(v.raft)
		if now.length != len(v.indexes[which]) {
			v.indexes[which], changed = make([]int, now.length), true
		}
		for i, old := range v.indexes[which] {
			if value := numberAt(now.data, list.typ.Elem().Size(), i); value != old {
				v.indexes[which][i], changed = value, true
			}
		}
	}
	for which, member := range [...]string{"next", "match"} {
		if values := v.indexes[which]; changed && len(values) > 0 {
			l = l.list(member, len(values), func(l line, i int) line { return strconv.AppendInt(l, int64(values[i]), 10) })
		}
	}
	return l
}

func (v *view) logChange(base int) (l line) {
	if v.log == nil {
		return nil
	}
	log, shown, keep := v.log.slice(v.raft), len(v.entries), 0
	if !v.shape.pointers {
		// Most Unlocks leave the log alone or append to it, and bytes are compared much faster than entries.
		if shown <= log.length && log.beginsWith(v.bytes) {
			keep = shown
		}
		v.bytes = log.appendBytes(v.bytes[:keep*int(v.shape.size)], v.shape.size)
	}
	for ; keep < shown && keep < log.length; keep++ {
		if e, old := v.shape.read(log.data, keep), v.entries[keep]; e != old {
			if e.term != old.term || e.index != old.index || e.json() != old.json() {
				break
			}
			v.entries[keep] = e
		}
	}
	if v.begun && keep == shown && keep == log.length && base == v.values[baseNumber] {
		return nil
	}
	v.entries = v.entries[:keep]
	for i := keep; i < log.length; i++ {
		v.entries = append(v.entries, v.shape.read(log.data, i))
	}
	if from := firstIndex(v.entries, base); from != unknown {
		l = l.number("from", from)
	}
	return l.number("keep", keep).list("log", log.length-keep, func(l line, i int) line {
		return append(l, v.entries[keep+i].json()...)
	})
}

// firstIndex is the index of the first item according to the entries. The index in a placeholder is often left at 0.
func firstIndex(entries []entry, base int) int {
	last := len(entries) - 1
	if last < 0 || entries[last].index < 0 {
		return unknown
	}
	from := entries[last].index - last
	if last == 0 && (base == unknown || from == base || from == base+1) || last > 0 && from >= 0 && entries[1].index == from+1 {
		return from
	}
	return unknown
}
