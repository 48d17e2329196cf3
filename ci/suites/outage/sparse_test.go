//go:build linux

package outage

import (
	"fmt"
	"testing"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/stretchr/testify/require"
)

// CL-19. Each page has three short dead letters and a long one. The long ones have three times the quota together.
func TestFull_DiscardedDeadLettersFreeTheirPages(t *testing.T) {
	skipInShortForm(t)
	t.Parallel()
	const (
		maxBytes      = 3_000_000
		snapshotBytes = 512 << 10
		quota         = 2*maxBytes + 6*snapshotBytes // the manual's quota, for these smaller snapshots
		rounds, long  = 27, 10
	)
	s := newSite(t, 1, account(fmt.Sprintf("jetstream: {max_file: %d}", quota)))
	s.replica("--snapshot-bytes", fmt.Sprint(snapshotBytes))
	s.maxBytes = maxBytes
	b := s.client()
	_, err := b.Join("t", "g", "m")
	require.NoError(t, err)
	reject := func(payload string) (delivery int64) {
		s.await(func() error {
			_, err := b.Publish("t", 0, payload)
			return err
		})
		next, err := b.NextAt("t", "g", "m", nil, 1, time.Now())
		require.NoError(t, err)
		r := next.Records[0]
		_, err = b.NextAt("t", "g", "m", []event.Settlement{r.Settle(event.Reject)}, 0, time.Now())
		require.NoError(t, err)
		return r.Delivery
	}
	var earlier []int64 // the long dead letters of the last round, which a checkpoint has put into pages by now
	for range rounds {
		var deliveries []int64
		for n := range long {
			for range 3 {
				reject("short")
			}
			deliveries = append(deliveries, reject(padded(n, largeRecord)))
		}
		_, err := b.Discard("t", "g", earlier)
		require.NoError(t, err)
		earlier = deliveries
	}
	left, err := b.Failures("t", "g")
	require.NoError(t, err)
	require.Len(t, left, 3*rounds*long+long)
}
