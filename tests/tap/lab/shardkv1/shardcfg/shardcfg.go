// Package shardcfg has the names of the course's configurations of 2025.
package shardcfg

import (
	"encoding/json"
	"sort"

	"lab/tester"
)

const NShards = 12

func Key2Shard(key string) (shard int) {
	for _, letter := range key {
		shard += int(letter)
	}
	return shard % NShards
}

type ShardConfig struct {
	Num    int
	Shards [NShards]tester.Tgid
	Groups map[tester.Tgid][]string
}

func MakeShardConfig() *ShardConfig { return &ShardConfig{Groups: map[tester.Tgid][]string{}} }

func (c *ShardConfig) String() string {
	text, _ := json.Marshal(c)
	return string(text)
}

func FromString(text string) *ShardConfig {
	c := MakeShardConfig()
	json.Unmarshal([]byte(text), c)
	return c
}

func (c *ShardConfig) Copy() *ShardConfig { return FromString(c.String()) }

func (c *ShardConfig) JoinBalance(groups map[tester.Tgid][]string) {
	for gid, servers := range groups {
		c.Groups[gid] = servers
	}
	c.advance()
}

func (c *ShardConfig) LeaveBalance(gids []tester.Tgid) {
	for _, gid := range gids {
		delete(c.Groups, gid)
	}
	c.advance()
}

// advance deals the shards out in turn.
func (c *ShardConfig) advance() {
	var gids []int
	for gid := range c.Groups {
		gids = append(gids, int(gid))
	}
	sort.Ints(gids)
	for shard := range c.Shards {
		c.Shards[shard] = tester.Tgid(gids[shard%len(gids)])
	}
	c.Num++
}
