package main

// What each statement sets and uses, and what encloses it: the field `flow` of a line `source` (see trace-format.md).

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// A flowItem is a function, a statement, or a part of one.
type flowItem struct {
	number, line int
	kind         string
	parent       *flowItem
	sets, uses   []string
}

func addName(names *[]string, name string) {
	if name != "" && !contains(*names, name) {
		*names = append(*names, name)
	}
}

func (item *flowItem) set(name string) { addName(&item.sets, name) }

func (item *flowItem) use(name string) {
	if addName(&item.uses, name); item.kind == "part" {
		item.parent.use(name)
	}
}

// A flow lists the items of one file.
type flow struct {
	*namer
	in    *file
	items []*flowItem
}

func (n *namer) flowOf(in *file) (rows [][]interface{}) {
	w := &flow{namer: n, in: in}
	for _, fn := range in.functions() {
		w.function(&flowItem{}, fn.name+"()", fn.Type, fn.Body)
	}
	for _, item := range w.items {
		rows = append(rows, []interface{}{item.line, item.kind, item.parent.number, strings.Join(item.sets, " "), strings.Join(item.uses, " ")})
	}
	return rows
}

func (w *flow) add(parent *flowItem, kind string, at ast.Node) *flowItem {
	w.items = append(w.items, &flowItem{number: len(w.items) + 1, line: w.in.line(at.Pos()), kind: kind, parent: parent})
	return w.items[len(w.items)-1]
}

// The item of a function uses its named results.
func (w *flow) function(parent *flowItem, name string, head *ast.FuncType, body *ast.BlockStmt) {
	item := w.add(parent, "func", head)
	item.set(name)
	for _, result := range w.variables(head.Results) {
		item.use(result)
	}
	w.statements(item, body.List...)
}

func (w *flow) variables(list *ast.FieldList) (names []string) {
	for i := 0; list != nil && i < len(list.List); i++ {
		for _, name := range list.List[i].Names {
			names = append(names, w.variable(w.info.Defs[name]))
		}
	}
	return names
}

func (w *flow) statements(parent *flowItem, list ...ast.Stmt) {
	for _, statement := range list {
		switch s := statement.(type) {
		case nil, *ast.EmptyStmt:
		case *ast.BlockStmt:
			w.statements(parent, s.List...)
		case *ast.LabeledStmt:
			w.statements(parent, s.Stmt)
		case *ast.IfStmt:
			w.statements(parent, s.Init)
			item := w.reads(w.add(parent, "if", s), s.Cond)
			if w.statements(item, s.Body); s.Else != nil {
				w.statements(w.add(item, "else", s.Else), s.Else)
			}
		case *ast.ForStmt:
			w.statements(parent, s.Init)
			w.statements(w.reads(w.add(parent, "loop", s), s.Cond), s.Body, s.Post)
		case *ast.RangeStmt:
			item := w.reads(w.add(parent, "loop", s), s.X)
			item.use(w.channel(s.X))
			w.writes(item, s.Key, s.Value)
			w.statements(item, s.Body)
		case *ast.SwitchStmt:
			w.statements(parent, s.Init)
			w.cases(parent, s.Body, s.Tag)
		case *ast.TypeSwitchStmt:
			w.statements(parent, s.Init, s.Assign)
			w.cases(parent, s.Body, nil)
		case *ast.SelectStmt:
			item := w.add(parent, "do", s)
			for _, each := range s.Body.List {
				clause := each.(*ast.CommClause)
				w.statements(w.simple(w.add(item, "if", clause), clause.Comm), clause.Body...)
			}
		case *ast.BranchStmt:
			w.add(parent, "exit", s)
		case *ast.ReturnStmt:
			w.returns(w.add(parent, "exit", s), s.Results)
		default:
			w.simple(w.add(parent, "do", s), s)
		}
	}
}

// cases makes each case the else of the one before it.
func (w *flow) cases(parent *flowItem, body *ast.BlockStmt, tag ast.Expr) {
	for i, each := range body.List {
		clause := each.(*ast.CaseClause)
		if i > 0 {
			parent = w.add(parent, "else", clause)
		}
		parent = w.reads(w.reads(w.add(parent, "if", clause), tag), clause.List...)
		w.statements(parent, clause.Body...)
	}
}

func (w *flow) returns(item *flowItem, results []ast.Expr) {
	function := item
	for function.kind != "func" {
		function = function.parent
	}
	if w.reads(item, results...); results == nil {
		item.uses = function.uses
	}
	if results != nil || item.uses != nil {
		item.set(function.sets[0])
	}
}

