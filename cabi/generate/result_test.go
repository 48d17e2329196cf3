package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// parseStatus describes a struct Status with these fields.
func parseStatus(t *testing.T, fields string) ([]result, error) {
	t.Helper()
	source := "package base\n// A Status is a result.\ntype Status struct {\n" + fields + "\n}"
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments)
	require.NoError(t, err)
	return parseResults([]*ast.File{file}, []string{"Status"})
}

func TestUnfitFieldsAreRefused(t *testing.T) {
	for fields, problem := range map[string]string{
		"Rate float64 // the rate":                       "Status: Rate has the type float64",
		"Owner *string // the owner":                     "Owner has the type *string",
		"A, B int // two numbers":                        "needs a line and a name of its own",
		"Lag int":                                        "Lag needs a comment",
		"Lag int // the records behind Next":             "only Go has the name Next",
		"A int `level:\"6\"` // one\nB int // the other": "B follows a later field",
	} {
		_, err := parseStatus(t, fields)
		assert.ErrorContains(t, err, problem)
	}
}

func TestCommentsNameTheMissingValueOfEachLanguage(t *testing.T) {
	results, err := parseStatus(t, "// EndedAt is when it has ended. It is zero before.\nEndedAt time.Time")
	require.NoError(t, err)
	assert.Contains(t, pythonResults(results), `"""When it has ended. It is None before."""`)
	assert.Contains(t, cppHeader(results, "Status"), "/// When it has ended. It is empty before.\n")
	java := javaType(results[0])
	assert.Contains(t, java, "/** Returns when it has ended. It is null before. */\n    Instant endedAt();")
}

func TestResultsComeAfterTheirParts(t *testing.T) {
	results, err := readResults("..")
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, r := range results {
		for _, f := range r.fields {
			assert.True(t, f.kind != resultKind || seen[f.of], "%s.%s", r.name, f.name)
		}
		seen[r.name] = true
	}
	assert.True(t, seen["GroupRecordStatus"])
}
