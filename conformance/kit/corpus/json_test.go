package corpus_test

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"
)

// dump writes a node as Python's json.dump does: in one line, and with escapes for everything outside ASCII.
func dump(b *strings.Builder, n *yaml.Node) {
	switch {
	case n.Kind == yaml.AliasNode:
		dump(b, n.Alias)
	case n.Kind != yaml.ScalarNode:
		brackets, separators := "[]", []string{", ", ", "}
		if n.Kind == yaml.MappingNode {
			brackets, separators[1] = "{}", ": "
		}
		b.WriteByte(brackets[0])
		for i, child := range n.Content {
			if i > 0 {
				b.WriteString(separators[i%2])
			}
			dump(b, child)
		}
		b.WriteByte(brackets[1])
	case n.Tag != "!!str":
		b.WriteString(n.Value)
	default:
		b.WriteByte('"')
		for _, unit := range utf16.Encode([]rune(n.Value)) {
			if i := strings.IndexRune("\"\\\b\f\n\r\t", rune(unit)); i >= 0 {
				b.WriteString(`\` + `"\bfnrt`[i:i+1])
			} else if unit < ' ' || unit > '~' {
				fmt.Fprintf(b, `\u%04x`, unit)
			} else {
				b.WriteRune(rune(unit))
			}
		}
		b.WriteByte('"')
	}
}

func TestReadFile_JSONOfEveryCaseFileGivesTheSameCases(t *testing.T) {
	withoutPlaces := func(fsys fs.FS, name string) []corpus.Case {
		list, err := corpus.ReadFile(fsys, name)
		require.NoError(t, err)
		for i := range list {
			c := &list[i]
			c.File, c.Line, c.Steps, c.Before = "", 0, withoutLines(c.Steps), withoutLines(c.Before)
		}
		return list
	}
	hasSurrogates := false
	require.NoError(t, fs.WalkDir(cases.FS, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".yaml" {
			return err
		}
		data, err := fs.ReadFile(cases.FS, name)
		require.NoError(t, err)
		var document yaml.Node
		require.NoError(t, yaml.Unmarshal(data, &document))
		var text strings.Builder
		dump(&text, document.Content[0])
		hasSurrogates = hasSurrogates || strings.Contains(text.String(), `\ud83`)
		assert.Equal(t, withoutPlaces(cases.FS, name), withoutPlaces(files(name+".json", text.String()), name+".json"), name)
		return nil
	}))
	assert.True(t, hasSurrogates)
}

// jsonFile returns a file whose steps begin in line 4.
func jsonFile(steps string) string {
	return `{"$schema": "case.schema.json", "system": "event", "cases": [
	{"id": "a", "spec": ["EB-01"], "why": "b", "new": [1],
	"steps": [
` + steps + "]}]}\n"
}

func TestReadFile_JSON(t *testing.T) {
	list, err := corpus.ReadFile(files("x.JSON", "\ufeff"+jsonFile(`{"call": ["publish", "no", 0, "\ud83c\udf89\/`+"\u2028"+`"], "returns": 9007199254740993},

		{"call": ["create", "<<", 18446744073709551617], "raises": "invalid_argument"},
		{"for": "i", "from": 2, "to": 2, "each": [{"for": "j", "from": "$(i)", "to": "$(i)", "each": [
			{"call": ["publish", "t", "$(j)", "$(j)"], "returns": "$(i+j)"}]}]}`)), "x.JSON")
	require.NoError(t, err)
	assert.Equal(t, 2, list[0].Line)
	steps := list[0].Steps
	assert.Equal(t, corpus.Step{Call: corpus.Call{Op: "publish", Args: []any{"no", int64(0), "🎉/\u2028"}}, Returns: int64(9007199254740993), Line: 4}, steps[0])
	assert.Equal(t, "[<< 18446744073709551617]", fmt.Sprint(steps[1].Call.Args))
	assert.Equal(t, corpus.Step{Call: corpus.Call{Op: "publish", Args: []any{"t", int64(2), "2"}}, Returns: int64(4), Line: 8}, steps[2])
}

func TestReadFile_RefusesJSON(t *testing.T) {
	loop := func(call string) string {
		return jsonFile(`{"for": "i", "from": 0, "to": 0, "each": [{"call": ` + call + `, "returns": true}]}`)
	}
	for file, problem := range map[string]string{
		" \n":                     "1: the file is empty",
		"{}\n{}":                  "2: a file can have only one document",
		"{}\n]":                   "2: not JSON: invalid character ']'",
		"{\n\"a\": [1,\n":         "2: not JSON: the file ends before a closing",
		"{\n\"a\": [1,]}":         "2: not JSON: invalid character ','",
		"{\n\"a\": }":             "2: not JSON: missing value after object name",
		"{\n// a\n}":              "2: not JSON: invalid character '/'",
		"system: event":           "1: not JSON: invalid character 's'",
		"[\n\"\\ud83c and so\"]":  "2: not JSON: invalid surrogate pair",
		"{\"a\": 1,\n\"a\": 2}":   `2: duplicate key "a"`,
		"[\n\"caf\xe9\"]":         " line 2 is not UTF-8",
		strings.Repeat("[\n", 40): "33: nested deeper than 32",

		jsonFile(`{"call": ["create", "t", 1.0], "returns": true}`):                                     "4: integer expected, not 1.0",
		jsonFile(`{"call": ["create", "t", "$(i)"], "returns": true}`):                                  `4: integer expected, not the string "$(i)"`,
		loop(`["create", "t", "1$(i)"]`):                                                                `4: integer expected, not the string "10"`,
		loop(`["create", "t", "1"]`):                                                                    `4: integer expected, not the string "1"`,
		strings.Replace(loop(`["subscribe", "t", "a", [{"times": "$(i)"}]]`), `"event"`, `"pubsub"`, 1): "4: 0 is not above 0",
	} {
		_, err := corpus.ReadFile(files("x.json", file), "x.json")
		assert.ErrorContains(t, err, "x.json:"+problem, file)
	}
}
