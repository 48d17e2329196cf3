package main

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// No test may depend on how full the disk of its machine is.
var _ = os.Setenv("EVENTBROKER_TEST_FILE", os.Getenv("EVENTBROKER_TEST_FILE")+",roomy")

// pretendDisk gives all brokers this disk until the test ends.
func pretendDisk(t *testing.T, disk remote.Disk) {
	before := remote.InternalsOf
	t.Cleanup(func() { remote.InternalsOf = before })
	remote.InternalsOf = func(b any) remote.Internals { return withDisk{before(b), disk} }
}

type withDisk struct {
	remote.Internals
	disk remote.Disk
}

func (w withDisk) Disk() (remote.Disk, error) { return w.disk, nil }

func TestStatus_AFullDisk(t *testing.T) {
	f := newFixture(t, 1, "billing")
	pretendDisk(t, remote.Disk{Size: 16e6, Used: 2500, IsFull: true})
	for _, args := range [][]string{{f.home}, {f.home, "orders", "billing"}, {webFile(t)}} {
		r := run(t, append([]string{"status", "--check"}, args...)...)
		assert.Equal(t, exitProblem, r.code)
		assert.Contains(t, r.out, `1 problem:

DISK FULL
  The disk of the file is full, so senders fail. Workers go on. Its records take
  2.5 kB of the disk's 16 MB.
`)
	}
	assert.Contains(t, ok(t, "status", f.home, "--json"), `"kind":"disk_full","topic":""`)
}

func TestStatus_ANearlyFullDisk(t *testing.T) {
	f := newFixture(t, 1)
	for name, c := range map[string]struct {
		disk remote.Disk
		room string // empty if there is no problem
	}{
		"a small disk that is half full":   {remote.Disk{Size: 64e6, Room: 30e6}, ""},
		"a small disk":                     {remote.Disk{Size: 64e6, Room: 12e6}, "12 MB"},
		"a huge disk with a hundredth":     {remote.Disk{Size: 10e12, Used: 1e9, Room: 100e9}, ""},
		"a huge disk":                      {remote.Disk{Size: 10e12, Used: 1e9, Room: 999_900_000}, "1.0 GB"},
		"a huge broker with the same room": {remote.Disk{Size: 10e12, Used: 9e12, Room: 100e9}, "100 GB"},
		"an unknown disk":                  {remote.Disk{}, ""},
	} {
		pretendDisk(t, c.disk)
		r := run(t, "status", f.home, "--check")
		if c.room == "" {
			assert.Zero(t, r.code, name)
			continue
		}
		assert.Equal(t, exitProblem, r.code, name)
		assert.Contains(t, r.out, "\nDISK NEARLY FULL\n  The file has room for only "+c.room+" more.", name)
	}
}

func TestMetrics_OfTheDisk(t *testing.T) {
	pretendDisk(t, remote.Disk{Size: 5000, Room: 700})
	for _, command := range []string{"metrics", "web"} {
		printed, _ := startServer(t, command, webFile(t), "--listen", "127.0.0.1:0")
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, printed.Metrics, nil)
		require.NoError(t, err)
		request.Close = true
		response, err := http.DefaultClient.Do(request)
		require.NoError(t, err)
		text, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		require.NoError(t, response.Body.Close())
		assert.Contains(t, string(text), "\neventbroker_disk_room_bytes 700\n")
		assert.Contains(t, string(text), "\neventbroker_disk_low_room_bytes 1000\n")
	}
}

func TestStatus_AHistoryThatWasCutShort(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	b, err := file.Open(path, file.Options{MaxPayload: 1000, MaxBytes: 10_000})
	require.NoError(t, err)
	defer b.Close() //nolint:errcheck // always nil
	ok(t, "create", path, "orders", "billing", "--order", "partition")
	ok(t, "retain", path, "orders", "--max-bytes", "1000000")
	for i := range 20 {
		if i == 5 {
			assert.NotContains(t, ok(t, "status", path), "CUT")
		}
		_, err = b.Send(t.Context(), "orders", strings.Repeat("x", 900), event.SendOptions{})
		require.NoError(t, err)
		_, err = b.SeekTo("orders", "billing", event.End)
		require.NoError(t, err)
	}
	assert.Regexp(t, `^No problems.

HISTORY CUT SHORT: topic orders
  The broker had reached max_bytes or filled its disk, so the history has
  dropped its oldest records early. A replay does not get them.
    last cut:  .* ago.*
  Raise max_bytes with the command copy`, ok(t, "status", path, "--check"))
	assert.Contains(t, ok(t, "status", path, "--json"), `"history_cut":{"time":"20`)
}

// EX-58
func TestStatus_WarnsBeforeMaxBytes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	ok(t, "create", path, "orders", "--partitions", "1", "--max-bytes", "1000")
	ok(t, "create", path, "empty", "--partitions", "1")
	ok(t, "send", path, "orders", strings.Repeat("x", 800))
	assert.Regexp(t, `(?s)NEARLY FULL\n.*topic orders.*copy\s+--max-bytes.*Used: 856 bytes of 1.0 kB`,
		ok(t, "status", path, "empty"))
	assert.Regexp(t, `(?s)"max_bytes": ?1000.*"nearly_full".*"used_bytes": ?856`, ok(t, "status", path, "--json"))
}
