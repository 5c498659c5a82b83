package main

// What the tap does with the source in a trace after the process that wrote it has ended.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

var stackFrame = regexp.MustCompile(`(?m)^\s+(\S.*/[^/]+\.go):(\d+)`)

// addPanicIn adds the line of a panic, with the student's lines that are on its stack, the outermost first.
func (done *result) addPanicIn(l *lab, text, place, stack string) {
	stall, ran := object{"e": "stall", "why": "panic", "text": text}, map[string][]int{}
	if _, rest, found := strings.Cut(stack, "\ngoroutine "); found {
		stack, _, _ = strings.Cut(rest, "\n\n")
	}
	stack, _, _ = strings.Cut(stack, "\ncreated by ")
	seen := map[string]bool{}
	for _, frame := range stackFrame.FindAllStringSubmatch(stack, 100) {
		for _, f := range l.own {
			if line, _ := strconv.Atoi(frame[2]); strings.HasSuffix(frame[1], "/"+f.shortPath()) && !seen[frame[0]] {
				seen[frame[0]], ran[f.name], stall["ran"] = true, append([]int{line}, ran[f.name]...), ran
				done.trace = append(done.trace, l.sourceAt(f.name, done.trace)...)
			}
		}
	}
	if place != "" {
		stall["at"] = place
	}
	done.add(stall)
}

// sourceAt returns the line `source` for a place, unless the trace has it, or there is none.
func (l *lab) sourceAt(place string, trace []byte) []byte {
	name, _, _ := strings.Cut(place, ":")
	for _, each := range []string{name, filepath.Base(name)} {
		for _, f := range l.own {
			if f.name != each {
				continue
			} else if f.sourceLine == "" || bytes.Contains(trace, []byte(f.sourceLine[1:])) {
				return nil
			}
			return []byte(f.sourceLine + "\n")
		}
	}
	return nil
}

var fileInText = regexp.MustCompile(`[\w./-]+\.go\b`)

// withPaths returns a text for the terminal, with each of the student's files as a path from the current folder.
func (l *lab) withPaths(text string) string {
	here, _ := os.Getwd()
	return printable(fileInText.ReplaceAllStringFunc(text, func(name string) string {
		for _, f := range l.own {
			if name != f.name && name != f.shortPath() {
				continue
			} else if path, err := filepath.Rel(resolved(here), resolved(f.path)); err == nil && strings.Count(filepath.ToSlash(path), "../") < 3 {
				return path
			}
			return f.path
		}
		return name
	}))
}

// resolved follows the symbolic links in a path.
func resolved(path string) string {
	if target, err := filepath.EvalSymlinks(path); err == nil {
		return target
	}
	return path
}

var sourceInTrace = regexp.MustCompile(`^\{("t":\d+,)?"e":"source","file":"([^"]*)"`)

// The ending of the file that has the whole source of the trace beside it.
const sourceEnding = ".source"

// separateSource returns a trace whose lines `source` have only the bounds of functions, and those lines as they were.
func separateSource(whole []byte) (trace, source []byte) {
	for _, line := range bytes.SplitAfter(whole, []byte("\n")) {
		if file := sourceInTrace.FindSubmatch(line); file != nil {
			var told struct{ Functions json.RawMessage }
			if json.Unmarshal(line, &told) != nil || told.Functions == nil {
				told.Functions = []byte("[]")
			}
			source = append(source, line...)
			line = []byte(fmt.Sprintf(`{%s"e":"source","file":"%s","from":1,"text":"","functions":%s}`+"\n", file[1], file[2], told.Functions))
		}
		trace = append(trace, line...)
	}
	return trace, source
}

// writeTrace keeps the student's source out of a trace, in a private file beside it. kvraft-lab then adds the lines that the findings show.
func (j judge) writeTrace(name string, whole []byte) error {
	trace, source := separateSource(whole)
	if old, err := os.Lstat(name); err == nil && !old.Mode().IsRegular() {
		return os.WriteFile(name, trace, 0644)
	}
	os.Remove(name + sourceEnding)
	if err := replaceFile(name, trace, 0644); err != nil || source == nil {
		return err
	}
	err := replaceFile(name+sourceEnding, source, 0600)
	if err == nil && j.command != "" {
		j.ask("--quote", name) // Without those lines, the trace is still whole.
	}
	return err
}

// withoutKnownSource drops the files that an earlier test has shown, and adds the others to those.
func withoutKnownSource(trace []byte, shown map[string]bool) []byte {
	kept := make([]byte, 0, len(trace))
	for {
		at := bytes.Index(trace, []byte(`"e":"source"`))
		if at < 0 {
			return append(kept, trace...)
		}
		from, to := bytes.LastIndexByte(trace[:at], '\n')+1, at+bytes.IndexByte(trace[at:], '\n')+1
		if file := sourceInTrace.FindSubmatch(trace[from:to]); file == nil || !shown[string(file[2])] {
			if from = to; file != nil {
				shown[string(file[2])] = true
			}
		}
		kept, trace = append(kept, trace[:from]...), trace[to:]
	}
}
