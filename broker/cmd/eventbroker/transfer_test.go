package main

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/file"
)

func TestBackupRestoreAndCopy(t *testing.T) {
	f := newFixture(t, 1, "billing")
	folder := t.TempDir()
	f.deadLetters("declined")
	f.send("", "a pen", "a yacht")
	backup := filepath.Join(folder, "orders.backup")
	restored := filepath.Join(folder, "restored.db")
	larger := filepath.Join(folder, "larger.db")
	const contents = "event broker:   1 topic, 1 group, 2 records, 0 delayed, 1 dead letter\n"
	assert.Contains(t, ok(t, "backup", f.home, backup), contents)

	var summary transfer.Summary
	require.NoError(t, json.Unmarshal([]byte(ok(t, "restore", backup, restored, "--json")), &summary))
	assert.EqualValues(t, 2, summary.Event.Records)
	assert.Equal(t, ok(t, "peek", f.home, "orders", "--json"), ok(t, "peek", restored, "orders", "--json"))

	r := run(t, "copy", f.home, larger)
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, "the source has 1 connection, and the target would lack the later calls")
	assert.NoFileExists(t, larger)
	require.NoError(t, f.Close())
	assert.Contains(t, ok(t, "copy", f.home, larger, "--capacity", "5000000", "--max-payload", "99",
		"--max-bytes", "9999", "--binary=false"), contents)
	b, err := file.Open(larger,
		file.Options{NoCreate: true, Capacity: 5_000_000, MaxPayload: 99, MaxBytes: 9999, Binary: new(false)})
	require.NoError(t, err, "it has the new settings")
	require.NoError(t, b.Close())

	missing := filepath.Join(folder, "missing.db")
	cut := filepath.Join(folder, "cut.backup")
	require.NoError(t, os.WriteFile(cut, []byte("eventbroker backup\n\x04"), 0o600))
	for message, c := range map[string]struct {
		code int
		args []string
	}{
		"--capacity: is 1, but partition 0": {exitUsage, []string{"restore", backup, missing, "--capacity", "1"}},
		"already has topics":                {exitUsage, []string{"restore", backup, restored}},
		"to fill a cluster":                 {exitUsage, []string{"backup", f.home, "nats://127.0.0.1:1/shop"}},
		"to read a cluster":                 {exitUsage, []string{"restore", "nats://127.0.0.1:1/shop", missing}},
		"the backup is cut off":             {exitFailed, []string{"restore", cut, missing}},
	} {
		r := run(t, c.args...)
		assert.Equal(t, c.code, r.code, message)
		assert.Contains(t, r.err, message)
	}
	interrupted, interrupt := context.WithCancel(t.Context())
	interrupt()
	r = runWith(interrupted, &app{}, "restore", backup, missing)
	assert.Equal(t, exitInterrupted, r.code)
	assert.Contains(t, r.err, "the target is unchanged")
	assert.NoFileExists(t, missing)
}

// readFolder returns the content of each file.
func readFolder(t *testing.T, folder string) map[string]string {
	files := map[string]string{}
	entries, err := os.ReadDir(folder)
	require.NoError(t, err)
	for _, e := range entries {
		content, _ := os.ReadFile(filepath.Join(folder, e.Name())) // it may be a folder of locks
		files[e.Name()] = string(content)
	}
	return files
}

// FI-09
func TestBackup_IsReadOnlyForAllCommands(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("declined")
	f.send("", "a pen")
	ok(t, "send", f.home, "orders", "x", "--id", "now")
	ok(t, "send", f.home, "orders", "x", "--id", "later", "--delay", "1h")
	ok(t, "pause", f.home, "orders", "billing")
	folder := t.TempDir()
	backup := filepath.Join(folder, "b1.backup")
	ok(t, "backup", f.home, backup)
	before := readFolder(t, folder)

	status := ok(t, "status", backup)
	assert.Contains(t, status, "eventbroker dead-letters ")
	assert.Contains(t, status, "This is a backup")
	assert.NotRegexp(t, "eventbroker (redeliver|discard|delete|resume)", status+ok(t, "status", backup, "--json"))
	for _, id := range []string{"now", "later"} {
		const change = "eventbroker (resume|cancel|end-delay)"
		assert.Regexp(t, change, ok(t, "find", f.home, id))
		assert.NotRegexp(t, change, ok(t, "find", backup, id)+ok(t, "find", backup, "orders", id))
	}
	assert.Contains(t, ok(t, "peek", backup, "orders"), "a pen")
	assert.Contains(t, ok(t, "dead-letters", backup, "orders", "billing"), "declined")
	for _, line := range []string{
		"send orders x", "create other billing", "resume orders billing", "redeliver orders billing --all",
		"discard orders billing --all --yes", "delete orders --group billing --yes",
		"forget orders order-17 --yes",
	} {
		r := run(t, slices.Insert(strings.Fields(line), 1, backup)...)
		assert.Equal(t, exitUsage, r.code, line)
		assert.Contains(t, r.err, "is a backup, which is read-only; restore it first", line)
	}
	assert.Equal(t, before, readFolder(t, folder))
}

