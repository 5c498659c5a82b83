package tests

// The search exists twice: in the tap, and in Rust for nodes, modules and the page. This holds both to one behaviour.

import (
	"encoding/json"
	"maps"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

type fields = map[string]any

// A subject is a Raft for kvraft-lab, with a bug that can be switched on.
type subject struct {
	t      *testing.T
	folder string
	target func(hasBug bool) []string
}

func (s subject) run(words string, hasBug bool) outcome {
	return run(s.t, s.folder, given("KVRAFT_LAB"), append(strings.Fields(words), s.target(hasBug)...)...)
}

// play returns the objects of JSON, of which the last is the summary.
func (s subject) play(words string, hasBug bool, code int) (objects []fields) {
	s.t.Helper()
	for text := range strings.Lines(s.run(words+" --json", hasBug).exits(code).output) {
		var object fields
		if json.Unmarshal([]byte(text), &object) == nil {
			objects = append(objects, object)
		}
	}
	return objects
}

func (s subject) expect(holds bool, what string, found any) {
	s.t.Helper()
	if !holds {
		s.t.Fatalf("%s: %v", what, found)
	}
}

// behave goes from a finding to its fix, and returns the fields of each type of object.
func (s subject) behave() map[any][]string {
	first := s.play("hunt --seeds 12 --tries 20", true, 1)
	found, summary := first[0], first[len(first)-1]
	s.expect(found["kept"] == false && found["number"] == 1.0 && summary["runs"] == 12.0 && summary["bugs"] == 1.0, "a first hunt", first)
	s.expect(slices.Contains(summary["leftOut"].([]any), "late-request"), "what a short hunt has left out", summary)
	var kept struct{ Findings []struct{ Runs []any } }
	check(json.Unmarshal(must(os.ReadFile(filepath.Join(s.folder, "kvraft-hunt", "findings.json"))), &kept))
	s.expect(len(kept.Findings[0].Runs) == 1+min(8, int(found["hits"].(float64))), "the shrunk run and eight others", kept)

	s.readKept()

	replayed := s.play("replay "+found["trace"].(string), true, 1)[0]
	s.expect(replayed["text"] == found["text"], "a replay", replayed)

	fixed := s.play("hunt --seeds 196..204 --require commands", false, 0)
	gone, summary := fixed[0], fixed[len(fixed)-1]
	chance := math.Pow(12.0/(12+6), found["hits"].(float64))
	s.expect(gone["type"] == "gone" && math.Abs(gone["chance"].(float64)-chance) < 1e-9, "the evidence of six gentle runs", gone)
	s.expect(summary["verdict"] == "clean" && slices.Contains(summary["faults"].([]any), "late-request"), "seeds above 200", summary)

	again := s.play("hunt --seeds 1 --tries 0", true, 1)[0]
	s.expect(again["kept"] == true && again["number"] == 1.0, "a bug that is back", again)

	// Three symptoms of one bug, of which only the second was frequent, and another bug.
	var file struct{ Findings []fields }
	check(json.Unmarshal(must(os.ReadFile(filepath.Join(s.folder, "kvraft-hunt", "findings.json"))), &file))
	var symptoms []fields
	for i, key := range []string{"a.go:1", "a.go:1", "a.go:1", "b.go:1"} {
		symptoms = append(symptoms, maps.Clone(file.Findings[0]))
		maps.Copy(symptoms[i], fields{"number": i + 1, "causeKeys": []string{key}, "causeKnown": true, "hits": 1, "searched": 12, "mix": 0, "runs": kept.Findings[0].Runs[:1]})
	}
	symptoms[1]["hits"] = 12
	write(s.folder, "symptoms/findings.json", string(must(json.Marshal(fields{"version": 1, "findings": symptoms}))))
	const afterFix = "hunt --seeds 0..12 --out symptoms"
	for i, each := range s.play(afterFix, false, 0)[:4] {
		s.expect(each["report"] == []any{1.0, 1.0, 1.0, 4.0}[i] && (each["evidence"] == "strong") == (i == 1) && (each["bugEvidence"] == "strong") == (i < 3), "a symptom", each)
	}
	s.run(afterFix, false).exits(0).lacks("Finding [23]").
		says(`Finding 1 is gone: .*\n  By its symptom \S+ \(finding 2\): .* strong evidence.*\n.* also showed as: .*finding 2.*finding 3`, "Finding 4 may be fixed")

	s.tryKeptCases(file.Findings[0])

	// No machine plays this many kept runs in the time of the hunt.
	crowded := fields{"number": 1, "kind": "gap", "mix": 0, "runs": slices.Repeat(kept.Findings[0].Runs[1:2], 50000)}
	write(s.folder, "crowded/findings.json", string(must(json.Marshal(fields{"version": 1, "findings": []any{crowded}}))))
	searched := s.play("hunt --for 10s --jobs 1 --out crowded", false, 0)
	s.expect(searched[0]["type"] == "gone" && searched[1]["runs"].(float64) > 0, "new seeds after many kept runs", searched)

	setenv(s.t, "KVRAFT_SEED_SECRET", "the teacher's")
	secret := s.play("hunt --seeds 12 --tries 0 --out secret", true, 1)[0]
	s.expect(secret["seed"].(float64) > 1e6, "a secret seed", secret)
	setenv(s.t, "KVRAFT_SEED_SECRET", "")

	check(os.WriteFile(filepath.Join(s.folder, "secret", "findings.json"), []byte(`{"version":2}`), 0644))
	refused := s.play("hunt --out secret", false, 2)[0]
	s.expect(refused["verdict"] == "none" && strings.Contains(refused["error"].(string), "expected 1"), "no verdict", refused)

	names := map[any][]string{}
	for name, object := range map[string]fields{"finding": found, "gone": gone, "summary": summary, "test": s.play("test --test Initial --seeds 2", false, 0)[0]} {
		for _, optional := range strings.Fields("at layer judge cause rule places code facts unreached") {
			delete(object, optional)
		}
		names[name] = slices.Sorted(maps.Keys(object))
	}
	return names
}

func TestAGoFolderAndANodeHaveOneSearchAndOneSchema(t *testing.T) {
	long(t)
	t.Parallel()
	setenv(t, "PATH", goFolder()+string(os.PathListSeparator)+os.Getenv("PATH"))
	lab := subject{t, t.TempDir(), func(hasBug bool) []string {
		setenv(t, "KVRAFT_BUG", map[bool]string{true: "exits"}[hasBug])
		return []string{must(filepath.Abs("lab/raft"))}
	}}
	node := subject{t, t.TempDir(), func(hasBug bool) []string {
		bug := map[bool][]string{true: {"--bug", "unsorted-quorum"}}[hasBug]
		return append([]string{"--wait", "600", "--", given("KVRAFT_LAB"), "node", "--serve"}, bug...)
	}}
	if ofLab, ofNode := lab.behave(), node.behave(); !maps.EqualFunc(ofLab, ofNode, slices.Equal) {
		t.Errorf("the fields differ:\n%v\n%v", ofLab, ofNode)
	}
}
