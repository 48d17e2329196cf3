package file

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

const recordsOfAPartition = 40

// fillPartitions sends records such as "1/007" to each partition of the topic t.
func fillPartitions(b *event.Broker, partitions int, o event.SendOptions) {
	for i := range partitions * recordsOfAPartition {
		o.Partition = new(i % partitions)
		must(b.Send(context.Background(), "t", fmt.Sprintf("%d/%03d%90s", i%partitions, i/partitions, ""), o))
	}
}

// damagedFile returns the path of a file in which every copy of the record "0/020" is damaged. It has the topic t, and
// the group g.
func damagedFile(t *testing.T, partitions int, order event.Order, prepare func(*event.Broker)) string {
	path := tempPath(t)
	b := openTuned(t, path, Options{MaxBytes: 1 << 20}, small(&fakeDisk{}))
	must(b.Create("t", partitions))
	must(b.CreateGroup("t", "g", order))
	prepare(b)
	require.NoError(t, b.Close())
	content := must(os.ReadFile(path))
	require.NoError(t, os.WriteFile(path, bytes.ReplaceAll(content, []byte("0/020"), []byte("0/02o")), 0o600))
	return path
}

func openQuietly(t *testing.T, path string) *event.Broker {
	return openTuned(t, path, Options{Logger: slog.New(slog.DiscardHandler)}, small(&fakeDisk{}))
}

// A syncLog is a log that several goroutines may use.
type syncLog struct {
	mu    sync.Mutex
	lines bytes.Buffer
}

func (l *syncLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines.Write(p)
}

func (l *syncLog) count(text string) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return bytes.Count(l.lines.Bytes(), []byte(text))
}

// serveUntilStranded returns the numbers that a service handles of each partition, until only damage is left.
func serveUntilStranded(t *testing.T, b *event.Broker, order event.Order) (handled [2][]int) {
	var log syncLog
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.NewTextHandler(&log, nil)))
	var mu sync.Mutex
	s := must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
		var partition, number int
		must(fmt.Sscanf(r.Payload, "%d/%d", &partition, &number))
		mu.Lock()
		defer mu.Unlock()
		handled[partition] = append(handled[partition], number)
		return nil
	}, event.ServeOptions{Workers: 3, Order: order}))
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	err := b.WaitIdle(ctx, "t", "g")
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.ErrorContains(t, err, `holds up the partitions [0] of topic "t" for group "g"; `+remote.DamageAdvice(false))
	eventually(t, "the service logs the damage", func() bool { return log.count("eventbroker salvage") > 0 })
	assert.True(t, s.Running())
	s.Stop(ctx)
	assert.Equal(t, 1, log.count("level=ERROR"))
	return handled
}

func numbersBelow(end int) (numbers []int) {
	for n := range end {
		numbers = append(numbers, n)
	}
	return numbers
}

// FI-10. A second connection replays the calls.
func TestQuarantine_OtherPartitionsGoOn(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		path := damagedFile(t, 2, order, func(b *event.Broker) { fillPartitions(b, 2, event.SendOptions{Key: "k"}) })
		b := openQuietly(t, path)
		other := openQuietly(t, path)
		handled := serveUntilStranded(t, b, order)
		assert.Equal(t, numbersBelow(recordsOfAPartition), handled[1], order)
		assert.Equal(t, numbersBelow(len(handled[0])), handled[0], order)
		assert.Equal(t, recordsOfAPartition-len(handled[0]), must(other.Inspect("t")).Groups[0].Lag,
			"all handled records are acknowledged")
		assert.Equal(t, 1, must(other.Inspect("t")).Groups[0].Damaged)
		assert.Equal(t, must(b.Describe("t")), must(other.Describe("t")))

		_, err := b.Peek("t", "g", 0, 0, 100)
		assert.ErrorContains(t, err, `of partition 0 of topic "t"; `+remote.DamageAdvice(false))
		require.ErrorIs(t, b.Backup(path+".backup"), broker.ErrDamaged)
		assert.NoFileExists(t, path+".backup")
		again := slices.Concat(handled[0], serveUntilStranded(t, b, order)[0]) // a new member tries the block again
		assert.Equal(t, numbersBelow(len(again)), again, order)
	}
}

// FI-10
func TestQuarantine_OfEveryKindOfBlock(t *testing.T) {
	takeAll := func(b *event.Broker, outcome event.Outcome) {
		for range recordsOfAPartition {
			for _, r := range must(b.NextAt("t", "g", "m", nil, 64, time.Now())).Records {
				if outcome != event.Keep {
					must(b.NextAt("t", "g", "m", []event.Settlement{r.Settle(outcome)}, 0, time.Now()))
				}
			}
		}
	}
	for name, test := range map[string]struct {
		order   event.Order
		prepare func(*event.Broker)
	}{
		"delayed": {event.ByPartition, func(b *event.Broker) {
			fillPartitions(b, 2, event.SendOptions{NotBefore: time.UnixMilli(1)})
		}},
		"held back": {event.ByKey, func(b *event.Broker) {
			fillPartitions(b, 2, event.SendOptions{Key: "k"})
			must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
			takeAll(b, event.Keep)
		}},
		"redelivered": {event.ByPartition, func(b *event.Broker) {
			fillPartitions(b, 2, event.SendOptions{})
			must(b.Join("t", "g", "m"))
			takeAll(b, event.Reject)
			must(b.Redeliver("t", "g", event.Deliveries(must(b.Failures("t", "g")))))
		}},
	} {
		t.Run(name, func(t *testing.T) {
			b := openQuietly(t, damagedFile(t, 2, test.order, test.prepare))
			handled := serveUntilStranded(t, b, test.order)
			assert.Equal(t, numbersBelow(recordsOfAPartition), handled[1])
			assert.Equal(t, numbersBelow(len(handled[0])), handled[0])
		})
	}
}

