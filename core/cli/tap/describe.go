package main

// Each of the student's files tells the probe about itself: see probe/files.go.

import (
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
)

// The bytes above which a file is taken for generated, and stays out of the trace.
const sourceLimit = 1 << 20

// The course has files of its own among the student's. Their names alone do not tell them.
var (
	courseFile = regexp.MustCompile(`^(config|persister|test|server|proxy)\.go$`)
	courseType = regexp.MustCompile(`(?m)^type (config|Persister|Test|rfsrv|rsmSrv|Rfproxy) struct`)
)

func (f *file) isStudents() bool {
	return !f.isTest() && !(courseFile.MatchString(filepath.Base(f.path)) && courseType.MatchString(f.text))
}

// nameFiles finds the student's files. Where two have one name, the one that is further from the tests gets its folder.
func (l *lab) nameFiles() {
	taken := map[string]bool{}
	for _, p := range l.packages {
		for _, f := range p.files {
			if !among(coursePackages+"kvtest models ", p.Name) && f.isStudents() {
				if f.name = filepath.Base(f.path); taken[f.name] {
					f.name = filepath.Base(p.Dir) + "/" + f.name
				}
				taken[f.name], l.own = true, append(l.own, f)
			}
		}
	}
}

func (l *lab) describeFiles(withSource bool) {
	names := newNamer(l)
	for _, f := range l.own {
		if withSource && len(f.text) <= sourceLimit {
			f.sourceLine = f.asTraceLine(names.flowOf(f))
		}
		f.tail += fmt.Sprintf("var _ = kvrafttap.Describe(&kvrafttap.File{Name: %q, Path: %q, Source: %q,\nFunctions: []kvrafttap.Function{%s},\n"+
			"Waits: []kvrafttap.Wait{%s},\nPoints: []kvrafttap.Point{%s}})\n",
			f.name, f.shortPath(), f.sourceLine, f.describeFunctions(), f.describeWaits(), f.points)
	}
}

// shortPath tells the file in a stack trace, also under -trimpath.
func (f *file) shortPath() string {
	return filepath.Base(filepath.Dir(f.path)) + "/" + filepath.Base(f.path)
}

// asTraceLine returns the line `source`.
func (f *file) asTraceLine(flow [][]interface{}) string {
	functions := [][]interface{}{}
	for _, fn := range f.functions() {
		functions = append(functions, []interface{}{fn.name, f.line(fn.Pos()), f.line(fn.End())})
	}
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	encoder.Encode(struct {
		E         string          `json:"e"`
		File      string          `json:"file"`
		Text      string          `json:"text"`
		Functions [][]interface{} `json:"functions"`
		Flow      [][]interface{} `json:"flow,omitempty"`
	}{"source", f.name, strings.ReplaceAll(f.text, "\r\n", "\n"), functions, flow})
	return strings.TrimSpace(text.String())
}

func (f *file) describeFunctions() (list string) {
	for _, fn := range f.functions() {
		list += fmt.Sprintf("{%q, %d, %d, %q},", fn.name, f.line(fn.Pos()), f.line(fn.End()), fn.wrapped())
	}
	return list
}

var savesState = regexp.MustCompile(`(?i)persist|save`)

// wrapped returns what a function does for its caller and nothing else, so that the caller's line says more: "lock",
// "send", "persist" or "".
func (fn *function) wrapped() string {
	locks := len(callsIn(fn.Body, "Lock")) + len(callsIn(fn.Body, "RLock"))
	unlocks := len(callsIn(fn.Body, "Unlock")) + len(callsIn(fn.Body, "RUnlock"))
	if locks+unlocks == 1 && strings.Contains(strings.ToLower(fn.Name.Name), "lock") {
		return "lock"
	}
	isParam := func(e ast.Expr) bool {
		root, _ := selection(e)
		return among(" "+strings.Join(fn.params, " ")+" ", root)
	}
	if calls := callsIn(fn.Body, "Call"); len(calls) == 1 && len(calls[0].Args) == 3 && isParam(calls[0].Args[1]) && isParam(calls[0].Args[2]) && locks == 0 {
		return "send"
	}
	if savesState.MatchString(fn.Name.Name) {
		return "persist"
	}
	return ""
}

// describeWaits lists the statements that can wait for a lock or a channel.
func (f *file) describeWaits() (list string) {
	var walk func(function, body ast.Node, at token.Pos)
	walk = func(function, body ast.Node, at token.Pos) {
		add := func(n ast.Node, kind string, what ast.Expr) {
			line := f.line(n.Pos())
			if at.IsValid() {
				line = f.line(at)
			}
			if lastName(what) != "" {
				list += fmt.Sprintf("{%d, kvrafttap.%s, %q, %d, %d},", line, kind, f.source(what), f.line(function.Pos()), f.line(function.End()))
			}
		}
		ast.Inspect(body, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncLit:
				walk(n, n.Body, token.NoPos)
				return false
			case *ast.SelectStmt:
				// A goroutine waits at the word select, and not at its cases.
				for _, each := range n.Body.List {
					clause := each.(*ast.CommClause)
					if clause.Comm != nil {
						walk(function, clause.Comm, n.Pos())
					}
					walk(function, &ast.BlockStmt{List: clause.Body}, token.NoPos)
				}
				return false
			case *ast.SendStmt:
				add(n, "ToSend", n.Chan)
			case *ast.UnaryExpr:
				if n.Op == token.ARROW {
					add(n, "ToReceive", n.X)
				}
			case *ast.RangeStmt:
				if n.Value == nil && channelName.MatchString(lastName(n.X)) {
					add(n, "ToReceive", n.X)
				}
			case *ast.CallExpr:
				if method, ok := n.Fun.(*ast.SelectorExpr); ok && among(" Lock RLock ", method.Sel.Name) {
					add(n, "ToLock", method.X)
				}
			}
			return true
		})
	}
	for _, fn := range f.functions() {
		walk(fn.FuncDecl, fn.Body, token.NoPos)
	}
	return list
}
