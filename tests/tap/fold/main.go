// Fold rewrites files of the lab as if they had been written with some bugs, and without switches or comments:
//
//	go run ./fold SWITCH,SWITCH FILE...
package main

import (
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"log"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	aSwitch    = regexp.MustCompile(`bug\.Is\("(.*?)"\)`)
	emptyLines = regexp.MustCompile(`\n+(\n[\t})])`)
)

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: fold SWITCH,SWITCH FILE...")
	}
	for _, path := range os.Args[2:] {
		text, err := os.ReadFile(path)
		check(err)
		check(os.WriteFile(path, []byte(fold(string(text), strings.Split(os.Args[1], ","))), 0o644))
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// A source is a file that gets one edit, and is then parsed again.
type source struct {
	text, edited string
	tree         *ast.File
}

func fold(text string, switchedOn []string) string {
	text = aSwitch.ReplaceAllStringFunc(text, func(call string) string {
		return strconv.FormatBool(slices.Contains(switchedOn, aSwitch.FindStringSubmatch(call)[1]))
	})
	for {
		files := token.NewFileSet()
		tree, err := parser.ParseFile(files, "", text, 0)
		check(err)
		s := source{text: text, tree: tree}
		for node := range ast.Preorder(tree) {
			if s.simplify(node); s.edited != "" {
				break
			}
		}
		if text = s.edited; text == "" {
			var printed strings.Builder
			check(format.Node(&printed, files, tree))
			tidy, err := format.Source([]byte(emptyLines.ReplaceAllString(printed.String(), "$1")))
			check(err)
			return string(tidy)
		}
	}
}

func (s *source) between(from, to token.Pos) string { return s.text[from-1 : to-1] }

func (s *source) of(node ast.Node) string { return s.between(node.Pos(), node.End()) }

func (s *source) splice(from, to token.Pos, text string) {
	s.edited = s.text[:from-1] + text + s.text[to-1:]
}

func (s *source) replace(node ast.Node, text string) { s.splice(node.Pos(), node.End(), text) }