func (w *flow) simple(item *flowItem, statement ast.Stmt) *flowItem {
	switch s := statement.(type) {
	case *ast.AssignStmt:
		if w.writes(w.reads(item, s.Rhs...), s.Lhs...); s.Tok != token.ASSIGN && s.Tok != token.DEFINE {
			w.reads(item, s.Lhs...)
		}
	case *ast.IncDecStmt:
		w.writes(w.reads(item, s.X), s.X)
	case *ast.SendStmt:
		w.reads(item, s.Chan, s.Value).set(w.channel(s.Chan))
	case *ast.ExprStmt:
		w.reads(item, s.X)
	case *ast.GoStmt:
		w.reads(item, s.Call)
	case *ast.DeferStmt:
		w.reads(item, s.Call)
	case *ast.DeclStmt:
		for _, spec := range s.Decl.(*ast.GenDecl).Specs {
			if declared, ok := spec.(*ast.ValueSpec); ok && declared.Values != nil {
				w.reads(item, declared.Values...)
				for _, name := range declared.Names {
					w.writes(item, name)
				}
			}
		}
	}
	return item
}

func (w *flow) writes(item *flowItem, targets ...ast.Expr) {
	for _, target := range targets {
		switch e := target.(type) {
		case *ast.Ident:
			item.set(w.variable(w.info.ObjectOf(e)))
		case *ast.SelectorExpr:
			w.writes(item, e.Sel, e.X)
		case *ast.IndexExpr:
			w.reads(w.add(item, "part", e.Index), e.Index).set("[]")
			w.writes(item, e.X)
		case *ast.SliceExpr:
			w.writes(item, e.X)
		case *ast.StarExpr:
			w.writes(item, e.X)
		case *ast.ParenExpr:
			w.writes(item, e.X)
		case *ast.UnaryExpr:
			w.writes(item, e.X)
		}
	}
}

func (w *flow) reads(item *flowItem, values ...ast.Expr) *flowItem {
	visit := func(n ast.Node) bool {
		switch e := n.(type) {
		case *ast.Ident:
			item.use(w.variable(w.info.Uses[e]))
			for _, fn := range w.callees(w.in, e) {
				item.use(fn.name + "()")
			}
		case *ast.BinaryExpr:
			if e.Op == token.EQL || e.Op == token.NEQ {
				item.use("==")
			} else if e.Op.Precedence() == token.EQL.Precedence() {
				item.use("<")
			}
		case *ast.UnaryExpr:
			if e.Op == token.ARROW {
				item.use(w.channel(e.X))
			}
		case *ast.FuncLit:
			name := w.unique("func") + "()"
			item.use(name)
			w.function(item, name, e.Type, e.Body)
			return false
		case *ast.CallExpr:
			w.call(item, e)
			return false
		case *ast.CompositeLit:
			return !w.literal(item, e)
		}
		return true
	}
	for _, value := range values {
		if value != nil {
			ast.Inspect(value, visit)
		}
	}
	return item
}

func (w *flow) call(item *flowItem, call *ast.CallExpr) {
	var params []string
	name, _ := call.Fun.(*ast.Ident)
	if method, ok := call.Fun.(*ast.SelectorExpr); ok {
		name = method.Sel
	}
	if closure, ok := call.Fun.(*ast.FuncLit); ok {
		params = w.variables(closure.Type.Params)
	} else if own := w.callees(w.in, name); own != nil {
		params = w.variables(own[0].Type.Params)
	} else if name != nil {
		w.foreignCall(item, name.Name, call)
	}
	for i, argument := range call.Args {
		if i < len(params) {
			w.reads(w.add(item, "part", argument), argument).set(params[i])
		} else {
			w.reads(item, argument)
		}
	}
	w.reads(item, call.Fun)
}

// foreignCall knows the functions of Go that change their arguments.
func (w *flow) foreignCall(item *flowItem, name string, call *ast.CallExpr) {
	item.use(name + "()")
	isAtomic := storesAtomically.MatchString(name)
	if method, ok := call.Fun.(*ast.SelectorExpr); ok && isAtomic {
		w.writes(item, method.X)
	}
	for i, argument := range call.Args {
		if name == "close" {
			item.set(w.channel(argument))
		} else if isAddress(argument) && (isAtomic || name == "Decode") || i == 0 && among(" copy clear delete ", name) {
			w.writes(item, argument)
		}
	}
}

// literal returns whether it is that of a known struct.
func (w *flow) literal(item *flowItem, e *ast.CompositeLit) bool {
	var fields *types.Struct
	if t := w.info.TypeOf(e); t != nil {
		fields, _ = t.Underlying().(*types.Struct)
	}
	for i := 0; fields != nil && i < len(e.Elts) && i < fields.NumFields(); i++ {
		part := w.add(item, "part", e.Elts[i])
		if pair, ok := e.Elts[i].(*ast.KeyValueExpr); ok {
			w.writes(w.reads(part, pair.Value), pair.Key)
		} else {
			w.reads(part, e.Elts[i]).set(w.variable(fields.Field(i)))
		}
	}
	return fields != nil
}
