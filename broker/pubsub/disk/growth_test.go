package disk_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func sizeOf(path string) int64 { return must(os.Stat(path)).Size() }

// written returns how many bytes the events have written. It leaves out the header, which is written by the clock.
func written(events []event) (bytes int64) {
	for _, e := range events {
		if e.offset >= wal.HeaderAreaSize {
			bytes += int64(len(e.data))
		}
	}
	return bytes
}

// The space of removed messages is reused (PS-13), and compactions write no more than the calls do.
func TestGrowth(t *testing.T) {
	const retain = 100
	const times = 40
	for name, length := range map[string]func() int{
		"small": func() int { return 100 },
		"mixed": func() int { return rand.IntN(1 << rand.IntN(13)) },
	} {
		path := newPath(t)
		var d fakeDisk
		j := must(d.openSmall(path, disk.Options{NoSync: true}))
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{Retain: retain}))
		var lengths []int64
		var total, live, mostLive, largest int64
		for offset := range int64(times * retain) {
			payload := strings.Repeat("-", length())
			require.NoError(t, j.Append("t", offset, payload, max(0, offset+1-retain)))
			cursor := engine.CursorID{Name: fmt.Sprint(offset % 7)}
			require.NoError(t, j.Save("t", cursor, engine.Progress{Next: offset}, nil, nil))
			lengths = append(lengths, int64(len(payload))+60) // with the two frames
			total, live = total+lengths[offset], live+lengths[offset]
			if offset >= retain {
				live -= lengths[offset-retain]
			}
			mostLive, largest = max(mostLive, live), max(largest, sizeOf(path))
		}
		require.NoError(t, j.Close())
		t.Logf("%s: the file has %.1f times the state, and got %.1f times the calls", name,
			float64(largest)/float64(mostLive), float64(written(d.events))/float64(total))
		require.LessOrEqual(t, largest, 7*mostLive+16<<10, name)
		require.LessOrEqual(t, written(d.events), 3*total, name)
	}
}

// addDeadLetters gives a cursor of the topic t this many hundred dead letters.
func addDeadLetters(t *testing.T, j *disk.Journal, cursor engine.CursorID, hundreds int64) {
	for hundred := range hundreds {
		var deadLetters []engine.DeadLetter
		for id := 100*hundred + 1; id <= 100*hundred+100; id++ {
			deadLetters = append(deadLetters, engine.DeadLetter{ID: id, Attempts: 1, Payload: strings.Repeat("-", 500)})
		}
		require.NoError(t, j.Save("t", cursor, engine.Progress{}, deadLetters, nil))
	}
}

// Redelivering takes one small change (PS-17).
func TestGrowth_Redelivered(t *testing.T) {
	j := must(new(fakeDisk).openQuiet(newPath(t), disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	cursor := engine.CursorID{Name: "s"}
	addDeadLetters(t, j, cursor, 30)
	before := j.End()
	require.NoError(t, j.Save("t", cursor, engine.Progress{Again: 3000}, nil, nil))
	require.Less(t, j.End()-before, int64(64))
	require.NoError(t, j.Close())
}

// The file shrinks with its state. It stays the same file, so it keeps its lock, its permissions and all its names.
func TestCompaction_Shrinks(t *testing.T) {
	path, hard := newPath(t), newPath(t)
	require.NoError(t, errors.Join(os.WriteFile(path, nil, 0o600), os.Link(path, hard)))
	before := must(os.Stat(path))
	j := must(new(fakeDisk).openSmall(path, disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	require.NoError(t, j.Append("t", 0, "stays", 0))
	addDeadLetters(t, j, engine.CursorID{Name: "s"}, 100)
	require.Greater(t, sizeOf(path), int64(5_000_000))
	require.NoError(t, j.Forget("t", engine.CursorID{Name: "s"}))
	j.AwaitCompaction()
	require.Less(t, sizeOf(hard), int64(20_000))
	require.True(t, os.SameFile(before, must(os.Stat(path))))
	j, kept := reopen(t, j, hard)
	same(t, []engine.KeptTopic{{Name: "t", Payloads: []string{"stays"}}}, kept)
	require.NoError(t, j.Close())
}

// Calls go on while a compaction waits for the disk. They wait only when they are far ahead of it.
func TestCompaction_SlowDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newSlowDisk()
		j := must(d.openQuiet(newPath(t), disk.Options{NoSync: true}))
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{Retain: 1}))
		release := d.hold()
		var calls sync.WaitGroup
		var made atomic.Int64
		calls.Go(func() {
			for offset := range int64(500) {
				check(j.Append("t", offset, strings.Repeat("-", 10_000), offset))
				made.Add(1)
			}
		})
		synctest.Wait()
		assert.InDelta(t, 210, made.Load(), 10, "1 MiB makes a compaction due, and calls may be 1 MiB ahead")
		release(nil)
		calls.Wait()
		require.NoError(t, j.Close())
	})
}

// While the log moves to the front, the header still names the old frames behind it. A long message goes around them.
func TestCompaction_KeepsTheOldLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := newPath(t)
		d := newSlowDisk()
		j := must(d.openSmall(path, disk.Options{NoSync: true}))
		j.DeferSyncs() // so that no call waits for the compaction
		require.NoError(t, j.CreateTopic("t", engine.TopicOptions{Retain: 1}))
		offset := int64(0)
		publish := func(size int) {
			require.NoError(t, j.Append("t", offset, strings.Repeat("-", size), offset))
			offset++
			synctest.Wait()
		}
		for compactions(d.recorded()) == 0 {
			publish(100)
		}
		release := d.hold()
		for back := j.End(); j.End() >= back; {
			publish(100)
		}
		publish(20_000)
		kept, err := loadFile(newPath(t), must(os.ReadFile(path)))
		release(nil)
		require.NoError(t, errors.Join(err, j.Close()))
		same(t, []engine.KeptTopic{{
			Name: "t", Options: engine.TopicOptions{Retain: 1}, Earliest: offset - 1,
			Payloads: []string{strings.Repeat("-", 20_000)},
		}}, kept)
	})
}