// FI-10
func TestQuarantine_AMemberWithoutOtherWorkFails(t *testing.T) {
	fill := func(partitions int) func(*event.Broker) {
		return func(b *event.Broker) { fillPartitions(b, partitions, event.SendOptions{}) }
	}
	b := openQuietly(t, damagedFile(t, 1, event.ByPartition, fill(1)))
	handled := 0
	err := b.Consume(t.Context(), "t", "g", func(context.Context, *event.HeldRecord) error {
		handled++
		return nil
	}, event.ConsumeOptions{})
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.EqualValues(t, handled, must(b.Describe("t")).Groups[0].Partitions[0].Committed,
		"the last record before the block is acknowledged")

	b = openQuietly(t, damagedFile(t, 2, event.ByPartition, fill(2)))
	must(b.Join("t", "g", "m"))
	var polled []event.Record
	poll := func() error {
		records, err := b.Poll("t", "g", "m", 2)
		for _, r := range records {
			must(b.Ack("t", "g", "m", r.Partition, r.Offset))
		}
		polled = append(polled, records...)
		return err
	}
	for range recordsOfAPartition {
		require.NoError(t, poll())
	}
	require.ErrorIs(t, poll(), broker.ErrDamaged)
	must(b.Seek("t", "g", 0, 30))
	require.NoError(t, poll())
	assert.Equal(t, "0/030", polled[len(polled)-1].Payload[:5])
	assert.True(t, slices.ContainsFunc(polled, func(r event.Record) bool { return r.Payload[:5] == "1/039" }))
}

// FI-10. The first member gets the damaged partition, and nothing else.
func TestQuarantine_ALoopWaitsUntilItsTimeout(t *testing.T) {
	b := openQuietly(t, damagedFile(t, 2, event.ByPartition, func(b *event.Broker) {
		fillPartitions(b, 2, event.SendOptions{})
	}))
	defer slog.SetDefault(slog.Default())
	slog.SetDefault(slog.New(slog.DiscardHandler))
	must(b.JoinWith("t", "g", "z", event.Rules{}))
	consume := func() error {
		o := event.ConsumeOptions{Member: "a", Timeout: time.Millisecond}
		return b.Consume(t.Context(), "t", "g", func(context.Context, *event.HeldRecord) error { return nil }, o)
	}
	require.NoError(t, consume(), "the group still has sound records")
	must(b.Leave("t", "g", "z"))
	require.ErrorIs(t, consume(), broker.ErrDamaged)
}

// FI-10. The acknowledgement of a suspect needs the damaged block with the next record of its key.
func TestQuarantine_EndsOnlyTheDeliveryThatNeedsTheBlock(t *testing.T) {
	rules := event.Rules{Order: event.ByKey, MaxAttempts: 2}
	path := damagedFile(t, 2, event.ByKey, func(b *event.Broker) {
		for _, payload := range []string{"head", "0/020", "other"} {
			o := event.SendOptions{Key: fmt.Sprint(payload == "other"), Partition: new(0)}
			must(b.Send(t.Context(), "t", fmt.Sprintf("%600s", payload), o)) // fills a block
		}
		must(b.JoinWith("t", "g", "m", rules))
		must(b.NextAt("t", "g", "m", nil, 64, time.Now()))
	})
	quiet := Options{Logger: slog.New(slog.DiscardHandler)}
	lost, c := connect(t, path, quiet, small(&fakeDisk{}))
	must(lost.JoinWith("t", "g", "m", rules))
	must(lost.NextAt("t", "g", "m", nil, 1, time.Now()))
	kill(lost, c)

	b := openQuietly(t, path)
	second := openQuietly(t, path)
	must(b.JoinWith("t", "g", "m", rules))
	must(second.JoinWith("t", "g", "n", rules))
	head := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
	other := must(second.NextAt("t", "g", "n", nil, 1, time.Now())).Records[0]
	assert.Equal(t, event.Taken{Settled: []int{event.Late}},
		must(b.NextAt("t", "g", "m", []event.Settlement{head.Settle(event.Ack)}, 1, time.Now())))
	assert.Equal(t, event.Taken{Settled: []int{event.Settled}},
		must(second.NextAt("t", "g", "n", []event.Settlement{other.Settle(event.Ack)}, 1, time.Now())))
}
