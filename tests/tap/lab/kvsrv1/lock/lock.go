// Package lock is a lock on the single server. The value of its key is its holder, or "".
package lock

import (
	"fmt"
	"math/rand"
	"time"

	"lab/bug"
	kvsrv "lab/kvsrv1"
)

type Lock struct {
	ck       *kvsrv.Clerk
	name, id string
}

func MakeLock(ck *kvsrv.Clerk, name string) *Lock {
	if bug.Is("ignores-name") {
		name = "lock"
	}
	return &Lock{ck, name, fmt.Sprint(rand.Int63())}
}

func (lk *Lock) Acquire() {
	for ; ; time.Sleep(20 * time.Millisecond) {
		holder, version, _ := lk.ck.Get(lk.name)
		if holder == lk.id && !bug.Is("maybe-is-no") {
			return
		}
		if holder != "" {
			continue
		}
		err := lk.ck.Put(lk.name, lk.id, version)
		if err == kvsrv.OK || err == kvsrv.ErrMaybe && bug.Is("maybe-is-yes") {
			return
		}
	}
}

func (lk *Lock) Release() {
	if holder, version, _ := lk.ck.Get(lk.name); holder == lk.id {
		lk.ck.Put(lk.name, "", version)
	}
}
