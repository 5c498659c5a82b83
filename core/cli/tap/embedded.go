package main

// This file is for go install. In kvraft-tap.go, join.rs writes other functions of the same names.

import (
	"embed"
	"os"
)

//go:embed probe/*.go
var embedded embed.FS

// invocation returns the words that start the tap, for lines that the user can copy.
func invocation() string { return os.Args[0] }

// probeSources returns the files of the probe by their names.
func probeSources() map[string]string {
	sources := map[string]string{}
	files, _ := embedded.ReadDir("probe")
	for _, file := range files {
		text, _ := embedded.ReadFile("probe/" + file.Name())
		sources[file.Name()] = string(text)
	}
	return sources
}
