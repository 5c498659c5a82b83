// Package shardkv is a sharded service in the shape of the course's of 2023. A group pushes the shards that it loses.
package shardkv

import (
	"encoding/gob"
	"sync"
	"time"

	"lab/bug"
	"lab/kvraft1/rsm"
	"lab/labrpc"
	"lab/shardctrler"
	"lab/tester"
)

const OK, ErrWrongLeader, ErrWrongGroup = "OK", "ErrWrongLeader", "ErrWrongGroup"

type Op struct {
	Kind, Key, Value string
	Client           int64
	Number           int
}

type Reply struct{ Err, Value string }

// A Handover brings a shard to the group that has it in the configuration Num.
type Handover struct {
	Shard, Num int
	Data       Data
}

// A drop follows an acknowledged Handover.
type drop struct{ Shard, Num int }

func init() {
	for _, request := range []interface{}{Op{}, Handover{}, drop{}, shardctrler.Config{}} {
		gob.Register(request)
	}
}

type ShardKV struct {
	mu         sync.Mutex
	rsm        *rsm.RSM
	gid        int
	controller *shardctrler.Clerk
	makeEnd    func(string) *labrpc.ClientEnd
	state      state
}

func StartServer(servers []*labrpc.ClientEnd, me int, persister *tester.Persister, maxraftstate, gid int, controllers []*labrpc.ClientEnd,
	makeEnd func(string) *labrpc.ClientEnd) *ShardKV {
	kv := &ShardKV{gid: gid, controller: shardctrler.MakeClerk(controllers), makeEnd: makeEnd}
	kv.rsm = rsm.MakeRSM(servers, me, persister, maxraftstate, kv)
	go kv.poll()
	return kv
}

func (kv *ShardKV) Request(op *Op, reply *Reply) {
	if bug.Is("no-entry-in-new-term") && kv.look().Shards[key2shard(op.Key)].Status != serving {
		reply.Err = ErrWrongGroup
		return
	}
	*reply = kv.submit(*op)
}

func (kv *ShardKV) Receive(args *Handover, reply *Reply) {
	if _, leads := kv.rsm.Raft().GetState(); leads && bug.Is("acknowledges-early") && args.Num <= kv.look().Config.Num {
		go kv.submit(*args)
		reply.Err = OK
		return
	}
	*reply = kv.submit(*args)
}

func (kv *ShardKV) submit(request interface{}) Reply {
	if result, done := kv.rsm.Submit(request); done {
		return result.(Reply)
	}
	return Reply{Err: ErrWrongLeader}
}

// look returns a copy of the state.
func (kv *ShardKV) look() state {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	copied := kv.state
	for i, s := range copied.Shards {
		copied.Shards[i].Data = s.Data.with(Data{})
	}
	return copied
}

// poll lets the leader hand over its shards, and then take the next configuration.
func (kv *ShardKV) poll() {
	for committedIn := 0; ; time.Sleep(100 * time.Millisecond) {
		term, leads := kv.rsm.Raft().GetState()
		if !leads {
			continue
		}
		// Without an entry of its own, a new leader cannot commit those of earlier terms.
		if term != committedIn && !bug.Is("no-entry-in-new-term") && kv.submit(drop{}).Err == OK {
			committedIn = term
		}
		now := kv.look()
		for shard, s := range now.Shards {
			if s.Status == leaving && !bug.Is("no-moves") && kv.handOver(Handover{shard, now.Config.Num, s.Data}, now.Config) {
				kv.submit(drop{shard, now.Config.Num})
			}
		}
		if !now.isMoving() || bug.Is("next-config-in-move") {
			if next := kv.query(now.Config.Num + 1); next.Num > now.Config.Num {
				kv.submit(next)
			}
		}
	}
}

func (kv *ShardKV) query(num int) shardctrler.Config {
	if bug.Is("queries-with-lock") {
		kv.mu.Lock()
		defer kv.mu.Unlock()
	}
	return kv.controller.Query(num)
}

func (kv *ShardKV) handOver(h Handover, config shardctrler.Config) bool {
	isSilent := true
	for _, server := range config.Groups[config.Shards[h.Shard]] {
		var reply Reply
		if kv.makeEnd(server).Call("ShardKV.Receive", &h, &reply) && reply.Err == OK {
			return true
		}
		isSilent = isSilent && reply.Err == ""
	}
	return isSilent && bug.Is("drops-after-timeout")
}

func (kv *ShardKV) DoOp(request interface{}) interface{} {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	switch r := request.(type) {
	case Op:
		return kv.state.execute(r)
	case Handover:
		return kv.state.receive(r)
	case drop:
		kv.state.drop(r)
	case shardctrler.Config:
		kv.state.advance(r, kv.gid)
	}
	return Reply{Err: OK}
}

func (kv *ShardKV) Snapshot() []byte { return labrpc.Encode(kv.look()) }

func (kv *ShardKV) Restore(snapshot []byte) {
	kv.mu.Lock()
	defer kv.mu.Unlock()
	kv.state = state{}
	labrpc.Decode(snapshot, &kv.state)
}
