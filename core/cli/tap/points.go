package main

// The calls by which Raft and its service tell the probe which of their lines run: see probe/trail.go.

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"strings"
)

// As in probe/trail.go. Lines beyond that many points are not recorded.
const pointLimit = 4096

// A marker adds the points to the student's files.
type marker struct {
	*file
	*assignments
	count int
}

func (m *marker) markPoints(p *pkg) {
	m.assignments = assignmentsOf(p)
	for _, m.file = range p.files {
		if m.name != "" {
			ast.Inspect(m.tree, m.visit)
		}
	}
}

func (m *marker) point(lines []int, pauses bool, writes []string) int {
	if m.count == pointLimit-1 {
		return m.count // This one has no description, so a path with it is unknown.
	}
	m.points += fmt.Sprintf("{%d, %#v, %v, %#v},", m.count, lines, pauses, writes)
	m.count++
	return m.count - 1
}

func (m *marker) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.FuncDecl:
		if n.Body != nil {
			m.function(n, n.Body)
		}
	case *ast.FuncLit:
		m.function(n, n.Body)
	}
	return true
}

func (m *marker) function(n ast.Node, body *ast.BlockStmt) {
	if len(body.List) > 0 {
		m.insert(body.Lbrace+1, "kvrafttapTrail := kvrafttap.Here();")
		m.list(body.Lbrace+1, body.List, []int{m.line(n.Pos())}, false)
	}
}

// list gives one point to each row of statements that run together. A row ends with one that may leave it, wait or unlock.
func (m *marker) list(at token.Pos, statements []ast.Stmt, lines []int, pauses bool) {
	var row []ast.Stmt
	flush := func() {
		if lines != nil || pauses {
			m.insert(at, fmt.Sprintf("kvrafttapTrail.At(%d);", m.point(lines, pauses, nil)))
		}
		for _, each := range row {
			m.statement(each)
		}
		row, lines, pauses = nil, nil, false
	}
	for i, statement := range statements {
		if _, isEmpty := statement.(*ast.EmptyStmt); isEmpty {
			continue // A point after a return would leave its function without a terminating statement.
		}
		if _, isLabeled := statement.(*ast.LabeledStmt); isLabeled && i > 0 {
			flush() // A goto runs it without those before it.
		}
		if i > 0 && row == nil {
			at = statement.Pos()
		}
		if line := m.line(statement.Pos()); len(lines) == 0 || lines[len(lines)-1] != line {
			lines = append(lines, line)
		}
		row = append(row, statement)
		if goesOn, waits := flowOf(statement); !goesOn {
			pauses = pauses || waits
			flush()
		}
	}
	flush()
}

// flowOf returns whether the next statement is sure to follow at once, and whether this one waits for something.
func flowOf(statement ast.Stmt) (goesOn, waits bool) {
	switch statement.(type) {
	case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt:
		goesOn = true
	case *ast.DeferStmt:
		return true, false
	case *ast.SelectStmt:
		return false, true
	}
	ast.Inspect(statement, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.UnaryExpr:
			waits = waits || n.Op == token.ARROW
		case *ast.CallExpr:
			goesOn = goesOn && among(" len cap append make ", lastName(n.Fun))
			waits = waits || among(" Wait Sleep ", lastName(n.Fun))
		}
		_, isBlock := n.(*ast.BlockStmt)
		return !isBlock
	})
	return goesOn && !waits, waits
}

func (m *marker) block(b *ast.BlockStmt, isLoop bool) { m.list(b.Lbrace+1, b.List, nil, isLoop) }

