package corpus

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"gopkg.in/yaml.v3"
)

// Limits of a file. They also limit the time for reading it, because there are no aliases.
const (
	maxFile  = 1 << 20 // bytes
	maxDepth = 32      // of nested lists and maps; a subscription needs 12
)

// tree reads the document. It refuses everything that two YAML libraries could read in
// different ways.
func (r *reader) tree(data []byte) *yaml.Node {
	if err := checkBytes(data); err != nil {
		r.fail(0, "%s", err)
		return nil
	}
	documents := yaml.NewDecoder(bytes.NewReader(data))
	var document, second yaml.Node
	switch err := documents.Decode(&document); {
	case errors.Is(err, io.EOF):
		r.fail(1, "the file is empty")
		return nil
	case err != nil:
		r.failYAML(err, data)
		return nil
	}
	switch err := documents.Decode(&second); {
	case err == nil:
		r.fail(second.Line, "a file can have only one document")
	case !errors.Is(err, io.EOF):
		r.failYAML(err, data)
	}
	r.checkNode(document.Content[0], 1, runeLines(data))
	if len(r.problems) > 0 {
		return nil
	}
	return document.Content[0]
}

func checkBytes(data []byte) error {
	for _, separator := range "\u0085\u2028\u2029" {
		if bytes.ContainsRune(data, separator) {
			return errors.New("a line separator of Unicode: write \\u2028")
		}
	}
	return textfile.CheckUTF8(data)
}

var (
	yamlLine = regexp.MustCompile(`^yaml: line (\d+): `)

	// In messages of the parser of yaml.v3, the first line is 0. In those of its scanner it
	// is 1.
	yamlParser = regexp.MustCompile(`^did not find expected (node|'-'|key|<|',' or)`)

	tabIndent = regexp.MustCompile(`^[ -]*\t`)
	fence     = regexp.MustCompile("^ *```")
	oddSpace  = regexp.MustCompile(`^[ -]*(\w+:)?\x{a0}`)
)

// failYAML takes the line from the message of yaml.v3.
func (r *reader) failYAML(err error, data []byte) {
	text, line := err.Error(), 0
	if m := yamlLine.FindStringSubmatch(text); m != nil {
		line, _ = strconv.Atoi(m[1])
		text = text[len(m[0]):]
	}
	if yamlParser.MatchString(text) {
		line++
	}
	lines := bytes.Split(data, []byte("\n"))
	first := min(max(line, 1), len(lines)) - 1
	// For a tab after a value, yaml.v3 names the line of the value.
	i := slices.IndexFunc(lines[first:], tabIndent.Match)
	if i == 0 || (i > 0 && strings.Contains(text, "a tab character")) {
		line, text = first+i+1, "a tab indents this line: use spaces"
	}
	if fence.Match(lines[first]) {
		line, text = first+1, "this line is the fence of a Markdown block: remove it"
	}
	if i := slices.IndexFunc(lines[:first+1], oddSpace.Match); i >= 0 {
		text += fmt.Sprintf("; line %d has a no-break space in place of a space", i+1)
	}
	r.fail(line, "not YAML: %s", strings.TrimPrefix(text, "yaml: "))
}

// checkNode refuses anchors, tags, deep nesting and duplicate keys. It does not need to
// check aliases, because there are no anchors.
func (r *reader) checkNode(n *yaml.Node, depth int, lines [][]rune) {
	switch {
	case n.Anchor != "":
		r.fail(n.Line, "anchor &%.40s: write the value out where *%.40s stands", n.Anchor, n.Anchor)
	case n.Style&yaml.TaggedStyle != 0:
		r.fail(n.Line, "tag %.40s: values have no tags", n.Tag)
	case n.Kind == yaml.ScalarNode && n.Style == 0 && begins(lines, n) == '!':
		r.fail(n.Line, "tag !: values have no tags")
	case depth > maxDepth:
		r.fail(n.Line, "nested deeper than %d", maxDepth)
		return
	}
	if n.Kind == yaml.MappingNode {
		r.checkKeys(n)
	}
	for _, child := range n.Content {
		r.checkNode(child, depth+1, lines)
	}
}

// begins returns the first character of a node. Nothing else shows the tag "!" in yaml.v3.
func begins(lines [][]rune, n *yaml.Node) rune {
	if n.Line > len(lines) || n.Column > len(lines[n.Line-1]) {
		return 0
	}
	return lines[n.Line-1][n.Column-1]
}

// runeLines returns the lines as characters, because yaml.v3 counts columns in characters.
func runeLines(data []byte) [][]rune {
	var lines [][]rune
	for line := range bytes.Lines(data) {
		lines = append(lines, []rune(string(line)))
	}
	return lines
}

func (r *reader) checkKeys(mapping *yaml.Node) {
	seen := map[string]bool{}
	for i := 0; i < len(mapping.Content); i += 2 {
		key := mapping.Content[i]
		switch {
		case key.Kind == yaml.ScalarNode && key.Value == "<<":
			r.fail(key.Line, "merge key <<: write the values out")
		case key.Kind == yaml.ScalarNode && seen[key.Value]:
			r.fail(key.Line, "duplicate key %.40q", key.Value)
		case key.Kind != yaml.ScalarNode && key.Kind != yaml.AliasNode:
			r.fail(key.Line, "a key has to be a string")
		}
		seen[key.Value] = true
	}
}
