package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/event"
)

// The payloads are so long that each block has two of them.
func TestCheckAndSalvage(t *testing.T) {
	f := newFixture(t, 1, "billing")
	for i := range 6 {
		f.send("", fmt.Sprint("order ", i, strings.Repeat(".", 40_000)))
	}
	assert.Contains(t, ok(t, "check", f.home), "orders.db is sound.\n  event broker:   1 topic, 1 group, 6 records")
	assert.Contains(t, run(t, "salvage", f.home, f.home+".new").err, "stop its senders and workers")
	require.NoError(t, f.Close())
	t.Chdir(filepath.Dir(f.home))
	assert.Contains(t, ok(t, "check", "orders.db", "--json"), `{"damaged":false,"faults":[],"losses":[],"gaps":[],`)

	content, err := os.ReadFile("orders.db")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile("orders.db", bytes.ReplaceAll(content, []byte("order 2"), []byte("order 7")), 0))
	assert.Contains(t, run(t, "peek", "orders.db", "orders").err, "`eventbroker salvage FILE NEW`")
	lost := "\n  topic orders, partition 0, group billing: 2 records, offsets 2 through 3, sent " +
		describePeriod(transfer.Period{From: f.then, Until: f.then}) + "\n\nDifferent in the new broker:\n" +
		"  topic orders, partition 0: the records from offset 0 on get the offsets from 6 on, in the same order\n"
	assert.Contains(t, run(t, "salvage", "orders.db", "orders.db-lock").err, "lock file")
	r := run(t, "check", "orders.db")
	assert.Equal(t, exitProblem, r.code)
	assert.Contains(t, r.out, lost)
	assert.Contains(t, r.out, "\n  eventbroker salvage orders.db orders.db.new\n")
	var report transfer.Report
	require.NoError(t, json.Unmarshal([]byte(run(t, "check", "orders.db", "--json").out), &report))
	assert.Equal(t, []transfer.Range{{First: 2, Last: 3}}, report.Losses[0].Offsets)

	assert.NotContains(t, ok(t, "status", "orders.db"), "DAMAGED", "the group does not need the block yet")
	out := ok(t, "salvage", "orders.db", "orders.db.new")
	assert.Contains(t, out, lost)
	assert.Contains(t, out, " orders.db orders.db.damaged\n  "+moveCommand+" orders.db.new orders.db\n")
	assert.Contains(t, ok(t, "check", "orders.db.new"), "is sound.\n  event broker:   1 topic, 1 group, 4 records")
	assert.Contains(t, run(t, "salvage", "orders.db", "orders.db.new").err, "is never overwritten")

	ok(t, "seek", "orders.db", "orders", "billing", "--to", "2", "--yes")
	assert.Regexp(t, `(?s)problems:\n\nDAMAGED: .* eventbroker check orders.db\n`, ok(t, "status", "orders.db"))
}

func TestSalvage_TellsTheHistoryApart(t *testing.T) {
	f := newFixture(t, 1, "billing")
	_, err := f.Retain("orders", event.Retention{MaxBytes: 1 << 20})
	require.NoError(t, err)
	for i := range 6 {
		f.send("", fmt.Sprint("order ", i, strings.Repeat(".", 40_000)))
	}
	ok(t, "seek", f.home, "orders", "billing", "--to", "5", "--yes")
	_, err = f.Pause("orders", "billing")
	require.NoError(t, err)
	require.NoError(t, f.Close())
	content, err := os.ReadFile(f.home)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(f.home, bytes.ReplaceAll(content, []byte("order 1"), []byte("order 7")), 0))

	out := ok(t, "salvage", f.home, f.home+".new")
	assert.Contains(t, out, "\nNo record that a group still needs is lost.\n\n"+
		"Lost from the history, so they cannot be replayed:\n"+
		"  topic orders, partition 0: 2 records, offsets 0 through 1")
	assert.NotContains(t, out, "Different in the new broker")
	assert.Contains(t, out, " 1 record, 0 delayed, 0 dead letters\n"+
		"  history:        3 settled records\n  paused:         1 group\n")
}

func TestCheck_OfOtherFiles(t *testing.T) {
	const sample = "../../../ci/suites/released/testdata/a94940a/cluster/level-4.backup"
	assert.Contains(t, ok(t, "check", sample), "message broker:")
	backup, err := os.ReadFile(sample)
	require.NoError(t, err)
	path := filepath.Join(t.TempDir(), "file")
	assert.Contains(t, run(t, "salvage", sample, path).err, "cannot be salvaged")
	assert.Equal(t, exitUsage, run(t, "check", path).code)
	for content, says := range map[string]string{
		string(backup[:len(backup)/2]): "the backup",
		"":                             "no intact checkpoint",
		"These are my notes.":          "is not the file of an event broker",
	} {
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
		r := run(t, "check", path)
		assert.Equal(t, exitProblem, r.code)
		assert.Contains(t, r.out, says)
		assert.Contains(t, r.out, "Nothing can be salvaged.")
	}
}

func TestCheck_OfAClusterWithOnlyMessagesOffersASalvage(t *testing.T) {
	h, err := parseHome("nats://127.0.0.1:4222/orders")
	require.NoError(t, err)
	report := transfer.Report{Damage: transfer.Damage{Faults: []string{"a fault"}}, Message: &transfer.Contents{}}
	assert.Contains(t, new(app).describeCheck(h, report), "A salvage keeps:")
}

func TestInspecting_LeavesNothingBehind(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("too heavy")
	path := filepath.Join(t.TempDir(), "night.db")
	ok(t, "backup", f.home, path)
	require.NoError(t, os.Chmod(path, 0o400))
	assert.Contains(t, ok(t, "dead-letters", path, "orders", "billing"), "too heavy")
	ok(t, "status", path)
	ok(t, "peek", path, "orders")
	ok(t, "check", path)
	ok(t, "restore", path, filepath.Join(t.TempDir(), "copy.db"))
	files, err := os.ReadDir(filepath.Dir(path))
	require.NoError(t, err)
	assert.Len(t, files, 1)
}
