package main

import (
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// A lab is the package of the tests, and the packages of the same tree that it imports.
type lab struct {
	root, module string
	goMinor      int
	context      build.Context
	packages     []*pkg
	target       *pkg
	labrpc       *pkg
	tests        []string
	added        map[string]string // files that exist only in the overlay, by their paths
	daemons      bool              // whether the tester starts servers as processes
}

type pkg struct {
	folder, name string
	files        []*file
}

// The module that a lab from before go.mod is given.
const implicitModule = "kvraftlab"

func readLab(o *options) (*lab, error) {
	folder, err := filepath.Abs(o.folder)
	if err == nil {
		folder, err = filepath.EvalSymlinks(folder)
	}
	if err != nil {
		return nil, err
	}
	l := &lab{context: build.Default, added: map[string]string{}}
	l.context.BuildTags = strings.Split(o.tags, ",")
	if o.wasm {
		l.context.GOOS, l.context.GOARCH = "wasip1", "wasm"
	}
	ask := exec.Command("go", "env", "GOVERSION")
	ask.Dir, ask.Stderr = folder, os.Stderr
	version, err := ask.Output()
	minor := regexp.MustCompile(`go1\.(\d+)`).FindSubmatch(version)
	if minor == nil {
		return nil, fmt.Errorf("go env GOVERSION gave no version in %s: %v", folder, err)
	}
	l.goMinor, _ = strconv.Atoi(string(minor[1]))
	tests, _ := l.context.ImportDir(folder, 0)
	l.findRoot(folder, tests.Imports)
	if len(tests.TestGoFiles)+len(tests.XTestGoFiles) == 0 {
		return nil, fmt.Errorf("%s has no tests; run the tap in their folder, such as src/raft or src/raft1", folder)
	}
	if err := l.load(folder); err != nil {
		return nil, err
	}
	if l.labrpc == nil {
		return nil, fmt.Errorf("the tests in %s do not use a package labrpc; trace such a Raft with kvraft-lock.go", folder)
	}
	l.target = l.packages[0]
	return l, nil
}

func (l *lab) findRoot(folder string, imports []string) {
	for up := folder; up != filepath.Dir(up); up = filepath.Dir(up) {
		text, _ := os.ReadFile(filepath.Join(up, "go.mod"))
		if name := regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`).FindSubmatch(text); name != nil {
			l.root, l.module = up, string(name[1])
			return
		}
	}
	l.root, l.module = filepath.Dir(folder), implicitModule
	for _, imported := range imports {
		if strings.HasSuffix(imported, "/labrpc") && !build.IsLocalImport(imported) {
			l.module = path.Dir(imported) // The lab is deeper in a GOPATH.
		}
	}
	l.added[filepath.Join(l.root, "go.mod")] = "module " + l.module + "\n\ngo 1.18\n"
}

func (l *lab) importPath(folder string) string {
	relative, _ := filepath.Rel(l.root, folder)
	return path.Join(l.module, filepath.ToSlash(relative))
}

// folderOf returns the folder of an imported package, or "" if it is not of the lab.
func (l *lab) folderOf(imported, from string) string {
	switch {
	case build.IsLocalImport(imported):
		return filepath.Join(from, imported)
	case strings.HasPrefix(imported+"/", l.module+"/"):
		return filepath.Join(l.root, strings.TrimPrefix(imported, l.module))
	case l.module == implicitModule && exists(filepath.Join(l.root, imported)) && !exists(filepath.Join(l.context.GOROOT, "src", imported)):
		return filepath.Join(l.root, imported)
	}
	return ""
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// load reads a package and those that it imports. The first package is read with its tests.
func (l *lab) load(folder string) error {
	for _, known := range l.packages {
		if known.folder == folder {
			return nil
		}
	}
	found, err := l.context.ImportDir(folder, 0)
	if err != nil {
		return err
	}
	p, names := &pkg{folder: folder, name: found.Name}, found.GoFiles
	if l.packages == nil {
		names = append(append(names, found.TestGoFiles...), found.XTestGoFiles...)
	}
	l.packages = append(l.packages, p)
	if p.name == "labrpc" {
		l.labrpc = p
	}
	for _, name := range names {
		f, err := l.loadFile(filepath.Join(folder, name))
		if err != nil {
			return err
		}
		p.files = append(p.files, f)
	}
	return nil
}

func (l *lab) loadFile(name string) (*file, error) {
	f, err := parseFile(name)
	if err != nil {
		return nil, err
	}
	for _, spec := range f.tree.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		if folder := l.folderOf(imported, filepath.Dir(name)); folder != "" {
			if l.importPath(folder) != imported {
				f.replace(spec.Path, strconv.Quote(l.importPath(folder)))
			}
			if err := l.load(folder); err != nil {
				return nil, err
			}
		}
	}
	return f, nil
}
