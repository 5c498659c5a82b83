//go:build go1.25

package hunt

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"
)

// judge reads calls such as "Append x a;" or "Put x a; 0 OK". One that ends with & stays open; "end" ends the oldest of those.
func judge(script string) (kind, text string) {
	s := &calls{keys: map[string]*history{}}
	var open []func() *finding
	for call := range strings.SplitSeq(script, ", ") {
		words := strings.Fields(strings.TrimSuffix(call, "&"))
		if words[0] != "end" {
			o := &operation{client: &actor{isClient: true, asClient: 1}, kind: words[0], key: words[1], value: strings.Trim(words[2], "-")}
			if o.hasVersion = len(words) > 3; o.hasVersion {
				o.version, _ = strconv.Atoi(words[3])
			}
			s.noteCall(o)
			end := func() *finding {
				if o.hasVersion {
					o.err = words[4]
				}
				return s.noteReturn(o)
			}
			if strings.HasSuffix(call, "&") {
				open = append(open, end)
				continue
			}
			open = append([]func() *finding{end}, open...)
		}
		if f := open[0](); f != nil {
			return f.Kind, f.Text
		}
		open = open[1:]
	}
	return "", ""
}

func TestHistories(t *testing.T) {
	for script, want := range map[string]string{
		"Append x a;, Get x a;a;":                           "twice",
		"Append x a;, Get x -":                              "lost",
		"Append x a;&, Get x -, Get x a;":                   "",
		"Append x a;&, Get x a;, Get x -":                   "stale",
		"Append x a;&, Get x -&, Get x a;, end, end":        "",
		"Append x a;, Append x b;, Get x b;a;":              "lost",
		"Append x a;&, Append x b;, end, Get x b;a;":        "",
		"Append x a;&, Append x b;&, Get x a;, Get x b;":    "lost",
		"Append c a;, Get x a;":                             "foreign",
		"Put c a;, Put c b;, Get c a;":                      "stale",
		"Put c a;, Put c b;&, Get c a;, Get c b;":           "",
		"Put c a;, Append c b;, Append c d;, Get c a;d;":    "lost",
		"Put x a; 0 OK, Get x - 0 ErrNoKey":                 "stale",
		"Put x a; 0 OK&, Put x b; 0 OK, end":                "lost",
		"Put x a; 0 ErrMaybe, Get x a; 1 OK":                "",
		"Put x a; 0 ErrVersion, Get x a; 1 OK":              "wrong-error",
		"Put x a; 0 ErrVersion&, Get x a; 1 OK, end":        "wrong-error",
		"Put x a; 0 ErrMaybe, Get x - 0 ErrNoKey":           "wrong-error",
		"Put x a; 0 OK&, Put x b; 0 ErrVersion, end":        "",
		"Put x a; 0 OK, Get x a; 2 OK":                      "foreign",
		"Put x a; 0 OK, Put x b; 1 ErrNoKey":                "stale",
		"Put x a; 0 ErrWrongLeader":                         "wrong-error",
		"Put x a; 0 OK, Put x b; 1 OK&, Get x a; 1 OK, end": "",
	} {
		if kind, text := judge(script); kind != want {
			t.Errorf("%s: %q, expected %q. %s", script, kind, want, text)
		}
	}
}

// The run does not tell which of the two calls is wrong.
func TestAContradictionNamesBothCalls(t *testing.T) {
	_, text := judge("Put x a; 0 OK, Put x b; 1 ErrVersion, Get x a; 1 OK")
	if !strings.Contains(text, `Put("x", "b;", 1)`) || !strings.Contains(text, `Get("x")`) {
		t.Error(text)
	}
}

func TestAValueOfAnotherKeyNamesItsWriter(t *testing.T) {
	if _, text := judge("Append c a;, Get x a;"); !strings.Contains(text, `from the Append("c", "a;") of C1`) {
		t.Error(text)
	}
}

// Each call takes effect at a random moment between its beginning and its end.
func TestNoLinearizableHistoryIsAccused(t *testing.T) {
	for seed := range 3000 {
		d, s, hasVersions := rand.New(rand.NewPCG(uint64(seed), 0)), &calls{keys: map[string]*history{}}, seed%2 == 0
		values, versions := map[string]string{}, map[string]int{}
		var doing [3]*operation
		var results [3]func()
		for n := range 90 {
			c := d.IntN(3)
			switch o := doing[c]; {
			case o == nil:
				o = &operation{client: &actor{isClient: true, asClient: 1 + c}, kind: "Get", key: []string{sharedKey, "0", "1"}[d.IntN(3)], hasVersion: hasVersions}
				if d.IntN(2) == 0 && (o.key == sharedKey || o.key == strconv.Itoa(c)) {
					o.kind, o.value, o.version = "Append", strconv.Itoa(n)+";", max(0, versions[o.key]-d.IntN(2))
					if hasVersions || o.key != sharedKey && d.IntN(2) == 0 {
						o.kind = "Put"
					}
				}
				doing[c] = o
				s.noteCall(o)
			case results[c] == nil:
				value, version, err := values[o.key], versions[o.key], "OK"
				switch {
				case o.kind == "Get" && version == 0:
					err = "ErrNoKey"
				case o.kind == "Put" && hasVersions && o.version != version:
					err = "ErrVersion"
				case o.kind == "Put":
					values[o.key], versions[o.key] = o.value, version+1
				case o.kind == "Append":
					values[o.key] += o.value
				}
				if o.kind == "Put" && d.IntN(3) == 0 {
					err = "ErrMaybe"
				}
				results[c] = func() {
					if o.err = err; o.kind == "Get" {
						o.value, o.version = value, version
					}
				}
			default:
				results[c]()
				if f := s.noteReturn(o); f != nil {
					t.Fatalf("seed %d: %s", seed, f.Text)
				}
				doing[c], results[c] = nil, nil
			}
		}
	}
}
