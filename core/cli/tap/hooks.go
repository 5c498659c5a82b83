package main

// The calls to the probe in the functions that the course prescribes.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

func (l *lab) instrument(o *options) error {
	if missing := hookNetwork(l.labrpc, o.virtual); missing != nil {
		return fmt.Errorf("not found in %s: %s. Nothing was run; restore the course's labrpc.go, or use kvraft-lock.go",
			l.labrpc.Dir, strings.Join(missing, ", "))
	}
	if err := l.hookDaemons(); err != nil {
		return err
	}
	l.nameFiles()
	points := &marker{}
	for _, p := range l.packages {
		if l.raft == nil {
			points.markPoints(p) // Its edits come first, so that they are outside any block that others add.
			if l.hookRaft(p) {
				l.raft = p
			}
		}
		if o.hunt && p.Name == "labgob" {
			continue // Each write of Raft takes its lock several times, and nothing waits with it.
		}
		for _, fn := range p.functions() {
			hookTester(fn, o.wasm)
		}
		for _, f := range p.files {
			// The checkers of histories have long loops that need no sleep.
			f.hookStatements(o.virtual && !among(" labrpc porcupine linearizability ", p.Name), o.hunt)
		}
	}
	if l.workload = l.workloadOf(); l.workload == "" {
		return fmt.Errorf("not found in %s or its imports: a type Raft with func Make(peers []*labrpc.ClientEnd, me int, …). Nothing was run", l.target.Dir)
	}
	isTest := regexp.MustCompile(`^Test([^a-z.][^.]*)?$`)
	for _, fn := range l.target.functions() {
		if fn.isTest() && isTest.MatchString(fn.name) && len(fn.params) == 1 && lastName(fn.Type.Params.List[0].Type) == "T" {
			if hookTest(fn); l.raft == nil && strings.HasPrefix(fn.name, "TestMem") {
				l.ofMemory = append(l.ofMemory, fn.name)
			} else {
				l.tests = append(l.tests, fn.name)
			}
		}
	}
	if hookService(l.withClerk()); l.workload == sharded {
		l.hookShards()
	}
	l.describeFiles(o.withSource)
	if err := l.canHunt(); err != nil && o.hunt {
		return err
	} else if l.hunts = err == nil && (o.hunt || o.wasm && (l.workload == raftAlone || l.workload == replicated)); l.hunts {
		l.hookHunt()
	}
	return nil
}

func hookTest(fn *function) {
	t, param := fn.params[0], fn.Type.Params.List[0]
	if t == "nil" {
		t = "kvrafttapT"
		fn.replace(param, t+" "+fn.types[0])
	}
	fn.prepend(fmt.Sprintf("if kvrafttap.Test(%s, %s) { return }", t, fn.name))
}

// hookNetwork returns the places that it has not found.
func hookNetwork(p *pkg, virtual bool) (missing []string) {
	with := func(name string, params int, hook func(*function)) {
		if fn := p.function(name); fn != nil && len(fn.params) == params {
			hook(fn)
		} else {
			missing = append(missing, name)
		}
	}
	with("ClientEnd.Call", 3, func(fn *function) {
		fn.wrap("r0 = kvrafttap.Call(self, ARGS, self.Call_)")
		fn.tail += "func (e *ClientEnd) TappedName() interface{} { return e.endname }\n"
	})
	if fn := p.function("Network.MakeEnd"); fn != nil && len(fn.returned) == 1 {
		fn.wrap("CALL; kvrafttap.MakeEnd(self, RESULTS)")
	}
	with("Network.Connect", 2, func(fn *function) { fn.wrap("CALL; kvrafttap.Connect(self, ARGS)") })
	with("Network.Enable", 2, func(fn *function) { fn.wrap("CALL; kvrafttap.Enable(self, ARGS)") })
	with("Network.DeleteServer", 1, func(fn *function) { fn.wrap("CALL; kvrafttap.DeleteServer(self, ARGS)") })
	with("Service.dispatch", 2, func(fn *function) {
		calls := callsIn(fn.Body, "Call")
		if len(calls) != 1 {
			missing = append(missing, "the call of the handler in Service.dispatch")
			return
		}
		fn.prepend(fmt.Sprintf("%s, kvrafttapMessage := kvrafttap.Untag(%[1]s)", fn.params[0]))
		fn.replace(calls[0].Fun, "kvrafttapMessage.Handle")
		fn.insert(calls[0].Lparen+1, fn.source(calls[0].Fun)+", ")
	})
	if virtual && p.function("Network.ProcessReq") != nil {
		with("Network.ProcessReq", 1, hookDice)
	} else if virtual {
		with("Network.processReq", 1, hookDice)
	}
	return missing
}

// hookDice gives the network our dice. A branch that depends on them is a delay if it waits, and otherwise a loss: of
// the request before the handler is called, of the response after it.
func hookDice(fn *function) {
	fn.prepend("kvrafttapDice := kvrafttap.Travel(" + fn.params[0] + ".svcMeth); _ = kvrafttapDice")
	dispatch := callsIn(fn.Body, "dispatch")
	ast.Inspect(fn.Body, func(n ast.Node) bool {
		if strings.HasPrefix(fn.imported(n), "math/rand.") {
			fn.replace(n.(*ast.SelectorExpr).X, "kvrafttapDice")
			fn.tail += "var _ = " + fn.source(n) + "\n"
		}
		branch, ok := n.(*ast.IfStmt)
		if !ok || len(dispatch) == 0 || !strings.Contains(fn.source(branch.Cond), "rand.") {
			return true
		}
		if waits := append(callsIn(branch.Body, "AfterFunc"), callsIn(branch.Body, "Sleep")...); len(waits) > 0 && len(waits[0].Args) > 0 {
			fn.surround(waits[0].Args[0], "kvrafttapDice.Delay(", ")")
		} else if branch.Pos() < dispatch[0].Pos() {
			fn.surround(branch.Cond, "(", ") && kvrafttapDice.LosesRequest()")
		} else {
			fn.surround(branch.Cond, "(", ") && kvrafttapDice.LosesResponse()")
		}
		return true
	})
}

