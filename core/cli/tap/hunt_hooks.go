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
	"strings"
)

const huntTest = "TestKvrafttapHunt"

// The packages of the course, in which nothing pauses.
const coursePackages = " labrpc labgob porcupine linearizability tester tester1 sockrpc demux shardcfg "

// canHunt returns why this package cannot be hunted, or nil.
func (l *lab) canHunt() error {
	if l.raft == nil || l.target != l.raft && (l.target.function("StartKVServer") == nil || l.target.function("MakeClerk") == nil) {
		return errors.New("the hunt runs in the folder of Raft, or of the key/value service with StartKVServer and MakeClerk; " +
			l.target.Dir + " is neither")
	}
	return nil
}

func (l *lab) hookHunt() {
	offer := func(fn *function, name, value string) {
		fn.hunts, fn.tail = true, fn.tail+fmt.Sprintf("var _ = kvrafthunt.Offer(%q, %s)\n", name, value)
	}
	offer(l.labrpc.function("ClientEnd.Call"), "End", "func(name interface{}) *ClientEnd { return &ClientEnd{endname: name} }")
	// A live run can leave the service out, unless Raft's own tester calls a method that the service does not.
	if fn := l.raft.function("Make"); fn != nil && (l.isConditional() || !l.raft.isConditional()) {
		offer(fn, "Make", "Make")
	}
	if l.target != l.raft {
		for _, name := range []string{"StartKVServer", "MakeClerk"} {
			offer(l.target.function(name), name, name)
		}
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
	asked, byTester := l.target != l.raft, false
	for _, fn := range l.target.functions() {
		if !strings.HasPrefix(fn.name, "Raft.") && callsIn(fn.Body, "Snapshot") != nil {
			asked, byTester = true, byTester || !fn.isStudents()
		}
	}
	hasSnapshots = hasSnapshots && asked
	return fmt.Sprintf(`
import (kvrafttesting "testing"; kvrafthunt %q)
func %s(t *kvrafttesting.T) { kvrafthunt.Main(t) }
func init() {
	kvrafthunt.Describe(kvrafthunt.Edition{Workload: %q, Folder: %q, RaftFolder: %q, HasSnapshots: %v, AsksForSnapshots: %v, Conditional: %v, Forgiving: %v, Shuffles: %v, NeedsNumbers: %v})
}
`, imported+"/hunt", huntTest, l.workload, filepath.Base(l.target.Dir), filepath.Base(l.raft.Dir), hasSnapshots, byTester, l.isConditional(), forgiving || !hasSnapshots,
		l.target.function("random_handles") != nil, l.needsNumbers())
}

// needsNumbers returns whether a file with methods of Raft asserts that something is an int, which may be a command.
func (l *lab) needsNumbers() (needs bool) {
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
