package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	files, err := generate("..")
	require.NoError(t, err)
	for name, want := range files {
		got, err := os.ReadFile(filepath.Join("..", name))
		require.NoError(t, err)
		assert.Equal(t, want, string(got), "%s: run `go generate ./cabi`", name)
	}
}

func TestUnknownDeclarationsAreRefused(t *testing.T) {
	for declaration, problem := range map[string]string{
		"struct s eb_(*f)(int);":        "1 of 2 declarations",
		"int32_t eb_short(void);":       "eb_short: the result has the type int32_t",
		"int64_t eb_real(double real);": "eb_real: real has the type double",
	} {
		_, err := parseFunctions("int64_t eb_known(void);\n" + declaration + "\n")
		assert.ErrorContains(t, err, problem)
	}
}

func TestPythonResultType(t *testing.T) {
	text := function{result: "const char *", name: "eb_text"}
	assert.Contains(t, pythonSignatures([]function{text}), `text = function("eb_text", restype=string)`)
}
