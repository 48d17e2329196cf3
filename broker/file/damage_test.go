package file

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// A damaged file is refused, or is whole because the damage is in its free space. Only in the calls since the last
// sync before a crash may damage lead to an earlier state, and then open warns.
func TestDamage(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	for _, killed := range []bool{false, true} {
		path := tempPath(t)
		w := newWorkload(seedAt(t, 1))
		tuned := small(&fakeDisk{})
		tuned.delay = time.Hour
		tuned.retired = 1 << 30
		tuned.room = 8192
		tuned.maxRoom = 8192
		var synced, end int // the last state that was synced, and where the calls end in the file
		for _, steps := range []int{100, 25} {
			b, c := connect(t, path, Options{}, tuned)
			for i := range steps {
				require.NoError(t, w.step(b))
				if i == 15 { // in the middle of a journal
					require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
					synced = len(w.states) - 1
				}
			}
			at, position := c.shared.position()
			end = int(at.offset(position))
			if killed && steps == 25 {
				kill(b, c)
				continue
			}
			require.NoError(t, b.Close())
			if !killed {
				synced = len(w.states) - 1
			}
		}
		whole := must(os.ReadFile(path))
		outcomes := map[string]int{}
		for range 25 * rounds() {
			at := w.random.IntN(len(bytes.TrimRight(whole, "\x00")))
			switch w.random.IntN(10) {
			case 0:
				at = w.random.IntN(100) + w.random.IntN(2)*pageSize
			case 1, 2, 3:
				at = min(end, len(whole)) - 1 - w.random.IntN(1000)
			}
			file := slices.Clone(whole)
			switch w.random.IntN(6) {
			case 0:
				file = file[:max(at, 1)]
			case 1:
				clear(file[at:min(at+sectorSize, len(file))])
			default:
				file[at] ^= 1 << w.random.IntN(8)
			}
			outcomes[openDamaged(t, path, file, w.states[synced:])]++
		}
		t.Log("killed", killed, outcomes)
		assert.Positive(t, outcomes["refused"]+outcomes["damaged block"])
		assert.Equal(t, killed, outcomes["earlier"] > 0)
	}
}

// openDamaged returns the outcome. The last of the allowed states is the whole one.
func openDamaged(t *testing.T, path string, file []byte, allowed []string) string {
	require.NoError(t, os.WriteFile(path, file, 0o600))
	require.NoError(t, os.Remove(path+"-lock")) // so that only the file tells
	var warnings bytes.Buffer
	c, err := open(path, Options{Logger: logTo(&warnings)}, small(&fakeDisk{}))
	if err != nil {
		require.ErrorIs(t, err, broker.ErrDamaged)
		require.True(t, bytes.Equal(file, must(os.ReadFile(path))), "open has changed the file")
		require.NoError(t, os.WriteFile(path+"-lock", nil, 0o600))
		return "refused"
	}
	b := c.broker()
	defer kill(b, c)
	state, err := readAll(b)
	switch {
	case errors.Is(err, broker.ErrDamaged):
		return "damaged block"
	case err == nil && state == allowed[len(allowed)-1]:
		return "whole"
	}
	require.NoError(t, err)
	require.Contains(t, allowed, state)
	require.Contains(t, warnings.String(), "the last calls before a crash are incomplete")
	return "earlier"
}

// An empty file and an older copy are intact, so only the lock file can tell.
func TestOpen_WarnsOfAnEarlierFile(t *testing.T) {
	path := tempPath(t)
	reopen := func(topic string) string {
		var warnings bytes.Buffer
		b := openTuned(t, path, Options{Logger: logTo(&warnings)}, small(&fakeDisk{}))
		must(b.Create(topic, 1))
		require.NoError(t, b.Close())
		return warnings.String()
	}
	assert.Empty(t, reopen("a"))
	older := must(os.ReadFile(path))
	assert.Empty(t, reopen("b"))
	require.NoError(t, os.WriteFile(path, older, 0o600))
	assert.Contains(t, reopen("b"), "the file lacks its last calls")
	require.NoError(t, os.Truncate(path, 0))
	assert.Contains(t, reopen("a"), "the file is empty although it has had a broker")
	require.NoError(t, os.Remove(path))
	assert.Empty(t, reopen("a"))
}

// A spoiledDevice calls spoil with the data of each read.
type spoiledDevice struct {
	device
	spoil func(data []byte)
}

func (d spoiledDevice) ReadAt(data []byte, offset int64) (int, error) {
	defer d.spoil(data)
	return d.device.ReadAt(data, offset)
}

// A query takes no lock, so another connection may reuse the space of a block that it is about to read.
func TestInspect_DoesNotTakeReusedSpaceForDamage(t *testing.T) {
	path := tempPath(t)
	tuned := small(&fakeDisk{})
	sent := time.UnixMilli(7)
	b := openTuned(t, path, Options{}, tuned)
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	for i := range 100 {
		must(b.Send(t.Context(), "t", fmt.Sprint("record ", i, "."), event.SendOptions{Time: sent}))
	}
	require.NoError(t, b.Close())
	var reused atomic.Bool
	tuned.wrap = func(d device) device {
		return spoiledDevice{d, func(data []byte) {
			if bytes.Contains(data, []byte("record 0.")) && reused.Swap(false) {
				clear(data)
			}
		}}
	}
	b = openTuned(t, path, Options{}, tuned)
	reused.Store(true)
	assert.Equal(t, sent, must(b.Inspect("t")).Groups[0].Oldest)
	assert.False(t, reused.Load())
}
