package main

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/eventbroker/eventbroker/conformance/strength/mutation"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestMutate_PathSelectsFilesAndPackages(t *testing.T) {
	root := t.TempDir()
	source := &fstest.MapFile{Data: []byte("package p\n\nfunc f() int { return 1 }\n")}
	require.NoError(t, os.CopyFS(root, fstest.MapFS{
		mutation.ListFile:                 {Data: []byte("broker/assign: {files: {exempt.go: {why: a, tests: [broker/assign]}}}")},
		"broker/assign/exempt.go":         source,
		"broker/assign/exempt_test.go":    {},
		"broker/cluster/internal/f/f.go":  source,
		"broker/file/g.go":                source,
		"broker/event/a.go":               source,
		"broker/event/internal/core/b.go": source,
		"broker/message/c.go":             source,
		"broker/pubsub/engine/h.go":       source,
		"broker/assign/d.go":              source,
		"broker/assign/e.go":              source,
	}))
	exempt := false
	files := func(paths ...string) (files []string) {
		sources, err := (&mutateFlags{paths: paths, exempt: exempt}).sources(root)
		require.NoError(t, err)
		for _, s := range sources {
			require.NotEmpty(t, s.mutants, s.system)
			for _, m := range s.mutants {
				files = append(files, m.File)
			}
		}
		return files
	}
	assert.Len(t, files(), 6)
	assert.Equal(t, []string{"broker/event/a.go"}, files("./broker/event/"))
	assert.Equal(t, []string{"broker/event/internal/core/b.go", "broker/assign/e.go"}, files("broker/assign/e.go", "broker/event/internal/core"))

	_, err := (&mutateFlags{paths: []string{"broker/event", "broker/typo"}}).sources(root)
	assert.ErrorContains(t, err, `--path: there is no source to change in "broker/typo"`)

	exempt = true
	assert.Equal(t, []string{"broker/assign/exempt.go"}, files())
	_, err = (&mutateFlags{paths: []string{"broker/event"}, exempt: true}).sources(root)
	assert.ErrorContains(t, err, `exempts no source in "broker/event"`)

	assert.Equal(t, []string{"broker/file/g.go"}, files("broker/file"))
	cluster := &mutateFlags{systems: []string{"cluster"}, exempt: true, jobs: 1, timeout: 1}
	require.NoError(t, cluster.check())
	sources, err := cluster.sources(root)
	require.NoError(t, err)
	require.Len(t, sources, 1)
	assert.Equal(t, "broker/cluster/internal/f/f.go", sources[0].mutants[0].File)
	cluster.exempt = false
	assert.ErrorContains(t, cluster.check(), `no source to change for "cluster"`)
}
