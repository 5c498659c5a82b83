package main

// Only the go command knows which files go test builds, so the tap asks it.

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// A workspace is a way to call the go command in the folder of the tests.
type workspace struct {
	folder, scratch string
	env, flags      []string
	added           map[string]string // texts that the go command sees instead of the disk, by their paths
	settings        struct{ GOVERSION, GOFLAGS, GOPATH, GOROOT, GOMODCACHE string }
	goMinor         int
	goCommand       string
}

// A listed is a package as go list describes it.
type listed struct {
	Dir, Name, ImportPath                        string
	Standard                                     bool
	GoFiles, CgoFiles, TestGoFiles, XTestGoFiles []string
	Imports                                      []string
	Module                                       *struct {
		Path, Dir string
		Main      bool
	}
	Error *struct{ Pos, Err string }
}

// A listing has each package after those that it imports.
type listing []listed

// findWorkspace prefers the settings that go test has. Where they do not fit the lab, it tries those that would.
func findWorkspace(o *options) (*workspace, listing, error) {
	folder, err := filepath.Abs(o.folder)
	if err == nil && !exists(folder) {
		found, _ := exec.Command("go", "list", "-f", "{{.Dir}}", o.folder).Output()
		folder = strings.TrimSpace(string(found))
	}
	if info, _ := os.Stat(folder); err != nil || info == nil || !info.IsDir() {
		return nil, nil, fmt.Errorf("%s is not one folder or package; give the folder of the tests", o.folder)
	}
	in := func(folder string, env ...string) *workspace {
		if o.wasm {
			env = append(env, "GOOS=wasip1", "GOARCH=wasm")
		}
		env = append(append(os.Environ(), env...), "PWD="+folder)
		return &workspace{goCommand: "go", folder: folder, scratch: o.scratch, env: env, flags: o.buildFlags, added: map[string]string{}}
	}
	best := in(folder)
	if err := best.readSettings(); err != nil {
		return nil, nil, err
	}
	all, err := best.list("-test", ".")
	if err == nil && all.problem() == "" {
		return best, all, nil
	}
	if real, err := filepath.EvalSymlinks(folder); err == nil {
		folder = real
	}
	invented := in(folder, "GO111MODULE=on", "GOWORK=off")
	for _, w := range []*workspace{in(folder, "GO111MODULE=on"), invented} {
		if w.readSettings() != nil {
			continue
		}
		if w == invented {
			w.inventModule()
		}
		other, otherErr := w.list("-test", ".")
		if otherErr == nil && other.problem() == "" {
			return w, other, nil
		}
		if otherErr == nil && (err != nil || all.named("labrpc") == nil && other.named("labrpc") != nil) {
			best, all, err = w, other, nil
		}
	}
	return best, all, err
}

// ask returns the output of the go command.
func (w *workspace) ask(args ...string) ([]byte, error) {
	var complaint strings.Builder
	cmd := exec.Command(w.goCommand, args...)
	cmd.Dir, cmd.Env, cmd.Stderr = w.folder, w.env, &complaint
	output, err := cmd.Output()
	if err != nil && complaint.Len() > 0 {
		text, _, _ := strings.Cut(complaint.String(), "\nusage: ")
		err = errors.New(strings.TrimSpace(text))
	}
	return output, err
}

func (w *workspace) readSettings() error {
	output, err := w.ask("env", "-json", "GOVERSION", "GOFLAGS", "GOPATH", "GOROOT", "GOMODCACHE")
	if err == nil {
		err = json.Unmarshal(output, &w.settings)
	}
	minor := regexp.MustCompile(`go1\.(\d+)`).FindStringSubmatch(w.settings.GOVERSION)
	if minor == nil {
		return fmt.Errorf("go env GOVERSION gave no version in %s: %v", w.folder, err)
	}
	w.goMinor, _ = strconv.Atoi(minor[1])
	return nil
}

// linkToolchain uses a Go that GOTOOLCHAIN has downloaded by way of a link, because Go allows no overlay in GOMODCACHE.
func (w *workspace) linkToolchain() {
	link := filepath.Join(w.scratch, "goroot")
	if within(w.settings.GOMODCACHE, w.settings.GOROOT) && os.Symlink(w.settings.GOROOT, link) == nil {
		w.settings.GOROOT, w.goCommand = link, filepath.Join(link, "bin", "go")
		w.env = append(w.env, "GOROOT="+link, "GOTOOLCHAIN=local")
	}
}

// list returns the packages that these arguments of go list name, and all that they import.
func (w *workspace) list(args ...string) (all listing, err error) {
	overlay, _, err := w.writeOverlay()
	if err != nil {
		return nil, err
	}
	output, err := w.ask(append(append([]string{"list", "-e", "-deps", "-json", "-overlay", overlay}, w.flags...), args...)...)
	for packages := json.NewDecoder(bytes.NewReader(output)); err == nil && packages.More(); {
		var p listed
		err = packages.Decode(&p)
		all = append(all, p)
	}
	return all, err
}

// writeOverlay returns the file for the flag -overlay, and the paths of the copies by those of their originals.
func (w *workspace) writeOverlay() (string, map[string]string, error) {
	copies, overlay := map[string]string{}, filepath.Join(w.scratch, "overlay.json")
	for name, text := range w.added {
		copies[name] = filepath.Join(w.scratch, fmt.Sprintf("%d-%s", len(copies), filepath.Base(name)))
		if err := os.WriteFile(copies[name], []byte(text), 0600); err != nil {
			return "", nil, err
		}
	}
	text, _ := json.Marshal(map[string]interface{}{"Replace": copies})
	return overlay, copies, os.WriteFile(overlay, text, 0600)
}

func (all listing) first(fits func(listed) bool) *listed {
	for i := range all {
		if fits(all[i]) {
			return &all[i]
		}
	}
	return nil
}

// in returns the package of a folder. Its variants for the tests come later in the list.
func (all listing) in(folder string) *listed {
	return all.first(func(p listed) bool { return p.Dir == folder })
}

func (all listing) named(name string) *listed {
	return all.first(func(p listed) bool { return p.Name == name })
}

// problem returns the first reason why the packages cannot be built, or "".
func (all listing) problem() string {
	if p := all.first(func(p listed) bool { return p.Error != nil }); p != nil {
		return strings.TrimPrefix(p.Error.Pos+": "+p.Error.Err, ": ")
	}
	return ""
}
