package main

import (
	"context"
	"runtime"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestStatus_ShowsEachRecordThatKeepsEndingItsWorker(t *testing.T) {
	f := withKeyedBilling(t, 1)
	for _, key := range []string{"a", "b", "c", "d", "e", "f"} { // more than one page of pending
		f.send(key, key+strings.Repeat("x", 1_000_000))
	}
	for range 3 {
		b, err := eventbroker.At(t.Context(), f.home, eventbroker.Options{})
		require.NoError(t, err)
		var worker sync.WaitGroup
		worker.Go(func() {
			err := b.ConsumeBatches(t.Context(), "orders", "billing", func(context.Context, event.Batch) error {
				runtime.Goexit()
				return nil
			}, event.ConsumeOptions{}, event.BatchOptions{})
			assert.NoError(t, err)
		})
		worker.Wait()
		require.NoError(t, b.Close())
	}

	status := ok(t, "status", f.home)
	assert.Equal(t, 6, strings.Count(status, "STUCK"))
	assert.NotContains(t, status, "try now")
	_, commands, _ := strings.Cut(status, "see more:") // in the advice before it, the word BROKER may replace the path
	pasted := typed(t, "y\n", nil, paste(t, commands, "reject")...)
	require.Zero(t, pasted.code, pasted.err)
	ok(t, f.on("reject", "billing", "--offset", "5", "--partition", "0", "--yes")...)
	assert.Equal(t, 2, f.group("billing").DeadLetters)

	require.NoError(t, f.Close())
	status = ok(t, "status", f.home)
	require.Contains(t, status, "STUCK")
	assert.NotRegexp(t, `reject\s+file\s`, status, "the advice needs the path of a closed file, too")
}
