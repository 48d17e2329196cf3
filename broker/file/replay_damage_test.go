package file

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// handle acknowledges records of the group g one by one, and collects their payloads. It stops after count records, or
// if none comes.
func handle(b *event.Broker, topic string, count int, handled *[]string) error {
	for ; count > 0; count-- {
		taken, err := b.NextAt(topic, "g", "m", nil, 1, time.Now())
		if err != nil || len(taken.Records) == 0 {
			return err
		}
		r := taken.Records[0]
		if _, err := b.NextAt(topic, "g", "m", []event.Settlement{r.Settle(event.Ack)}, 0, time.Now()); err != nil {
			return err
		}
		*handled = append(*handled, r.Payload[:5])
	}
	return nil
}

func payloadsIn(partition, count int) (payloads []string) {
	for n := range count {
		payloads = append(payloads, fmt.Sprintf("%d/%03d", partition, n))
	}
	return payloads
}

// FI-10, MV-06. A worker settles the first records of a block, and then the block is damaged.
func TestDamage_OfABlockThatTheJournalHasRead(t *testing.T) {
	const settled, count = 5, 30
	for name, test := range map[string]struct {
		order      event.Order
		hasHistory bool
		options    Options
		send       func(n int) event.SendOptions
		stays      bool // the worker has moved the records into memory, so the journal has them
	}{
		"history": {order: event.ByPartition, hasHistory: true},
		"budget":  {order: event.ByPartition, options: Options{MaxBytes: 1 << 20}},
		"by key": {order: event.ByKey, send: func(n int) event.SendOptions {
			return event.SendOptions{Key: fmt.Sprint(n)}
		}},
		"delayed": {order: event.ByPartition, stays: true, send: func(int) event.SendOptions {
			return event.SendOptions{NotBefore: time.UnixMilli(1)}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			path := tempPath(t)
			test.options.Logger = slog.New(slog.DiscardHandler)
			rules := event.Rules{Order: test.order}
			worker, c := connect(t, path, test.options, longJournal())
			for _, topic := range []string{"t", "other"} {
				must(worker.Create(topic, 2))
				must(worker.JoinWith(topic, "g", "m", rules))
			}
			if test.hasHistory {
				must(worker.Retain("t", event.Retention{Duration: time.Hour}))
			}
			send := func(topic string, partition int) {
				for n, payload := range payloadsIn(partition, count) {
					var o event.SendOptions
					if test.send != nil {
						o = test.send(n)
					}
					o.Partition = &partition
					must(worker.Send(t.Context(), topic, fmt.Sprintf("%s of %-100s", payload, topic), o))
				}
			}
			send("t", 0)
			checkpointNow(t, c)
			require.NoError(t, c.advanceHeader(c.lockedUntil(t.Context())))
			var handled, ofOther []string
			require.NoError(t, handle(worker, "t", settled, &handled))
			send("t", 1)
			send("other", 0)
			require.NoError(t, handle(worker, "other", settled, &ofOther))
			ep, _ := c.shared.position()
			damageText(t, path, "0/002 of t", ep.extent())

			late, lateClient := connect(t, path, test.options, longJournal())
			for _, topic := range []string{"t", "other"} {
				assert.Equal(t, must(worker.Describe(topic)), must(late.Describe(topic)))
			}
			kill(late, lateClient)
			kill(worker, c)

			report := must(check(path))
			assert.Nil(t, report.Undone)
			assert.Equal(t, test.stays, len(report.Losses) == 0, report.Losses)
			for _, loss := range report.Losses {
				if loss.Kind == remote.LostHistory {
					assert.Equal(t, []remote.Range{{First: 0, Last: settled - 1}}, loss.Offsets)
				} else {
					assert.EqualValues(t, settled, loss.Offsets[0].First, "the records before it are settled")
				}
			}

			b := openTuned(t, path, test.options, longJournal())
			must(b.JoinWith("other", "g", "m", rules))
			require.NoError(t, handle(b, "other", count, &ofOther))
			assert.Equal(t, payloadsIn(0, count), ofOther)
			must(b.JoinWith("t", "g", "m", rules))
			require.NoError(t, handle(b, "t", 2*count, &handled))
			if test.stays {
				assert.ElementsMatch(t, append(payloadsIn(0, count), payloadsIn(1, count)...), handled)
				return
			}
			assert.Equal(t, append(payloadsIn(0, settled), payloadsIn(1, count)...), handled)
			assert.ErrorIs(t, b.WaitIdle(t.Context(), "t", "g"), broker.ErrDamaged)
		})
	}
}
