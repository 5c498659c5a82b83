package shardkv

import (
	"lab/bug"
	"lab/shardctrler"
)

const (
	absent = iota
	serving
	awaited
	leaving
)

// Data is what moves with a shard.
type Data struct {
	Values map[string]string
	Latest map[int64]int // the number of each client's last executed operation
}

// with returns a copy, with the later numbers of both.
func (d Data) with(other Data) Data {
	copied := Data{map[string]string{}, map[int64]int{}}
	for key, value := range d.Values {
		copied.Values[key] = value
	}
	for _, latest := range []map[int64]int{d.Latest, other.Latest} {
		for client, number := range latest {
			if number > copied.Latest[client] {
				copied.Latest[client] = number
			}
		}
	}
	return copied
}

type shard struct {
	Status int
	Data   Data
}

type state struct {
	Config shardctrler.Config
	Shards [shardctrler.NShards]shard
}

func (st *state) isMoving() bool {
	for _, s := range st.Shards {
		if s.Status == awaited || s.Status == leaving {
			return true
		}
	}
	return false
}

func (st *state) execute(op Op) Reply {
	s := &st.Shards[key2shard(op.Key)]
	if s.Data.Values == nil || s.Data.Latest == nil {
		s.Data = s.Data.with(Data{})
	}
	if s.Status != serving || st.isMoving() && bug.Is("pauses-in-move") {
		if s.Status == awaited && bug.Is("refusal-is-stored") {
			s.Data.Latest[op.Client] = op.Number
		}
		return Reply{Err: ErrWrongGroup}
	}
	if op.Kind != "get" && op.Number > s.Data.Latest[op.Client] {
		if s.Data.Latest[op.Client] = op.Number; op.Kind == "put" {
			delete(s.Data.Values, op.Key)
		}
		s.Data.Values[op.Key] += op.Value
	}
	return Reply{OK, s.Data.Values[op.Key]}
}

func (st *state) receive(h Handover) Reply {
	s := &st.Shards[h.Shard]
	if h.Num > st.Config.Num {
		return Reply{Err: ErrWrongGroup}
	} else if h.Num < st.Config.Num || s.Status != awaited {
		return Reply{Err: OK}
	}
	if bug.Is("table-stays-behind") {
		h.Data.Latest = nil
	}
	s.Status, s.Data = serving, h.Data.with(s.Data)
	if bug.Is("shares-map-with-entry") {
		s.Data.Values = h.Data.Values
	}
	return Reply{Err: OK}
}

func (st *state) drop(d drop) {
	if s := &st.Shards[d.Shard]; d.Num == st.Config.Num && s.Status == leaving {
		if s.Status = absent; !bug.Is("keeps-old-shards") {
			s.Data = Data{}
		}
	}
}

func (st *state) advance(next shardctrler.Config, gid int) {
	if next.Num != st.Config.Num+1 || st.isMoving() && !bug.Is("next-config-in-move") {
		return
	}
	for i, before := range st.Config.Shards {
		switch after := next.Shards[i]; {
		case after == gid && before == 0:
			st.Shards[i].Status = serving
		case after == gid && before != gid:
			st.Shards[i].Status = awaited
		case after != gid && before == gid:
			st.Shards[i].Status = leaving
		}
	}
	st.Config = next
}
