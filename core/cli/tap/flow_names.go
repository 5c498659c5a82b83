package main

// The names by which the statements of flow.go refer to variables, fields, functions and channels.

import (
	"errors"
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
)

var notInName = regexp.MustCompile(`\W`)

// A namer knows the types within the lab. All that it imports from elsewhere stays unknown.
type namer struct {
	*lab
	info     types.Info
	checked  map[string]*types.Package
	names    map[types.Object]string // of fields and local variables; "" for receivers
	declared []*function             // the student's
	sequence int
}

func newNamer(l *lab) *namer {
	n := &namer{lab: l, checked: map[string]*types.Package{}, names: map[types.Object]string{}}
	n.info = types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	for i := len(l.packages) - 1; i >= 0; i-- {
		n.check(l.packages[i])
	}
	for _, f := range l.own {
		n.declared = append(n.declared, f.functions()...)
	}
	for _, fn := range n.declared {
		if fn.self != "" && fn.self != "nil" {
			n.names[n.info.Defs[fn.Recv.List[0].Names[0]]] = ""
		}
	}
	return n
}

func (n *namer) Import(path string) (*types.Package, error) {
	if found := n.checked[path]; found != nil {
		return found, nil
	}
	return nil, errors.New("not in the lab")
}

func (n *namer) check(p *pkg) {
	var trees []*ast.File
	for _, f := range p.files {
		if f.name != "" {
			trees = append(trees, f.tree)
		}
	}
	if trees == nil {
		return
	}
	checked, _ := (&types.Config{Importer: n, Error: func(error) {}}).Check(p.ImportPath, positions, trees, &n.info)
	n.checked[p.ImportPath], n.checked["../"+p.Name] = checked, checked
	for _, name := range checked.Scope().Names() {
		declared, isType := checked.Scope().Lookup(name).(*types.TypeName)
		if !isType {
			continue
		}
		fields, _ := declared.Type().Underlying().(*types.Struct)
		for i := 0; fields != nil && i < fields.NumFields(); i++ {
			n.names[fields.Field(i)] = name + "." + fields.Field(i).Name()
		}
	}
}

func (n *namer) unique(name string) string {
	n.sequence++
	return fmt.Sprint(name, "#", n.sequence)
}

// variable returns a name such as votes#12 or Raft.log; "" for anything else.
func (n *namer) variable(object types.Object) string {
	v, isVariable := object.(*types.Var)
	if _, isKnown := n.names[object]; !isKnown && isVariable && v.Name() != "_" && v.Name() != "" {
		n.names[object] = n.unique(v.Name())
	}
	return n.names[object]
}

// channel names all channels of one type alike, because they pass through maps and arguments.
func (n *namer) channel(e ast.Expr) string {
	if t := n.info.TypeOf(e); t != nil {
		if channel, ok := t.Underlying().(*types.Chan); ok {
			return "<-" + notInName.ReplaceAllString(types.TypeString(channel.Elem(), func(*types.Package) string { return "" }), "")
		}
	}
	return ""
}

// callees returns the student's functions that a name can mean. To a service, Raft is foreign.
func (n *namer) callees(from *file, name *ast.Ident) (found []*function) {
	called, ok := n.info.Uses[name].(*types.Func)
	if !ok {
		return nil
	}
	signature := called.Type().(*types.Signature)
	isAbstract := signature.Recv() != nil && types.IsInterface(signature.Recv().Type())
	for _, fn := range n.declared {
		implements := isAbstract && fn.Recv != nil && fn.Name.Name == name.Name && len(fn.params) == signature.Params().Len()
		if (fn.Name.Pos() == called.Pos() || implements) && (n.raft == nil || within(n.raft.Dir, fn.path) == within(n.raft.Dir, from.path)) {
			found = append(found, fn)
		}
	}
	return found
}
