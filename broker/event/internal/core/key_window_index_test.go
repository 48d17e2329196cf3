package core

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// The model's windows are too small for an index. So this test compares it with the search of a small window.
func TestWindowIndex_FindsWhatASearchFinds(t *testing.T) {
	const keys = indexedEntries + 100
	r := newEmptyReplica(t, 3*keys, broker.Options{KafkaLimits: true})
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	m := r.join(1, "g", "m", base.Rules{Order: base.ByKey, Backoff: time.Hour})
	topic, g := r.Broker.topics.findGroup("t", "g")
	w := g.window(0)
	failAll := func() {
		for result := (base.NextResult{Repeat: true}); result.Repeat || len(result.Records) > 0; {
			var failed []base.Settlement
			for _, record := range result.Records {
				failed = append(failed, record.Settle(base.Fail))
			}
			result = block.Must(r.Next(base.Taken{}, m, failed, base.MaxRecords, base.NextOptions{}, base.Batch{}))
		}
	}
	idOf := func(offset int64) string { return fmt.Sprint(offset / 3) }
	var hints []stored.KeyHint
	for i := range int64(2 * keys) {
		block.Must(r.Send("t", "", base.SendOptions{Key: fmt.Sprint(i % keys), ID: idOf(i), Latest: true}, false))
		hints = append(hints, stored.HintOf(topic.partitions[0].record(i).KeyHash()))
	}
	r.call(1, failAll)
	require.NotNil(t, w.index)

	random := rand.New(rand.NewPCG(1, 1))
	for step := 0; w.index != nil; step++ {
		offset := random.Int64N(2 * keys)
		if block.Must(r.Broker.RejectID("t", "g", idOf(offset))) && step%5 == 0 {
			block.Must(r.Broker.Redeliver("t", "g", []int64{r.Broker.lastDelivery.Load()}))
		}
		failAll()
		if step%8 == 0 {
			plain := *w
			plain.index = nil
			require.ElementsMatch(t, plain.entriesAt(offset), w.entriesAt(offset))
			require.ElementsMatch(t, plain.entriesWithID(idOf(offset)), w.entriesWithID(idOf(offset)))
			require.Equal(t, plain.hasRecord(offset, 0), w.hasRecord(offset, hints[offset]))
		}
	}
	r.restart()
}
