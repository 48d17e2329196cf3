package corpus

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"gopkg.in/yaml.v3"
)

// Limits of a file. Together with maxAliased and maxLooped, they limit the time for reading it.
const (
	maxFile  = 1 << 20 // bytes
	maxDepth = 32      // of nested lists and maps; a subscription needs 12
)

// tree reads the document. The result has no aliases, merge keys or duplicate keys. It is nil after a problem.
func (r *reader) tree(data []byte) *yaml.Node {
	var root *yaml.Node
	switch err := textfile.CheckUTF8(data); {
	case err != nil:
		r.fail(0, "%s", err)
	case isJSON(r.file):
		root = r.jsonTree(data)
	default:
		root = r.yamlTree(data)
	}
	if len(r.problems) > 0 {
		return nil
	}
	return root
}

// yamlTree refuses everything that two YAML libraries could read in different ways.
func (r *reader) yamlTree(data []byte) *yaml.Node {
	if !r.checkCharacters(data) {
		return nil
	}
	source := &lineReader{data: data}
	documents := yaml.NewDecoder(source)
	var document, second yaml.Node
	switch err := documents.Decode(&document); {
	case errors.Is(err, io.EOF):
		r.fail(1, "the file is empty")
		return nil
	case err != nil:
		r.failYAML(err, data[:source.offset])
		return nil
	}
	switch err := documents.Decode(&second); {
	case err == nil:
		r.fail(second.Line, "a file can have only one document")
	case !errors.Is(err, io.EOF):
		r.failYAML(err, data[:source.offset])
	}
	root := document.Content[0]
	r.checkNode(root, 1, runeLines(data))
	if len(r.problems) == 0 {
		r.resolveAliases(root)
	}
	return root
}

// checkNode refuses tags, deep nesting, and what yaml.v3 would misread without an error.
func (r *reader) checkNode(n *yaml.Node, depth int, lines [][]rune) {
	text := written(lines, n)
	if n.Anchor != "" && startsWith(text, "&") {
		text = text[min(1+len(n.Anchor), len(text)):]
		if startsWith(text, ":?") { // yaml.v3 reads &a:b as the anchor a of the string ":b"
			r.fail(n.Line, "%s", anchorAdvice)
		}
		for startsWith(text, " \t") {
			text = text[1:]
		}
	}
	isFlowMap := n.Kind == yaml.MappingNode && n.Style == yaml.FlowStyle
	switch {
	case n.Style&yaml.TaggedStyle != 0:
		r.fail(n.Line, "tag %.40s: values have no tags", n.Tag)
	case n.Kind == yaml.ScalarNode && n.Style == 0 && startsWith(text, "!"): // nothing else shows this tag
		r.fail(n.Line, "tag !: values have no tags")
	case isFlowMap && startsWith(text, "?") && !startsWith(text[1:], " \t\n"): // yaml.v3 reads [?a] as [{a: null}]
		r.fail(n.Line, "%s", questionAdvice)
	case depth > maxDepth:
		r.fail(n.Line, "nested deeper than %d", maxDepth)
		return
	}
	for _, child := range n.Content {
		r.checkNode(child, depth+1, lines)
	}
}

// written returns the text from the beginning of a node to the end of its line.
func written(lines [][]rune, n *yaml.Node) []rune {
	if n.Line > len(lines) || n.Column > len(lines[n.Line-1]) {
		return nil
	}
	return lines[n.Line-1][n.Column-1:]
}

// startsWith reports whether the text starts with any of the characters.
func startsWith(text []rune, characters string) bool {
	return len(text) > 0 && strings.ContainsRune(characters, text[0])
}

// runeLines returns the lines as characters, because yaml.v3 counts columns in characters.
func runeLines(data []byte) [][]rune {
	var lines [][]rune
	for line := range bytes.Lines(data) {
		lines = append(lines, []rune(string(line)))
	}
	return lines
}

// checkCharacters reports whether YAML can have all characters of the file without an escape.
func (r *reader) checkCharacters(data []byte) bool {
	for i, c := range string(data) {
		var kind string
		switch {
		case (' ' <= c && c <= '~') || c == '\n' || c == '\t':
			continue
		case slices.Contains([]rune{0x85, 0x2028, 0x2029}, c): // only YAML 1.1 ends a line there
			kind = "a line separator of Unicode"
		case unicode.IsControl(c) || c == 0xfffe || c == 0xffff:
			kind = "a control character"
		default:
			continue
		}
		r.fail(lineAt(data, i), `%s: remove it, or write \u%04x in double quotes`, kind, c)
		return false
	}
	return true
}

// lineAt returns the line of the byte at the offset.
func lineAt(data []byte, offset int) int {
	return 1 + bytes.Count(data[:offset], []byte("\n"))
}
