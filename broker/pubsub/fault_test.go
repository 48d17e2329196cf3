package pubsub

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A faultyJournal stores nothing. Its methods fail while it is full.
type faultyJournal struct {
	full   atomic.Bool
	closed atomic.Int32
}

var errFull = errors.Join(broker.ErrDiskFull, errors.New("no byte is left"))

func (f *faultyJournal) result() error {
	if f.full.Load() {
		return errFull
	}
	return nil
}

func (f *faultyJournal) Load() ([]engine.KeptTopic, error)             { return nil, f.result() }
func (f *faultyJournal) CreateTopic(string, engine.TopicOptions) error { return f.result() }
func (f *faultyJournal) Append(string, int64, string, int64) error     { return f.result() }
func (f *faultyJournal) Forget(string, engine.CursorID) error          { return f.result() }
func (f *faultyJournal) Close() error {
	f.closed.Add(1)
	return f.result()
}
func (f *faultyJournal) Save(string, engine.CursorID, engine.Progress, []engine.DeadLetter, []int64) error {
	return f.result()
}

func TestNewFailsWithItsJournal_PS15(t *testing.T) {
	j := &faultyJournal{}
	j.full.Store(true)
	b, err := New(Options{Journal: j})
	require.ErrorIs(t, err, broker.ErrDiskFull)
	require.Nil(t, b)
	require.Zero(t, j.closed.Load(), "it remains open")
}

func TestCallsFailWithTheJournal_PS15_PS16(t *testing.T) {
	j := &faultyJournal{}
	b := open(t, Options{Journal: j, MaxAttempts: 1})
	record(t, b, "a", failFirst("x", 1))
	publish(t, b, "x", "y")
	drain(t, b)
	j.full.Store(true)
	errs := make([]error, 7)
	_, errs[0] = b.CreateTopic("u")
	errs[1] = b.Subscribe("t", "b", (&recorder{}).handle)
	_, errs[2] = b.Publish("t", "z")
	_, errs[3] = b.Unsubscribe("t", "a")
	_, errs[4] = b.Seek("t", "a", 0)
	_, errs[5] = b.Redeliver("t", "a")
	_, errs[6] = b.Discard("t", "a")
	for i, err := range errs {
		assert.ErrorIs(t, err, broker.ErrDiskFull, "call %d", i)
	}
	j.full.Store(false)
	status, err := b.Status("t", "a")
	require.NoError(t, err)
	require.Equal(t, Status{Subscribed: true, Offset: 2}, status)
	deadLetters, err := b.DeadLetters("t", "a")
	require.NoError(t, err)
	require.Len(t, deadLetters, 1)
	made, err := b.CreateTopic("u")
	require.NoError(t, err)
	require.True(t, made)
	require.NoError(t, b.Close())
	require.EqualValues(t, 1, j.closed.Load())
}

func TestCloseFailsWithItsJournal_PS15(t *testing.T) {
	j := &faultyJournal{}
	b, err := New(Options{Journal: j})
	require.NoError(t, err)
	j.full.Store(true)
	for range 2 {
		require.ErrorIs(t, b.Close(), broker.ErrDiskFull)
		require.EqualValues(t, 1, j.closed.Load())
	}
}

// If the journal fails for one subscription, Drain serves the others and returns
// the error.
func TestDrainWithAFailingJournal_PS15(t *testing.T) {
	j := &faultyJournal{}
	b := open(t, Options{Journal: j}, Retain(1))
	ends := record(t, b, "ends", nil, WithPolicy(Disconnect))
	drops := record(t, b, "drops", nil, WithPolicy(Drop))
	publish(t, b, "x", "y")
	good := record(t, b, "good", nil)
	publish(t, b, "z")
	j.full.Store(true)
	confirmed, err := b.Drain()
	require.ErrorIs(t, err, broker.ErrDiskFull)
	require.Zero(t, confirmed, "messages whose outcome was not saved do not count")
	require.Equal(t, "z1", good.String(), "the others were served")
	j.full.Store(false)
	require.Equal(t, 2, drain(t, b))
	require.Empty(t, ends.String())
	require.Equal(t, "z1", drops.String())
	require.Equal(t, "z1 z1", good.String(), "z is offered again, as the same attempt")
}

func TestDrainReportsAnOutcomeThatWasNotSaved_PS15(t *testing.T) {
	j := &faultyJournal{}
	b := open(t, Options{Journal: j})
	record(t, b, "a", nil)
	publish(t, b, "x")
	j.full.Store(true)
	_, err := b.Drain()
	require.ErrorIs(t, err, broker.ErrDiskFull)
	j.full.Store(false)
}

// If the journal fails, a worker continues and retries later.
func TestWorkersWithAFailingJournal_PS11_PS15(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		j := &faultyJournal{}
		o.Journal = j
		b := open(t, o, Retain(1))
		ends := record(t, b, "ends", func(context.Context, Message) error {
			time.Sleep(time.Second / 2)
			return nil
		}, WithPolicy(Disconnect))
		other := record(t, b, "other", nil)
		publish(t, b, "x")
		synctest.Wait()
		publish(t, b, "y", "z") // ends falls behind
		synctest.Wait()
		j.full.Store(true)
		time.Sleep(time.Minute)
		j.full.Store(false)
		time.Sleep(time.Minute)
		status, err := b.Status("t", "ends")
		require.NoError(t, err)
		require.False(t, status.Subscribed)
		publish(t, b, "last")
		synctest.Wait()
		assert.Equal(t, "last1", other.String()[len(other.String())-5:])
		assert.NotContains(t, ends.String(), "last")
	})
}

// If the journal cannot save confirmations, the message is offered at growing
// intervals.
func TestBackoffWithAFailingJournal_PS11(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		j := &faultyJournal{}
		o.Journal = j
		b := open(t, o)
		calls := 0
		record(t, b, "a", func(context.Context, Message) error {
			calls++
			j.full.Store(true)
			return nil
		})
		publish(t, b, "x")
		time.Sleep(time.Minute)
		synctest.Wait()
		assert.Equal(t, 12, calls, "after 100 ms, 200 ms and so on up to 10 s")
		j.full.Store(false) // so that Close succeeds
	})
}
