package main

// The edition of 2026 has a process for each server. These edits make them goroutines of the test: see probe/daemons.go.

import (
	"fmt"
	"go/ast"
	"path/filepath"
	"strconv"
	"strings"
)

func (l *lab) hookDaemons() error {
	for _, p := range l.packages {
		if fn := p.function("InitDaemon"); fn != nil && len(fn.params) > 0 {
			l.daemons = true
			hookInitDaemon(fn)
		}
		if fn := p.function("runDaemon"); fn != nil {
			fn.hookSystem(" os/exec.Command os.Remove os.Getwd ")
		}
		if p.Name == "sockrpc" {
			for _, f := range p.files {
				f.hookSystem(" net.Listen net.Dial ")
			}
		}
	}
	if !l.daemons {
		return nil
	}
	fmt.Println("This tester starts each server as a process. Under the tap they share one, and so they share global variables.")
	for _, name := range l.programs() {
		if err := l.addProgram(name); err != nil {
			return err
		}
	}
	return nil
}

func (f *file) hookSystem(functions string) {
	ast.Inspect(f.tree, func(n ast.Node) bool {
		if name := f.imported(n); name == "os/exec.Cmd" {
			f.redirectType(n.(*ast.SelectorExpr))
		} else if among(functions, name) {
			f.redirect(n.(*ast.SelectorExpr))
		}
		return true
	})
}

// hookInitDaemon switches off what concerns the whole process: its flags, its globals, and the timer that kills it.
func hookInitDaemon(fn *function) {
	for _, statement := range fn.Body.List {
		text := fn.source(statement)
		if text == "flag.Parse()" || strings.Contains(text, "os.Getpid()") {
			fn.surround(statement, "if false { ", " }")
		} else if strings.HasPrefix(text, "rpcc = ") {
			fn.surround(statement, "kvrafttap.FirstServer.Do(func() { ", " })")
		}
	}
	fn.replaceArgs(fn.Body, `append([]string{""}, `+fn.params[0]+"...)")
}

func (f *file) replaceArgs(in ast.Node, with string) {
	ast.Inspect(in, func(n ast.Node) bool {
		if f.imported(n) == "os.Args" {
			f.replace(n, with)
			f.tail += "var _ = " + f.source(n) + "\n"
		}
		return true
	})
}

// programs returns the server programs that the package of the tests names, such as raft1d.
func (l *lab) programs() (names []string) {
	files := append([]*file{}, l.target.files...)
	if single := l.owner("StartKVServer"); single != nil && l.target.function("MakeLock") != nil {
		files = append(files, single.files...) // The lock's tests use the tester of its server.
	}
	for _, f := range files {
		ast.Inspect(f.tree, func(n ast.Node) bool {
			if literal, ok := n.(*ast.BasicLit); ok {
				name, _ := strconv.Unquote(literal.Value)
				if strings.HasSuffix(name, "d") && exists(l.programFile(name)) && !among(" "+strings.Join(names, " ")+" ", name) {
					names = append(names, name)
				}
			}
			return true
		})
	}
	return names
}

func (l *lab) programFile(name string) string {
	return filepath.Join(filepath.Dir(l.labrpc.Dir), "main", name+".go")
}

// addProgram adds a copy of a program to the tests, in which main registers itself with the probe.
func (l *lab) addProgram(name string) error {
	f, err := l.parseFile(l.programFile(name))
	if err != nil {
		return err
	}
	imports, err := l.list(f.path)
	if err == nil {
		err = l.loadImports(imports)
	}
	if err != nil {
		return err
	}
	fn := (&pkg{files: []*file{f}}).function("main")
	if fn == nil {
		return fmt.Errorf("not found in %s: func main. Nothing was run", f.path)
	}
	f.replace(f.tree.Name, l.target.Name+"_test")
	f.replace(fn.Name, "init")
	f.surround(fn.Body, fmt.Sprintf("{ kvrafttap.Programs[%q] = func(kvrafttapArgs []string) ", name), " }")
	f.replaceArgs(fn.Body, "kvrafttapArgs")
	f.path = filepath.Join(l.target.Dir, "kvrafttap_"+name+"_test.go")
	l.target.files = append(l.target.files, f)
	return nil
}
