package file

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

var forADay = event.Retention{Duration: 24 * time.Hour}

// FI-12
func TestFullDisk_TheHistoryGoesFirst(t *testing.T) {
	const size = 1 << 20
	var log bytes.Buffer
	disk := &fakeDisk{limit: size}
	tuned := small(disk)
	tuned.room = 8192
	tuned.maxRoom = 8192
	tuned.block = 4096
	b := openTuned(t, tempPath(t), Options{MaxPayload: 1000, Logger: logTo(&log)}, tuned)
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	must(b.Retain("t", forADay))
	publish := func(offset int64) error {
		_, err := b.Publish("t", 0, fmt.Sprintf("%1000d", offset))
		return err
	}
	began := time.Now()
	end := int64(0)
	for ; end < 2*size/1000; end++ {
		require.NoError(t, publish(end))
		must(b.Seek("t", "g", 0, end+1))
	}
	h := must(b.History("t"))
	assert.Greater(t, h.Bytes, int64(size/8), "only a part is dropped; how much depends on the gaps in the file")
	warnings := strings.Count(log.String(), "the disk is full, so the oldest records of the history were dropped")
	assert.Positive(t, warnings)
	assert.LessOrEqual(t, warnings, 1+int(time.Since(began)/cutWarningInterval))

	needed := h.Oldest[0] + h.Records/2
	must(b.Seek("t", "g", 0, needed))
	var err error
	for ; err == nil; end++ {
		err = publish(end)
	}
	require.ErrorIs(t, err, broker.ErrDiskFull)
	oldest := must(b.History("t")).Oldest[0]
	assert.LessOrEqual(t, oldest, needed)
	assert.Greater(t, oldest, needed-size/1000/16, "all that no group needs is dropped, except for a segment")
	for _, r := range must(b.Peek("t", "", 0, 0, 1000)) {
		require.Equal(t, fmt.Sprintf("%1000d", oldest), r.Payload)
		oldest++
	}
	assert.Equal(t, end-1, oldest)
}

// FI-12. The backup would keep the space of the dropped records in use, so one send would cost the whole history.
func TestFullDisk_TheHistoryStaysDuringABackup(t *testing.T) {
	o := Options{MaxPayload: 1000, Logger: slog.New(slog.DiscardHandler)}
	b, c := connect(t, tempPath(t), o, small(&fakeDisk{limit: 1 << 18}))
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	must(b.Retain("t", forADay))
	payload := strings.Repeat("x", 1000)
	c.pinned.Store(true) // like a backup
	var err error
	for offset := int64(1); err == nil; offset++ {
		require.Less(t, offset, int64(2000))
		if _, err = b.Publish("t", 0, payload); err == nil {
			_, err = b.Seek("t", "g", 0, offset)
		}
	}
	require.ErrorIs(t, err, broker.ErrDiskFull)
	h := must(b.History("t"))
	assert.Positive(t, h.Records)
	assert.Zero(t, h.Oldest[0])
}

// FI-12
func TestShedHistory_WarnsOnlyOfDroppedRecords(t *testing.T) {
	var log bytes.Buffer
	b, c := connect(t, tempPath(t), Options{Logger: logTo(&log)}, small(&fakeDisk{}))
	must(b.Create("t", 1))
	must(b.Send(t.Context(), "t", "x", event.SendOptions{ID: "its window ends"}))
	require.NoError(t, c.attempt(func() error {
		return c.locked(func() error {
			changed, err := c.shedHistory(time.Now().Add(24 * time.Hour))
			assert.True(t, changed)
			return err
		})
	}))
	assert.Empty(t, log.String())
}

// FI-07, FI-12
func TestShedHistory_AFailedWriteEndsTheConnection(t *testing.T) {
	disk := &fakeDisk{limit: 1 << 18}
	b := openTuned(t, tempPath(t), Options{MaxPayload: 1000, Logger: slog.New(slog.DiscardHandler)}, small(disk))
	must(b.Create("t", 1))
	must(b.CreateGroup("t", "g"))
	must(b.Retain("t", forADay))
	disk.locked(func() {
		disk.refuse = func(op diskOp) error {
			if bytes.Contains(op.data, []byte("shed_history")) {
				return syscall.EIO
			}
			return nil
		}
	})
	var err error
	for offset := int64(1); err == nil; offset++ {
		require.Less(t, offset, int64(2000))
		if _, err = b.Publish("t", 0, fmt.Sprintf("%1000d", offset)); err == nil {
			_, err = b.Seek("t", "g", 0, offset)
		}
	}
	assert.NotErrorIs(t, err, broker.ErrDiskFull)
	_, err = b.Topics()
	assert.ErrorIs(t, err, broker.ErrStorage)
}

