package main

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"sort"
	"strconv"
	"strings"
)

// A file is a source file with the edits to it. No edit adds or removes a line break, so every line keeps its number.
type file struct {
	path, text string
	tree       *ast.File
	edits      []edit
	tail       string // declarations to add at the end
	hunts      bool   // whether an edit calls the hunt

	// Only the student's files have these.
	name       string // in the trace
	points     string // a list of probe.Point
	sourceLine string // "" if its source is left out
}

// The positions of all files. The type checker needs them in one set.
var positions = token.NewFileSet()

type edit struct {
	from, to int
	text     string
}

// readText reads a file that an editor may have saved. The standard library has no reader that follows a byte order mark.
func readText(name string) ([]byte, error) {
	text, err := os.ReadFile(name)
	return bytes.TrimPrefix(text, []byte("\ufeff")), err
}

func (w *workspace) parseFile(name string) (*file, error) {
	text, added := w.added[name]
	if !added {
		content, err := readText(name)
		if err != nil {
			return nil, err
		}
		text = string(content)
	}
	f := &file{path: name, text: text}
	var err error
	f.tree, err = parser.ParseFile(positions, name, text, 0)
	return f, err
}

func (f *file) offset(at token.Pos) int { return positions.Position(at).Offset }

func (f *file) source(n ast.Node) string { return f.text[f.offset(n.Pos()):f.offset(n.End())] }

func (f *file) line(at token.Pos) int { return positions.Position(at).Line }

func (f *file) place(n ast.Node) string {
	if f.name != "" {
		return fmt.Sprintf("%s:%d", f.name, f.line(n.Pos()))
	}
	return fmt.Sprintf("%s:%d", filepath.Base(f.path), f.line(n.Pos()))
}

func (f *file) isTest() bool { return strings.HasSuffix(f.path, "_test.go") }

func (f *file) insert(at token.Pos, text string) {
	f.edits = append(f.edits, edit{f.offset(at), f.offset(at), text})
}

func (f *file) replace(n ast.Node, text string) {
	f.edits = append(f.edits, edit{f.offset(n.Pos()), f.offset(n.End()), text})
}

func (f *file) surround(n ast.Node, before, after string) {
	f.insert(n.Pos(), before)
	f.insert(n.End(), after)
}

// redirect turns a function such as time.Sleep into the probe's of the same name, and keeps its import in use.
func (f *file) redirect(name *ast.SelectorExpr) { f.redirectTo("kvrafttap", name) }

func (f *file) redirectTo(owner string, name *ast.SelectorExpr) {
	f.replace(name.X, owner)
	f.tail += "var _ = " + f.source(name) + "\n"
}

// redirectType does the same for a type.
func (f *file) redirectType(name *ast.SelectorExpr) {
	f.replace(name.X, "kvrafttap")
	f.tail += "var _ *" + f.source(name) + "\n"
}

// imported returns a name such as math/rand.Intn for an item of an imported package, and otherwise "".
func (f *file) imported(n ast.Node) string {
	selector, ok := n.(*ast.SelectorExpr)
	if !ok {
		return ""
	}
	if x, ok := selector.X.(*ast.Ident); ok && x.Obj == nil {
		for _, spec := range f.tree.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			if spec.Name != nil && spec.Name.Name == x.Name || spec.Name == nil && strings.TrimPrefix(path.Base(strings.TrimSuffix(imported, "/v2")), "go-") == x.Name {
				return imported + "." + selector.Sel.Name
			}
		}
	}
	return ""
}

// probed returns the text with all edits, and with the probe imported under the name kvrafttap.
func (f *file) probed(probe string) string {
	f.insert(f.tree.Name.End(), "; import kvrafttap "+strconv.Quote(probe))
	if f.hunts {
		f.insert(f.tree.Name.End(), "; import kvrafthunt "+strconv.Quote(probe+"/hunt"))
		f.tail += "var _ = kvrafthunt.IsOn\n"
	}
	// The directive keeps the added functions from claiming lines that the student's file does not have.
	return f.edited() + "\n//line /kvrafttap/added.go:1\nconst _ = kvrafttap.Virtual\n" + f.tail
}

func (f *file) edited() string {
	sort.SliceStable(f.edits, func(i, j int) bool {
		a, b := f.edits[i], f.edits[j]
		return a.from < b.from || a.from == b.from && a.to < b.to
	})
	var result strings.Builder
	done := 0
	for _, e := range f.edits {
		if e.from >= done {
			result.WriteString(f.text[done:e.from] + e.text)
			done = e.to
		}
	}
	return result.String() + f.text[done:]
}

