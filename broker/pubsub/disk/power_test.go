package disk_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// loadFile puts the content at the path, and returns its state.
func loadFile(path string, file []byte) ([]engine.KeptTopic, error) {
	if err := os.WriteFile(path, file, 0o600); err != nil {
		return nil, err
	}
	j, err := new(fakeDisk).openSmall(path, disk.Options{})
	if err != nil {
		return nil, err
	}
	kept, err := j.Load()
	return kept, errors.Join(err, j.Close())
}

// eachLoss imitates about this many losses of power, at random events. It calls check with the events so far, and with
// the file that is left. It returns the number of losses.
func eachLoss(before []byte, events []event, many int, check func(past []event, file []byte) error) (n int, err error) {
	rng := rand.New(rand.NewPCG(rand.Uint64(), 0))
	points := make([]int, len(events))
	for range many {
		points[rng.IntN(len(points))]++
	}
	d := simulatedDisk{flushed: slices.Clone(before)}
	for i, e := range events {
		d.take(e)
		for range points[i] {
			n++
			if err := check(events[:i+1], d.crash(rng)); err != nil {
				return n, fmt.Errorf("after event %d of %d: %w", i, len(events), err)
			}
		}
	}
	return n, nil
}

// recordLoad records four publishers, whose messages go to two subscriptions of each topic.
func recordLoad(t *testing.T, dispatcher pubsub.Dispatcher, options disk.Options) []event {
	var d fakeDisk
	b := must(pubsub.New(pubsub.Options{Dispatcher: dispatcher, Journal: must(d.openSmall(newPath(t), options))}))
	handler := func(_ context.Context, m pubsub.Message) error {
		d.add(event{kind: say, message: m})
		return nil
	}
	must(b.CreateTopic(kept))
	must(b.CreateTopic(short, pubsub.Retain(few)))
	for _, topic := range []string{kept, short} {
		require.NoError(t, errors.Join(b.Subscribe(topic, "one", handler), b.Subscribe(topic, "two", handler)))
	}
	var publishers sync.WaitGroup
	for publisher := range 4 {
		publishers.Go(func() {
			for i := range 60 {
				m := pubsub.Message{Topic: short, Payload: fmt.Sprint(publisher, i)}
				m.Payload += strings.Repeat("-", rand.IntN(900))
				if i%10 == 0 {
					m.Topic = kept
				}
				m.Offset = must(b.Publish(m.Topic, m.Payload))
				d.add(event{kind: say, message: m})
				must(b.Drain())
			}
		})
	}
	publishers.Wait()
	require.Eventually(t, func() bool { // it begins only when the subscriptions have released enough
		d.mu.Lock()
		defer d.mu.Unlock()
		return compactions(d.events) > 0
	}, time.Minute, time.Millisecond)
	require.NoError(t, b.Close())
	return d.events
}

// checkMessages fails if the file lacks a message that a publisher or a handler knows of.
func checkMessages(path string, past []event, file []byte) error {
	topics, err := loadFile(path, file)
	for _, e := range past {
		if err != nil || e.kind != say {
			continue
		}
		m := e.message
		i := slices.IndexFunc(topics, func(t engine.KeptTopic) bool { return t.Name == m.Topic })
		if i < 0 || len(topics[i].Cursors) != 2 {
			return errors.New("a topic or a subscription is lost")
		}
		index := int(m.Offset - topics[i].Earliest)
		isHeld := slices.ContainsFunc(topics[i].Cursors, func(c engine.KeptCursor) bool {
			return c.Progress.Next <= m.Offset
		})
		isReplaced := index < 0 && m.Topic == short && len(topics[i].Payloads) >= few && !isHeld
		if !isReplaced && (index < 0 || index >= len(topics[i].Payloads) || topics[i].Payloads[index] != m.Payload) {
			return fmt.Errorf("message %d of %s is lost", m.Offset, m.Topic)
		}
	}
	return err
}

// Under load and during compactions, a loss of power takes no message that was returned or delivered (PS-15).
func TestLossOfPower_UnderLoad(t *testing.T) {
	quiet(t)
	path := newPath(t)
	losses, compacted := 0, 0
	for range rounds(t, 1) {
		for _, dispatcher := range []pubsub.Dispatcher{pubsub.Synchronous, pubsub.Lanes, pubsub.Pool} {
			events := recordLoad(t, dispatcher, disk.Options{})
			n, err := eachLoss(nil, events, 50, func(past []event, file []byte) error {
				return checkMessages(path, past, file)
			})
			require.NoError(t, err, "dispatcher %d", dispatcher)
			losses, compacted = losses+n, compacted+compactions(events)
		}
	}
	t.Logf("%d losses of power, %d compactions", losses, compacted)
}

