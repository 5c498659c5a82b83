package tests

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// switchesIn returns the names that a source asks for, sorted. In a test's source, the quotes may be escaped.
func switchesIn(text string) (names []string) {
	for _, match := range regexp.MustCompile(`bug\.Is\(\\?"([a-z-]+)\\?"\)`).FindAllStringSubmatch(text, -1) {
		names = append(names, match[1])
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestEachSwitchIsInTheReadme(t *testing.T) {
	files, table := filesOf("lab"), "| file | switches |\n| --- | --- |\n"
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if names := switchesIn(files[file]); len(names) > 0 {
			path := filepath.ToSlash(file)
			table += fmt.Sprintf("| [`%s`](%s) | `%s` |\n", strings.TrimPrefix(path, "lab/"), path, strings.Join(names, "`, `"))
		}
	}
	if readme := string(must(os.ReadFile("README.md"))); !strings.Contains(strings.ReplaceAll(readme, "\r", ""), table+"\n") {
		t.Errorf("README.md needs this table:\n%s", table)
	}
}

func TestEachSwitchIsKnownToThePackageBug(t *testing.T) {
	inLab := switchesIn(strings.Join(slices.Collect(maps.Values(filesOf("lab"))), "\n"))
	var tests string
	for _, file := range must(filepath.Glob("*_test.go")) {
		tests += string(must(os.ReadFile(file)))
	}
	added := slices.DeleteFunc(switchesIn(tests), func(name string) bool { return slices.Contains(inLab, name) })
	source := string(must(os.ReadFile("lab/bug/bug.go")))
	for constant, names := range map[string][]string{"switches": inLab, "addedByTests": added} {
		list := regexp.MustCompile("const " + constant + " = .([a-z\\s-]*)").FindStringSubmatch(source)[1]
		if !slices.Equal(strings.Fields(list), names) {
			t.Errorf("%s in lab/bug/bug.go needs these names:\n%s", constant, strings.Join(names, " "))
		}
	}
}

func TestAMisspeltSwitchIsRefused(t *testing.T) {
	t.Parallel()
	huntIn(t, "lab/raft", "no-sleep,always-truncate", "-seeds 1").exits(2).says("Unknown bug `always-truncate` in KVRAFT_BUG")
}
