package probe

// The student's files, and places in them.

import (
	"bytes"
	"path"
	"regexp"
	"runtime"
	"strconv"
	"strings"
)

// A File is what the tap has read in one of the student's files.
type File struct {
	Name      string // in the trace
	Path      string // its folder and its name
	Source    string // its line for the trace; "" if that is left out
	Functions []Function
	Waits     []Wait
	Points    []Point
}

// A Function may only wrap a "lock", a "send" or a "persist". The place of that is then the line of its caller.
type Function struct {
	Name        string
	First, Last int
	Wraps       string
}

// The files by their paths and by their names. They are written only while packages are initialized.
var filesByPath, filesByName = map[string]*File{}, map[string]*File{}

// Describe is called once by each file.
func Describe(f *File) bool {
	filesByPath[f.Path], filesByName[f.Name] = f, f
	for i := range f.Points {
		points[f.Points[i].Number] = filePoint{&f.Points[i], f}
	}
	return true
}

func (f *File) functionAt(line int) Function {
	for i := 0; f != nil && i < len(f.Functions); i++ {
		if each := f.Functions[i]; each.First <= line && line <= each.Last {
			return each
		}
	}
	return Function{}
}

// showSources writes the files that a line is the first to name. The caller holds mu.
func showSources(l line) {
	for rest := []byte(l); !untraced; {
		end := bytes.Index(rest, []byte(".go"))
		if end < 0 {
			return
		}
		name := rest[bytes.LastIndexAny(rest[:end], `" `)+1 : end+len(".go")]
		f := filesByName[string(name)]
		if rest = rest[end+1:]; f == nil {
			f = filesByName[string(name[bytes.LastIndexByte(name, '/')+1:])]
		}
		if f != nil && f.Source != "" && !trace.shown[f] {
			if trace.shown == nil {
				trace.shown = map[*File]bool{}
			}
			trace.shown[f] = true
			writeAlone(append(line{','}, f.Source[1:len(f.Source)-1]...))
		}
	}
}

// A frame is a line of the student or of the tester on a stack.
type frame struct {
	function string // such as Raft.Start, also for a closure in it
	file     *File  // nil for the tester's
	line     int
	at       string
	wraps    string
}

var (
	packageInName = regexp.MustCompile(`^(.*/)?[^.]*\.`)
	noiseInName   = regexp.MustCompile(`[(*)]|\[.*\]|_?(\.(func|gowrap|deferwrap)?\d+)*$`)
)

// appendFrame leaves out the frames of Go, of the network and of the probe.
func appendFrame(frames []frame, function, file string, line int) []frame {
	lower := strings.ToLower(function)
	for _, prefix := range [...]string{"runtime", "sync.", "time.", "reflect.", "testing", "internal/"} {
		if strings.HasPrefix(lower, prefix) {
			return frames
		}
	}
	// On Windows, Go puts the folder of the file before the name of the added functions.
	if function == "" || strings.Contains(lower, "labrpc") || strings.HasSuffix(file, "/kvrafttap/added.go") {
		return frames
	}
	f := frame{file: filesByPath[path.Base(path.Dir(file))+"/"+path.Base(file)], line: line, at: path.Base(file)}
	declared := f.file.functionAt(line)
	if f.function, f.wraps = declared.Name, declared.Wraps; f.function == "" {
		f.function = noiseInName.ReplaceAllString(packageInName.ReplaceAllString(function, ""), "")
	}
	if f.file != nil {
		f.at = f.file.Name
	}
	if f.at += ":" + strconv.Itoa(line); strings.HasSuffix(lower, ".lock") || strings.HasSuffix(lower, ".unlock") {
		f.wraps = "lock"
	} else if f.file == nil && f.function == "Clnt.Call" {
		f.wraps = "send" // Since 2025 a Clerk calls through the tester.
	}
	return append(frames, f)
}

// above returns the innermost frame that is more than a wrapper of this, or else the outermost wrapper.
func above(frames []frame, wrapped string) (found frame) {
	for _, found = range frames {
		if found.wraps != wrapped {
			break
		}
	}
	return found
}

// A site is the innermost calls of a goroutine.
type site [4]uintptr

// take looks at that many calls, above that many functions that have called it. Each one costs time.
func (s *site) take(skipped, depth int) { runtime.Callers(2+skipped, s[:depth]) }

// Guarded by mu.
var siteFrames = map[site][]frame{}

// frames needs mu.
func (s site) frames() []frame {
	found, isKnown := siteFrames[s]
	if !isKnown {
		for frames, more := runtime.CallersFrames(append([]uintptr{}, s[:]...)), true; more; {
			var f runtime.Frame
			f, more = frames.Next()
			found = appendFrame(found, f.Function, f.File, f.Line)
		}
		siteFrames[s] = found
	}
	return found
}

// place adds a member that names a place, unless that is unknown.
func (l line) place(name, at string) line {
	if at == "" {
		return l
	}
	return l.text(name, at)
}
