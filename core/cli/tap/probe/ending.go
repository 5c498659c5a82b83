package probe

// Some programs end their log by a number beside the slice, and leave dead items behind it. A name does not tell such
// a number from a snapshot's last index or a stale copy, and does not tell how it counts. Its behaviour does.

import (
	"reflect"
	"strings"
)

// An endField may tell where the log ends. It is shared by all servers, and guarded by mu.
type endField struct {
	*variable
	readings []reading // those that no server has contradicted
	isNamed  bool      // by -vars
	isLazy   bool      // whether it has gone down and left items behind
}

// A reading takes the number of live items to be the field, minus the index at which the slice begins, plus an offset.
type reading struct {
	start   *variable
	byEntry bool // whether the first item has that index
	offset  int
}

// An ending is what one life knows of the end of its log.
type ending struct {
	values        []int // of the fields, at the last look
	cuts, givenUp bool
}

func (f *finder) endFields(log *variable) (ends []*endField) {
	starts := []reading{{}, {byEntry: true}}
	for _, v := range f.all {
		if find([]*variable{v}, isNumber, `\w*(first|start|base|offset|snap|includ|index0)[\w.]*`) != nil {
			starts = append(starts, reading{start: v})
		}
	}
	field, isGiven := f.given("last", isNumber)
	beside := log.name[:strings.LastIndex(log.name, ".")+1]
	for _, v := range f.all {
		pattern := "(last|end|tail)(log|entry)?(index|pos)|(log|entry|entries)(last|end|tail)(index)?|(log|entry)(len|length|size|count)"
		if beside != "" && strings.HasPrefix(v.name, beside) {
			pattern += "|last|end|tail|len|length|size|count|n"
		}
		if v == field || !isGiven && !f.taken[v] && find([]*variable{v}, isNumber, pattern) != nil {
			end := &endField{variable: v, isNamed: isGiven}
			for _, r := range starts {
				for r.offset = -1; r.offset <= 2; r.offset++ {
					end.readings = append(end.readings, r)
				}
			}
			ends = append(ends, end)
		}
	}
	return ends
}

// narrow drops the readings that contradict the list, and returns the longest log that the others allow.
func (end *endField) narrow(v *view, value int, hasGrown bool) (live int) {
	kept := end.readings[:0]
	for _, r := range end.readings {
		length := value + r.offset
		if r.start != nil {
			length -= r.start.number(v.raft)
		} else if r.byEntry && len(v.entries) > 0 {
			length -= v.entries[0].index
		}
		// A list grows only for live entries.
		if length == len(v.entries) || !hasGrown && length >= 0 && length < len(v.entries) {
			if kept = append(kept, r); length > live {
				live = length
			}
		}
	}
	end.readings = kept
	return live
}

// liveLength returns the number of items that are in the log. The list had `before` items, of which `keep` are the same.
func (v *view) liveLength(before, keep int) int {
	length, values := len(v.entries), make([]int, len(v.ends))
	if v.ends == nil {
		return length
	}
	for i, end := range v.ends {
		values[i] = end.number(v.raft)
	}
	old := v.ending.values
	if v.ending.values = values; keep == before && keep == length && reflect.DeepEqual(old, values) {
		return v.live
	}
	mu.Lock()
	defer mu.Unlock()
	// A program that calculates with the length of the slice may take the items behind the number for live.
	isMeasured := false
	for _, name := range v.source.Measured {
		isMeasured = isMeasured || strings.HasSuffix("."+v.log.name, "."+name)
	}
	result := length
	for i, end := range v.ends {
		live := end.narrow(v, values[i], old != nil && length > before)
		isKnown, isTrusted := len(end.readings) > 0, end.isNamed || !isMeasured
		fell := old != nil && values[i] < old[i] && old[i]-values[i] > before-length
		overwrote := 0 < keep && keep < live && length == before
		switch {
		case isKnown && (end.isLazy || fell && live < length && (isTrusted || overwrote)):
			end.isLazy, v.ending.cuts, result = true, true, least(result, live)
		case isKnown && fell && live < length, !isKnown && (end.isLazy || end.isNamed || fell && isTrusted):
			v.ending.givenUp = true
			suggestVars("The log is not traced to the end, because the tap does not know whether "+end.name+" ends it. If it does, and counts"+
				" like an index or a length, give -vars last="+end.name+". If the whole slice is the log,", "last=none")
		}
	}
	return result
}

// mayHaveDeadItems is for a look in the middle of a locked section. The caller holds mu.
func (v *view) mayHaveDeadItems() bool {
	for i, end := range v.ends {
		if end.isLazy || v.ending.givenUp || v.ending.values == nil || end.number(v.raft) < v.ending.values[i] {
			return true
		}
	}
	return false
}
