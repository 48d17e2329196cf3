package cases_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"
)

const schemaFile = "case.schema.json"

var update = flag.Bool("update", false, "write "+schemaFile+" and the derived cases")

// The schema follows the tables of package surface. After a change of those:
//
//	go test ./cases -update
func TestSchema_FollowsTheSurface(t *testing.T) {
	var expected bytes.Buffer
	writeByLines(t, &expected, schema(), "")
	expected.WriteByte('\n')
	if *update {
		require.NoError(t, os.WriteFile(schemaFile, expected.Bytes(), 0o644))
	}
	actual, err := os.ReadFile(schemaFile)
	require.NoError(t, err)
	assert.Equal(t, expected.String(), string(actual), "go test ./cases -update writes it anew")
}

// writeByLines writes an object with one key on a line, and its definitions likewise.
func writeByLines(t *testing.T, b *bytes.Buffer, fields object, indent string) {
	e := json.NewEncoder(b)
	e.SetEscapeHTML(false)
	separator := "{"
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		fmt.Fprintf(b, "%s\n%s  %q: ", separator, indent, key)
		separator = ","
		if key == "definitions" {
			writeByLines(t, b, fields[key].(object), indent+"  ")
			continue
		}
		require.NoError(t, e.Encode(fields[key]))
		b.Truncate(b.Len() - 1) // the encoder ends the line
	}
	b.WriteString("\n" + indent + "}")
}

func TestSchema_AcceptsEveryCaseFile(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	compiled := compile(t)
	names, err := filepath.Glob("*/*.yaml")
	require.NoError(t, err)
	inProfiles, err := filepath.Glob("*/*/*.yaml")
	require.NoError(t, err)
	require.NotEmpty(t, inProfiles)
	for _, name := range append(names, inProfiles...) {
		assert.NoError(t, compiled.Validate(readYAML(t, name)), name)
	}
}

// Every key has a description, and no map takes a key that has none.
func TestSchema_DescribesEveryKey(t *testing.T) {
	var check func(path string, v any)
	check = func(path string, v any) {
		if elements, ok := v.(list); ok {
			for _, element := range elements {
				check(path, element)
			}
			return
		}
		node, ok := v.(object)
		if !ok {
			return
		}
		if properties, ok := node["properties"].(object); ok && node["type"] == "object" {
			assert.Equal(t, false, node["additionalProperties"], path)
			for key, property := range properties {
				assert.NotEmpty(t, property.(object)["description"], path+"/"+key)
			}
		}
		for key, child := range node {
			check(path+"/"+key, child)
		}
	}
	check("", schema())
}

func compile(t *testing.T) *jsonschema.Schema {
	data, err := os.ReadFile(schemaFile)
	require.NoError(t, err)
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(t, err)
	c := jsonschema.NewCompiler()
	require.NoError(t, c.AddResource(schemaFile, document))
	compiled, err := c.Compile(schemaFile)
	require.NoError(t, err)
	return compiled
}

// readYAML reads a file as an editor does, without the corpus's own rules.
func readYAML(t *testing.T, name string) any {
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	var value any
	require.NoError(t, yaml.Unmarshal(data, &value), name)
	data, err = json.Marshal(value)
	require.NoError(t, err)
	value, err = jsonschema.UnmarshalJSON(bytes.NewReader(data))
	require.NoError(t, err)
	return value
}
