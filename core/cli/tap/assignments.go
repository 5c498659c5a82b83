package main

// What a statement of Raft assigns. A target is a type and a path of fields, such as Raft.log or Log.entries, or else
// the word reply. Only the probe knows which of them are traced.

import (
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

type assignments struct {
	replies map[string]bool // the types of the handlers' replies
	rafts   map[string]bool // the fields by which other structs point to their Raft
}

var handlerTypes = regexp.MustCompile(`^(\*|[A-Z]|\w+\.)[\w.]*,\*[\w.]+>$`)

func assignmentsOf(p *pkg) *assignments {
	a := &assignments{map[string]bool{}, map[string]bool{}}
	for _, fn := range p.functions() {
		if strings.HasPrefix(fn.name, "Raft.") && fn.Name.IsExported() && handlerTypes.MatchString(fn.signature()) {
			params := fn.Type.Params.List
			a.replies[lastName(params[len(params)-1].Type)] = true
		}
	}
	for _, f := range p.files {
		ast.Inspect(f.tree, func(n ast.Node) bool {
			if s, ok := n.(*ast.StructType); ok {
				for _, field := range s.Fields.List {
					for _, name := range field.Names {
						a.rafts[name.Name] = a.rafts[name.Name] || lastName(field.Type) == "Raft"
					}
				}
			}
			return true
		})
	}
	return a
}

// ofStatement returns the targets of an assignment, or of a call that does nothing but assign.
func (a *assignments) ofStatement(f *file, statement ast.Stmt) (targets []string) {
	switch s := statement.(type) {
	case *ast.AssignStmt:
		for i := 0; i < len(s.Lhs) && s.Tok != token.DEFINE; i++ {
			targets = append(targets, a.target(s.Lhs[i], false)...)
		}
	case *ast.IncDecStmt:
		return a.target(s.X, false)
	case *ast.ExprStmt:
		if call, ok := s.X.(*ast.CallExpr); ok {
			return a.ofCall(f, call)
		}
	}
	return targets
}

// ofCallsIn returns the targets of the calls in a statement, without those in its blocks.
func (a *assignments) ofCallsIn(f *file, statement ast.Stmt) (targets []string) {
	ast.Inspect(statement, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BlockStmt, *ast.GoStmt, *ast.DeferStmt:
			return false
		case *ast.IfStmt:
			return n == statement // That of an else may not be reached.
		case *ast.CallExpr:
			targets = append(targets, a.ofCall(f, n)...)
		}
		return true
	})
	return targets
}

var changesItsSlice = regexp.MustCompile(`^(sort\.(Ints|Slice|SliceStable)|slices\.(Sort\w*|Reverse))$`)

func (a *assignments) ofCall(f *file, call *ast.CallExpr) []string {
	if len(call.Args) == 0 {
		return nil
	}
	name, imported := lastName(call.Fun), f.imported(call.Fun)
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	switch stores := storesAtomically.MatchString(name); {
	case !isMethod && among(" copy clear ", name), changesItsSlice.MatchString(imported), name == "Decode",
		stores && strings.HasPrefix(imported, "sync/atomic."):
		return a.target(call.Args[0], true)
	case isMethod && among(" Store Swap CompareAndSwap ", name), isMethod && name == "Add" && len(call.Args) == 1:
		return a.target(method.X, false)
	}
	return nil
}

// target returns one target, or none for a local variable. It is shared if what is assigned lies behind a pointer or in
// a slice, so that an assignment through a copy reaches the original.
func (a *assignments) target(e ast.Expr, isShared bool) []string {
	for path, isField := "", false; ; {
		switch x := e.(type) {
		case *ast.ParenExpr:
			e = x.X
		case *ast.SelectorExpr:
			if isField && a.rafts[x.Sel.Name] {
				return []string{"Raft" + path}
			}
			e, path, isField = x.X, "."+x.Sel.Name+path, true
		case *ast.IndexExpr:
			e, isShared = x.X, true
		case *ast.SliceExpr:
			e = x.X
		case *ast.StarExpr:
			e, isShared = x.X, true
		case *ast.UnaryExpr:
			if x.Op != token.AND {
				return nil
			}
			e, isShared = x.X, true
		case *ast.Ident:
			declared, value := origin(x)
			_, isPointer := declared.(*ast.StarExpr)
			switch name := lastName(declared); {
			case name != "" && (isShared || isPointer && isField):
				if a.replies[name] {
					return []string{"reply"}
				}
				return []string{name + path}
			case value == nil:
				return nil
			case !isShared && !(isField && (isAddress(value) || a.rafts[lastName(value)])):
				return nil
			}
			if _, isItem := value.(*ast.IndexExpr); isItem {
				return nil // a copy of an entry
			}
			e, isField = value, true
		default:
			return nil
		}
	}
}

func isAddress(e ast.Expr) bool {
	unary, ok := e.(*ast.UnaryExpr)
	return ok && unary.Op == token.AND
}

// origin returns the type of a parameter, or the first value of a local variable. For a new Raft it returns both.
func origin(name *ast.Ident) (declared, value ast.Expr) {
	if name.Obj == nil {
		return nil, nil
	}
	switch d := name.Obj.Decl.(type) {
	case *ast.Field:
		return d.Type, nil
	case *ast.AssignStmt:
		for i, each := range d.Lhs {
			if lastName(each) == name.Name && len(d.Lhs) == len(d.Rhs) && d.End() <= name.Pos() {
				value = d.Rhs[i]
			}
		}
	}
	if call, ok := value.(*ast.CallExpr); ok && lastName(call.Fun) == "new" && len(call.Args) == 1 && lastName(call.Args[0]) == "Raft" {
		return &ast.StarExpr{X: call.Args[0]}, value
	}
	if isAddress(value) {
		if literal, ok := value.(*ast.UnaryExpr).X.(*ast.CompositeLit); ok && lastName(literal.Type) == "Raft" {
			return &ast.StarExpr{X: literal.Type}, value
		}
	}
	return nil, value
}
