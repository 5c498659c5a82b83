package main

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// placeProbe returns a folder and an import path for the probe, which every package of the lab can import.
func (l *lab) placeProbe() (folder, imported string) {
	const name = "kvrafttap/labrpc/probe" // Readers of stack traces skip the frames of labrpc, and so those of the probe.
	if module := l.target.Module; module != nil {
		return filepath.Join(module.Dir, name), module.Path + "/" + name
	}
	gopath := filepath.Join(l.root, "kvrafttap")
	l.env = append(l.env, "GOPATH="+strings.Join(append(filepath.SplitList(l.settings.GOPATH), gopath), string(os.PathListSeparator)))
	return filepath.Join(gopath, "src", name), name
}

// addProbe puts the probe and the edited files into the overlay.
func (l *lab) addProbe(o *options) (probe string) {
	folder, imported := l.placeProbe()
	for name, text := range probeSources() {
		if !strings.HasSuffix(name, "_test.go") && (name != "sockets.go" || l.daemons) && (l.hunts || !strings.HasPrefix(name, "hunt/")) {
			l.added[filepath.Join(folder, name)] = strings.Replace(text, `"kvraft-tap/probe"`, strconv.Quote(imported), 1)
		}
	}
	l.added[filepath.Join(folder, "settings.go")] = fmt.Sprintf("package probe\n\nconst Virtual, ByGroups, hasService, named = %v, %v, %v, %q\n",
		o.virtual, l.isByGroups(o), l.hasLayers(), strings.Join(o.vars, ","))
	test := "package " + l.target.Name + "\n"
	if l.hunts {
		test += l.huntingTest(imported)
	}
	if o.virtual && l.goMinor < 27 {
		// An old go.mod selects the old timers, which synctest refuses. Go 1.27 no longer has them.
		test = "//go:debug asynctimerchan=0\n" + test
	}
	if o.virtual {
		l.added[filepath.Join(l.target.Dir, "kvrafttap_test.go")] = test
	}
	for _, p := range l.packages {
		for _, f := range p.files {
			if f.edits != nil || f.tail != "" || f.hunts {
				l.added[f.path] = f.probed(imported)
			}
		}
	}
	return folder
}

// build compiles the tests, and returns the path of the program.
func (l *lab) build(ctx context.Context, o *options) (string, error) {
	withoutProbe := map[string]string{}
	for name, text := range l.added {
		withoutProbe[name] = text
	}
	if o.hunt {
		l.linkToolchain()
	}
	probe, program := l.addProbe(o), filepath.Join(o.scratch, "test.exe")
	// The race detector shuffles goroutines on purpose.
	if patched := patchedRuntime(l.settings.GOROOT); o.hunt && patched != nil && !strings.Contains(fmt.Sprint(l.flags, l.settings.GOFLAGS), "-race") {
		patched[filepath.Join(probe, "hunt", "steady.go")] = steadyHook
		for name, text := range patched {
			l.added[name] = text
		}
		// This fails where the patches do not compile.
		if _, err := l.compile(ctx, o, program); err == nil {
			l.isSteady = true
			return program, nil
		}
		for name := range patched {
			delete(l.added, name)
		}
	}
	output, err := l.compile(ctx, o, program)
	if !errors.As(err, new(*exec.ExitError)) {
		fmt.Fprint(os.Stderr, output)
		return program, err
	}
	why := "they compile only without the tap, so it does not fit this lab: use kvraft-lock.go"
	l.added = withoutProbe
	if ownOutput, err := l.compile(ctx, o, program); err != nil {
		output, why = ownOutput, "your code does not compile"
		if o.wasm {
			why += " for WebAssembly"
		}
	}
	fmt.Fprint(os.Stderr, output)
	return "", errors.New("the tests were not built: " + why)
}

// compile returns the output of the go command, with the names of the student's files.
func (l *lab) compile(ctx context.Context, o *options, program string) (string, error) {
	overlay, copies, err := l.writeOverlay()
	if err != nil {
		return "", err
	}
	var originals []string
	for name, copied := range copies {
		if relative, _ := filepath.Rel(l.folder, copied); relative != "" {
			originals = append(originals, relative, name)
		}
		originals = append(originals, copied, name)
	}
	// Coverage, which GOFLAGS may ask for, would compile the files on disk.
	args := []string{"test", "-c", "-overlay", overlay, "-o", program, "-vet=off", "-cover=false"}
	if !strings.Contains(l.settings.GOFLAGS, "-ldflags") {
		args = append(args, "-ldflags=-s -w")
	}
	if o.wasm {
		// The module may be given to others, so it does not name the student's folders.
		args = append(args, "-trimpath")
	}
	cmd := exec.CommandContext(ctx, l.goCommand, append(args, l.flags...)...)
	cmd.Dir, cmd.Env = l.folder, append([]string{"GOTMPDIR=" + o.scratch}, l.env...) // An interrupted build leaves nothing.
	output, err := cmd.CombinedOutput()
	return strings.NewReplacer(originals...).Replace(string(output)), err
}

// writeModule adds a custom section to the module, from which a host learns its tests without running it.
func (l *lab) writeModule(program, out string, tests []string) error {
	module, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	sized := func(bytes []byte) []byte {
		size := make([]byte, binary.MaxVarintLen64)
		return append(size[:binary.PutUvarint(size, uint64(len(bytes)))], bytes...)
	}
	about, _ := json.Marshal(map[string]interface{}{"version": 1, "package": l.target.Name, "tests": tests, "hunt": l.hunts})
	module = append(append(module, 0), sized(append(sized([]byte("kvraft-tap")), about...))...)
	if err := os.WriteFile(out, module, 0644); err != nil {
		return err
	}
	fmt.Printf("Wrote %s with %s. Drop it on the page, or run:\n  kvraft-lab test %[1]s --test %[3]s --seeds 0..20\n",
		out, counted(len(tests), "test"), tests[0])
	return nil
}
