package main

// What the hunt needs in a lab besides the probe: see probe/hunt/hooks.go.

import (
	"errors"
	"fmt"
	"go/ast"
	"go/token"
	"hash/fnv"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

const huntTest = "TestKvrafttapHunt"

// The packages of the course, in which nothing pauses.
const coursePackages = " labrpc labgob porcupine linearizability tester tester1 sockrpc demux shardcfg "

// entries returns the functions that the hunt calls besides Make, by the names under which they are offered. One that the
// lab lacks is nil.
func (l *lab) entries() map[string]*function {
	in := func(p *pkg, name string) *function {
		if p == nil {
			return nil
		}
		return p.function(name)
	}
	service, controller := l.withClerk(), l.controller()
	switch {
	case l.workload == raftAlone:
		return nil
	case l.workload == locking:
		return map[string]*function{"StartKVServer": in(service, "StartKVServer"), "MakeClerk": in(service, "MakeClerk"), "MakeLock": in(l.target, "MakeLock")}
	case l.workload != sharded:
		return map[string]*function{"StartKVServer": in(service, "StartKVServer"), "MakeClerk": in(service, "MakeClerk")}
	case l.isPolled():
		return map[string]*function{"StartServer": in(service, "StartServer"), "MakeClerk": in(service, "MakeClerk"),
			"StartController": in(controller, "StartServer"), "MakeController": in(controller, "MakeClerk")}
	}
	return map[string]*function{"StartServerShardGrp": l.find("StartServerShardGrp"), "MakeClerk": in(service, "MakeClerk"),
		"StartKVServer": in(l.configStore(), "StartKVServer"), "MakeShardCtrler": in(controller, "MakeShardCtrler"), "MakeShardConfig": l.find("MakeShardConfig")}
}

func sortedNames(entries map[string]*function) (names []string) {
	for name := range entries {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

// canHunt returns why this package cannot be hunted, or nil.
func (l *lab) canHunt() error {
	var missing []string
	entries := l.entries()
	for _, name := range sortedNames(entries) {
		if entries[name] == nil {
			missing = append(missing, name)
		}
	}
	if missing == nil {
		return nil
	} else if l.workload == sharded || l.workload == locking {
		return fmt.Errorf("not found in %s or its imports: the course's %s. Nothing was run", l.target.Dir, strings.Join(missing, ", "))
	}
	return errors.New("the hunt runs in the folder of Raft, of a key/value service with StartKVServer and MakeClerk, of its lock, or of shardkv; " +
		l.target.Dir + " is none of these")
}

func (l *lab) hookHunt() {
	offer := func(fn *function, name, value string) {
		fn.hunts, fn.tail = true, fn.tail+fmt.Sprintf("var _ = kvrafthunt.Offer(%q, %s)\n", name, value)
	}
	offer(l.labrpc.function("ClientEnd.Call"), "End", "func(name interface{}) *ClientEnd { return &ClientEnd{endname: name} }")
	// A live run can leave the service out, unless Raft's own tester calls a method that the service does not.
	if l.raft != nil && (l.isConditional() || !l.raft.isConditional()) {
		offer(l.raft.function("Make"), "Make", "Make")
	}
	entries := l.entries()
	for _, name := range sortedNames(entries) {
		offer(entries[name], name, entries[name].name)
	}
	if l.workload == replicated {
		l.target.function("StartKVServer").wrap("done := kvrafttap.Starting(false, ARGS); CALL; done(RESULTS)")
	}
	for _, p := range l.packages {
		for _, fn := range p.functions() {
			switch {
			case isWrite(fn) || fn.name == "Persister.SaveSnapshot":
				fn.hunts = true
				fn.prepend("kvrafthunt.Writing()")
			case fn.name == "Clnt.Call" && fn.signature() == "string,string,any,any>bool":
				fn.hunts = true
				fn.prepend("if kvrafthunt.IsOn() { return kvrafthunt.CallByName(" + strings.Join(fn.params, ", ") + ") }")
			case among(" tester tester1 ", p.Name) && strings.HasPrefix(fn.name, "Annotate") && fn.returned == nil:
				fn.hunts = true
				fn.prepend("if kvrafthunt.IsOn() { return }") // They are notes for the course's own picture of a test.
			case fn.name+fn.signature() == "GetAnnotatorTimestamp>int64":
				fn.hunts = true
				fn.prepend("if kvrafthunt.IsOn() { return 0 }")
			case !among(coursePackages, p.Name) && !fn.isTest() && !strings.HasPrefix(fn.name, "Persister."):
				if fn.isSnapshot() {
					fn.hunts = true
					fn.prepend("kvrafthunt.Snapshotting(" + strings.Join(fn.params[:2], ", ") + ")")
				}
				fn.hookSchedule(l.folderOf(p))
			}
		}
		for _, f := range p.files {
			if !among(coursePackages, p.Name) && !f.isTest() {
				f.hookChance()
			}
		}
	}
}

// folderOf returns what comes before the name of a file in a place: nothing in the hunted package.
func (l *lab) folderOf(p *pkg) string {
	if p == l.target {
		return ""
	}
	return filepath.Base(p.Dir) + "/"
}

// hookSchedule adds the places at which a goroutine may pause, or finds that its server has crashed.
func (fn *function) hookSchedule(folder string) {
	sites := 0
	place := func(n ast.Node) string { return folder + filepath.Base(fn.place(n)) }
	site := func(n ast.Node) string {
		hash := fnv.New32a()
		sites++
		fmt.Fprint(hash, fn.name, sites)
		return fmt.Sprintf("%d, %q", hash.Sum32()>>2, place(n))
	}
	hook := func(statements []ast.Stmt) {
		for _, statement := range statements {
			before, after, sent := "", "", fmt.Sprintf("kvrafthunt.Sent(%q)", place(statement))
			switch s := statement.(type) {
			case *ast.ExprStmt:
				if call, ok := s.X.(*ast.CallExpr); ok && len(call.Args) == 0 && among(" Lock RLock ", lastName(call.Fun)) {
					before = "kvrafthunt.Locking(" + site(s) + "); "
				} else if receive, ok := s.X.(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
					after = "; kvrafthunt.Woke()"
				}
			case *ast.SendStmt:
				before, after = "kvrafthunt.Sending("+site(s)+"); ", "; "+sent
			case *ast.SelectStmt:
				if sends(s) {
					before = "kvrafthunt.Sending(" + site(s) + "); " + sent + "; "
				}
			case *ast.ForStmt:
				if fn.hasClauses(s) {
					before, after = "{ kvrafttapCount := kvrafttap.Loop{}; ", " }"
					fn.insert(s.Body.Lbrace+1, fmt.Sprintf("kvrafttapCount = kvrafttapCount.Count(%q);", fn.place(s)))
				}
			}
			if before+after != "" {
				fn.hunts = true
				fn.surround(statement, before, after)
			}
		}
	}
	ast.Inspect(fn.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt:
			hook(n.List)
		case *ast.CaseClause:
			hook(n.Body)
		case *ast.CommClause:
			fn.hunts = true
			fn.insert(n.Colon+1, "kvrafthunt.Woke();")
			hook(n.Body)
		}
		return true
	})
}

func sends(s *ast.SelectStmt) bool {
	for _, clause := range s.Body.List {
		if _, ok := clause.(*ast.CommClause).Comm.(*ast.SendStmt); ok {
			return true
		}
	}
	return false
}

var randomNumber = regexp.MustCompile(`^math/rand(/v2)?\.((Int|Uint|Float|NormFloat|ExpFloat)\w*|Perm|Shuffle|Seed)$`)

// hookChance redirects random numbers, timers that start a goroutine, and exits.
func (f *file) hookChance() {
	ast.Inspect(f.tree, func(n ast.Node) bool {
		name, to := f.imported(n), ""
		switch call, _ := n.(*ast.CallExpr); {
		case call != nil && f.imported(call.Fun) == "os.Exit" && len(call.Args) == 1:
			f.hunts = true
			f.surround(call.Args[0], "kvrafthunt.Exit(", ")")
		case name == "math/rand/v2.N":
			f.hunts, f.tail = true, f.tail+"var _ = "+f.source(n)+"[int]\n"
			f.replace(n.(*ast.SelectorExpr).X, "kvrafthunt")
		case name == "math/rand.NewSource" || name == "time.AfterFunc":
			to = "kvrafthunt"
		case randomNumber.MatchString(name) && strings.Contains(name, "/v2"):
			to = "kvrafthunt.Rand2"
		case randomNumber.MatchString(name):
			to = "kvrafthunt.Rand"
		}
		if to != "" {
			f.hunts = true
			f.redirectTo(to, n.(*ast.SelectorExpr))
		}
		return true
	})
}

var ignoresOldIndexes = regexp.MustCompile(`CommandIndex\s*>\s*lastApplied`)

// huntingTest returns the declarations of the test that runs the hunt.
func (l *lab) huntingTest(imported string) string {
	hasSnapshots, forgiving := false, false
	for _, p := range l.packages {
		for _, f := range p.files {
			hasSnapshots = hasSnapshots || strings.Contains(f.text, "SnapshotValid") && strings.Contains(f.text, "SnapshotIndex")
			forgiving = forgiving || filepath.Base(f.path) == "config.go" && p == l.raft && ignoresOldIndexes.MatchString(f.text)
		}
	}
	// Until 2020 a solution may have a Snapshot of its own design, which the tester never calls.
	asked, byTester := l.workload != raftAlone, false
	for _, fn := range l.target.functions() {
		if !strings.HasPrefix(fn.name, "Raft.") && callsIn(fn.Body, "Snapshot") != nil {
			asked, byTester = true, byTester || !fn.isStudents()
		}
	}
	hasSnapshots = hasSnapshots && asked
	workload := l.workload
	if l.isPolled() {
		workload += "-2024"
	}
	return fmt.Sprintf(`
import (kvrafttesting "testing"; kvrafthunt %q)
func %s(t *kvrafttesting.T) { kvrafthunt.Main(t) }
func init() {
	kvrafthunt.Describe(kvrafthunt.Edition{Workload: %q, Folder: %q, RaftFolder: %q, ControllerFolder: %q, HasSnapshots: %v, AsksForSnapshots: %v, Conditional: %v, Forgiving: %v, Shuffles: %v, NeedsNumbers: %v})
}
`, imported+"/hunt", huntTest, workload, l.target.folderName(), l.raft.folderName(), l.controller().folderName(), hasSnapshots, byTester, l.isConditional(), forgiving || !hasSnapshots,
		l.target.function("random_handles") != nil, l.needsNumbers())
}

// folderName returns "" for nil.
func (p *pkg) folderName() string {
	if p == nil {
		return ""
	}
	return filepath.Base(p.Dir)
}

// needsNumbers returns whether a file with methods of Raft asserts that something is an int, which may be a command.
func (l *lab) needsNumbers() (needs bool) {
	if l.raft == nil {
		return false
	}
	for _, fn := range l.raft.functions() {
		if fn.name == "Make" || strings.HasPrefix(fn.name, "Raft.") {
			ast.Inspect(fn.tree, func(n ast.Node) bool {
				assertion, isAssertion := n.(*ast.TypeAssertExpr)
				needs = needs || isAssertion && assertion.Type != nil && lastName(assertion.Type) == "int"
				return !needs
			})
		}
	}
	return needs
}
