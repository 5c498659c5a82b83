package main

// The runs of the Raft groups in the trace of one test: see probe/groups.go.

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var resultBeforeGroups = regexp.MustCompile(`(?m)^\{"t":\d+,"e":"test",.*"groups":\d+\}\n`)

// cutGroups cuts off the runs of the groups that follow the test's last result.
func cutGroups(trace []byte) (own, groups []byte) {
	last := bytes.LastIndex(trace, []byte(`,"groups":true`))
	if last < 0 {
		return trace, nil
	}
	found := resultBeforeGroups.FindIndex(trace[last:])
	if found == nil {
		return trace, nil
	}
	end := last + found[1]
	return trace[:end:end], trace[end:]
}

// spareGroups returns the runs that a process has left beside its trace, and removes their files.
func spareGroups(trace, test string) ([]byte, error) {
	entries, err := os.ReadDir(filepath.Dir(trace))
	var runs result
	for _, entry := range entries {
		if name := filepath.Join(filepath.Dir(trace), entry.Name()); strings.HasPrefix(name, trace+".group-") {
			lines, err := os.ReadFile(name)
			if err != nil {
				return nil, err
			}
			runs.trace = append(runs.trace, lines[:bytes.LastIndexByte(lines, '\n')+1]...)
			runs.add(object{"e": "test", "name": test, "ok": true})
			if err := os.Remove(name); err != nil {
				return nil, err
			}
		}
	}
	return runs.trace, err
}
