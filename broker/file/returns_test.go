package file

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

// SV-39. A replay skips the payloads of most calls, but a release may make a dead letter of a record in a block.
func TestReturns_MakeTheSameDeadLetterInEachConnection(t *testing.T) {
	path := filepath.Join(t.TempDir(), "broker.db")
	sender := openTuned(t, path, Options{}, newTuning())
	must(sender.Create("t", 1))
	must(sender.Publish("t", 0, "stored"))
	require.NoError(t, sender.Close())

	worker, other := openTuned(t, path, Options{}, newTuning()), openTuned(t, path, Options{}, newTuning())
	s := must(worker.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
		r.Release(0)
		return nil
	}, event.ServeOptions{MaxAttempts: 1}))
	require.NoError(t, s.Drain(t.Context()))
	letters := must(other.Failures("t", "g"))
	require.Len(t, letters, 1)
	assert.Equal(t, "stored", letters[0].Record.Payload)
}

// An endsWhen is a context that has ended while its condition holds.
type endsWhen struct {
	context.Context
	condition func() bool
}

func (c endsWhen) Err() error {
	if c.condition() {
		return context.Canceled
	}
	return nil
}

// SV-39. The loop has taken the record, but does not call its handler.
func TestReturns_SpareARecordThatComesAsTheContextEnds(t *testing.T) {
	b, _ := connect(t, tempPath(t), Options{}, newTuning())
	must(b.Create("t", 1))
	must(b.Publish("t", 0, "healthy"))
	group := func() event.GroupStatus { return must(b.Inspect("t")).Groups[0] }
	ctx := endsWhen{context.Background(), func() bool { return group().InFlight > 0 }}
	for range 4 {
		handler := func(context.Context, *event.HeldRecord) error { return assert.AnError }
		require.NoError(t, b.Consume(ctx, "t", "g", handler, event.ConsumeOptions{}))
	}
	assert.Zero(t, group().Failed)
}

// A file system that does not overwrite in place can refuse a settlement, and then each later call until it has room.
func TestFullDisk_RevokesNoRecord(t *testing.T) {
	disk := &fakeDisk{}
	b, _ := connect(t, tempPath(t), Options{}, small(disk))
	must(b.Create("t", 2))
	must(b.PublishMany("t", []event.Message{{Payload: "first"}, {Partition: 1, Payload: "second"}}))
	held, finish := make(chan *event.HeldRecord, 2), make(chan struct{})
	s := must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
		held <- r
		<-finish
		return nil
	}, event.ServeOptions{Workers: 2}))
	first, second := <-held, <-held

	disk.locked(func() { disk.limit = 1 })
	first.Ack()
	assert.False(t, second.Revoked())
	disk.locked(func() { disk.limit = 0 })
	close(finish)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
	defer cancel()
	require.NoError(t, s.Drain(ctx))
}
