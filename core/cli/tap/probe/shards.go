package probe

// What the trace tells of shards: that of each key, those that other requests name, and the configurations.

import (
	"reflect"
	"regexp"
	"sort"
	"strconv"
)

// ShardOf is the lab's key2shard; nil in a lab without shards.
var ShardOf func(key string) int

// UseShards returns true.
func UseShards(shardOf func(string) int) bool {
	ShardOf = shardOf
	return true
}

// A Config is a configuration: its number, and the group of each shard.
type Config struct {
	Number int
	Owners []int
}

// ReadConfig reads a result of Query. Anything that is no configuration has the number 0.
func ReadConfig(result any) (c Config) {
	v := reflect.Indirect(reflect.ValueOf(result))
	if v.Kind() != reflect.Struct || !v.FieldByName("Num").IsValid() {
		return c
	}
	if c.Owners = numbersIn(v.FieldByName("Shards")); c.Owners != nil {
		c.Number, _ = NumberIn(v.FieldByName("Num"))
	}
	return c
}

// Queried is called with each result of the controller's Query.
func Queried(result any) {
	config := ReadConfig(result)
	if config.Number > 0 && !untraced {
		mu.Lock()
		current.writeOnce(event("config").number("number", config.Number).numbers("shards", config.Owners))
		mu.Unlock()
	}
	if config.Number > 0 && hunter != nil {
		hunter.Queried(config)
	}
}

// writeOnce leaves out a line that the run has had. The caller holds mu.
func (c *cluster) writeOnce(l line) {
	if c.told != nil && !c.told[string(l)] {
		c.told[string(l)] = true
		c.write(l)
	}
}

func (l line) numbers(name string, all []int) line {
	return l.list(name, len(all), func(l line, i int) line { return strconv.AppendInt(l, int64(all[i]), 10) })
}

// numbersIn returns a number, the numbers of a list, or those that are the keys of a map.
func numbersIn(v reflect.Value) (all []int) {
	add := func(item reflect.Value) {
		if number, isNumber := NumberIn(item); isNumber && item.Kind() != reflect.Uint8 {
			all = append(all, number)
		}
	}
	switch v.Kind() {
	case reflect.Invalid:
	case reflect.Slice, reflect.Array:
		for i := 0; i < v.Len(); i++ {
			add(v.Index(i))
		}
	case reflect.Map:
		for _, key := range v.MapKeys() {
			add(key)
		}
		sort.Ints(all)
	default:
		add(v)
	}
	return all
}

var shardField = regexp.MustCompile(`(?i)^(s|sh|shard)_?(ids?|idx|index(es)?|num|no|list)?s?$`)

// shards adds those that a request names. The names of its fields are only a hint: no verdict depends on them.
func (l line) shards(args any) line {
	v := reflect.Indirect(reflect.ValueOf(args))
	for i := 0; ShardOf != nil && v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if field := v.Type().Field(i); field.IsExported() && shardField.MatchString(field.Name) {
			if named := numbersIn(v.Field(i)); named != nil {
				return l.numbers("shards", named)
			}
		}
	}
	return l
}
