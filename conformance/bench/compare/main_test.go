package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDocuments(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll(chartFolder, 0o700))
	require.NoError(t, os.MkdirAll(filepath.Dir(fullFile), 0o700))
	old := func(group string) string { return marker(group) + "old\n" + lastMarker }
	require.NoError(t, os.WriteFile(readmeFile, []byte("before\n"+old("")+"after\n"), 0o600))
	require.NoError(t, os.WriteFile(fullFile, []byte(old("")+old("java")), 0o600))
	r := sample()
	java := groupResult{"java", "Java", []rowResult{{What: "heap", Unit: "B", Ours: []float64{2, 2}}}}
	r.Groups = append(r.Groups, java)
	require.NoError(t, r.writeDocuments())

	readme, err := os.ReadFile(readmeFile)
	require.NoError(t, err)
	assert.Equal(t, "before\n"+marker("")+`| | ours | compared with | theirs | ours / theirs |
| --- | --- | --- | --- | --- |
| one record | 100 ns | <maps> | 75.0 ns | 1.50 (1.00 to 2.00) |
`+lastMarker+"after\n", string(readme))
	full, err := os.ReadFile(fullFile)
	require.NoError(t, err)
	r.Groups, r.Growth = []groupResult{java}, nil
	assert.Equal(t, marker("")+sample().markdown()+lastMarker+marker("java")+r.markdown()+lastMarker, string(full))
	assert.FileExists(t, chartFolder+"/results.svg")
	assert.FileExists(t, chartFolder+"/growth.svg")
}

// A run takes half an hour, and must not fail at its end.
func TestPagesHaveTheMarkers(t *testing.T) {
	t.Chdir("../../..")
	for page, groups := range map[string][]string{readmeFile: {""}, fullFile: append([]string{""}, separate...)} {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		for _, group := range groups {
			_, err = between(string(text), marker(group), "")
			assert.NoError(t, err, page)
		}
	}
}

func TestOptionsAreRefused(t *testing.T) {
	for want, o := range map[string]options{
		"--rounds: 0 is less than 1":                                {},
		"--write: documents need all groups and at least 10 rounds": {rounds: 9, write: true},
	} {
		assert.EqualError(t, o.check(), want)
	}
	assert.Error(t, options{rounds: 10, write: true, only: "go"}.check())
	assert.Error(t, options{rounds: 10, write: true, smoke: true}.check())
	assert.NoError(t, options{rounds: 10, write: true}.check())
	assert.NoError(t, options{rounds: 5, write: true, only: "java"}.check())
}
