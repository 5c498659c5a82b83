package shardgrp

import (
	"time"

	"lab/bug"
	"lab/tester"
)

// Ask tries each server of a group a few times. It also returns whether an earlier try may have taken effect.
func Ask(clnt *tester.Clnt, servers []string, method string, args interface{}) (reply Reply, retried bool) {
	for try := 0; try < 5*len(servers) || bug.Is("endless-retries"); try++ {
		reply = Reply{}
		if clnt.Call(servers[try%len(servers)], "KVServer."+method, args, &reply) && reply.Err != ErrWrongLeader {
			return reply, try > 0
		}
		if try%len(servers) == len(servers)-1 {
			time.Sleep(100 * time.Millisecond)
		}
	}
	return failure(ErrUnreachable), true
}
