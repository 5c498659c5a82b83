package probe

// A field named like offset or firstIndex may be the last index of the snapshot, or the index after it. Only its value
// after a call of Snapshot tells.

import "sync/atomic"

const baseLike = `(base|first|start)(log)?index|(log)?offset|index0|\w*(ss|check)pointindex|(last)?compact(ed)?index`

func (f *finder) baseCandidates() (candidates []*variable) {
	if _, isGiven := f.given("base", isNumber); isGiven {
		return nil
	}
	for _, v := range f.all {
		if !f.taken[v] && find([]*variable{v}, isNumber, baseLike) != nil && f.otherLock(v) == nil {
			candidates = append(candidates, v)
		}
	}
	return candidates
}

// Snapshot is called first in Raft.Snapshot, and its result last.
//
//go:norace
func Snapshot(index int) (done func()) {
	if untraced {
		return func() {}
	}
	if l := presentIncarnation(); l != nil {
		l.Saved = index
	}
	s := ownTrail()
	s.snapshot = index
	return func() { s.snapshot = 0 }
}

// A learned is the layout with the base that a server of a run has shown. Each run learns it anew, so that a seed of the
// hunt has one trace.
type learned struct{ atomic.Value }

// learnBase is called at the end of each locked section, with the index of the Snapshot that it is in, or 0.
func (v *view) learnBase(shared *learned, snapshot int) {
	if v.bases == nil {
		return
	}
	for _, field := range v.bases {
		base := *field
		base.ahead = field.number(v.raft) - snapshot
		if snapshot > 0 && (base.ahead == 0 || base.ahead == 1) && v.items().length < len(v.entries) && shared.Load() == nil {
			known := *v.layout
			known.numbers[baseNumber], known.bases = &base, nil
			shared.Store(&known)
		}
	}
	if known := shared.Load(); known != nil {
		v.layout = known.(*layout)
	}
}
