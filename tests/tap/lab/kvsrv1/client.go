package kvsrv

import (
	"time"

	"lab/bug"
	"lab/tester"
)

type Clerk struct {
	clnt   *tester.Clnt
	server string
}

func MakeClerk(clnt *tester.Clnt, server string) *Clerk { return &Clerk{clnt, server} }

func (ck *Clerk) Get(key string) (string, int, Err) {
	reply, _ := ck.request("KVServer.Get", &GetArgs{key})
	return reply.Value, reply.Version, reply.Err
}

func (ck *Clerk) Put(key, value string, version int) Err {
	reply, retried := ck.request("KVServer.Put", &PutArgs{Key: key, Value: value, Version: version})
	if reply.Err == ErrVersion && retried && !bug.Is("no-maybe") {
		return ErrMaybe
	}
	return reply.Err
}

func (ck *Clerk) request(method string, args interface{}) (reply Reply, retried bool) {
	for ; !ck.clnt.Call(ck.server, method, args, &reply); retried = true {
		time.Sleep(50 * time.Millisecond)
	}
	return reply, retried
}
