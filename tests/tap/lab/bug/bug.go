// Package bug switches on bugs that students write. tests/tap/planted_test.go lists them.
package bug

import (
	"os"
	"strings"
)

// Names, separated by commas. For a WebAssembly module, the linker sets it: -ldflags "-X lab/bug.chosen=NAME".
var chosen string

var switchedOn = map[string]bool{}

func init() {
	if chosen == "" {
		chosen = os.Getenv("KVRAFT_BUG")
	}
	for _, name := range strings.Split(chosen, ",") {
		switchedOn[name] = true
	}
}

// Is returns whether this bug is switched on.
func Is(name string) bool { return chosen != "" && switchedOn[name] }
