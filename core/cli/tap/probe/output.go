package probe

import (
	"fmt"
	"io"
	"log"
	"os"
	"strings"
)

// The bytes that are kept of one line of output.
const sayLimit = 1000

// The output since the last line break. Guarded by mu.
var unfinished string

func init() { log.SetOutput(Tee(os.Stderr)) }

type tee struct{ io.Writer }

// Tee returns a writer that also puts its lines into the trace.
func Tee(w io.Writer) io.Writer {
	if _, already := w.(tee); already || w == io.Discard {
		return w
	}
	return tee{w}
}

func (w tee) Write(p []byte) (int, error) {
	if hunter != nil {
		hunter.Printed(len(p))
	}
	if muted {
		return len(p), nil
	}
	mu.Lock()
	lines := strings.Split(unfinished+string(p), "\n")
	unfinished = clip(lines[len(lines)-1], sayLimit)
	for _, text := range lines[:len(lines)-1] {
		if text != "" && !untraced && !trace.isFull() {
			say(clip(text, sayLimit), nil)
		}
	}
	mu.Unlock()
	return w.Writer.Write(p)
}

func clip(text string, limit int) string {
	if len(text) > limit {
		return strings.ToValidUTF8(text[:limit], "") + "…"
	}
	return text
}

func say(text string, fields line) {
	l := append(event("say").text("text", text), fields...)
	if trace.opened {
		write(l)
	} else {
		trace.early = append(trace.early, l)
	}
}

var noted = map[string]bool{}

// note tells the student something about the tap, once. The tap reads it in the trace. The caller holds mu.
func note(text string) { noteWith(text, nil) }

// suggestVars is a note that ends with a value for the flag -vars.
func suggestVars(reason, vars string) {
	noteWith(reason+" add: -vars "+vars, line{}.text("reason", reason).text("vars", vars))
}

// noteWith adds fields of the tap's type remark.
func noteWith(text string, fields line) {
	if !noted[text] {
		noted[text] = true
		say("kvraft-tap: "+text, line{}.object("remark", fields))
		if inWasm {
			fmt.Fprintln(os.Stderr, "kvraft-tap:", text)
		}
	}
}

// Print replaces fmt.Print.
func Print(a ...any) (int, error) { return fmt.Fprint(tee{os.Stdout}, a...) }

// Println replaces fmt.Println.
func Println(a ...any) (int, error) { return fmt.Fprintln(tee{os.Stdout}, a...) }

// Printf replaces fmt.Printf.
func Printf(format string, a ...any) (int, error) { return fmt.Fprintf(tee{os.Stdout}, format, a...) }