func TestTransfers_WithSwappedOrMissingArgumentsOverwriteNothing(t *testing.T) {
	f := newFixture(t, 1, "billing")
	require.NoError(t, f.Close())
	t.Chdir(filepath.Dir(f.home))
	empty, err := file.Open("empty.db", file.Options{Binary: new(true)})
	require.NoError(t, err)
	require.NoError(t, empty.Close())
	ok(t, "backup", "orders.db", "orders.backup")
	ok(t, "backup", "empty.db", "empty.backup")
	before := readFolder(t, ".")
	for line, message := range map[string]string{
		"backup orders.backup orders.db":    "is a backup already",
		"backup orders.backup lost.db":      "is a backup already",
		"backup empty.backup orders.backup": "is a backup already",
		"backup empty.db orders.db":         "replaces only an earlier backup",
		"backup lost.db orders.backup":      "does not exist",
		"restore orders.db orders.backup":   "only another backup replaces it",
		"restore orders.db empty.backup":    "only another backup replaces it",
		"salvage orders.db empty.backup":    "only another backup replaces it",
		"copy empty.db orders.db":           "already has topics",
		"copy lost.db orders.db":            "does not exist",
		"backup orders.db":                  "FILE",
		"copy orders.db":                    "TARGET",
		"restore orders.backup":             "TARGET",
	} {
		r := run(t, strings.Fields(line)...)
		assert.Equal(t, exitUsage, r.code, line)
		assert.Contains(t, r.err, message, line)
	}
	assert.Equal(t, before, readFolder(t, "."))
}

func TestCopy_ChangesThePartitions(t *testing.T) {
	f := newFixture(t, 2, "billing")
	ok(t, "send", f.home, "orders", "first", "--key", "ann", "--partition", "0")
	ok(t, "send", f.home, "orders", "second", "--key", "ann", "--partition", "1")
	require.NoError(t, f.Close())
	for _, value := range []string{"12", "orders=012"} {
		wider := filepath.Join(t.TempDir(), "wider.db")
		r := run(t, "copy", f.home, wider, "--partitions", value)
		assert.Contains(t, r.out, "new partitions and offsets in 1 topic\n")
		assert.Contains(t, r.err, "warning: 1 record did not follow the key")
		b, err := file.Open(wider, file.Options{NoCreate: true})
		require.NoError(t, err)
		status, _ := b.Inspect("orders")
		assert.Equal(t, 12, status.Partitions)
		require.NoError(t, b.Close())
	}
	missing := filepath.Join(t.TempDir(), "missing.db")
	for flags, message := range map[string]string{
		"--partitions orders":                         "must look like orders=12",
		"--partitions =3":                             "must look like orders=12",
		"--partitions a=2,b=3":                        "repeat the flag for each topic",
		"--partitions orders=3 --partitions orders=4": "has a number already",
		"--partitions order=3":                        `--partitions: names the topic "order", but`,
		"--partitions 65":                             "--partitions: 65 is outside 1 through 64",
		"--partitions 1 --capacity 1":                 "number of partitions: invalid argument: --capacity: is 1",
		"--max-payload 0":                             "--max-payload: 0 is outside 1 through",
	} {
		r := run(t, append([]string{"copy", f.home, missing}, strings.Fields(flags)...)...)
		assert.Equal(t, exitUsage, r.code, flags)
		assert.Contains(t, r.err, message)
		assert.NoFileExists(t, missing)
	}
}

func TestBackup_PrintsUTCInJSON(t *testing.T) {
	f := newFixture(t, 1, "billing")
	summary, err := transfer.Backup(t.Context(), transfer.Home{Path: f.home}, filepath.Join(t.TempDir(), "b"),
		transfer.Options{})
	require.NoError(t, err)
	assert.Same(t, time.UTC, summary.Time.Location())
}

func TestProgressLine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		show := func(isTerminal bool, each time.Duration) string {
			var text strings.Builder
			line := startProgress(&text, isTerminal)
			time.Sleep(time.Millisecond)
			for _, p := range []transfer.Progress{{Step: transfer.Reading, Done: 3e6}, {Step: transfer.Checking},
				{Step: transfer.Writing, Done: 1e6, Total: 4e6}} {
				line.set(p)
				time.Sleep(each)
			}
			line.stop()
			return text.String()
		}
		assert.Empty(t, show(true, time.Millisecond))
		assert.Equal(t, "reading: 3 MB\nchecking\nwriting: 1 of 4 MB (25%)\n", show(false, 2*time.Second))
		assert.Equal(t, "reading: 3 MB\r             \r"+"checking\r        \r"+
			"writing: 1 of 4 MB (25%)\r                        \r",
			show(true, 250*time.Millisecond))
	})
}
