//go:build unix

package transfer

import (
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/file"
)

// FI-16
func TestNewFiles_ArePrivateUnlessTheyWerePrepared(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0))
	assertMode := func(want fs.FileMode, path, what string) {
		t.Helper()
		assert.Equal(t, want, must(os.Stat(path)).Mode(), what)
	}
	source, b := create(t, file.Options{})
	must(b.Create("t", 1))
	require.NoError(t, b.Close())
	assertMode(0o600, source.Path, "a broker")
	assertMode(0o600, source.Path+"-lock", "its lock file")
	ofFile, ofCluster := backupOf(t, source), asArchive(t, source)
	for _, h := range []Home{source, ofFile, ofCluster} {
		require.NoError(t, os.Chmod(h.Path, 0o666))
	}

	var mode fs.FileMode
	var to Home
	o := Options{Progress: func(Progress) {
		for _, temporary := range must(filepath.Glob(to.Path + ".making-*")) {
			assert.Zero(t, must(os.Stat(temporary)).Mode()&^mode, "a temporary file")
		}
	}}
	for what, write := range map[string]func(){
		"a backup":            func() { must(Backup(t.Context(), source, to.Path, o)) },
		"a cluster's backup":  func() { must(Backup(t.Context(), ofCluster, to.Path, o)) },
		"a copy":              func() { must(Copy(t.Context(), source, to, Changes{}, o)) },
		"a restore":           func() { must(Copy(t.Context(), ofFile, to, Changes{}, o)) },
		"a cluster's restore": func() { must(Copy(t.Context(), ofCluster, to, Changes{}, o)) },
		"a salvage":           func() { must(Salvage(t.Context(), source.Path, to, Changes{}, o)) },
		"the call's backup": func() {
			b := open(t, source)
			require.NoError(t, b.Backup(to.Path))
			require.NoError(t, b.Close())
		},
	} {
		to, mode = newFile(t), 0o600
		write()
		assertMode(mode, to.Path, what)

		to, mode = newFile(t), 0o660
		require.NoError(t, os.WriteFile(to.Path, nil, mode))
		write()
		assertMode(mode, to.Path, what+" into a prepared file")
	}
}
