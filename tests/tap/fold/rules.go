package main

// The rules take conditions and unused values to have no effects, so the lab keeps effects away from its switches.

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"
)

func (s *source) simplify(node ast.Node) {
	switch n := node.(type) {
	case *ast.UnaryExpr:
		if operand := s.of(n.X); operand == "true" || operand == "false" {
			s.replace(n, strconv.FormatBool(operand == "false"))
		}
	case *ast.BinaryExpr:
		if n.Op == token.LAND || n.Op == token.LOR {
			s.operand(n, n.X, n.Y)
			s.operand(n, n.Y, n.X)
		}
	case *ast.IfStmt:
		s.branch(n)
	case *ast.CaseClause:
		if len(n.List) == 1 && s.of(n.List[0]) == "false" {
			s.replace(n, "")
		}
	case *ast.SwitchStmt:
		if cases := n.Body.List; len(cases) == 0 {
			s.replace(n, "")
		} else if first := cases[0].(*ast.CaseClause); len(cases) == 1 && first.List == nil {
			s.replace(n, s.between(first.Colon+1, first.End()))
		}
	case *ast.BlockStmt:
		for i, statement := range n.List {
			if _, returns := statement.(*ast.ReturnStmt); returns && i+1 < len(n.List) {
				s.splice(statement.End(), n.Rbrace, "\n")
			} else if later, assigns := statement.(*ast.AssignStmt); assigns && later.Tok == token.ASSIGN && len(later.Lhs) == 1 {
				s.overwritten(n.List[:i], later)
			}
		}
	case *ast.AssignStmt:
		s.unused(n)
	case *ast.ImportSpec:
		if !s.mentions(func(id *ast.Ident) bool { return id.Name == path.Base(strings.Trim(n.Path.Value, `"`)) }) {
			s.replace(n, "")
			s.edited = strings.Replace(s.edited, "import \n", "", 1)
		}
	case *ast.GenDecl:
		if len(n.Specs) == 0 {
			s.replace(n, "")
		}
	}
}

// operand folds a constant beside && or ||, and drops parentheses that are no longer needed.
func (s *source) operand(n *ast.BinaryExpr, one, other ast.Expr) {
	bare := ast.Unparen(one)
	switch inner, binary := bare.(*ast.BinaryExpr); {
	case s.of(one) == strconv.FormatBool(n.Op == token.LOR):
		s.replace(n, s.of(one))
	case s.of(one) == strconv.FormatBool(n.Op == token.LAND):
		s.replace(n, s.of(other))
	case bare != one && (!binary || inner.Op != token.LOR):
		s.replace(one, s.of(bare))
	}
}

func (s *source) branch(n *ast.IfStmt) {
	condition := s.of(ast.Unparen(n.Cond))
	switch next, chained := n.Else.(*ast.IfStmt); {
	case condition == "true":
		s.replace(n, s.between(n.Body.Lbrace+1, n.Body.Rbrace))
	case chained && s.of(next.Cond) == "false" && next.Else == nil:
		s.splice(n.Body.End(), n.End(), "")
	case condition != "false":
	case chained:
		s.replace(n, s.of(next))
	case n.Else != nil:
		s.replace(n, s.between(n.Else.Pos()+1, n.Else.End()-1))
	default:
		s.replace(n, "")
	}
}

// overwritten turns `x := right; x = wrong` into `x := wrong`. Other assignments may stand between the two.
func (s *source) overwritten(before []ast.Stmt, later *ast.AssignStmt) {
	name, value := s.of(later.Lhs[0]), s.of(later.Rhs[0])
	for _, statement := range slices.Backward(before) {
		first, assigns := statement.(*ast.AssignStmt)
		if !assigns || len(first.Lhs) != len(first.Rhs) {
			return
		}
		if i := slices.IndexFunc(first.Lhs, func(e ast.Expr) bool { return s.of(e) == name }); i >= 0 {
			read := s.mentions(func(id *ast.Ident) bool {
				between := first.End() < id.Pos() && id.Pos() < later.Pos() || later.TokPos < id.Pos() && id.Pos() < later.End()
				return between && strings.HasPrefix(s.text[id.Pos()-1:], name) && strings.HasPrefix(name, id.Name)
			})
			if !read {
				s.splice(first.Rhs[i].Pos(), later.End(), value+s.between(first.Rhs[i].End(), later.Pos()))
			}
			return
		}
	}
}

// unused removes a variable that is declared and never mentioned.
func (s *source) unused(n *ast.AssignStmt) {
	i := slices.IndexFunc(n.Lhs, func(e ast.Expr) bool {
		declared, _ := e.(*ast.Ident)
		return n.Tok == token.DEFINE && declared.Name != "_" &&
			!s.mentions(func(id *ast.Ident) bool { return id != declared && id.Obj == declared.Obj })
	})
	others := func(list []ast.Expr) string {
		var texts []string
		for _, e := range list {
			texts = append(texts, s.of(e))
		}
		return strings.Join(slices.Delete(texts, i, i+1), ", ")
	}
	switch {
	case i < 0:
	case len(n.Lhs) == 1:
		s.replace(n, "")
	case len(n.Rhs) == 1:
		s.replace(n.Lhs[i], "_")
	default:
		s.replace(n, others(n.Lhs)+" := "+others(n.Rhs))
	}
}

func (s *source) mentions(fits func(*ast.Ident) bool) bool {
	for node := range ast.Preorder(s.tree) {
		if id, named := node.(*ast.Ident); named && fits(id) {
			return true
		}
	}
	return false
}