// FI-12
func TestHistory_ItsDamageHoldsUpNoOtherGroup(t *testing.T) {
	b := openQuietly(t, damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		must(b.Retain("t", forADay))
		fillPartitions(b, 1, event.SendOptions{})
		skipAll(b)
	}))
	_, err := b.Peek("t", "", 0, 0, 100)
	require.ErrorIs(t, err, broker.ErrDamaged)
	must(b.Retain("t", event.Retention{MaxBytes: must(b.History("t")).Bytes}))
	fillPartitions(b, 1, event.SendOptions{Key: "k"})
	skipAll(b)
	assert.GreaterOrEqual(t, must(b.History("t")).Oldest[0], int64(recordsOfAPartition))
	assert.NotEmpty(t, must(b.Peek("t", "", 0, 0, 100)))
}

// FI-10
func TestHistory_ASeekPassesADamagedBlock(t *testing.T) {
	b := openQuietly(t, damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		must(b.Retain("t", forADay))
		fillPartitions(b, 1, event.SendOptions{})
	}))
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.DiscardHandler))
	s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil }, event.ServeOptions{}))
	require.ErrorIs(t, b.WaitIdle(t.Context(), "t", "g"), broker.ErrDamaged)
	s.Stop(t.Context())
	assert.Zero(t, must(b.SeekTo("t", "g", event.End)))
	assert.EqualValues(t, recordsOfAPartition, must(b.History("t")).Records)
}

// EX-47. The damage shows which blocks the search reads.
func TestSeekTo_ReadsOnlyTheBlockWithTheTime(t *testing.T) {
	b := openQuietly(t, damagedFile(t, 1, event.ByPartition, func(b *event.Broker) {
		for i := range recordsOfAPartition {
			o := event.SendOptions{Time: time.UnixMilli(int64(i))}
			must(b.Send(t.Context(), "t", fmt.Sprintf("0/%03d%90s", i, ""), o))
		}
		must(b.CreateGroup("t", "keeps-all"))
	}))
	for _, start := range []int64{1, 2, 3, 4, 5, 30, 31, 32, 33, 34, 39, 40} {
		assert.Equal(t, recordsOfAPartition-start, must(b.SeekTo("t", "g", event.Start(start))))
	}
	_, err := b.SeekTo("t", "g", 20)
	require.ErrorIs(t, err, broker.ErrDamaged)
	_, err = b.CreateGroup("t", "new", event.Start(20))
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.Equal(t, []string{"g", "keeps-all"}, must(b.Groups("t")))
}

// EX-42, EX-43, SV-06
func TestResume_WakesTheWorkersOfAnotherConnection(t *testing.T) {
	var log syncLog
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	for i, order := range []event.Order{event.ByPartition, event.ByKey} {
		path := tempPath(t)
		b := openQuietly(t, path)
		operator := openQuietly(t, path)
		must(b.Create("t", 1))
		s := must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
			if r.Attempt == 1 {
				r.RetryAfter(time.Hour, "")
			}
			return nil
		}, event.ServeOptions{Order: order}))
		must(b.Publish("t", 0, "x"))
		eventually(t, "the first attempt", func() bool { return must(operator.Inspect("t")).Groups[0].Failed == 1 })
		drained := make(chan error, 1)
		go func() {
			err := s.Drain(t.Context())
			drained <- err
		}()
		must(operator.Pause("t", "g"))
		eventually(t, "the drain logs", func() bool { return log.count("drain waits for a paused group") == i+1 })
		assert.Equal(t, 1, must(operator.RetryNow("t", "g")))
		must(operator.Resume("t", "g"))
		require.NoError(t, <-drained)
		assert.Zero(t, must(b.Inspect("t")).Groups[0].Lag)
	}
}
