package eventbroker_test

import (
	"context"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func TestErrReject_WithPrefetch(t *testing.T) { checkReject(t, filepath.Join(t.TempDir(), "shop.db")) }

func TestCluster_ErrRejectWithPrefetch(t *testing.T) { checkReject(t, startCluster(t)+"/shop") }

func checkReject(t *testing.T, address string) {
	b := open(t, address, eventbroker.Options{})
	must(b.CreateWith("t", event.CreateOptions{Groups: []string{"g"}}))
	records := make([]event.ProducerRecord, 100)
	records[70].Payload = "bad"
	must(b.SendMany(t.Context(), "t", records, event.SendManyOptions{}))
	s := must(b.Serve("t", "g", func(_ context.Context, r *event.HeldRecord) error {
		if r.Payload == "bad" {
			return event.ErrReject
		}
		return nil
	}, event.ServeOptions{Prefetch: 64}))
	defer s.Stop(t.Context())
	require.NoError(t, s.WaitIdle(t.Context()))
	letters := must(b.Failures("t", "g"))
	require.Len(t, letters, 1)
	assert.Equal(t, "bad", letters[0].Record.Payload)
	assert.Equal(t, 1, letters[0].Record.Attempt)
}
