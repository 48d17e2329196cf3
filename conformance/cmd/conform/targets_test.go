package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The project's adapters use the library in the checkout, not an installed one or
// one from the environment.
func TestTargets_OwnSurfacesJudgeTheCheckout(t *testing.T) {
	for _, name := range []string{"EVENTBROKER_LIBRARY", surface.LibraryPath, "PYTHONPATH"} {
		t.Setenv(name, "elsewhere")
	}
	root, rest := checkoutOfExecutable(), string(filepath.ListSeparator)+"elsewhere"
	variables := func(library string) []string {
		return []string{
			"EVENTBROKER_LIBRARY=" + filepath.Join(root, surface.Build, library, surface.LibraryFile),
			surface.LibraryPath + "=" + filepath.Join(root, surface.Build, library) + rest,
			"PYTHONPATH=" + filepath.Join(root, "bindings/python/src") + rest,
		}
	}

	list, err := (&targets{own: namesOf(surface.Surfaces), timeout: defaultTimeout}).list()
	require.NoError(t, err)
	for _, target := range list {
		// Environ keeps only the value that a process would get.
		assert.Subset(t, (&exec.Cmd{Env: target.command.Env}).Environ(), variables("lib"), target.name)
		assert.Subset(t, (&exec.Cmd{Env: target.record.Env}).Environ(), variables("lib-ebtest"), target.name)
	}

	// An empty entry would mean the working directory.
	alone := surface.LibraryPath + "=" + filepath.Join("a", surface.Build, "lib")
	assert.Contains(t, surface.Variables("a", "lib", "", ""), alone)
}

func TestDefaultSurfaces_LeaveOutJavaUntilItIsBuilt(t *testing.T) {
	root := t.TempDir()
	var notices strings.Builder
	names := defaultSurfaces(root, &notices)
	assert.NotContains(t, names, "java")
	assert.Contains(t, names, "cpp", "other missing adapters must fail the run")
	assert.Contains(t, notices.String(), "java is left out: ci/conform builds it only if it finds JDK 25")

	require.NoError(t, os.MkdirAll(filepath.Join(root, surface.Build, "bin"), 0o750))
	require.NoError(t, os.WriteFile(filepath.Join(root, surface.Build, "bin", surface.JavaAdapterFile), nil, 0o600))
	notices.Reset()
	assert.Equal(t, namesOf(surface.Surfaces), defaultSurfaces(root, &notices))
	assert.Empty(t, notices.String())
}

func TestDefaultSurfaces_CanBeReplaced(t *testing.T) {
	t.Setenv(defaultsVariable, "go,file")
	assert.Equal(t, []string{"go", "file"}, defaultSurfaces(t.TempDir(), io.Discard))
}

// Other adapters get the environment of the caller.
func TestTargets_AdaptersHaveTheCallersEnvironment(t *testing.T) {
	list, err := (&targets{adapters: []string{"mine=true"}, timeout: defaultTimeout}).list()
	require.NoError(t, err)
	assert.Nil(t, list[0].command.Env)
}

func TestTargets_SeveralNamesWithCommas(t *testing.T) {
	for args, names := range map[string][]string{
		"--cluster --surface=c":      {"c", "cluster-r1", "cluster-r3"},
		"--surface=cluster-r3":       {"cluster-r3"},
		"--surface=go,c":             {"go", "c"},
		"--surface=c --surface=go":   {"go", "c"},
		"--surface=go --adapter=a=b": {"go", "a"},
	} {
		var chosen targets
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		chosen.add(flags)
		require.NoError(t, flags.Parse(strings.Fields(args)))
		list, err := chosen.list()
		require.NoError(t, err)
		var got []string
		for _, target := range list {
			got = append(got, target.name)
		}
		assert.Equal(t, names, got)
	}
}
