package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A lab is the package of the tests, and the packages of the same tree that it imports.
type lab struct {
	*workspace
	root     string // the folder that holds both the tests and labrpc
	packages []*pkg
	target   *pkg
	labrpc   *pkg
	raft     *pkg // nil in the labs with a single server
	workload workload
	own      []*file // the student's
	tests    []string
	ofMemory []string // tests that are left out, because they would measure the trace
	daemons  bool     // whether the tester starts servers as processes
	hunts    bool     // whether the program has the hunt
	isSteady bool     // whether its runtime is patched, so that a run of the hunt repeats
}

type pkg struct {
	listed
	files []*file
}

func readLab(o *options) (*lab, error) {
	w, all, err := findWorkspace(o)
	if err != nil {
		return nil, err
	}
	target, network := all.in(w.folder), all.named("labrpc")
	if target == nil || len(target.TestGoFiles)+len(target.XTestGoFiles) == 0 {
		return nil, fmt.Errorf("%s has no tests, and no lab was found beneath it; give their folder, such as src/raft or src/raft1. For another language, add your program: kvraft-lab hunt -- PROGRAM", w.folder)
	}
	if problem := all.problem(); problem != "" {
		return nil, errors.New("go test cannot build the tests: " + problem)
	}
	if network == nil {
		return nil, fmt.Errorf("the tests in %s do not use a package labrpc; trace such a Raft with kvraft-lock.go", w.folder)
	}
	l := &lab{workspace: w, root: w.folder}
	for !within(l.root, network.Dir) && l.root != filepath.Dir(l.root) {
		l.root = filepath.Dir(l.root)
	}
	if l.target, err = l.load(*target, target.GoFiles, target.CgoFiles, target.TestGoFiles, target.XTestGoFiles); err != nil {
		return nil, err
	}
	return l, l.loadImports(all)
}

func within(folder, name string) bool {
	relative, err := filepath.Rel(folder, name)
	return err == nil && relative != ".." && !strings.HasPrefix(relative, ".."+string(filepath.Separator))
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// The folders of other people's packages: vendor, a host's name in a GOPATH, and the cache of modules.
var libraryFolder = regexp.MustCompile(`(^|/)vendor/|^[^/]+\.[^/]+/|@`)

// owns is false for libraries, which are compiled as they are.
func (l *lab) owns(p listed) bool {
	relative, _ := filepath.Rel(l.root, p.Dir)
	return p.Name == "labrpc" || p.Module != nil && p.Module.Main ||
		!p.Standard && within(l.root, p.Dir) && !libraryFolder.MatchString(filepath.ToSlash(relative))
}

// loadImports reads the lab's packages that are not yet known, each before those that it imports.
func (l *lab) loadImports(all listing) error {
	known := map[string]bool{}
	for _, p := range l.packages {
		known[p.Dir] = true
	}
	for i := len(all) - 1; i >= 0; i-- {
		if found := all[i]; found.Name != "main" && !known[found.Dir] && l.owns(found) {
			known[found.Dir] = true
			if _, err := l.load(found, found.GoFiles, found.CgoFiles); err != nil {
				return err
			}
		}
	}
	return nil
}

func (l *lab) load(found listed, lists ...[]string) (*pkg, error) {
	p := &pkg{listed: found}
	l.packages = append(l.packages, p)
	if p.Name == "labrpc" && l.labrpc == nil {
		l.labrpc = p
	}
	for _, names := range lists {
		for _, name := range names {
			f, err := l.parseFile(filepath.Join(p.Dir, name))
			if err != nil {
				return nil, err
			}
			p.files = append(p.files, f)
		}
	}
	return p, nil
}
