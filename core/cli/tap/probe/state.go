package probe

import (
	"reflect"
	"strconv"
	"strings"
	"sync/atomic"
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
	live    int    // the number of those entries that are in the log, and were shown
	ending  ending
	// The snapshot in its Persister, and whether the log was last shown as unknown because of it.
	disk     unsafe.Pointer
	snapshot *variable
	isHidden bool
}

func newView(source Source, servers int) *view {
	if raftLayout == nil {
		raftLayout = layoutOf(source)
	}
	return &view{layout: raftLayout, source: source, servers: servers}
}

// watchDisk learns where the snapshot is, if something is a Persister.
func (v *view) watchDisk(thing any) {
	if disk := reflect.ValueOf(thing); disk.Kind() == reflect.Ptr && disk.Type().Elem().Name() == "Persister" {
		isBytes := func(t reflect.Type) bool { return t == reflect.TypeOf([]byte{}) }
		v.disk, v.snapshot = disk.UnsafePointer(), find(variablesOf(disk.Type().Elem()), isBytes, "snapshot")
	}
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
		values[i] = v.normal(i, each.number(v.raft))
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

// durable returns the members of a persist line. The caller holds the server's lock, and mu.
func (v *view) durable() (l line) {
	for i, each := range v.numbers[:voteNumber+1] {
		if value := v.normal(i, each.number(v.raft)); value != unknown {
			l = l.number(numbers[i].member, value)
		}
	}
	if v.log == nil || v.isHidden || v.mayHaveDeadItems() {
		return l
	}
	log, base := v.items(), v.numbers[baseNumber].number(v.raft)
	if l = l.number("length", log.length); log.length == 0 {
		return l
	}
	first, last := v.shape.read(log.data, 0), v.shape.read(log.data, log.length-1)
	isWhole := first.isBlank() && base == 0 && v.snapshot.slice(v.disk).length == 0
	if last.index > 0 && last.index >= base {
		l = l.number("last", last.index)
	} else if isWhole && (last.index == unknown || log.length == 1) {
		l = l.number("last", log.length-1)
	}
	if !last.isBlank() {
		l = l.number("lastTerm", last.term)
	}
	return l
}

// normal turns every vote for nobody into -1.
func (v *view) normal(number, value int) int {
	if number == voteNumber && v.numbers[number] != nil && (value < 0 || value >= v.servers) {
		return -1
	}
	return value
}

// items returns the list of the log without the room for later entries.
func (v *view) items() slice {
	log := v.log.slice(v.raft)
	for v.ends != nil && log.length > 1 && v.shape.read(log.data, log.length-1).isBlank() {
		log.length--
	}
	return log
}

func (v *view) readRole() string {
	p := v.role.in(v.raft)
	if p == nil {
		return ""
	}
	if v.role.truth {
		// A server that is not the leader is shown as a follower.
		if v.role.number(v.raft) != 0 {
			return roleNames[2]
		}
		return roleNames[0]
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

var baseBeginsBelowZero int32

func (v *view) logChange(base int) (l line) {
	if v.log == nil || v.ending.givenUp {
		return nil
	}
	log, shown, keep := v.items(), len(v.entries), 0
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
	v.entries = v.entries[:keep]
	for i := keep; i < log.length; i++ {
		v.entries = append(v.entries, v.shape.read(log.data, i))
	}
	before := v.live
	if v.live = v.liveLength(shown, keep); v.ending.givenUp {
		return l.number("keep", before+1) // To keep more than was shown makes the log unknown.
	}
	keep = least(keep, least(before, v.live))
	if v.begun && keep == before && keep == v.live && base == v.values[baseNumber] {
		return nil
	}
	from := firstIndex(v.entries[:v.live], base)
	if v.isHidden {
		keep = 0
	}
	// No variable is known to follow the snapshot, and no entry tells where the log begins.
	// Some persist only after they have unlocked, so a log that becomes empty counts as a snapshot, too.
	hasSnapshot := v.snapshot.slice(v.disk).length > 0 || v.live == 0 && before > 0
	if base == -1 {
		atomic.StoreInt32(&baseBeginsBelowZero, 1)
	}
	// Where the base begins at -1, a base of 0 is a snapshot, which the judges would take for none.
	isCompacted := v.live <= 1 && (base == 0 || base == -1 || base == unknown && (from == 0 || v.live == 0)) && hasSnapshot || base == 0 && atomic.LoadInt32(&baseBeginsBelowZero) == 1
	if v.isHidden = from <= 0 && isCompacted; v.isHidden {
		return l.number("keep", before+1)
	}
	if from != unknown {
		if l = l.number("from", from); v.ending.cuts {
			l = l.number("last", from+v.live-1)
		}
	}
	return l.number("keep", keep).list("log", v.live-keep, func(l line, i int) line {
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
	if last == 0 && (base == unknown || from >= base) || last > 0 && from >= 0 && entries[1].index == from+1 {
		return from
	}
	return unknown
}

func least(a, b int) int {
	if a < b {
		return a
	}
	return b
}
