// Package bug switches on one of the bugs that students write. tests/tap/bugs_test.go lists them.
package bug

import "os"

// For a WebAssembly module, the linker sets it: -ldflags "-X lab/bug.chosen=NAME".
var chosen string

func init() {
	if chosen == "" {
		chosen = os.Getenv("KVRAFT_BUG")
	}
}

// Is returns whether this bug is switched on.
func Is(name string) bool { return name == chosen }
