package file

import (
	"bytes"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// rounds returns how often a random test runs. EVENTBROKER_ROUNDS sets that.
func rounds() int {
	if n, err := strconv.Atoi(os.Getenv("EVENTBROKER_ROUNDS")); err == nil {
		return n
	}
	return 4
}

// firstSeed is 0 unless ci/soak sets it, so that each of its rounds makes other files.
var firstSeed, _ = strconv.Atoi(os.Getenv("EVENTBROKER_SEED"))

// seedAt returns the seed with this index. It logs the seed at once, because a cleanup cannot tell a panic from
// success. So the last seed in the output of a failed test is the seed that has failed.
func seedAt(t *testing.T, index int) int {
	t.Helper()
	t.Logf("seed %d, with EVENTBROKER_SEED=%d", firstSeed+index, firstSeed)
	return firstSeed + index
}

// A fakeDisk is between the connections and a real file. Its syncs take no time.
type fakeDisk struct {
	mu      sync.Mutex
	limit   int64                 // the largest size of the file, or 0
	observe func(op diskOp)       // may be nil
	refuse  func(op diskOp) error // may be nil
}

// A diskOp is a write, a truncation to the offset, or a sync.
type diskOp struct {
	kind   string
	offset int64
	data   []byte
}

type fakeDevice struct {
	device
	disk *fakeDisk
}

func (d *fakeDisk) locked(do func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	do()
}

func (d *fakeDisk) do(op diskOp, carryOut func() error) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.limit != 0 && op.offset+int64(len(op.data)) > d.limit && op.kind == "write" {
		return errNoSpace
	}
	if d.refuse != nil {
		if err := d.refuse(op); err != nil {
			return err
		}
	}
	if d.observe != nil {
		d.observe(op)
	}
	return carryOut()
}

func (f fakeDevice) WriteAt(data []byte, offset int64) (n int, err error) {
	return len(data), f.disk.do(diskOp{"write", offset, data}, func() error {
		_, err := f.device.WriteAt(data, offset)
		return err
	})
}

func (f fakeDevice) Truncate(size int64) error {
	return f.disk.do(diskOp{kind: "truncate", offset: size}, func() error { return f.device.Truncate(size) })
}

func (f fakeDevice) Sync() error { return f.disk.do(diskOp{kind: "sync"}, func() error { return nil }) }

// small returns a tuning with which a few calls reach checkpoints, reuse and shrinking.
func small(disk *fakeDisk) tuning {
	return tuning{
		room:     512,
		maxRoom:  512,
		block:    512,
		step:     512,
		retired:  4 << 10,
		lastMove: 32 << 10,
		delay:    time.Millisecond,
		portable: newTuning().portable,
		wrap:     func(d device) device { return fakeDevice{d, disk} },
	}
}

func connect(t testing.TB, path string, o Options, tuned tuning) (*event.Broker, *client) {
	t.Helper()
	if !isSupported {
		t.Skip("this system has no file")
	}
	c, err := open(path, o, tuned)
	require.NoError(t, err)
	b := c.broker()
	t.Cleanup(func() { _ = b.Close() })
	return b, c
}

func openTuned(t testing.TB, path string, o Options, tuned tuning) *event.Broker {
	t.Helper()
	b, _ := connect(t, path, o, tuned)
	return b
}

// kill ends a connection as the death of its process would.
func kill(b *event.Broker, c *client) {
	c.mu.Lock()
	_ = c.end(errors.New("killed"))
	c.mu.Unlock()
	_ = b.Close()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func tempPath(t testing.TB) string { return filepath.Join(t.TempDir(), "orders.db") }

func eventually(t *testing.T, what string, holds func() bool) {
	t.Helper()
	require.Eventually(t, holds, time.Minute, time.Millisecond, what)
}

// logTo returns a logger whose lines the buffer gets.
func logTo(lines *bytes.Buffer) *slog.Logger { return slog.New(slog.NewTextHandler(lines, nil)) }
