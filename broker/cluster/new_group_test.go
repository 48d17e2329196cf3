package cluster

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// EX-62, CL-14
func TestSpace_TheRecordsForANewGroupFillTheServersOnlyOnce(t *testing.T) {
	inQuota(t, 800_000, func(t *testing.T, q *quota) {
		b := q.newWorkload()
		must(b.Create("keyed", 1))
		must(b.JoinWith("keyed", "g", "m", event.Rules{Order: event.ByKey}))
		must(b.Publish("keyed", 0, "hangs"))
		require.Len(t, must(b.NextAt("keyed", "g", "m", nil, 1, time.Now())).Records, 1)
		refusals := 0
		for range 600 {
			_, err := b.Publish("keyed", 0, b.payload(0))
			if errors.Is(err, broker.ErrDiskFull) {
				refusals++
				b.awaitSpace()
				b.drain()
				continue
			}
			require.NoError(t, err)
			for _, r := range must(b.NextAt("keyed", "g", "m", nil, 9, time.Now())).Records {
				must(b.SettleWith("keyed", "g", "m", r.Settle(event.Ack), "", time.Now()))
			}
			synctest.Wait()
		}
		assert.Equal(t, 1, refusals)
	})
}
