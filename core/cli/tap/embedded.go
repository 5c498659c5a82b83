package main

// This file is for go install. In kvraft-tap.go, join.rs writes other functions of the same names.

import (
	"embed"
	"io/fs"
	"os"
	"strings"
)

//go:embed probe/*.go probe/hunt/*.go
var embedded embed.FS

// invocation returns the words that start the tap, for lines that the user can copy.
func invocation() string { return os.Args[0] }

// probeSources returns the files of the probe by their names.
func probeSources() map[string]string {
	sources := map[string]string{}
	fs.WalkDir(embedded, "probe", func(name string, entry fs.DirEntry, _ error) error {
		if text, err := embedded.ReadFile(name); err == nil {
			sources[strings.TrimPrefix(name, "probe/")] = string(text)
		}
		return nil
	})
	return sources
}
