package kvraft

import (
	"time"

	"lab/bug"
	"lab/tester"
)

type Clerk struct {
	clnt    *tester.Clnt
	servers []string
	leader  int
}

func MakeClerk(clnt *tester.Clnt, servers []string) *Clerk {
	return &Clerk{clnt: clnt, servers: servers}
}

func (ck *Clerk) Get(key string) (string, Tversion, Err) {
	reply, _ := ck.request("KVServer.Get", &GetArgs{key})
	return reply.Value, reply.Version, reply.Err
}

// Put returns ErrMaybe if the version that it finds may be the work of its own earlier attempt.
func (ck *Clerk) Put(key, value string, version Tversion) Err {
	reply, retried := ck.request("KVServer.Put", &PutArgs{key, value, version})
	if reply.Err == ErrVersion && retried && !bug.Is("no-maybe") {
		return ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) request(method string, args interface{}) (Reply, bool) {
	retried := false
	for {
		var reply Reply
		ok := ck.clnt.Call(ck.servers[ck.leader], method, args, &reply)
		if ok && reply.Err != ErrWrongLeader {
			return reply, retried
		}
		// A server that says ErrWrongLeader may have put the request into its log before.
		if !ok || !bug.Is("no-maybe-after-wrong-leader") {
			retried = true
		}
		ck.leader = (ck.leader + 1) % len(ck.servers)
		time.Sleep(50 * time.Millisecond)
	}
}
