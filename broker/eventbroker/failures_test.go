package eventbroker_test

import (
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// allocatedBy returns the bytes that the process allocates during the call. So its test must not be parallel.
func allocatedBy(call func()) int {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	call()
	runtime.ReadMemStats(&after)
	return int(after.TotalAlloc - before.TotalAlloc)
}

func TestFailures_InAFileAllocatesOnlyItsResult(t *testing.T) {
	const count, size = 320, 64 << 10
	path := filepath.Join(t.TempDir(), "shop.db")
	b := open(t, path, eventbroker.Options{NoSync: true})
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
	must(b.JoinWith("t", "g", "m", event.Rules{Order: event.ByKey}))
	var want []event.ConsumerRecord
	for i := range count {
		payload := fmt.Sprint(i) + strings.Repeat("x", size-8)
		must(b.Send(t.Context(), "t", payload, event.SendOptions{Key: fmt.Sprint(i)}))
		r := must(b.NextAt("t", "g", "m", nil, 1, time.Now())).Records[0]
		must(b.SettleWith("t", "g", "m", r.Settle(event.Reject), fmt.Sprint("reason ", i), time.Time{}))
		want = append(want, r)
	}

	var failures []event.Failure
	assert.Less(t, allocatedBy(func() { failures = must(b.Failures("t", "g")) }), count*size*3/2)
	require.Len(t, failures, count)
	for i, f := range failures {
		require.True(t, want[i] == f.Record, "record %d", i) //nolint:testifylint // a difference would be too long
		require.Equal(t, []string{fmt.Sprint("reason ", i), "m"}, []string{f.Reason, f.Member})
	}

	seen := 0
	read := func(list private.FailureList) {
		for range list.All {
			seen++
		}
	}
	assert.Less(t, allocatedBy(func() { require.NoError(t, private.ReadFailures(b, "t", "g", read)) }), count*size/4)
	assert.Equal(t, count, seen)
}
