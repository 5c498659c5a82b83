package main

// The calls to the probe in a key/value service.

import (
	"fmt"
	"go/ast"
	"regexp"
	"strings"
)

var operation = regexp.MustCompile(`^Clerk\.(Get string>string(,[^,]+,[^,]+)?|Put string,string>|Append string,string>(string)?|` +
	`Put string,string,[^,]+>[^,]+|PutAppend string,string,string>(string)?)$`)

// hookService traces the operations of the Clerk, and watches the other methods by which a test can write.
func hookService(p *pkg) {
	watched := " Start Call "
	for _, fn := range p.functions() {
		receiver, _, _ := strings.Cut(fn.name, ".")
		if operation.MatchString(fn.name + " " + fn.signature()) {
			fn.wrap(fmt.Sprintf("done := kvrafttap.Operation(self, %q, ARGS); CALL; done(RESULTS)", fn.Name.Name))
		} else if among(" Clerk KVServer RaftKV ", receiver) && len(fn.params) > 0 && fn.Name.Name != "Get" && p.testsCall(fn.Name.Name) {
			fn.prepend(fmt.Sprintf("kvrafttap.MayWrite(%q)", fn.name))
			watched += fn.Name.Name + " "
		}
	}
	for _, f := range p.files {
		ast.Inspect(f.tree, func(n ast.Node) bool {
			// The stack of such a goroutine has no line of the test. Put and Append are traced.
			if start, ok := n.(*ast.GoStmt); ok && f.isTest() {
				if method, ok := start.Call.Fun.(*ast.SelectorExpr); ok && among(watched, method.Sel.Name) && !p.isOperation(start.Call) {
					f.insert(start.Go, fmt.Sprintf("kvrafttap.MayWrite(%q);", method.Sel.Name))
				}
			}
			return true
		})
	}
}

// isOperation tells a call of a Clerk's operation from one of a handler with the same name, by its arguments.
func (p *pkg) isOperation(call *ast.CallExpr) bool {
	fn := p.function("Clerk." + call.Fun.(*ast.SelectorExpr).Sel.Name)
	return fn != nil && len(fn.params) == len(call.Args) && operation.MatchString(fn.name+" "+fn.signature())
}

func (p *pkg) testsCall(method string) bool {
	for _, f := range p.files {
		if f.isTest() && callsIn(f.tree, method) != nil {
			return true
		}
	}
	return false
}

// hasEmptyClerk returns whether the methods of the Clerk call nothing but each other, as in the course's skeleton.
func (l *lab) hasEmptyClerk() bool {
	isEmpty := l.target.function("Clerk.Get") != nil
	for _, fn := range l.target.functions() {
		if !strings.HasPrefix(fn.name, "Clerk.") {
			continue
		}
		ast.Inspect(fn.Body, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.SendStmt:
				isEmpty = false
			case *ast.CallExpr:
				isEmpty = isEmpty && l.target.function("Clerk."+strings.TrimPrefix(fn.source(n.Fun), fn.self+".")) != nil
			}
			return true
		})
	}
	return isEmpty
}
