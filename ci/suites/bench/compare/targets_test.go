package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOptionsSelectRows(t *testing.T) {
	goRow := row{What: "Go", Ours: "serve go memory 3 -> cpu", AtMost: 2}
	javaRow := row{What: "Java", Ours: "serve java memory 3 -> cpu", AtMost: 6}
	oldRow := row{What: "Go", Ours: "serve go memory 3 -> cpu", Peer: "serve earlier/go memory 3 -> cpu"}
	all := targets{[]table{
		{Name: againstTable, Group: againstTable, Rows: []row{oldRow}},
		{Name: "a", Group: "serve", Rows: []row{goRow, javaRow}},
		{Name: "b", Group: "keys", Rows: []row{javaRow}},
	}}
	oldRow.Against = "HEAD"
	for o, want := range map[options][]row{
		{}:                           {goRow, javaRow, javaRow},
		{only: "serve"}:              {goRow, javaRow},
		{only: "b"}:                  {javaRow},
		{match: "Go"}:                {goRow},
		{noJava: true}:               {goRow},
		{against: "HEAD"}:            {oldRow},
		{only: "b", against: "HEAD"}: {oldRow, javaRow},
	} {
		chosen, err := all.selected(o)
		require.NoError(t, err)
		var rows []row
		for _, table := range chosen.Tables {
			rows = append(rows, table.Rows...)
		}
		assert.Equal(t, want, rows, "%+v", o)
	}
	_, err := all.selected(options{only: "rust"})
	require.EqualError(t, err, `--only: there is no group or table "rust"; there are a, against, b, keys, serve`)
	_, err = all.selected(options{match: "Rust"})
	assert.EqualError(t, err, `--match: no row that can run here contains "Rust"`)
}

func TestTargetsAreRefused(t *testing.T) {
	for text, want := range map[string]string{
		"rows: [{ours: A}]":                                           "is not EXPERIMENT -> FIGURE",
		"rows: [{ours: A -> x, peer: B -> x}]":                        "does not say what the peer is",
		"rows: [{ours: A -> x, at_most: 1, at_least: 1}]":             "has two targets",
		"rows: [{ours: A -> x, at_mots: 1}]":                          "field at_mots not found",
		"columns: [{side: '{} -> x'}], rows: [{ours: A, at_most: 1}]": "its table has columns",
	} {
		path := filepath.Join(t.TempDir(), "targets.yaml")
		require.NoError(t, os.WriteFile(path, []byte("tables: [{"+text+"}]"), 0o600))
		_, err := readTargets(path)
		assert.ErrorContains(t, err, want, text)
	}
}
