//go:build !windows

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const scriptOfHandles = `\nenv EVENTBROKER_LIBRARY=.* build/bin/adapter-go --handles <<'END'\n`

func TestQuote(t *testing.T) {
	assert.Equal(t, "build/bin/conform", quote("build/bin/conform"))
	assert.Equal(t, `'mine=it'\''s mine'`, quote("mine=it's mine"))
}

// Each command finds the library and the Python package without the caller's environment.
func TestAdapters_CommandsWorkByThemselves(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS(".", fstest.MapFS{
		"build/lib/libeventbroker.so.2":           {},
		"build/bin/adapter-java":                  {Mode: 0o700, Data: []byte("#!/bin/sh\ntest -f \"$EVENTBROKER_LIBRARY\"")},
		"bindings/python/src/eventbroker.py":      {Data: []byte("import os; open(os.environ['EVENTBROKER_LIBRARY']); found = True")},
		"conformance/adapters/python/__main__.py": {Data: []byte("from eventbroker import found")},
	}))
	for _, name := range []string{"java", "python-c"} {
		own, _ := surface.Find(name)
		var row strings.Builder
		require.NoError(t, listAdapters(&row, []target{{name: name, own: &own}}))
		shell := exec.Command("sh", "-c", strings.TrimPrefix(row.String(), name))
		shell.Env = []string{"PATH=" + os.Getenv("PATH")}
		out, err := shell.CombinedOutput()
		assert.NoError(t, err, "%s%s", &row, out)
	}
}

// Names of files and entries of the list of known failures cannot control the terminal or forge a line.
// Windows allows no such name.
func TestRun_TextStaysText(t *testing.T) {
	folder := t.TempDir()
	writeCases(t, filepath.Join(folder, "\x1b\nforged.yaml"), failingCase)
	for known, want := range map[string]string{
		"":                       `\u{1b}\u{a}forged.yaml:3`,
		"\x1b faithful fail r":   `line 1: \u{1b} on faithful`,
		"one faithful fail \x1b": `(known: \u{1b})`,
	} {
		_, out, _ := conform(t, "run", "-v", "--cases", folder, stub("faithful"), "--known-failing", fileWith(t, known))
		assert.Contains(t, out, want)
		assert.NotContains(t, out, "\x1b")
	}
}
