package main

// The calls to the probe that may be anywhere in the lab: at locks, output, complaints, channels, sleeps and loops.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

var (
	lockType = regexp.MustCompile(`^(sync|.*/go-deadlock)\.(RW)?Mutex$`)
	// Whether such a thing is an apply channel is decided when the test runs.
	channelName = regexp.MustCompile(`(?i)appl|commit|msg|ch(an|annel)?$`)
	plainName   = regexp.MustCompile(`^[\w.]+$`)
)

func (f *file) hookStatements(virtual, hunts bool) {
	ast.Inspect(f.tree, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if name := f.imported(n); lockType.MatchString(name) {
				f.redirectType(n)
			} else if among(" fmt.Print fmt.Println fmt.Printf ", name) || virtual && among(" time.Sleep os/signal.Notify ", name) {
				f.redirect(n)
			}
		case *ast.CallExpr:
			f.hookCall(n)
		case *ast.GoStmt:
			f.hookFork(n)
		case *ast.RangeStmt:
			if n.Value == nil {
				f.hookReceived(n.Body.Lbrace+1, n.X, n.Key)
			}
		case *ast.BlockStmt:
			f.hookChannels(n.List)
		case *ast.CaseClause:
			f.hookChannels(n.Body)
		case *ast.CommClause:
			f.hookReceive(n.Colon+1, n.Comm)
			f.hookChannels(n.Body)
		case *ast.IfStmt:
			f.hookReceive(n.Body.Lbrace+1, n.Init)
		case *ast.ForStmt:
			if virtual && (hunts || !f.isTest()) && !f.hasClauses(n) {
				f.insert(n.For+token.Pos(len("for")), " kvrafttapLoop := (kvrafttap.Loop{});")
				f.insert(n.Body.Lbrace, fmt.Sprintf("; kvrafttapLoop = kvrafttapLoop.Turn(%q) ", f.place(n)))
			}
		}
		return true
	})
}

func (f *file) hasClauses(loop *ast.ForStmt) bool {
	return strings.Contains(f.text[f.offset(loop.For):f.offset(loop.Body.Lbrace)], ";")
}

func (f *file) hookCall(call *ast.CallExpr) {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || len(call.Args) == 0 {
		return
	}
	name := f.imported(method)
	if among(" log.New log.SetOutput log/slog.NewTextHandler log/slog.NewJSONHandler ", name) ||
		strings.HasPrefix(name, "fmt.Fprint") && among(" os.Stdout os.Stderr ", f.imported(call.Args[0])) {
		f.surround(call.Args[0], "kvrafttap.Tee(", ")")
	}
	exits := strings.HasPrefix(name, "log.Fatal")
	if exits || among(" Fatal Fatalf ", method.Sel.Name) && among(" t ts cfg ", lastName(method.X)) {
		before, after := "kvrafttap.Complain(", ")"
		if method.Sel.Name == "Fatalf" {
			f.insert(call.Lparen+1, `"%s", `)
			before = "kvrafttap.Complainf("
		}
		if exits {
			before, after = "kvrafttap.Exiting("+before, "))"
		}
		f.insert(call.Lparen+1, before)
		f.insert(call.Rparen, after)
	}
}

func (f *file) hookFork(statement ast.Stmt) {
	f.surround(statement, "kvrafttap.Fork(); ", "; kvrafttap.Forked()")
}

func (f *file) hookChannels(statements []ast.Stmt) {
	for _, statement := range statements {
		if s, ok := statement.(*ast.ExprStmt); ok {
			if call, ok := s.X.(*ast.CallExpr); ok && lastName(call.Fun) == "Go" {
				f.hookFork(s) // of a WaitGroup, or the like
			}
		}
		f.hookReceive(statement.End(), statement)
		// The channel is evaluated twice, so it must be a plain name.
		if send, ok := statement.(*ast.SendStmt); ok && !f.isTest() && plainName.MatchString(f.source(send.Chan)) &&
			channelName.MatchString(lastName(send.Chan)) {
			f.insert(send.Pos(), fmt.Sprintf("kvrafttap.Sending(%s, %q); ", f.source(send.Chan), f.place(send)))
		}
	}
}

func (f *file) hookReceive(at token.Pos, statement ast.Stmt) {
	if assignment, ok := statement.(*ast.AssignStmt); ok {
		if receive, ok := assignment.Rhs[0].(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
			f.hookReceived(at, receive.X, assignment.Lhs[0])
		}
	}
}

func (f *file) hookReceived(at token.Pos, channel, value ast.Expr) {
	name, ok := value.(*ast.Ident)
	if ok && name.Name != "_" && channelName.MatchString(lastName(channel)) && !strings.HasPrefix(f.source(channel), name.Name+".") {
		f.insert(at, ";kvrafttap.Took("+f.source(channel)+", "+name.Name+");")
	}
}
