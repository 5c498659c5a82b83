package tests

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func write(folder, name, text string) {
	name = filepath.Join(folder, name)
	check(os.MkdirAll(filepath.Dir(name), 0o755))
	check(os.WriteFile(name, []byte(text), 0o644))
}

// A layout is a way to keep the lab. Its files are named from the folder src; an empty text removes one.
type layout struct {
	imports, env, flags string
	files               map[string]string
}

// make returns the folder raft. TOP in the environment is the folder above src.
func (l layout) make(t *testing.T) string {
	alwaysBuild(t)
	folder := variant(t, `"lab/`, `"`+l.imports)
	src := filepath.Dir(folder)
	for name, text := range l.files {
		if text == "" {
			check(os.Remove(filepath.Join(src, name)))
		} else {
			write(src, name, text)
		}
	}
	for _, setting := range strings.Fields(l.env) {
		name, value, _ := strings.Cut(setting, "=")
		setenv(t, name, strings.ReplaceAll(value, "TOP", filepath.Dir(src)))
	}
	return folder
}

const (
	usesMin    = "package raft\n\nvar _ = max(1, 2)\n"
	usesTagged = "package raft\n\nvar _ = tagged\n"
	hasTag     = "//go:build mine\n\npackage raft\n\nimport \"sync\"\n\nvar tagged *sync.Mutex = &new(Raft).mu\n"
	usesFar    = "package raft\n\nimport \"example.org/far\"\n\nvar _ = far.Away\n"
	far        = "package far\n\nconst Away = 1\n"
	oldModule  = "module unused\n\ngo 1.16\n"
)

func TestTheTapBuildsWhatGoTestBuilds(t *testing.T) {
	long(t)
	t.Parallel()
	type files = map[string]string
	const gopath = "GO111MODULE=off GOPATH=TOP"
	for name, l := range map[string]layout{
		"GOPATH with new built-ins": {"", gopath, "", files{"go.mod": "", "raft/more.go": usesMin}},
		"GOPATH with a library":     {"", gopath, "", files{"go.mod": "", "raft/more.go": usesFar, "example.org/far/far.go": far}},
		"unused go.mod above":       {"", gopath, "", files{"go.mod": "", "../go.mod": oldModule}},
		"unused go.mod inside":      {"", gopath, "", files{"raft/go.mod": oldModule}},
		"unused go.work":            {"../", "GO111MODULE=off", "", files{"go.mod": "", "../go.work": "go 1.18\n\nuse ./gone\n"}},
		"auto":                      {"../", "GO111MODULE=auto", "", files{"go.mod": "", "raft/more.go": usesMin}},
		"no go line":                {"lab/", "", "", files{"go.mod": "module lab\n"}},
		"old go line":               {"lab/", "", "", files{"go.mod": "module lab\n\ngo 1.11\n"}},
		"tag in GOFLAGS":            {"lab/", "GOFLAGS=-tags=mine", "", files{"raft/more.go": usesTagged, "raft/tag.go": hasTag}},
		"tag as a flag":             {"lab/", "", "-tags=other,mine", files{"raft/more.go": usesTagged, "raft/tag.go": hasTag}},
		"coverage in GOFLAGS":       {"lab/", "GOFLAGS=-cover", "", nil},
		"go.work": {"lab/", "", "", files{
			"go.work":       "go 1.18\n\nuse (\n\t.\n\t./labrpc\n)\n",
			"labrpc/go.mod": "module lab/labrpc\n",
		}},
		"replaced module": {"lab/", "", "", files{
			"go.mod":        "module lab\n\ngo 1.21\n\nrequire lab/labrpc v0.0.0\n\nreplace lab/labrpc => ./labrpc\n",
			"labrpc/go.mod": "module lab/labrpc\n",
		}},
		"vendor": {"lab/", "", "", files{
			"go.mod":                        "module lab\n\ngo 1.23\n\nrequire example.org/far v1.0.0\n",
			"vendor/modules.txt":            "# example.org/far v1.0.0\n## explicit\nexample.org/far\n",
			"vendor/example.org/far/far.go": far,
			"raft/more.go":                  usesFar,
		}},
	} {
		t.Run(name, func(t *testing.T) {
			folder := l.make(t)
			run(t, folder, "go", strings.Fields("test -vet=off -list Rejoin "+l.flags)...).exits(0)
			tapAlone(t, folder, "-virtual -run Rejoin "+l.flags).exits(0).trace().says(`"role":"leader".*"at":"election.go`)
		})
	}
}

// go test needs GO111MODULE and GOPATH to be right; the tap does not.
func TestLabsThatDoNotFitTheSettings(t *testing.T) {
	long(t)
	t.Parallel()
	without := map[string]string{"go.mod": "", "raft/more.go": usesMin}
	for name, l := range map[string]layout{
		"GOPATH":           {"", "", "", without},
		"relative imports": {"../", "", "", without},
		"deep in GOPATH":   {"course/src/", "", "", without},
		"modules are off":  {"lab/", "GO111MODULE=off", "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			tapAlone(t, l.make(t), "-virtual -run Rejoin").exits(0).trace().says(`"role":"leader"`)
		})
	}
}

func TestTheFolderIsALinkOrAnImportPath(t *testing.T) {
	long(t)
	t.Parallel()
	alwaysBuild(t)
	folder := variant(t)
	tapAlone(t, filepath.Dir(folder), "-virtual -run Rejoin lab/raft").exits(0)
	outside := filepath.Join(t.TempDir(), "raft")
	if os.Symlink(folder, outside) != nil {
		t.Skip("this account cannot make links")
	}
	tapAlone(t, outside, "-virtual -run Rejoin").exits(0)
	check(os.Remove(outside))
	check(os.Rename(folder, outside))
	check(os.Symlink(outside, folder))
	tapAlone(t, folder, "-virtual -run Rejoin").exits(0)
}

func TestTheFileOfTheTapRunsInTheOldestModule(t *testing.T) {
	long(t)
	t.Parallel()
	folder := variant(t, "go 1.15", "go 1.11")
	write(folder, "kvraft-tap.go", string(must(os.ReadFile(given("KVRAFT_TAP_SOURCE")))))
	run(t, folder, "go", "run", "kvraft-tap.go", "-virtual", "-run", "Rejoin").exits(0)
}

func TestAToolchainInTheCacheOfModulesRepeatsItsRuns(t *testing.T) {
	long(t)
	t.Parallel()
	cache := t.TempDir()
	goroot := filepath.Join(cache, "toolchain")
	if os.Symlink(strings.TrimSpace(run(t, ".", "go", "env", "GOROOT").output), goroot) != nil {
		t.Skip("this account cannot make links")
	}
	setenv(t, "GOMODCACHE", cache)
	setenv(t, "GOROOT", goroot)
	huntIn(t, "lab/raft", "", "-seeds 1 -json").exits(0).says(`"repeats":true`)
}
