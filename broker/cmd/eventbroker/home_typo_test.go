package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// MV-03
func TestCommands_CreateNoFileAtAMistypedAddress(t *testing.T) {
	f := newFixture(t, 1, "billing")
	backup := filepath.Join(t.TempDir(), "backup")
	ok(t, "backup", f.home, backup)
	t.Chdir(t.TempDir())
	for target, cause := range map[string]string{
		"file:new.db": "a mistyped URL; write a path, or nats", "sqlite:new.db": "a mistyped URL",
		"new.db?mode=rw": "with options", "$NAME.db": "not expanded", `"new.db"`: "quotes", "./new.db ": "white space",
		"~ann/new.db": "only a shell", "None": "without a value", "BROKER=new.db": "with its name",
		"memory": "only its own process",
	} {
		for _, args := range [][]string{
			{"create", target, "orders", "--partitions", "1"},
			{"backup", f.home, target}, {"restore", backup, target}, {"copy", f.home, target},
		} {
			r := run(t, args...)
			assert.Equal(t, exitUsage, r.code, args)
			assert.Contains(t, r.err, cause, args)
		}
	}
	files, err := os.ReadDir(".")
	require.NoError(t, err)
	assert.Empty(t, files)

	// The two ways to insist that the errors name.
	require.NoError(t, os.WriteFile("$NAME.db", nil, 0o600))
	require.NoError(t, os.WriteFile("$NAME.backup", nil, 0o600))
	ok(t, "backup", f.home, "$NAME.backup")
	for _, target := range []string{"./None", "$NAME.db"} {
		ok(t, "restore", backup, target)
		ok(t, "peek", target, "orders")
	}
}