func (m *marker) statement(statement ast.Stmt) {
	inner := statement
	for labeled, ok := inner.(*ast.LabeledStmt); ok; labeled, ok = inner.(*ast.LabeledStmt) {
		inner = labeled.Stmt
	}
	if reply := replyReadBy(statement); reply != "" {
		m.insert(statement.Pos(), "kvrafttapTrail.Reads(&"+reply+");")
	}
	if targets := m.ofStatement(m.file, inner); targets != nil {
		m.insert(inner.End(), ";"+m.wrote(inner, targets))
	} else if targets := m.ofCallsIn(m.file, inner); targets != nil {
		m.insert(statement.Pos(), m.wrote(inner, targets)+";")
	}
	switch s := inner.(type) {
	case *ast.BlockStmt:
		m.block(s, false)
	case *ast.AssignStmt:
		m.operands(s.Rhs...)
	case *ast.ReturnStmt:
		m.operands(s.Results...)
	case *ast.IfStmt:
		m.branches(s)
	case *ast.ForStmt:
		m.clause(s.Init)
		// After a Wait, the condition is the first thing in a locked section.
		if s.Cond != nil && s.Cond.Pos() > s.For+token.Pos(len("for")) {
			m.condition(s.Cond)
		}
		m.clause(s.Post)
		m.block(s.Body, true)
	case *ast.RangeStmt:
		m.block(s.Body, true)
	case *ast.SwitchStmt:
		m.clause(s.Init)
		m.cases(s.Body, s.Tag == nil)
	case *ast.TypeSwitchStmt:
		m.cases(s.Body, false)
	case *ast.SelectStmt:
		for _, each := range s.Body.List {
			clause := each.(*ast.CommClause)
			m.list(clause.Colon+1, clause.Body, []int{m.line(clause.Pos())}, false)
		}
	}
}

var replyField = regexp.MustCompile(`(?i)^\w*(rep|res)\w*\.(term|success|votegranted)$`)

// replyReadBy returns a variable from before the statement that it uses like a reply, outside its blocks; or "".
func replyReadBy(statement ast.Stmt) (reply string) {
	ast.Inspect(statement, func(n ast.Node) bool {
		if field, ok := n.(*ast.SelectorExpr); ok {
			x, ok := field.X.(*ast.Ident)
			if ok && x.Obj != nil && x.Obj.Kind == ast.Var && x.Obj.Pos() < statement.Pos() && replyField.MatchString(x.Name+"."+field.Sel.Name) {
				reply = x.Name
			}
		}
		_, isBlock := n.(*ast.BlockStmt)
		return !isBlock
	})
	return reply
}

func (m *marker) wrote(n ast.Node, targets []string) string {
	return fmt.Sprintf("kvrafttapTrail.Wrote(%d)", m.point([]int{m.line(n.Pos())}, false, targets))
}

// clause marks a statement in the head of an if, for or switch, where no second one may stand.
func (m *marker) clause(statement ast.Stmt) {
	if targets := m.ofStatement(m.file, statement); targets != nil && !strings.Contains(m.source(statement), "recover()") {
		m.surround(statement, " func() { ", ";"+m.wrote(statement, targets)+" }()")
	}
}

func (m *marker) branches(s *ast.IfStmt) {
	m.clause(s.Init)
	m.operands(s.Cond)
	m.block(s.Body, false)
	switch other := s.Else.(type) {
	case *ast.IfStmt:
		m.evaluates(other.Cond)
		m.branches(other)
	case *ast.BlockStmt:
		m.list(other.Lbrace+1, other.List, []int{m.line(other.Pos())}, false)
	}
}

func (m *marker) cases(body *ast.BlockStmt, areConditions bool) {
	for _, each := range body.List {
		clause := each.(*ast.CaseClause)
		if areConditions && clause.List != nil {
			m.condition(clause.List[0])
		}
		m.list(clause.Colon+1, clause.Body, []int{m.line(clause.Pos())}, false)
	}
}

func (m *marker) condition(e ast.Expr) {
	m.evaluates(e)
	m.operands(e)
}

// evaluates puts a comparison that is always true before a condition. Unlike a bool, it fits every type of truth value.
func (m *marker) evaluates(e ast.Expr) {
	m.insert(e.Pos(), fmt.Sprintf(" kvrafttapTrail.At(%d) == 0 && ", m.point([]int{m.line(e.Pos())}, false, nil)))
}

// operands marks the further lines of conditions, which need not be evaluated.
func (m *marker) operands(list ...ast.Expr) {
	for _, e := range list {
		switch e := e.(type) {
		case *ast.ParenExpr:
			m.operands(e.X)
		case *ast.UnaryExpr:
			m.operands(e.X)
		case *ast.BinaryExpr:
			if e.Op == token.LAND || e.Op == token.LOR {
				if m.operands(e.X); m.line(e.Y.Pos()) > m.line(e.X.End()) {
					m.evaluates(e.Y)
				}
				m.operands(e.Y)
			}
		}
	}
}
