// This program stands in for the go command ONCE_GO, and keeps the results of go list and go test -c in ONCE_FOLDER.
// Go's own cache has only compiled packages, and to list and link a lab takes longer than most runs of the tap.
package main

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	args, folder := os.Args[1:], os.Getenv("ONCE_FOLDER")
	if _, err := os.Stat("../labrpc"); err != nil || folder == "" || !slices.Contains(args, "-overlay") {
		runGo(args, os.Stdout)
		return
	}
	kept := filepath.Join(folder, digest(args))
	// A link appears whole or not at all. If it cannot be made, the next call does the work again.
	if at := slices.Index(args, "-o"); at > 0 {
		if os.Link(kept, args[at+1]) != nil {
			runGo(args, os.Stdout)
			os.Link(args[at+1], kept)
		}
	} else if listing, err := os.ReadFile(kept); err == nil {
		os.Stdout.Write(listing)
	} else {
		partial := must(os.CreateTemp(folder, ""))
		runGo(args, io.MultiWriter(os.Stdout, partial))
		check(partial.Close())
		os.Link(partial.Name(), kept)
	}
}

// runGo ends this process if the go command fails, so that no failure is kept.
func runGo(args []string, output io.Writer) {
	cmd := exec.Command(os.Getenv("ONCE_GO"), args...)
	cmd.Stdout, cmd.Stderr = output, os.Stderr
	if cmd.Run() != nil {
		os.Exit(1)
	}
}

// digest covers the folder, the arguments, the overlay, Go's variables and the lab's files, but no temporary names.
func digest(args []string) string {
	inputs := []string{must(os.Getwd())}
	for i := 0; i < len(args); i++ {
		inputs = append(inputs, args[i])
		switch args[i] {
		case "-o":
			i++
		case "-overlay":
			i++
			var overlay struct{ Replace map[string]string }
			check(json.Unmarshal(must(os.ReadFile(args[i])), &overlay))
			for _, name := range slices.Sorted(maps.Keys(overlay.Replace)) {
				inputs = append(inputs, name, string(must(os.ReadFile(overlay.Replace[name]))))
			}
		}
	}
	for _, setting := range os.Environ() {
		if strings.HasPrefix(setting, "GO") && !strings.HasPrefix(setting, "GOTMPDIR=") {
			inputs = append(inputs, setting)
		}
	}
	check(filepath.WalkDir("..", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			inputs = append(inputs, name, string(must(os.ReadFile(name))))
		}
		return err
	}))
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(inputs, "\x00"))))
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
