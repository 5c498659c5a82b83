package probe

import (
	"fmt"
	"strings"
)

// A Sentence is a row of a file kinds.go: a code, and English with placeholders such as {server}.
type Sentence struct{ Code, English string }

// A Statement is a sentence with its facts. A reader that knows the code can show it in another language.
type Statement struct {
	Text  string `json:"text"`
	Code  string `json:"code,omitempty"`
	Facts facts  `json:"facts,omitempty"`
}

// Facts are no map, because a map takes random numbers from the runtime, and so would change a run in WebAssembly.
type facts line

func (f facts) MarshalJSON() ([]byte, error) {
	return []byte("{" + strings.TrimPrefix(string(f), ",") + "}"), nil
}

// With takes names and values in turn, and keeps those that the sentence has a placeholder for.
func (s Sentence) With(pairs ...any) Statement {
	var replacements []string
	var fields line
	for i := 0; i < len(pairs); i += 2 {
		name, value := pairs[i].(string), fmt.Sprint(pairs[i+1])
		if strings.Contains(s.English, "{"+name+"}") {
			replacements, fields = append(replacements, "{"+name+"}", value), fields.text(name, value)
		}
	}
	return Statement{strings.NewReplacer(replacements...).Replace(s.English), s.Code, facts(fields)}
}

func (l line) statement(s Statement) line {
	l = l.text("text", s.Text)
	if s.Code != "" {
		l = l.text("code", s.Code)
	}
	if s.Facts != nil {
		l = l.object("facts", line(s.Facts))
	}
	return l
}
