package tests

// Tests share builds and folders, and each has its own variables. A test calls t.Parallel unless it depends on real
// time: it runs a lab without -virtual, shrinks a finding, or has runs that are long enough to near the hunt's limit.

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
)

// A folder that lasts as long as this process.
var scratch string

func TestMain(m *testing.M) {
	scratch = must(os.MkdirTemp("", "kvraft-tests-"))
	defer os.RemoveAll(scratch)
	m.Run()
}

type variable struct{ test, setting string }

var (
	mu        sync.Mutex
	variables []variable       // Those of the running tests, oldest first. Guarded by mu.
	taken     = map[int]bool{} // The folders that running tests have, by number. Guarded by mu.
)

// setenv sets a variable for the programs of a test and its subtests. Unlike t.Setenv, it works in a parallel test.
func setenv(t *testing.T, name, value string) {
	mu.Lock()
	defer mu.Unlock()
	variables = append(variables, variable{t.Name(), name + "=" + value})
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		variables = slices.DeleteFunc(variables, func(v variable) bool { return v.test == t.Name() })
	})
}

// variablesOf returns a test's additions to the environment. Of two settings of a variable, the later one counts.
func variablesOf(t *testing.T) []string {
	env := []string{"ONCE_GO=" + must(exec.LookPath("go")), "ONCE_FOLDER=" + scratch}
	mu.Lock()
	defer mu.Unlock()
	for _, v := range variables {
		if strings.HasPrefix(t.Name()+"/", v.test+"/") {
			env = append(env, v.setting)
		}
	}
	return env
}

// reusedPath returns a free path, which the test has until it ends. The path of a package is part of its key in Go's
// cache, so under a new path the probe and the whole lab would be compiled again.
func reusedPath(t *testing.T) string {
	mu.Lock()
	defer mu.Unlock()
	number := 0
	for taken[number] {
		number++
	}
	taken[number] = true
	path := filepath.Join(scratch, strconv.Itoa(number))
	t.Cleanup(func() {
		check(os.RemoveAll(path))
		mu.Lock()
		defer mu.Unlock()
		delete(taken, number)
	})
	return path
}

// goFolder returns a folder with nothing but a go command that does the same build only once.
var goFolder = sync.OnceValue(func() string {
	program := filepath.Join(scratch, "bin", filepath.Base(must(exec.LookPath("go"))))
	if output, err := exec.Command("go", "build", "-o", program, "./testdata/once").CombinedOutput(); err != nil {
		panic(string(output) + err.Error())
	}
	return filepath.Dir(program)
})

// alwaysBuild is for a test whose build depends on links, or on files outside the lab.
func alwaysBuild(t *testing.T) { setenv(t, "ONCE_FOLDER", "") }

func TestABuildIsReusedOnlyForTheSameFilesAndFlags(t *testing.T) {
	t.Parallel()
	folder, kept := variant(t), t.TempDir()
	setenv(t, "ONCE_FOLDER", kept)
	const flags = "-virtual -run Rejoin"
	tapAlone(t, folder, flags).exits(0).trace().says(`"e":"source"`)
	results := len(must(os.ReadDir(kept)))
	tapAlone(t, folder, flags).exits(0)
	if now := len(must(os.ReadDir(kept))); results == 0 || now != results {
		t.Errorf("%d files were kept after one run, and %d after two", results, now)
	}
	tapAlone(t, folder, flags+" -source=false").exits(0).trace().lacks(`"e":"source"`)
	edit(t, folder, "../bug/bug.go", `os.Getenv("KVRAFT_BUG")`, "undeclared")
	tapAlone(t, folder, flags).exits(2).says("undefined: undeclared")
}
