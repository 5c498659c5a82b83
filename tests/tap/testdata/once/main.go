// This program stands in for the go command, and builds the tests of a folder only once. That is right as long as
// neither the lab nor the tap's flags change: the lab reads its switches when it starts.
package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

func main() {
	args, program := os.Args[1:], ""
	folder, _ := os.Getwd()
	kept := filepath.Join(os.Getenv("ONCE_FOLDER"), filepath.Base(folder))
	if at := slices.Index(args, "-o"); at > 0 && args[0] == "test" {
		if program = args[at+1]; os.Link(kept, program) == nil {
			return
		}
	}
	cmd := exec.Command(os.Getenv("ONCE_GO"), args...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if cmd.Run() != nil {
		os.Exit(1)
	}
	if program != "" {
		os.Link(program, kept) // If this fails, the tests are built again.
	}
}
