// Package shardctrler moves shards, in the shape of the course's controller of 2025. The version of each of its two keys
// is the number of the configuration there.
package shardctrler

import (
	"lab/bug"
	kvsrv "lab/kvsrv1"
	"lab/shardkv1/shardcfg"
	"lab/shardkv1/shardgrp"
	"lab/tester"
)

type ShardCtrler struct {
	clnt *tester.Clnt
	kv   *kvsrv.Clerk
}

func MakeShardCtrler(clnt *tester.Clnt) *ShardCtrler {
	return &ShardCtrler{clnt, kvsrv.MakeClerk(clnt, tester.ServerName(0, 0))}
}

func (sck *ShardCtrler) InitConfig(first *shardcfg.ShardConfig) {
	sck.kv.Put("next", first.String(), 0)
	sck.kv.Put("current", first.String(), 0)
}

func (sck *ShardCtrler) Query() *shardcfg.ShardConfig { return sck.read("current") }

func (sck *ShardCtrler) read(key string) *shardcfg.ShardConfig {
	text, _, _ := sck.kv.Get(key)
	return shardcfg.FromString(text)
}

func (sck *ShardCtrler) InitController() {
	if !bug.Is("no-recovery") {
		sck.reach(sck.read("next"))
	}
}

func (sck *ShardCtrler) ChangeConfigTo(next *shardcfg.ShardConfig) {
	if bug.Is("no-moves") || sck.Query().Num != next.Num-1 {
		return
	}
	err := sck.kv.Put("next", next.String(), next.Num-1)
	isChosen := err == kvsrv.OK || err == kvsrv.ErrMaybe && bug.Is("maybe-counts-as-won") || bug.Is("no-competition")
	if isChosen || sck.read("next").String() == next.String() {
		sck.reach(next)
	}
}

// reach moves the shards for the next configuration, and publishes it, unless another controller has.
func (sck *ShardCtrler) reach(next *shardcfg.ShardConfig) {
	present := sck.Query()
	if present.Num != next.Num-1 {
		return
	}
	for shard := range next.Shards {
		for !sck.move(shard, present, next) && !bug.Is("publishes-after-failure") {
			if bug.Is("change-gives-up") {
				return
			} else if sck.Query().Num > present.Num && bug.Is("superseded-hangs") {
				select {}
			} else if sck.Query().Num > present.Num {
				return
			}
		}
	}
	sck.kv.Put("current", next.String(), present.Num)
}

// move returns false if a group could not be reached.
func (sck *ShardCtrler) move(shard int, present, next *shardcfg.ShardConfig) bool {
	if present.Shards[shard] == next.Shards[shard] {
		return true
	}
	from, to := present.Groups[present.Shards[shard]], next.Groups[next.Shards[shard]]
	reply, _ := shardgrp.Ask(sck.clnt, from, "FreezeShard", &shardgrp.Move{Shard: shard, Num: next.Num})
	if reply.State != nil {
		reply, _ = shardgrp.Ask(sck.clnt, to, "InstallShard", &shardgrp.Move{Shard: shard, Num: next.Num, State: reply.State})
	}
	if reply.Err == kvsrv.OK {
		reply, _ = shardgrp.Ask(sck.clnt, from, "DeleteShard", &shardgrp.Move{Shard: shard, Num: next.Num})
	}
	return reply.Err == kvsrv.OK
}
