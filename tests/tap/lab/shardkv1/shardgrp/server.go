// Package shardgrp is a group that serves some shards, in the shape of the course's of 2025.
package shardgrp

import (
	"encoding/gob"

	"lab/bug"
	"lab/kvraft1/rsm"
	kvsrv "lab/kvsrv1"
	"lab/labrpc"
	"lab/shardkv1/shardcfg"
	"lab/tester"
)

const (
	ErrWrongLeader kvsrv.Err = "ErrWrongLeader"
	ErrWrongGroup  kvsrv.Err = "ErrWrongGroup"
	ErrUnreachable kvsrv.Err = "ErrUnreachable" // only from the Clerk
)

// A Move is one of the three steps that take a shard to the group that has it in the configuration Num.
type Move struct {
	Shard, Num int
	State      []byte
}

type (
	freeze  Move
	install Move
	remove  Move
)

type Reply struct {
	kvsrv.Reply
	State []byte // of a frozen shard; nil if its move is over
}

func init() {
	for _, request := range []interface{}{kvsrv.GetArgs{}, kvsrv.PutArgs{}, freeze{}, install{}, remove{}} {
		gob.Register(request)
	}
}

type shard struct {
	IsHere, IsFrozen bool
	Num              int // of the last move that has touched it
	Items            kvsrv.Items
}

// Only the goroutine of the rsm touches the shards.
type KVServer struct {
	rsm    *rsm.RSM
	shards [shardcfg.NShards]shard
}

func StartServerShardGrp(servers []*labrpc.ClientEnd, gid tester.Tgid, me int, persister *tester.Persister, maxraftstate int) []interface{} {
	kv := &KVServer{}
	for i := range kv.shards {
		kv.shards[i] = shard{IsHere: gid == 1, Items: kvsrv.Items{}}
	}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	return []interface{}{kv, kv.rsm.Raft()}
}

func (kv *KVServer) Get(args *kvsrv.GetArgs, reply *Reply) { *reply = kv.submit(*args) }
func (kv *KVServer) Put(args *kvsrv.PutArgs, reply *Reply) { *reply = kv.submit(*args) }
func (kv *KVServer) FreezeShard(args *Move, reply *Reply)  { *reply = kv.submit(freeze(*args)) }
func (kv *KVServer) InstallShard(args *Move, reply *Reply) { *reply = kv.submit(install(*args)) }
func (kv *KVServer) DeleteShard(args *Move, reply *Reply)  { *reply = kv.submit(remove(*args)) }

func (kv *KVServer) submit(request interface{}) Reply {
	if result, done := kv.rsm.Submit(request); done {
		return result.(Reply)
	}
	return failure(ErrWrongLeader)
}

func failure(err kvsrv.Err) Reply { return Reply{Reply: kvsrv.Reply{Err: err}} }

func (kv *KVServer) DoOp(request interface{}) interface{} {
	reply := failure(kvsrv.OK)
	switch r := request.(type) {
	case kvsrv.GetArgs:
		return kv.shards[shardcfg.Key2Shard(r.Key)].read(r)
	case kvsrv.PutArgs:
		return kv.shards[shardcfg.Key2Shard(r.Key)].write(r)
	case freeze:
		reply.State = kv.shards[r.Shard].freeze(r)
	case install:
		kv.shards[r.Shard].install(r)
	case remove:
		kv.shards[r.Shard].remove(r)
	}
	return reply
}

func (s *shard) read(get kvsrv.GetArgs) Reply {
	if !s.IsHere || s.IsFrozen && !bug.Is("frozen-serves-gets") {
		return failure(ErrWrongGroup)
	}
	return Reply{Reply: s.Items.Read(get.Key)}
}

func (s *shard) write(put kvsrv.PutArgs) Reply {
	// A frozen copy may be read only if no Clerk can write before the move is published.
	if !s.IsHere || s.IsFrozen || put.Config < s.Num && bug.Is("puts-need-config") {
		return failure(ErrWrongGroup)
	}
	return Reply{Reply: s.Items.Write(put)}
}

func (s *shard) freeze(m freeze) []byte {
	if m.Num < s.Num || !s.IsHere {
		return nil
	}
	s.IsFrozen, s.Num = true, m.Num
	return labrpc.Encode(s.Items)
}

func (s *shard) install(m install) {
	if m.Num < s.Num || m.Num == s.Num && !bug.Is("install-repeats") {
		return
	}
	s.IsHere, s.IsFrozen, s.Num = true, false, m.Num
	s.Items = kvsrv.Items{}
	labrpc.Decode(m.State, &s.Items)
}

func (s *shard) remove(m remove) {
	if m.Num != s.Num || !s.IsFrozen {
		return
	}
	if s.IsHere, s.Items = false, nil; bug.Is("delete-forgets-number") {
		s.Num = 0
	}
}

func (kv *KVServer) Snapshot() []byte { return labrpc.Encode(kv.shards) }

func (kv *KVServer) Restore(snapshot []byte) {
	var saved [shardcfg.NShards]shard
	labrpc.Decode(snapshot, &saved)
	for i, s := range saved {
		if !s.IsHere && bug.Is("first-shards-return") {
			continue
		}
		if s.Items == nil {
			s.Items = kvsrv.Items{}
		}
		kv.shards[i] = s
	}
}
