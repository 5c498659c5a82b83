package main

import "embed"

//go:embed probe/*.go
var embedded embed.FS

// probeSources returns the files of the probe by their names. In kvraft-tap.go, www/scripts/tap.mjs writes them out.
func probeSources() map[string]string {
	sources := map[string]string{}
	files, _ := embedded.ReadDir("probe")
	for _, file := range files {
		text, _ := embedded.ReadFile("probe/" + file.Name())
		sources[file.Name()] = string(text)
	}
	return sources
}
