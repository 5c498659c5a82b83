package tests

// What a hunt says of the findings of an earlier one. The hunt in Go and the hunt in Rust get the same cases.

import (
	"encoding/json"
	"maps"
)

// A keptCase has an entry of findings.json for each of its changes to a real finding.
type keptCase struct {
	name    string
	changes []fields
	hasBug  bool
	says    []string
	lacks   string
}

func keptCases(real fields) []keptCase {
	passing := fields{"seed": 0, "number": -1, "off": "!"}
	cured, halfCured := []any{passing}, []any{passing, real["runs"].([]any)[1]}
	keys := func(key string, isKnown bool) fields {
		return fields{"causeKeys": []string{key}, "causeKnown": isKnown}
	}
	with := func(one fields, runs []any) fields {
		one["runs"] = runs
		return one
	}
	const there, fixed = `Finding 1\..* It is still there`, "may be fixed|is gone"
	return []keptCase{
		{"its cause seems another", []fields{keys("another", true)}, true, []string{there, "kvraft-lab explain"}, "Its kept run"},
		{"its run fails in another way", []fields{{"kind": "another", "judge": ""}}, true,
			[]string{"Finding 1 (may be fixed|was not seen): .*\n.*fails in another way", `\b1 bug\b|\b2 bugs.* 1 deviation`}, "still there"},
		{"only the symptom is the same", []fields{with(keys("another", true), cured)}, true,
			[]string{"Finding 1 may be fixed: .*\n  Its kept run passes now. Another finding", "What still fails: finding 2"}, "still there"},
		{"half a fix has cured the shrunk run", []fields{with(keys("another", true), halfCured)}, true, []string{there}, fixed + "|Finding 2"},
		{"two entries are one half-fixed bug", []fields{{"runs": halfCured}, {"runs": halfCured}}, true, []string{there}, fixed + "|Finding 3"},
		{"a known cause joins two findings", []fields{keys("a.go:1", true), keys("a.go:1", true)}, false, []string{"also showed as: .*finding 2"}, "Finding 2"},
		{"a guessed line of 0.1.5 joins none", []fields{keys("a.go:1", false), keys("a.go:1", false)}, false, []string{"Finding 1 ", "Finding 2 "}, "same cause"},
	}
}

func (s subject) tryKeptCases(real fields) {
	for _, each := range keptCases(real) {
		var entries []fields
		for i, changes := range each.changes {
			entry := maps.Clone(real)
			maps.Copy(entry, changes)
			entry["number"] = i + 1
			entries = append(entries, entry)
		}
		write(s.folder, "cases/findings.json", string(must(json.Marshal(fields{"version": 1, "findings": entries}))))
		s.t.Log(each.name)
		code := map[bool]int{true: 1}[each.hasBug]
		s.run("hunt --seeds 0..12 --tries 0 --out cases", each.hasBug).exits(code).says(each.says...).lacks(each.lacks)
	}
}

// readKept gives the folder of a hunt with one finding to the commands that read it.
func (s subject) readKept() {
	lab := func(words ...string) outcome { return run(s.t, s.folder, given("KVRAFT_LAB"), words...) }
	lab("explain", "1").exits(0).says(`Finding 1, from kvraft-hunt.1-\S+\.jsonl`, "as it was then", `(?s)\]: .*\]: .*A word in capitals`)
	s.run("hunt --seeds 0..12 --tries 0 --out named", true).says(`For all its steps: kvraft-lab explain 1 --out named\n`).lacks("--only")
	lab("explain", "1", "--out", "named").exits(0)
	lab("explain", "7").exits(64).says(`has no finding 7\. It has: kvraft-hunt.1-`)
	lab("explain", "1", "--out", "nowhere").exits(65).says("No hunt has kept a finding in nowhere")
	for _, folder := range []string{"kvraft-hunt", "."} {
		lab("check", folder).exits(1).says(`Finding 1, from .*kvraft-hunt.1-\S+\.jsonl`, `\]: `)
	}
	lab("check", "kvraft-hunt", "--json").exits(1).says(`^\{.*"hunt":`)
	lab("check", "kvraft-hunt", "--join").exits(64).says("a separate run for each finding")
}
