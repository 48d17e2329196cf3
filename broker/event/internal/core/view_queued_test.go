package core

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// Two groups settle records out of order, so some records are only in one window, or in both (EX-57).
func TestQueuedAndMissed_CountEachRecordOnce(t *testing.T) {
	const records = 40
	for seed := range uint64(10) {
		random := rand.New(rand.NewPCG(seed, 0))
		r := newReplica(t, records, 1)
		rules := base.Rules{Order: base.ByKey}
		members := []base.Member{r.join(1, "g", "m", rules), r.join(1, "h", "n", rules)}
		for range records {
			r.send(0, []string{"", "a", "b", "c"}[random.IntN(4)])
		}
		var isSettled [2][records]bool
		for range 40 {
			i := random.IntN(2)
			for _, record := range r.next(members[i], 1, base.NextOptions{}, base.Batch{}).Records {
				if random.IntN(4) > 0 {
					r.settle(members[i], record, base.Ack)
					isSettled[i][record.Offset] = true
				}
			}
			queued := countUnsettled(isSettled[0][:], isSettled[1][:])
			require.Equal(t, map[string]int{"t": queued}, block.Must(r.Broker.Queued("t")), "seed %d", seed)

			oldest := r.topic.partitions[0].oldest()
			missed := max(countUnsettled(isSettled[0][:oldest]), countUnsettled(isSettled[1][:oldest]))
			require.Equal(t, missed, r.topic.missedBy(base.AllPartitions, &group{}).Records, "seed %d", seed)
		}
		assert.Empty(t, block.Must(r.Broker.Queued("other")))
		assert.Len(t, block.Must(r.Broker.Queued("")), 1)
	}
}

// countUnsettled counts the offsets that are unsettled in any group.
func countUnsettled(groups ...[]bool) (count int) {
	for offset := range groups[0] {
		if slices.ContainsFunc(groups, func(isSettled []bool) bool { return !isSettled[offset] }) {
			count++
		}
	}
	return count
}

func TestHoldsUp_NeedsARecordThatWaits(t *testing.T) {
	for _, order := range bothOrders {
		r := newReplica(t, 9, 1)
		m := r.join(1, "g", "m", base.Rules{Order: order})
		r.send(0, "a", "a")
		for _, want := range []bool{true, false} {
			record := r.take(m, 1)[0]
			assert.Equal(t, want, block.Must(r.Broker.HoldsUp("t", "g", 0, record.Offset)), order)
			r.settle(m, record, base.Ack)
		}
	}
}
