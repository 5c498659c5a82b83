package main

// The labs beneath a folder that is none itself. They are recognised by their text, so that a lab with a syntax error
// is reported, and not passed over.

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

// The levels of folders in which labs are looked for, as in labs/src/kvraft1/rsm.
const labDepth = 4

var (
	declaresRaft    = regexp.MustCompile(`(?m)^func Make\([^)]*ClientEnd`)
	declaresService = regexp.MustCompile(`(?m)^func StartKVServer\(`)
	importsRaft     = regexp.MustCompile(`(?m)^(import)?\s*[\w.]*\s*"([^"\s]*/)?(raft\w*|rsm)"`)
	// The labs that are hunted only if their own folder is given: those with a single server, its lock, and shards.
	declaresOther = regexp.MustCompile(`(?m)^func (StartKVServer|MakeLock|key2shard)\(|^func MakeClerk\(.*ShardCtrler`)
	declaresTest  = regexp.MustCompile(`(?m)^func (Test\w*)\(.*\bT\)`)
)

type candidate struct {
	folder                      string
	isRaft, usesRaft, isService bool
	isOther                     bool
	tests                       []string
}

func readCandidate(folder string) candidate {
	c := candidate{folder: folder}
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".go") {
			continue
		}
		text, _ := os.ReadFile(filepath.Join(folder, entry.Name()))
		c.isRaft = c.isRaft || declaresRaft.Match(text)
		c.usesRaft = c.usesRaft || importsRaft.Match(text)
		c.isService = c.isService || declaresService.Match(text)
		c.isOther = c.isOther || declaresOther.Match(text)
		if strings.HasSuffix(entry.Name(), "_test.go") {
			for _, test := range declaresTest.FindAllSubmatch(text, -1) {
				c.tests = append(c.tests, string(test[1]))
			}
		}
	}
	c.isService = c.isService && (c.isRaft || c.usesRaft)
	c.isOther = c.isOther && !c.isService && !c.isRaft
	return c
}

// candidatesUnder returns the folders with tests of Raft, and then those with tests of something above it.
func candidatesUnder(top string) (found []candidate) {
	fs.WalkDir(os.DirFS(top), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." || entry.Type().IsRegular() {
			return nil
		}
		isIgnored := strings.IndexAny(entry.Name(), "._") == 0 || among(" vendor testdata node_modules ", entry.Name())
		if entry.IsDir() && (isIgnored || strings.Count(name, "/") >= labDepth) {
			return fs.SkipDir
		}
		if c := readCandidate(filepath.Join(top, name)); c.tests != nil && (c.isRaft || c.usesRaft || c.isOther) {
			found = append(found, c)
		}
		return nil
	})
	sort.SliceStable(found, func(i, j int) bool { return found[i].isRaft && !found[j].isRaft })
	return found
}

func (o *options) wants(c candidate) bool {
	switch {
	case c.isOther && !c.usesRaft || c.isOther && o.hunt:
		return o.replayed != nil && filepath.Base(c.folder) == o.replayed.Lab
	case o.hunt && o.replayed != nil:
		return c.isService && o.replayed.IsService || c.isRaft && !o.replayed.IsService
	case o.replayed != nil || o.has("run"):
		return o.choose(c.tests) != nil
	}
	return (c.isRaft || c.isService) && o.choose(c.tests) != nil
}

// targets returns the options for each lab: o itself, unless its folder is above the labs.
func (o *options) targets() (targets []*options, err error) {
	var found []candidate
	if readCandidate(o.folder).tests == nil {
		found = candidatesUnder(o.folder)
	}
	if found == nil {
		return []*options{o}, nil
	}
	var folders, others []string
	for _, c := range found {
		folders = append(folders, c.folder)
		if o.wants(c) {
			targets = append(targets, o.forLab(c.folder))
		} else if c.isOther && o.hunt && o.replayed == nil {
			others = append(others, c.folder)
		}
	}
	if o.replayed != nil && len(targets) > 1 {
		targets = labsNamed(o.replayed.Lab, targets)
	}
	switch list := strings.Join(folders, ", "); {
	case o.replayed != nil && len(targets) != 1:
		return nil, fmt.Errorf("the lab of %s is not known; give its folder. Found: %s", o.replayed.file, list)
	case targets == nil && o.has("run"):
		return nil, fmt.Errorf("no test matches %s %q in %s", flagName("run"), o.run, list)
	case targets == nil:
		return nil, fmt.Errorf("found no tests of Raft or of a key/value service; give the folder of a lab. Found: %s", list)
	}
	if others != nil {
		fmt.Printf("To hunt another lab, give its folder: %s.\n", printable(strings.Join(others, ", ")))
	}
	return targets, nil
}

func labsNamed(name string, targets []*options) (named []*options) {
	for _, target := range targets {
		if filepath.Base(target.folder) == name {
			named = append(named, target)
		}
	}
	return named
}

// forLab gives a lab an output folder of its own, such as kvraft-hunt/raft.
func (o *options) forLab(folder string) *options {
	target := *o
	target.folder, target.top = folder, o.folder
	if o.replayed != nil {
		return &target
	}
	if !o.has("o") {
		target.out = huntFolder
	}
	name, _ := filepath.Rel(o.folder, folder)
	target.out = filepath.Join(target.out, strings.TrimPrefix(filepath.ToSlash(name), "src/"))
	if !o.hunt {
		target.out = filepath.Join(target.out, o.defaultOut())
	}
	return &target
}
