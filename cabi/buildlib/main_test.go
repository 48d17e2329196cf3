package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFindSystem_NamesAnUnsupportedSystem(t *testing.T) {
	_, err := findSystem("freebsd", "amd64")
	require.ErrorContains(t, err, "this is freebsd on amd64")
	_, err = findSystem("windows", "arm64")
	require.ErrorContains(t, err, "this is windows on arm64")
}

func TestPrepareWindows_ExportsOnlyFunctions(t *testing.T) {
	sources, work := t.TempDir(), filepath.Join(t.TempDir(), "a b")
	require.NoError(t, os.Mkdir(work, 0o777))
	require.NoError(t, os.WriteFile(filepath.Join(sources, "symbols.txt"), []byte("EB_2\r\neb_a@@EB_2\r\n"), 0o666))
	flags, err := prepareWindows(sources, work, nil)
	require.NoError(t, err)
	names := filepath.Join(work, "eventbroker.def")
	assert.Contains(t, flags, " '"+names+"' ")
	definition, err := os.ReadFile(names)
	require.NoError(t, err)
	assert.Equal(t, "LIBRARY eventbroker-2.dll\nEXPORTS\neb_a\n", string(definition))
}

func TestCheckPath(t *testing.T) {
	for _, path := range []string{`C:\Users\Ann Lee\Temp`, `C:\Users\O'Brien\Temp`, "/tmp/é"} {
		require.NoError(t, checkPath(path))
	}
	for _, path := range []string{`C:\Users\Ann O'Brien\Temp`, "/tmp/a,b", `/tmp/a"b`} {
		require.ErrorContains(t, checkPath(path), path)
	}
}

func TestInstall_ReplacesTheFiles(t *testing.T) {
	work, folder := t.TempDir(), filepath.Join(t.TempDir(), "new folder")
	target := system{library: "a.dll", companions: []string{"a.lib"}}
	for _, content := range []string{"old", "new"} {
		for _, name := range []string{"a.dll", "a.lib", "a.h"} {
			require.NoError(t, os.WriteFile(filepath.Join(work, name), []byte(content), 0o666))
		}
		require.NoError(t, install(target, work, folder))
	}
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)
	var found []string
	for _, entry := range entries {
		content, err := os.ReadFile(filepath.Join(folder, entry.Name()))
		require.NoError(t, err)
		found = append(found, entry.Name()+" "+string(content))
	}
	assert.Equal(t, "a.dll new, a.lib new", strings.Join(found, ", "))
}

func TestReadLicences_RefusesAModuleWithoutOne(t *testing.T) {
	_, err := readLicences(t.TempDir())
	require.ErrorContains(t, err, "has no file LICENSE")
}