// hookRaft returns whether this is the package of Raft.
func (l *lab) hookRaft(p *pkg) bool {
	maker, start := p.function("Make"), p.function("Raft.Start")
	if maker == nil || !strings.HasPrefix(maker.signature(), "[]*labrpc.ClientEnd,int,") || len(maker.returned) != 1 || start == nil {
		return false
	}
	handlers, locks := "", 0
	for _, fn := range p.functions() {
		if among(" Raft.GetState Raft.Start Raft.CondInstallSnapshot Raft.Snapshot ", fn.name) {
			fn.prepend("defer kvrafttap.Visit(" + fn.self + ")()")
		}
		switch {
		case fn.fits("Raft.GetState", ">int,bool"):
			fn.wrap("CALL; kvrafttap.GetState(self, RESULTS)")
		case fn.fits("Raft.Start", "[^,]+>int,int,bool"):
			fn.wrap("CALL; kvrafttap.Start(self, a0, RESULTS)")
		case fn.fits("Raft.CondInstallSnapshot", "int,int,[^,]+>bool"):
			fn.wrap("CALL; kvrafttap.CondInstallSnapshot(self, a1, RESULTS)")
		case fn.isSnapshot():
			fn.prepend("defer kvrafttap.Snapshot(" + fn.params[0] + ")()")
		case fn.fits("Raft.Kill", ">.*"):
			fn.prepend("kvrafttap.Kill(" + fn.self + ")")
		}
		if among(" Raft.RequestVote Raft.AppendEntries ", fn.name) {
			handlers += fmt.Sprintf("%q, %q,", fn.Name.Name, fn.place(fn.FuncDecl))
		}
		if strings.HasPrefix(fn.name, "Raft.") {
			locks += len(callsIn(fn.Body, "Lock")) + len(callsIn(fn.Body, "lock"))
		}
	}
	maker.tail += fmt.Sprintf("var kvrafttapSource = kvrafttap.Source{Raft: (*Raft)(nil), Roles: []interface{}{%s}, Handlers: []string{%s}, Start: %q, Locks: %v, Conditional: %v,"+
		" Writes: %#v, Measured: %#v}\n",
		roleConstants(p), handlers, start.place(start.FuncDecl), locks > 0, l.isConditional(), lockedWrites(p), measuredSlices(p))
	maker.wrap("done := kvrafttap.Starting(true, ARGS); life := kvrafttap.Begin(kvrafttapSource, ARGS); CALL; life.Made(r0); done(r0)")
	return true
}

func (fn *function) isSnapshot() bool {
	return fn.fits("Raft.Snapshot", "int,[^,]+>.*") && fn.params[0] != "nil"
}

// isConditional returns whether the tester or the service calls CondInstallSnapshot.
func (l *lab) isConditional() bool { return l.target.isConditional() }

func (p *pkg) isConditional() bool {
	for _, fn := range p.functions() {
		if !strings.HasPrefix(fn.name, "Raft.") && callsIn(fn.Body, "CondInstallSnapshot") != nil {
			return true
		}
	}
	return false
}

// roleConstants returns the constants for follower, candidate and leader, if there is exactly one of each.
func roleConstants(p *pkg) string {
	var found []string
	for i, role := range []string{"follow(er)?", "candidater?", "leader"} {
		pattern := regexp.MustCompile(`(?i)^(raft|rf|server|node|peer|role|state|status|st|[rsk_])*` + role + `_?(role|state|status)?$`)
		for _, f := range p.files {
			for _, declaration := range f.tree.Decls {
				if d, ok := declaration.(*ast.GenDecl); ok && d.Tok == token.CONST && !f.isTest() {
					for _, spec := range d.Specs {
						for _, name := range spec.(*ast.ValueSpec).Names {
							if pattern.MatchString(name.Name) {
								found = append(found, name.Name)
							}
						}
					}
				}
			}
		}
		if len(found) != i+1 {
			return ""
		}
	}
	return strings.Join(found, ", ")
}

// The tester's methods that cause a fault, and the probe's functions that can switch it off.
var faults = map[string]string{
	"disconnect int>": "SkipsCut", "DisconnectAll int>": "SkipsCut",
	"partition []int,[]int>": "SkipsPartition", "Partition []int,[]int>": "SkipsPartition",
	"crash1 int>": "SkipsCrash", "ShutdownServer int>": "SkipsCrash",
	"start1 int>": "SkipsStart", "start1 int,func(int, chan ApplyMsg)>": "SkipsStart",
	"StartServer int>": "SkipsStart", "StartServer int>error": "SkipsStart",
}

func isWrite(fn *function) bool {
	return strings.HasPrefix(fn.name, "Persister.Save") && fn.name != "Persister.SaveSnapshot"
}

func hookTester(fn *function, wasm bool) {
	if isWrite(fn) {
		fn.prepend("defer kvrafttap.Persist(" + fn.self + ")")
	}
	if among(" config.cleanup Config.Cleanup ", fn.name) {
		fn.prepend("kvrafttap.Cleanup()")
	}
	receiver, _, _ := strings.Cut(fn.name, ".")
	if skips := faults[fn.Name.Name+" "+fn.signature()]; wasm && skips != "" && among(" config ServerGrp ", receiver) {
		args := "a0"
		if skips == "SkipsPartition" {
			args = "ARGS"
		}
		fn.wrap("if !kvrafttap." + skips + "(" + args + ") { CALL }")
	}
}
