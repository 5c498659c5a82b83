//go:build go1.25

package hunt

// A live run that begins as a test of the course: see probe/takeover.go. The messages that are in the test's network at the
// take-over end there, so nobody can hold them.

import (
	"fmt"
	"os"
	"reflect"
	"runtime"
	"strconv"
	"testing/synctest"
	"time"

	"kvraft-tap/probe"
)

// What a world has of the test that it has taken over.
type takenTest struct {
	links map[any]*link // by the names of the test's ends
	guest *actor        // stands for all the test's Clerks, which finish the calls that they have begun
}

type liveRunner struct{}

func init() {
	if runtime.GOARCH == "wasm" {
		probe.TheLiveRunner = liveRunner{}
	}
}

func (liveRunner) Expect() { readOpening().setTakeOver(takeOverTest) }

func (liveRunner) CopyDisk(arguments []any) any {
	if disk := diskAmong(arguments); disk.IsValid() {
		lab.disk = disk.Type().Elem()
		return copyDisk(disk).Interface()
	}
	return nil
}

func diskAmong(arguments []any) reflect.Value {
	for _, each := range arguments {
		if v := reflect.ValueOf(each); v.Kind() == reflect.Pointer && v.Type().Elem().Name() == "Persister" && !v.IsNil() {
			return v
		}
	}
	return reflect.Value{}
}

// takeOverTest takes the test over as soon as that can be done. If it never can, the test runs to its end.
func takeOverTest() {
	synctest.Wait()
	seed, _ := strconv.ParseUint(os.Getenv("KVRAFT_SEED"), 10, 64)
	w := emptyWorld(order{Seed: seed, Detail: probe.Everything, Written: &traits{Commands: true, Tempo: 1}})
	if lab.prepare() != nil {
		refuseToBegin(cannot)
	}
	b := probe.HandOver(w, liveServerLimit)
	for ; b == nil; b = probe.HandOver(w, liveServerLimit) {
		time.Sleep(ms)
		synctest.Wait()
	}
	hunted, w.began = w, b.Began
	go func() {
		w.finish()
		fmt.Fprintln(os.Stderr, "The live run has ended.")
		os.Exit(1)
	}()
	w.resume(nil)
	w.settleIn(b)
	w.handOver()
}

func (w *world) settleIn(b *probe.TestCluster) {
	w.workload = lab.begin(w, b.Servers)
	if service, isService := w.workload.(*replicated); isService {
		service.isBlind = true
	}
	for s := range w.servers {
		w.servers[s] = &actor{number: s, isDead: true, server: server{group: w.groups[0]}}
	}
	for _, l := range b.Lives {
		w.servers[l.Server] = w.actorFor(l)
	}
	w.links = map[any]*link{}
	w.guest = &actor{number: firstLiveClient + lastClient + 1, isClient: true, asClient: -1}
	w.connect(w.guest)
	for _, end := range b.Ends {
		l := &link{from: w.guest, to: end.To, name: end.Name}
		if w.links[end.Name] = l; end.Owner != nil {
			l.from = w.actors[end.Owner.Team]
			l.from.ends = append(l.from.ends, l)
		}
	}
	for link, isCut := range b.Cuts {
		if isCut {
			w.cuts[link[0]][link[1]] = 1
		}
	}
}

func (w *world) actorFor(l *probe.Incarnation) *actor {
	a := w.actorOf(l.Team, l.Server, l.Life)
	a.isDead, a.handlers, a.made = l.IsDead, map[string]reflect.Method{}, make(chan struct{})
	a.group = w.groups[0]
	close(a.made)
	if a.disk = diskAmong(l.Arguments); l.IsDead {
		a.disk = reflect.ValueOf(l.Disk)
	}
	a.setRaft(l.Raft)
	for _, service := range l.Services {
		a.services = append(a.services, reflect.ValueOf(service))
	}
	for _, each := range l.Arguments {
		if v := reflect.ValueOf(each); v.Kind() == reflect.Chan {
			a.applyCh = v
		}
	}
	if a.applied = -1; l.Applied > 0 && !lab.hasClerks {
		a.applied, a.hasApplied, a.hasNews = l.Applied, true, l.Applied > l.Saved
	}
	for _, each := range l.ServiceStart {
		if number, isPlain := each.(int); isPlain {
			a.group.maxRaftState = number // It is the last.
		}
	}
	return a
}

// linkOf returns nil for an end that is not the world's.
func (w *world) linkOf(name any) *link {
	if l, isOwn := name.(*link); isOwn {
		return l
	}
	return w.links[name]
}

// replaceReader makes the goroutine in which the tester reads an apply channel the hunt's service, from this message on.
func (w *raftAlone) replaceReader(channel, message any) {
	mu.Lock()
	for _, a := range w.actors {
		if v := reflect.ValueOf(channel); v.Kind() == reflect.Chan && a.applyCh.IsValid() && v.UnsafePointer() == a.applyCh.UnsafePointer() {
			mu.Unlock()
			a.team.Join()
			w.serveMessage(a, reflect.ValueOf(message))
			w.serve(a)
			select {}
		}
	}
	mu.Unlock()
}
