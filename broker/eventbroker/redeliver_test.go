package eventbroker_test

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// EX-08
func TestRedeliver_TakesAllFailures(t *testing.T) {
	t.Parallel()
	repairOutage(t, "memory:")
	repairOutage(t, filepath.Join(t.TempDir(), "outage.db"))
}

// EX-08
func TestCluster_RedeliverTakesAllFailures(t *testing.T) {
	t.Parallel()
	repairOutage(t, startCluster(t)+"/shop")
}

func repairOutage(t *testing.T, address string) {
	const count = event.MaxDeadLetters + event.MaxBatch
	b := open(t, address, eventbroker.Options{})
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	for range count / event.MaxBatch {
		must(b.PublishMany("t", make([]event.Message, event.MaxBatch)))
	}
	rejectAll := func() []int64 {
		var rejects []event.Settlement
		for offset := int64(0); ; {
			records := must(b.NextAt("t", "g", "m", rejects, event.MaxRecords, time.Now())).Records
			if len(records) == 0 {
				return event.Deliveries(must(b.Failures("t", "g")))
			}
			rejects = nil
			for _, r := range records {
				require.Equal(t, offset, r.Offset)
				rejects = append(rejects, r.Settle(event.Reject))
				offset++
			}
		}
	}
	require.Equal(t, count, must(b.Redeliver("t", "g", rejectAll())))
	require.Equal(t, count, must(b.Discard("t", "g", rejectAll())))
}
