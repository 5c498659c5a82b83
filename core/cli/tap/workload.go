package main

// Which lab of the course a folder is, and so what its servers are given to do.

import "fmt"

// A workload is one of those in probe/hunt/workload.go.
type workload string

const (
	raftAlone    workload = "raft"
	replicated   workload = "kv"
	sharded      workload = "shards"
	singleServer workload = "single"
	locking      workload = "lock"
)

// workloadOf returns "" for a lab that lacks the Raft which it needs.
func (l *lab) workloadOf() workload {
	switch {
	case l.raft == nil && l.find("StartKVServer") == nil:
		return ""
	case l.raft == nil && l.target.function("MakeLock") != nil:
		return locking
	case l.raft == nil:
		return singleServer
	case l.target == l.raft:
		return raftAlone
	case l.shardOfKey() != nil:
		return sharded
	}
	return replicated
}

// isByGroups is ByGroups of the probe. A host of WebAssembly expects one run.
func (l *lab) isByGroups(o *options) bool {
	return l.workload != raftAlone && l.workload != replicated && !o.wasm
}

// hasLayers returns whether a finding may be the fault of a service, or of the Raft beneath it.
func (l *lab) hasLayers() bool { return l.workload == replicated || l.workload == sharded }

// owner returns the package that has a function and is nearest to the tests, or nil.
func (l *lab) owner(function string) *pkg {
	for _, p := range l.packages {
		if p.function(function) != nil {
			return p
		}
	}
	return nil
}

func (l *lab) find(function string) *function {
	if p := l.owner(function); p != nil {
		return p.function(function)
	}
	return nil
}

func (l *lab) shardOfKey() *function {
	if fn := l.target.function("key2shard"); fn != nil {
		return fn
	}
	return l.find("Key2Shard")
}

// controller returns the package of the controller of shards, or nil.
func (l *lab) controller() *pkg {
	for _, p := range l.packages {
		if l.workload == sharded && among(" shardctrler shardmaster ", p.Name) {
			return p
		}
	}
	return nil
}

// configStore returns the service in which a controller keeps its configurations since 2025, or nil. That is kvsrv, unless
// the controller imports only kvraft. The Clerks of both can use kvsrv.
func (l *lab) configStore() *pkg {
	var store *pkg
	for _, p := range l.packages {
		if p.function("StartKVServer") != nil && l.controller().imports(p) && (store == nil || p.Name == "kvsrv") {
			store = p
		}
	}
	if store == nil {
		return l.owner("StartKVServer")
	}
	return store
}

// isPolled returns whether it has shards in the form that they had until 2024.
func (l *lab) isPolled() bool { return l.workload == sharded && l.target.function("key2shard") != nil }

// withClerk returns the package of the Clerk whose calls are the history.
func (l *lab) withClerk() *pkg {
	if l.workload == locking {
		return l.owner("StartKVServer")
	}
	return l.target
}

// hookShards tells the probe the shards of keys, the configurations, and which groups are new.
func (l *lab) hookShards() {
	if fn := l.find("Groups.MakeGroup"); fn != nil && contains(fn.params, "gid") {
		fn.prepend("kvrafttap.MakeGroup(int(gid))")
	}
	fn := l.shardOfKey()
	fn.tail += fmt.Sprintf("var _ = kvrafttap.UseShards(func(key string) int { return int(%s(key)) })\n", fn.name)
	for _, name := range []string{"ShardCtrler.Query", "Clerk.Query"} {
		// Until 2024 the first is a handler, which returns nothing.
		if p := l.controller(); p != nil && p.function(name) != nil && len(p.function(name).returned) > 0 {
			p.function(name).wrap("CALL; kvrafttap.Queried(r0)")
		}
	}
}
