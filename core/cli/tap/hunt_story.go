package main

import (
	"fmt"
	"strings"
)

type storyStep struct {
	Ms int `json:"ms"`
	statement
}

func seconds(micros int) string { return fmt.Sprintf("%d.%03d s", micros/1e6, micros/1e3%1000) }

// tellStory makes steps of the lines before a finding. The end of a fault goes into the step of its beginning, and
// commands in a row to one server are one step.
func tellStory(lines []huntLine, finding huntLine) (story []storyStep) {
	ends, hasFaults := map[int]int{}, false
	for _, l := range lines {
		if l.Ends != nil {
			ends[*l.Ends] = l.T
		}
	}
	var firstOfRow, previous huntLine
	for _, l := range lines {
		text, isCommands := l.Text, l.What == "command" && previous.What == "command"
		switch {
		case l.Ends != nil, l.Step == "calm" && !hasFaults:
			continue
		case isCommands && *previous.S == *l.S:
			text = fmt.Sprintf("S%d is given the commands %v to %v.", *l.S, firstOfRow.Name, l.Name)
			story[len(story)-1].Text, previous = text, l
			continue
		case l.N != nil:
			if end, known := ends[*l.N]; known && end-l.T < 1000 {
				text = fmt.Sprintf("%s for a moment.", strings.TrimSuffix(text, "."))
			} else if known {
				text = fmt.Sprintf("%s until %s.", strings.TrimSuffix(text, "."), seconds(end))
			}
			hasFaults = true
		}
		story, firstOfRow, previous = append(story, storyStep{l.T / 1000, statement{text, l.Code, l.Facts}}), l, l
	}
	return append(story, storyStep{finding.T / 1000, finding.statement})
}
