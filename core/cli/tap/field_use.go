package main

// How the source of Raft uses its fields. The probe decides by this which of them it can read, and how.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"sort"
	"strings"
)

// A lockWalk follows the methods of Raft and their calls, and knows the locks that are held.
type lockWalk struct {
	methods map[string][]*function // by their names without the type
	conds   map[string]string      // the lock of each sync.Cond
	visited map[string]bool
	seen    map[*function]bool
	writes  map[string]bool
}

// A scope is a method that is walked. Fields are named by their path from Raft, and self is that of the receiver.
type scope struct {
	*lockWalk
	fn   *function
	self string
	held *[]string
}

var storesAtomically = regexp.MustCompile(`^(Store|Add|Swap|CompareAndSwap)`)

// lockedWrites returns the fields that are assigned under a lock, each followed by the locks that are held there.
func lockedWrites(p *pkg) (writes [][]string) {
	w := &lockWalk{map[string][]*function{}, map[string]string{}, map[string]bool{}, map[*function]bool{}, map[string]bool{}}
	all := p.functions()
	for _, fn := range all {
		if fn.Recv != nil && !fn.isTest() {
			w.methods[fn.Name.Name] = append(w.methods[fn.Name.Name], fn)
		}
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			if a, ok := n.(*ast.AssignStmt); ok {
				if made := callsIn(a.Rhs[0], "NewCond"); len(made) == 1 && len(made[0].Args) == 1 {
					_, cond := selection(a.Lhs[0])
					_, w.conds[cond+".L"] = selection(made[0].Args[0])
				}
			}
			return true
		})
	}
	// The other methods come second, because most are only called with a lock held.
	for _, exported := range []bool{true, false} {
		for _, fn := range all {
			if strings.HasPrefix(fn.name, "Raft.") && !fn.isTest() && !w.seen[fn] && (!exported || fn.Name.IsExported()) {
				w.enter(fn, "", new([]string))
			}
		}
	}
	for write := range w.writes {
		writes = append(writes, strings.Split(write, " "))
	}
	sort.Slice(writes, func(i, j int) bool { return fmt.Sprint(writes[i]) < fmt.Sprint(writes[j]) })
	return writes
}

// selection splits &rf.log.entries[i] into rf and log.entries.
func selection(e ast.Expr) (root, path string) {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name, ""
	case *ast.SelectorExpr:
		root, path = selection(e.X)
		return root, strings.TrimPrefix(path+"."+e.Sel.Name, ".")
	case *ast.IndexExpr:
		return selection(e.X)
	case *ast.StarExpr:
		return selection(e.X)
	case *ast.UnaryExpr:
		return selection(e.X)
	}
	return "", ""
}

func (w *lockWalk) enter(fn *function, self string, held *[]string) {
	// A wrapper of a lock is followed each time, for its effect on the caller.
	key := fmt.Sprintf("%s %s %q", fn.name, self, *held)
	if w.visited[key] || strings.Count(self, ".") > 2 || len(*held) > 4 {
		return
	}
	w.visited[key], w.seen[fn] = true, true
	before, s := fmt.Sprintf("%q", *held), scope{w, fn, self, held}
	s.walk(fn.Body)
	for _, statement := range fn.Body.List {
		if deferred, ok := statement.(*ast.DeferStmt); ok {
			s.walk(deferred.Call)
		}
	}
	w.visited[key] = before == fmt.Sprintf("%q", *held)
}

func (s scope) field(e ast.Expr) (path string, ok bool) {
	root, path := selection(e)
	return strings.Trim(s.self+"."+path, "."), root == s.fn.self
}

func (s scope) holding(held ...string) scope {
	held = append([]string{}, held...)
	s.held = &held
	return s
}

func (s scope) write(e ast.Expr) {
	if path, ok := s.field(e); ok && len(*s.held) > 0 {
		s.writes[path+" "+strings.Join(*s.held, " ")] = true
	}
}

func (s scope) walk(in ast.Node) {
	ast.Inspect(in, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.DeferStmt:
			return false
		case *ast.GoStmt:
			s.holding().walk(n.Call)
			return false
		case *ast.BlockStmt, *ast.CaseClause, *ast.CommClause:
			if n != in {
				// A branch that unlocks mostly returns.
				s.holding(*s.held...).walk(n)
			}
			return n == in
		case *ast.AssignStmt:
			for _, target := range n.Lhs {
				s.write(target)
			}
		case *ast.IncDecStmt:
			s.write(n.X)
		case *ast.CallExpr:
			s.call(n)
		}
		return true
	})
}

func (s scope) call(call *ast.CallExpr) {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return
	}
	name := method.Sel.Name
	if storesAtomically.MatchString(name) && len(call.Args) > 0 {
		if s.write(method.X); strings.HasPrefix(s.fn.imported(method), "sync/atomic.") {
			s.write(call.Args[0])
		}
	}
	path, ok := s.field(method.X)
	if !ok {
		return
	}
	if lock, known := s.conds[path]; known {
		path = lock
	}
	if name == "Lock" || name == "Unlock" {
		var others []string
		for _, lock := range *s.held {
			if lock != path {
				others = append(others, lock)
			}
		}
		if *s.held = others; name == "Lock" {
			*s.held = append(others, path)
		}
	}
	for _, fn := range s.methods[name] {
		if path == "" || !strings.HasPrefix(fn.name, "Raft.") {
			s.enter(fn, path, s.held)
		}
	}
}

// measuredSlices returns the names whose len the code uses other than to compare it, print it or keep it in a field.
func measuredSlices(p *pkg) (names []string) {
	for _, fn := range p.functions() {
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.BinaryExpr:
				return n.Op.Precedence() != token.EQL.Precedence()
			case *ast.AssignStmt:
				_, isField := n.Lhs[0].(*ast.SelectorExpr)
				root, _ := selection(n.Lhs[0])
				return !isField || root != fn.self
			case *ast.CallExpr:
				if lastName(n.Fun) == "len" && len(n.Args) == 1 && !fn.isTest() {
					names = append(names, lastName(n.Args[0]))
				}
				return lastName(n.Fun) != "make" && !strings.Contains(strings.ToLower(lastName(n.Fun)), "print")
			}
			return true
		})
	}
	return names
}
