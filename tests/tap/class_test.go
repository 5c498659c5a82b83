package tests

// The script with which a teacher hunts a class: core/cli/recipes/class.sh.

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

const classHeading = "verdict\truns\tsubmission\tdetails\n"

// course returns a teacher's folder without submissions.
func course(t *testing.T) string {
	if runtime.GOOS == "windows" {
		t.Skip("The script needs a POSIX shell.")
	}
	folder := filepath.Join(t.TempDir(), "our 课程")
	check(os.MkdirAll(filepath.Join(folder, "submissions"), 0o755))
	check(os.WriteFile(filepath.Join(folder, "kvraft-tap.go"), must(os.ReadFile(given("KVRAFT_TAP_SOURCE"))), 0o644))
	return folder
}

// submit hands in the lab with one text of its package bug replaced.
func submit(course, student, old, new string) {
	root := filepath.Join(course, "submissions", student, "src")
	check(os.CopyFS(root, os.DirFS("lab")))
	file := filepath.Join(root, "bug", "bug.go")
	check(os.WriteFile(file, []byte(strings.Replace(string(must(os.ReadFile(file))), old, new, 1)), 0o644))
}

func class(t *testing.T, course, args string) outcome {
	return run(t, course, "sh", append([]string{must(filepath.Abs("../../core/cli/recipes/class.sh"))}, strings.Fields(args)...)...)
}

func (o outcome) hasRows(rows ...string) {
	o.t.Helper()
	if expected := classHeading + strings.Join(rows, "\n") + "\n"; o.output != expected {
		o.t.Fatalf("%s\nexpected:\n%s", o.output, expected)
	}
}

func TestAClassIsHuntedInShares(t *testing.T) {
	long(t)
	t.Parallel()
	folder, chosen := course(t), `os.Getenv("KVRAFT_BUG")`
	submit(folder, "Ada Lovelace", chosen, `os.Getenv("KVRAFT_NO_BUG")`)
	submit(folder, "broken", chosen, "undeclared")
	submit(folder, "early", chosen, `os.Getenv("KVRAFT_NO_BUG") + "no-snapshots"`)
	check(os.Mkdir(filepath.Join(folder, "submissions", "empty"), 0o755))
	submit(folder, "typo", chosen, "(")
	submit(folder, "张 三", chosen, `os.Getenv("KVRAFT_NO_BUG") + "exits"`)
	rows := []string{
		"clean\t20\tAda Lovelace\t",
		"unbuilt\t0\tbroken\t",
		"partial\t20\tearly\twithout snapshots",
		"none\t0\tempty\t",
		"unbuilt\t0\ttypo\t",
		"damage\t20\t张 三\texit",
	}
	setenv(t, "KVRAFT_SEED_SECRET", "the teacher's")
	class(t, folder, "results src/raft 1/2 -seeds 20").exits(0).hasRows(rows[0], rows[2], rows[4])
	class(t, folder, "results").exits(1).hasRows(rows[0], "missing\t0\tbroken\t", rows[2],
		"missing\t0\tempty\t", rows[4], "missing\t0\t张 三\t")
	class(t, folder, "results src/raft 2/2 -seeds 20 -tries=0").exits(0).hasRows(rows[1], rows[3], rows[5])
	class(t, folder, "results").exits(0).hasRows(rows...)

	results := filepath.Join(folder, "results")
	outcome{t: t, file: filepath.Join(results, "broken", "log.txt")}.trace().says("undefined: undeclared")
	for name, text := range filesOf(results) {
		if strings.Contains(text, "the teacher's") {
			t.Errorf("%s has the secret", name)
		}
	}
	// The student has the folder of findings, and not the secret.
	setenv(t, "KVRAFT_SEED_SECRET", "")
	lab := filepath.Join(folder, "submissions", "张 三", "src", "raft")
	run(t, lab, given("KVRAFT_TAP"), "-hunt", "-seeds", "1", "-tries=0", "-o", filepath.Join(results, "张 三")).
		exits(1).says(`Finding 1\. Visible failure: the program ends.* still there`)
}

func TestAClassIsRefusedWithoutAShareOrStudents(t *testing.T) {
	long(t)
	t.Parallel()
	folder := course(t)
	for _, share := range []string{"0/8", "9/8", "8", "1/0", "-seeds"} {
		class(t, folder, "results src/raft "+share).exits(64).says("expected a share such as 1/1")
	}
	class(t, folder, "results src/raft").exits(64).says("expected RESULTS LAB I/N")
	class(t, folder, "results").exits(64).says("submissions/ has no folder")
}
