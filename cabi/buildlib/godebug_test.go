package main

import (
	"os"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// program imports package godebug, as the library does.
const program = "testdata/defaults"

func runProgram(flags ...string) (string, error) {
	command := exec.Command("go", slices.Concat([]string{"run"}, flags, []string{"."})...)
	command.Dir = program
	output, err := command.CombinedOutput()
	return string(output), err
}

func needGo(t *testing.T) {
	if testing.Short() || os.Getenv("TEST_SRCDIR") != "" {
		t.Skip("it runs Go in the module, which is slow, and which Bazel's tests cannot do")
	}
}

func TestGoFlags_KeepTheDefaultsOfGoAndOfTheLibrary(t *testing.T) {
	needGo(t)
	for fips, want := range map[string]string{
		"off":    "false asyncpreemptoff=1,gcshrinkstackoff=1\n",
		"latest": "true fips140=on,asyncpreemptoff=1,gcshrinkstackoff=1\n",
	} {
		t.Setenv("GOFIPS140", fips)
		flags, err := goFlags(program, "-s", nil)
		require.NoError(t, err)
		output, err := runProgram(flags...)
		require.NoError(t, err, output)
		assert.Equal(t, want, output)
	}
}

func TestGoFlags_KeepOrRefuseTheFlagsOfTheUser(t *testing.T) {
	needGo(t)
	t.Setenv("GOFIPS140", "latest")
	flags, err := goFlags(program, "-s", []string{"-tags", "a,b"})
	require.NoError(t, err)
	assert.Equal(t, "-tags=godebug_joined,a,b", flags[len(flags)-1])
	_, err = goFlags(program, "-s", []string{"-ldflags=-w"})
	require.ErrorContains(t, err, "leave out -ldflags")
}

func TestAPlainBuild_FailsIfItWouldLoseADefault(t *testing.T) {
	needGo(t)
	t.Setenv("GOFIPS140", "latest")
	output, err := runProgram()
	require.Error(t, err)
	assert.Contains(t, output, "GOFIPS140_or_a_newer_Go_needs_go_tool_buildlib")
}
