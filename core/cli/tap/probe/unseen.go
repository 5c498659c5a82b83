package probe

// A history is judged only if it has every write. This file notices writers other than the traced calls of a Clerk.

import (
	"path"
	"reflect"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// The names that the tap gives to a Clerk's operations when it wraps them.
var operationName = regexp.MustCompile(`\bClerk\)?\.(Get|Put|Append|PutAppend)_(\.|$)`)

// The controller of shards holds none of the store's keys, and its requests to the groups change no value.
var ofController = regexp.MustCompile(`(?i)shard(ctrler|master)(\.|$)`)

// origin returns whether this goroutine is in a traced operation, and otherwise the line of a test that it is at, unless
// it works for a controller.
func origin() (inOperation bool, test string) {
	var stack [64]uintptr
	isOfController := false
	for frames, more := runtime.CallersFrames(stack[:runtime.Callers(2, stack[:])]), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if strings.Contains(frame.Function, "Clerk") && operationName.MatchString(frame.Function) {
			return true, ""
		}
		isOfController = isOfController || ShardOf != nil && ofController.MatchString(frame.Function)
		if name := path.Base(frame.File); test == "" && !isOfController && strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "kvrafttap") {
			test = name + ":" + strconv.Itoa(frame.Line)
		}
	}
	return false, test
}

// MayWrite is called by a function that can change the service's state, and that a test may call itself.
func MayWrite(function string) {
	if hunter != nil {
		return
	}
	if _, at := origin(); at != "" {
		mu.Lock()
		defer mu.Unlock()
		current.missWrites("the test calls "+function+" outside a Get, Put or Append of a Clerk", at)
	}
}

// missWrites keeps the first reason why the history may lack writes. The caller holds mu.
func (c *cluster) missWrites(why, at string) {
	if c.unseen == nil && !c.over {
		if c.unseen = event("unseen").text("text", why); at != "" {
			c.unseen = c.unseen.text("at", at)
		}
	}
}

// hasBytes returns whether something is a Persister that is not empty.
func hasBytes(thing any) bool {
	v := reflect.Indirect(reflect.ValueOf(thing))
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if field := v.Field(i); field.Type() == reflect.TypeOf([]byte{}) && field.Len() > 0 {
			return true
		}
	}
	return false
}
