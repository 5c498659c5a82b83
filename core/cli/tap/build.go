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
	"strings"
)

// overlay returns the files that the build sees instead of those on disk, by their paths.
func (l *lab) overlay(o *options) map[string]string {
	files, probe := l.added, filepath.Join(l.labrpc.folder, "kvrafttap")
	for name, text := range probeSources() {
		if !strings.HasSuffix(name, "_test.go") && (name != "sockets.go" || l.daemons) {
			files[filepath.Join(probe, name)] = text
		}
	}
	files[filepath.Join(probe, "settings.go")] = fmt.Sprintf("package probe\n\nconst Virtual = %v\n", o.virtual)
	if o.virtual && l.goMinor < 27 {
		// An old go.mod selects the old timers, which synctest refuses. Go 1.27 no longer has them.
		files[filepath.Join(l.target.folder, "kvrafttap_test.go")] = "//go:debug asynctimerchan=0\npackage " + l.target.name + "\n"
	}
	for _, p := range l.packages {
		for _, f := range p.files {
			if f.edits != nil {
				files[f.path] = f.edited(l.importPath(probe))
			}
		}
	}
	return files
}

// build compiles the tests, and returns the path of the program.
func (l *lab) build(ctx context.Context, o *options, scratch string) (string, error) {
	copies, originals := map[string]string{}, []string{}
	for name, text := range l.overlay(o) {
		copies[name] = filepath.Join(scratch, fmt.Sprintf("%d-%s", len(copies), filepath.Base(name)))
		if err := os.WriteFile(copies[name], []byte(text), 0600); err != nil {
			return "", err
		}
		relative, _ := filepath.Rel(l.target.folder, copies[name])
		if relative != "" {
			originals = append(originals, relative, name)
		}
		originals = append(originals, copies[name], name)
	}
	overlay, program := filepath.Join(scratch, "overlay.json"), filepath.Join(scratch, "test.exe")
	text, _ := json.Marshal(map[string]interface{}{"Replace": copies})
	if err := os.WriteFile(overlay, text, 0600); err != nil {
		return "", err
	}
	args := []string{"test", "-c", "-overlay", overlay, "-o", program, "-ldflags=-s -w"}
	env := append(os.Environ(), "GO111MODULE=on", "PWD="+l.target.folder)
	if o.wasm {
		// The module may be given to others, so it does not name the student's folders.
		args, env = append(args, "-trimpath"), append(env, "GOOS=wasip1", "GOARCH=wasm")
	}
	cmd := exec.CommandContext(ctx, "go", append(append(args, o.buildFlags...), "-vet=off")...)
	cmd.Dir, cmd.Env = l.target.folder, env
	output, err := cmd.CombinedOutput()
	fmt.Fprint(os.Stderr, strings.NewReplacer(originals...).Replace(string(output)))
	if err != nil {
		return "", errors.New("the tests were not built. If go test builds them with the same flags, the tap does not fit this lab: use kvraft-lock.go")
	}
	return program, nil
}

// writeModule adds a custom section to the module, from which a host learns its tests without running it.
func writeModule(program, out, name string, tests []string) error {
	module, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	sized := func(bytes []byte) []byte {
		size := make([]byte, binary.MaxVarintLen64)
		return append(size[:binary.PutUvarint(size, uint64(len(bytes)))], bytes...)
	}
	about, _ := json.Marshal(map[string]interface{}{"version": 1, "package": name, "tests": tests})
	module = append(append(module, 0), sized(append(sized([]byte("kvraft-tap")), about...))...)
	if err := os.WriteFile(out, module, 0644); err != nil {
		return err
	}
	fmt.Printf("Wrote %s with %s. Drop it on the page, or run:\n  kvraft-lab wasm %[1]s --test %[3]s --seeds 0..20\n",
		out, counted(len(tests), "test"), tests[0])
	return nil
}