// Shows that the test above can fail: messages are lost without sync, and with a disk that ignores every third flush.
func TestLossOfPower_FindsLoss(t *testing.T) {
	quiet(t)
	path := newPath(t)
	forgetful := recordLoad(t, pubsub.Lanes, disk.Options{})
	flushes := 0
	for i, e := range forgetful {
		if e.kind == flush {
			if flushes++; flushes%3 == 0 {
				forgetful[i].covers = 0
			}
		}
	}
	for _, events := range [][]event{recordLoad(t, pubsub.Lanes, disk.Options{NoSync: true}), forgetful} {
		_, err := eachLoss(nil, events, 5000, func(past []event, file []byte) error {
			return checkMessages(path, past, file)
		})
		assert.Error(t, err)
	}
}

// statesOf returns the states of a script, from before its first call.
func statesOf(seed uint64, calls int) (states [][]engine.KeptTopic) {
	for s := newScript(seed); len(states) <= calls; s.step() {
		states = append(states, must(s.memory.Load()))
	}
	return states
}

func countSaid(events []event) (n int) { return (&fakeDisk{events: events}).count(say) }

// recordKills records runs of a program that are killed at random writes and syncs, until the script has made this many
// calls. A call counts as returned when the next Load has shown it.
func recordKills(t *testing.T, seed uint64, calls int, options disk.Options) []event {
	path := newPath(t)
	states := statesOf(seed, calls)
	var left atomic.Int64
	d := fakeDisk{before: func(event) error {
		if left.Add(-1) < 0 {
			return syscall.EIO
		}
		return nil
	}}
	for d.count(say) < calls {
		left.Store(rand.Int64N(100))
		j, err := d.openSmall(path, options)
		if err != nil {
			require.ErrorIs(t, err, syscall.EIO)
			check(must(os.OpenFile(path, os.O_CREATE, 0o600)).Close()) // a killed process does not remove it
			continue
		}
		s := newScript(seed)
		if kept, err := j.Load(); err == nil {
			require.Empty(t, s.compare(d.count(say), kept))
			if s.calls > d.count(say) {
				d.add(event{kind: say})
			}
			for s.calls < calls && s.step().make(j) == nil {
				d.add(event{kind: say})
			}
		}
		if err := j.Close(); err == nil {
			require.Empty(t, difference(states[d.count(say)], must(loadFile(newPath(t), must(os.ReadFile(path))))))
		}
	}
	return d.events
}

// A loss of power at any moment keeps each call that has returned, also after kills have left writes in the cache.
// Without sync, it leaves a state that the journal had (PS-15).
func TestLossOfPower(t *testing.T) {
	quiet(t)
	const calls = 120
	path := newPath(t)
	losses := 0
	for range rounds(t, 1) {
		for _, options := range []disk.Options{{}, {NoSync: true}} {
			seed := rand.Uint64()
			states := statesOf(seed, calls+1)
			n, err := eachLoss(nil, recordKills(t, seed, calls, options), 100, func(past []event, file []byte) error {
				returned := countSaid(past)
				if options.NoSync {
					return checkState(path, file, states[:returned+2])
				}
				return checkState(path, file, states[returned:returned+2])
			})
			require.NoError(t, err, "seed %d, %+v", seed, options)
			losses += n
		}
	}
	t.Logf("%d losses of power", losses)
}

// The second copy of the header is enough at any moment, unless the loss of power has torn it. So the space that a
// compaction frees is not used while the disk has an old copy.
func TestLossOfPower_AndDamagedHeader(t *testing.T) {
	quiet(t)
	path := newPath(t)
	var d fakeDisk
	j := must(d.openSmall(path, disk.Options{NoSync: true}))
	appendSome(j)
	require.NoError(t, j.Close())
	_, err := eachLoss(nil, d.events, 300*rounds(t, 1), func(_ []event, file []byte) error {
		if len(file) == 0 {
			return nil
		}
		file[20] ^= 1
		if _, err := loadFile(path, file); err != nil && strings.Contains(err.Error(), " byte") {
			return err // it names a place in the log, not the header
		}
		return nil
	})
	require.NoError(t, err)
}

// A loss of power may keep a frame, but not the one before it. That frame stays lost if the program repeats the earlier
// call, and the power fails again.
func TestLossOfPower_CutOffFramesStayLost(t *testing.T) {
	quiet(t)
	path := newPath(t)
	j := must(new(fakeDisk).openQuiet(path, disk.Options{}))
	require.NoError(t, j.CreateTopic("t", engine.TopicOptions{}))
	start := j.End()
	require.NoError(t, j.Append("t", 0, "first", 0))
	require.NoError(t, j.Append("t", 1, "second", 0))
	torn := must(os.ReadFile(path))
	require.NoError(t, j.Close())
	torn[start+4] ^= 1
	require.NoError(t, os.WriteFile(path, torn, 0o600))

	j = must(new(fakeDisk).openQuiet(path, disk.Options{}))
	require.NoError(t, j.Append("t", 0, "first", 0))
	end := j.End()
	file := must(os.ReadFile(path))
	require.NoError(t, j.Close())
	copy(file[end:], torn[end:]) // the disk lacks the new end marker
	require.Equal(t, []string{"first"}, must(loadFile(path, file))[0].Payloads)
}