// lastName returns c for c, a.b.c and *c, and "" for any other kind of expression.
func lastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.StarExpr:
		return lastName(e.X)
	case *ast.SelectorExpr:
		if lastName(e.X) != "" {
			return e.Sel.Name
		}
	}
	return ""
}

// A function is a declaration in a file.
type function struct {
	*file
	*ast.FuncDecl
	name            string // Make, or Raft.Start
	self            string // the name of the receiver
	params          []string
	types, returned []string
}

func (p *pkg) functions() (all []*function) {
	for _, f := range p.files {
		all = append(all, f.functions()...)
	}
	return all
}

func (f *file) functions() (all []*function) {
	for _, declaration := range f.tree.Decls {
		if d, ok := declaration.(*ast.FuncDecl); ok && d.Body != nil {
			fn := &function{file: f, FuncDecl: d, name: d.Name.Name}
			if names, types := f.fields(d.Recv); len(names) == 1 {
				receiver, _, _ := strings.Cut(types[0], "[")
				fn.name, fn.self = strings.Trim(receiver, "*() ")+"."+fn.name, names[0]
			}
			fn.params, fn.types = f.fields(d.Type.Params)
			_, fn.returned = f.fields(d.Type.Results)
			all = append(all, fn)
		}
	}
	return all
}

// imports is false for nil.
func (p *pkg) imports(other *pkg) bool { return p != nil && contains(p.Imports, other.ImportPath) }

func (p *pkg) function(name string) *function {
	for _, fn := range p.functions() {
		if fn.name == name {
			return fn
		}
	}
	return nil
}

// fields lists parameters or results. One without a name is called nil, which can be passed to the probe.
func (f *file) fields(list *ast.FieldList) (names, types []string) {
	if list == nil {
		return nil, nil
	}
	for _, field := range list.List {
		for i := 0; i == 0 || i < len(field.Names); i++ {
			name := "nil"
			if i < len(field.Names) && field.Names[i].Name != "_" {
				name = field.Names[i].Name
			}
			names, types = append(names, name), append(types, f.source(field.Type))
		}
	}
	return names, types
}

// signature is a text such as "int,[]byte>bool".
func (fn *function) signature() string {
	return strings.ReplaceAll(strings.Join(fn.types, ",")+">"+strings.Join(fn.returned, ","), "interface{}", "any")
}

var optionalParameters = regexp.MustCompile(`,?\.\.\.[^>]*`)

// fits compares the signature with a pattern. Optional parameters do not count, because a test leaves them out.
func (fn *function) fits(name, pattern string) bool {
	return fn.name == name && regexp.MustCompile("^"+pattern+"$").MatchString(optionalParameters.ReplaceAllString(fn.signature(), ""))
}

// prepend adds a first statement.
func (fn *function) prepend(statement string) { fn.insert(fn.Body.Lbrace+1, statement+";") }

// wrap adds _ to the function's name, and declares one with the old name and this body. In the body, the receiver is
// self, the parameters are a0, a1 … (all: ARGS), the results r0, r1 … (all: RESULTS), and CALL calls the original.
func (fn *function) wrap(body string) {
	fn.insert(fn.Name.End(), "_")
	declare := func(prefix string, types []string) (names, declarations string) {
		for i, t := range types {
			names += fmt.Sprintf(", %s%d", prefix, i)
			declarations += fmt.Sprintf("%s%d %s,", prefix, i, t)
		}
		return strings.TrimPrefix(names, ", "), declarations
	}
	args, params := declare("a", fn.types)
	results, returned := declare("r", fn.returned)
	receiver, call := "", fn.Name.Name+"_("+args+")"
	if strings.Contains(params, "...") {
		call = fn.Name.Name + "_(" + args + "...)"
	}
	if fn.Recv != nil {
		receiver, call = "(self "+fn.source(fn.Recv.List[0].Type)+")", "self."+call
	}
	if results != "" {
		call = results + " = " + call
	}
	fn.tail += fmt.Sprintf("func %s %s(%s) (%s) { %s; return }\n", receiver, fn.Name.Name, params, returned,
		strings.NewReplacer("ARGS", args, "RESULTS", results, "CALL", call).Replace(body))
}

// callsIn returns the calls of functions or methods with this name.
func callsIn(n ast.Node, name string) (calls []*ast.CallExpr) {
	ast.Inspect(n, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if selector, ok := call.Fun.(*ast.SelectorExpr); ok && selector.Sel.Name == name {
				calls = append(calls, call)
			}
		}
		return true
	})
	return calls
}
