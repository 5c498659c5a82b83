package main

import (
	"fmt"
	"go/build"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

// The last version of Go in which the turns of a loop share its variable, as they do in a GOPATH.
const gopathMinor = 21

// inventModule makes a module of a lab from before Go modules, for a student who has not set GO111MODULE and GOPATH.
func (w *workspace) inventModule() {
	root, module, minor := filepath.Dir(w.folder), "kvraftlab", w.goMinor
	if exists(filepath.Join(root, "go.mod")) || exists(filepath.Join(w.folder, "go.mod")) {
		return
	}
	tests, _ := build.ImportDir(w.folder, 0)
	for _, imported := range append(tests.Imports, tests.TestImports...) {
		if strings.HasSuffix(imported, "/labrpc") && !build.IsLocalImport(imported) {
			module = path.Dir(imported) // The lab is deeper in a GOPATH.
		}
	}
	if minor > gopathMinor {
		minor = gopathMinor
	}
	w.added[filepath.Join(root, "go.mod")] = fmt.Sprintf("module %s\n\ngo 1.%d\n", module, minor)
	w.renameImports(w.folder, root, module, map[string]bool{})
}

// renameImports gives the imports of a folder, and of those that it imports, their paths in the module.
func (w *workspace) renameImports(folder, root, module string, done map[string]bool) {
	if done[folder] {
		return
	}
	done[folder] = true
	entries, _ := os.ReadDir(folder)
	for _, entry := range entries {
		if !strings.HasSuffix(entry.Name(), ".go") {
			continue
		}
		f, err := w.parseFile(filepath.Join(folder, entry.Name()))
		if err != nil {
			continue // The build reports it, if the file is a part of it.
		}
		for _, spec := range f.tree.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			found := filepath.Join(root, strings.TrimPrefix(imported, module+"/"))
			if build.IsLocalImport(imported) {
				found = filepath.Join(folder, imported)
			} else if !exists(found) || exists(filepath.Join(w.settings.GOROOT, "src", imported)) {
				continue
			}
			relative, _ := filepath.Rel(root, found)
			f.replace(spec.Path, strconv.Quote(path.Join(module, filepath.ToSlash(relative))))
			w.renameImports(found, root, module, done)
		}
		w.added[f.path] = f.edited()
	}
}
