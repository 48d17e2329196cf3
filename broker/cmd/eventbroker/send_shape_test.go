package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSend_WarnsOfArraysAndTitleRows(t *testing.T) {
	f := newFixture(t, 1, "billing")
	for _, c := range []struct{ name, text, flags, warning string }{
		{"a.json", `[{"id": 1}, {"id": 2}]`, "", "all its items are in one record"},
		{"a.json", "[{\"id\": 1},\n{\"id\": 2}]", "", "brackets and commas"},
		{"a.json", `[1, 2]`, "--whole", ""},
		{"a.jsonl", "[1, 2]\n[3, 4]", "", ""},
		{"a.log", "[INFO] started", "", ""},
		{"a.csv", "customer,item\nann,book", "", "title row"},
		{"a.txt", "\"order id\";item\r\n1;book", "", "title row"},
		{"a.txt", "id\titem\n1\tbook", "", "title row"},
		{"a.csv", "customer,item\nann,book\nbob,pen", "--from-line 2", ""},
		{"a.csv", "1,book\n2,pen", "", ""},
		{"a.txt", "Hello, Ann\nHello, Bob", "", ""},
	} {
		path := filepath.Join(t.TempDir(), c.name)
		require.NoError(t, os.WriteFile(path, []byte(c.text), 0o600))
		r := run(t, append([]string{"send", f.home, "orders", "--file", path}, strings.Fields(c.flags)...)...)
		assert.Zero(t, r.code, c.text)
		assert.Contains(t, r.err, c.warning, c.text)
		assert.Equal(t, c.warning == "", r.err == "", c.text)
	}
	assert.Contains(t, f.pipe(strings.NewReader("[\n  1\n]")).err, "for a record of each item")
}
