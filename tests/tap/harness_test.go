// The tests of the tap, as a student uses it, on the lab in ./lab. Run them by: npm --prefix www test -- --only=tap
package tests

import (
	"encoding/json"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func given(name string) string {
	if os.Getenv(name) == "" {
		panic(name + " is not set; run: npm --prefix www test -- --only=tap")
	}
	return os.Getenv(name)
}

type outcome struct {
	t      *testing.T
	output string
	code   int
	file   string
}

func run(t *testing.T, folder, program string, args ...string) outcome {
	cmd := exec.Command(program, args...)
	cmd.Dir = folder
	cmd.Env = append(cmd.Environ(), variablesOf(t)...)
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		t.Fatal(err)
	}
	return outcome{t: t, output: string(output), code: cmd.ProcessState.ExitCode()}
}

// tap runs the tap in a folder, with kvraft-lab on the PATH.
func tap(t *testing.T, folder, flags string) outcome {
	setenv(t, "PATH", strings.Join([]string{goFolder(), filepath.Dir(given("KVRAFT_LAB")), os.Getenv("PATH")}, string(os.PathListSeparator)))
	return tapAsItIs(t, folder, flags)
}

// tapAlone runs it with nothing but Go on the PATH.
func tapAlone(t *testing.T, folder, flags string) outcome {
	setenv(t, "PATH", goFolder())
	return tapAsItIs(t, folder, flags)
}

func tapAsItIs(t *testing.T, folder, flags string) outcome {
	file := filepath.Join(t.TempDir(), "out")
	o := run(t, folder, given("KVRAFT_TAP"), append([]string{"-o", file}, strings.Fields(flags)...)...)
	o.file = file
	return o
}

func (o outcome) exits(code int) outcome {
	o.t.Helper()
	if o.code != code {
		o.t.Fatalf("%s\nexit code %d, expected %d", o.output, o.code, code)
	}
	return o
}

func (o outcome) says(patterns ...string) outcome {
	o.t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(o.output) {
			o.t.Fatalf("%s\ndoes not match %s", o.output[max(0, len(o.output)-3000):], pattern)
		}
	}
	return o
}

func (o outcome) lacks(pattern string) outcome {
	o.t.Helper()
	if found := regexp.MustCompile(".*(" + pattern + ").*").FindString(o.output); found != "" {
		o.t.Fatalf("%s\nunexpected: %s", o.output[max(0, len(o.output)-3000):], found)
	}
	return o
}

func (o outcome) trace() outcome {
	o.output = string(must(os.ReadFile(o.file)))
	return o
}

func (o outcome) judged() outcome { return run(o.t, ".", given("KVRAFT_LAB"), "check", o.file) }

type line struct {
	E, Text, What                       string
	T, S, Life, M, N, Index, Keep, From int
	Log                                 []any
	Snapshot                            bool
}

func (o outcome) lines() (lines []line) {
	for text := range strings.Lines(o.output) {
		var l line
		check(json.Unmarshal([]byte(text), &l))
		lines = append(lines, l)
	}
	return lines
}

func filesOf(folder string) map[string]string {
	files := map[string]string{}
	check(filepath.WalkDir(folder, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name] = string(must(os.ReadFile(name)))
		}
		return err
	}))
	return files
}

// variant copies the lab, replaces pairs of texts in it, and returns its folder raft.
func variant(t *testing.T, pairs ...string) string {
	root := filepath.Join(reusedPath(t), "my 实验", "src")
	check(os.CopyFS(root, os.DirFS("lab")))
	for name, text := range filesOf(root) {
		check(os.WriteFile(name, []byte(strings.NewReplacer(pairs...).Replace(text)), 0o644))
	}
	return filepath.Join(root, "raft")
}

// placeOf returns the place of a text in a file of lab/raft, such as raft.go:12.
func placeOf(file, text string) string {
	source := string(must(os.ReadFile(filepath.Join("lab", "raft", file))))
	return file + ":" + strconv.Itoa(1+strings.Count(source[:strings.Index(source, text)], "\n"))
}

// long, as the first line of a test, puts it into the group "long", which runs before a release.
func long(t *testing.T) {
	if testing.Short() {
		t.Skip("long: it builds or hunts many labs")
	}
}
