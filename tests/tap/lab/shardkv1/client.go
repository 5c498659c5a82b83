// Package shardkv is the Clerk of a sharded service, in the shape of the course's of 2025.
package shardkv

import (
	"time"

	"lab/bug"
	kvsrv "lab/kvsrv1"
	"lab/shardkv1/shardcfg"
	"lab/shardkv1/shardctrler"
	"lab/shardkv1/shardgrp"
	"lab/tester"
)

type Clerk struct {
	clnt   *tester.Clnt
	sck    *shardctrler.ShardCtrler
	config *shardcfg.ShardConfig
}

func MakeClerk(clnt *tester.Clnt, sck *shardctrler.ShardCtrler) *Clerk {
	return &Clerk{clnt, sck, sck.Query()}
}

func (ck *Clerk) Get(key string) (string, int, kvsrv.Err) {
	reply, _ := ck.request(key, "Get", &kvsrv.GetArgs{Key: key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version int) kvsrv.Err {
	reply, retried := ck.request(key, "Put", &kvsrv.PutArgs{Key: key, Value: value, Version: version})
	if reply.Err == kvsrv.ErrVersion && retried {
		return kvsrv.ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) request(key, method string, args interface{}) (reply shardgrp.Reply, retried bool) {
	for {
		if put, isPut := args.(*kvsrv.PutArgs); isPut {
			put.Config = ck.config.Num
		}
		reply, retriedHere := shardgrp.Ask(ck.clnt, ck.config.Groups[ck.config.Shards[shardcfg.Key2Shard(key)]], method, args)
		retried = retriedHere || retried && !bug.Is("maybe-forgotten")
		if reply.Err != shardgrp.ErrWrongGroup && reply.Err != shardgrp.ErrUnreachable {
			return reply, retried
		}
		if method == "Put" && retried && bug.Is("maybe-after-move") {
			reply.Err = kvsrv.ErrMaybe
			return reply, true
		}
		time.Sleep(100 * time.Millisecond)
		ck.config = ck.sck.Query()
	}
}
