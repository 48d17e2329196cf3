package corpus

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"gopkg.in/yaml.v3"
)

// A Problem is a mistake in a corpus.
type Problem struct {
	File string
	Line int // 0 for the whole file
	Text string
}

func (p *Problem) Error() string {
	if p.Line == 0 {
		return textfile.Printable(p.File + ": " + p.Text)
	}
	return textfile.Printable(fmt.Sprintf("%s:%d: %s", p.File, p.Line, p.Text))
}

// A reader collects the problems of one file.
type reader struct {
	file     string
	problems []error
	expanded int // length of all strings with repeat
	looped   int // length of all items that loops have made

	expressions map[string]ast.Expr // $(…) => its parsed form, which all rounds of a loop share

	systemName string          // of the current case
	needed     map[string]bool // the features that the current case uses
	fails      bool            // the current call must fail
	binary     bool            // the current case has the option binary
}

// maxProblems is the maximum number of problems for one file.
const maxProblems = 50

func (r *reader) fail(line int, format string, args ...any) {
	if len(r.problems) == maxProblems {
		format, args = "and so on: there are more problems", nil
	}
	if r.hasGivenUp() {
		return
	}
	r.problems = append(r.problems, &Problem{r.file, line, fmt.Sprintf(format, args...)})
}

// hasGivenUp reports whether further problems are dropped. Then reading on would only cost time and memory.
func (r *reader) hasGivenUp() bool { return len(r.problems) > maxProblems }

// fields returns the values of a map. An unknown key is a problem.
func (r *reader) fields(n *yaml.Node, known ...string) map[string]*yaml.Node {
	fields := map[string]*yaml.Node{}
	if n.Kind != yaml.MappingNode {
		r.fail(n.Line, "%s is no map of %s", describe(n), strings.Join(known, ", "))
		return fields
	}
	for i := 0; i < len(n.Content); i += 2 {
		key := n.Content[i]
		if !slices.Contains(known, key.Value) {
			r.fail(key.Line, "unknown key %.40q: there are %s", key.Value, strings.Join(known, ", "))
		}
		fields[key.Value] = n.Content[i+1]
	}
	return fields
}

// items returns the elements of a list, which must not be empty.
func (r *reader) items(n *yaml.Node, what string) []*yaml.Node {
	switch {
	case n.Kind != yaml.SequenceNode:
		r.fail(n.Line, "%s: list expected, not %s", what, describe(n))
	case len(n.Content) == 0:
		r.fail(n.Line, "%s: an empty list", what)
	}
	if n.Kind != yaml.SequenceNode {
		return nil
	}
	return n.Content
}

// describe returns a short text for a message.
func describe(n *yaml.Node) string {
	switch {
	case n.Kind == yaml.MappingNode:
		return "a map"
	case n.Kind == yaml.SequenceNode:
		return "a list"
	case n.Style != 0 && n.Tag != numberOrString:
		return fmt.Sprintf("the string %.40q", n.Value)
	case n.Value == "":
		return "a blank"
	}
	return fmt.Sprintf("%.40s", n.Value)
}
