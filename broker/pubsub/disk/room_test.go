package disk_test

import (
	"errors"
	"math/rand/v2"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

func diskOf(size int64) *fakeDisk {
	d := new(fakeDisk)
	d.limit.Store(size)
	return d
}

var subscriber = engine.CursorID{Name: "s"}

// confirm saves this many confirmations of the topic.
func confirm(j *disk.Journal, topic string, times int) (err error) {
	for i := 0; i < times && err == nil; i++ {
		err = j.Save(topic, subscriber, engine.Progress{Attempts: i}, nil, nil)
	}
	return err
}

// When a publish finds no room, subscriptions go on, and the room of their dead letters comes back (PS-15).
func TestDiskFull_OutcomesGoOn(t *testing.T) {
	d := diskOf(300_000)
	j := must(d.openSmall(newPath(t), disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	addDeadLetters(t, j, subscriber, 1)
	end := int64(0)
	publish := func() error { return j.Append("t", end, strings.Repeat("-", 200), 0) }
	for publish() == nil {
		end++
	}
	before := written(d.recorded())
	require.NoError(t, confirm(j, "t", 10_000))
	require.Less(t, written(d.recorded())-before, int64(10_000*300), "the work is linear")
	require.ErrorIs(t, publish(), broker.ErrDiskFull)
	letter := engine.DeadLetter{ID: 101, Payload: strings.Repeat("-", 200)}
	require.NoError(t, j.Save("t", subscriber, engine.Progress{}, []engine.DeadLetter{letter}, nil))
	require.NoError(t, j.Forget("t", subscriber))
	for range 200 {
		require.NoError(t, publish())
		end++
	}
	require.NoError(t, j.Close())
}

// Topics that take 40 % of the disk go on for ever, with several publishers.
func TestDiskFull_SteadyState(t *testing.T) {
	const retain = 50
	path := newPath(t)
	d := diskOf(4 * retain * 1000 * 10 / 4)
	j := must(d.openSmall(path, disk.Options{}))
	var publishers sync.WaitGroup
	for _, topic := range []string{"a", "b", "c", "d"} {
		require.NoError(t, j.CreateTopic(topic, engine.TopicOptions{Retain: retain}))
		publishers.Go(func() {
			for offset := range int64(10 * retain) {
				err := j.Append(topic, offset, strings.Repeat("-", 1000), max(0, offset+1-retain))
				if !assert.NoError(t, errors.Join(err, confirm(j, topic, 1))) {
					return
				}
			}
		})
	}
	publishers.Wait()
	state := must(j.Load())
	require.NoError(t, j.Close())
	same(t, state, must(loadFile(path, must(os.ReadFile(path)))))
	require.Less(t, written(d.events), int64(10*4*10*retain*1000), "the work is linear")
}

// drainFull fails unless the file takes more confirmations than it has room for, although it cannot grow.
func drainFull(path string, file []byte) error {
	check(os.WriteFile(path, file, 0o600))
	j, err := diskOf(int64(len(file))).openSmall(path, disk.Options{})
	if err != nil {
		return err
	}
	return errors.Join(confirm(j, "first", len(file)/20), j.Close())
}

// Another program takes and frees the room at random moments. Only growth is refused, and a loss of power keeps each
// call that has returned (PS-15).
func TestDiskFull_AgreesWithMemory(t *testing.T) {
	quiet(t)
	losses, refused := 0, 0
	for range rounds(t, 2) {
		path, seed := newPath(t), rand.Uint64()
		d := diskOf(40_000)
		s := newScript(seed)
		states := [][]engine.KeptTopic{nil}
		j := must(d.openSmall(path, disk.Options{}))
		for range 600 {
			switch s.rng.IntN(50) {
			case 0:
				j.AwaitCompaction()
				d.limit.Store(max(sizeOf(path), 40_000) + s.rng.Int64N(2)*s.rng.Int64N(40_000))
			case 1:
				require.NoError(t, j.Close())
				j = must(d.openSmall(path, disk.Options{}))
			}
			c := s.memory.next(s.rng.IntN)
			if err := c.make(j); err != nil {
				require.ErrorIs(t, err, broker.ErrDiskFull, "seed %d", seed)
				require.NotEqual(t, "forget", c.name, "seed %d", seed)
				refused++
				continue
			}
			check(c.make(s.memory))
			d.add(event{kind: say})
			states = append(states, must(s.memory.Load()))
		}
		require.Empty(t, s.diff(must(j.Load())), "seed %d", seed)
		for _, topic := range must(j.Load()) {
			for _, c := range topic.Cursors {
				for range 100 {
					require.NoError(t, j.Save(topic.Name, c.ID, c.Progress, nil, nil), "seed %d", seed)
				}
			}
		}
		require.NoError(t, j.Close())
		n, err := eachLoss(nil, d.events, 50, func(past []event, file []byte) error {
			returned := countSaid(past)
			return checkState(path, file, states[returned:min(returned+2, len(states))])
		})
		require.NoError(t, err, "seed %d", seed)
		losses += n
	}
	require.Positive(t, refused)
	t.Logf("%d refused calls, %d losses of power", refused, losses)
}

// fillFirst gives the topic "first" a subscription and at most this many messages.
func fillFirst(t *testing.T, j *disk.Journal, messages int64) {
	require.NoError(t, errors.Join(j.CreateTopic("first", engine.TopicOptions{}), confirm(j, "first", 1)))
	for offset := range messages {
		if err := j.Append("first", offset, strings.Repeat("-", 500), 0); err != nil {
			require.ErrorIs(t, err, broker.ErrDiskFull)
			return
		}
	}
}

// A kill during a compaction on a full disk leaves the room for the next one.
func TestDiskFull_InterruptedCompaction(t *testing.T) {
	quiet(t)
	path := newPath(t)
	d := diskOf(40_000)
	j := must(d.openSmall(path, disk.Options{}))
	fillFirst(t, j, 1000)
	file, filled := must(os.ReadFile(path)), len(d.recorded())
	require.NoError(t, errors.Join(confirm(j, "first", 600), j.Close()))
	require.Greater(t, compactions(d.events[filled:]), 1)
	snapshots := 0
	for _, e := range d.events[filled:] {
		if e.kind != write {
			continue
		}
		file = applyEvent(file, e, always)
		if len(e.data) > 1000 { // a snapshot, which follows its jump
			snapshots++
			require.NoError(t, drainFull(path, file))
		}
	}
	require.Positive(t, snapshots)
}

type fixedState []engine.KeptTopic

func (s fixedState) State() ([]engine.KeptTopic, error) { return s, nil }

// A backup gets its room when it is opened. If the disk lacks that, subscriptions use what is left.
func TestDiskFull_Backup(t *testing.T) {
	path := newPath(t)
	j := must(new(fakeDisk).openSmall(path, disk.Options{}))
	fillFirst(t, j, 100)
	state := fixedState(must(j.Load()))
	require.NoError(t, errors.Join(j.Close(), disk.Backup(state, path)))

	j = must(diskOf(sizeOf(path)+20_000).openSmall(path, disk.Options{}))
	require.ErrorIs(t, j.Append("first", 100, "", 0), broker.ErrDiskFull)
	require.NoError(t, errors.Join(confirm(j, "first", 100), j.Close()))

	require.NoError(t, must(new(fakeDisk).openSmall(path, disk.Options{})).Close())
	require.NoError(t, drainFull(path, must(os.ReadFile(path))))
}
