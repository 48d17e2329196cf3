package eventbroker_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// EX-65
func TestBatch_HasALimitInBytes(t *testing.T) {
	t.Parallel()
	refuseLargeBatches(t, "memory:")
	refuseLargeBatches(t, filepath.Join(t.TempDir(), "shop.db"))
}

// EX-65
func TestCluster_ABatchHasALimitInBytes(t *testing.T) {
	t.Parallel()
	refuseLargeBatches(t, startCluster(t)+"/shop")
}

func refuseLargeBatches(t *testing.T, address string) {
	const reason = "have more than 268435456 bytes (256 MiB), which is the limit of a batch; split the batch"
	const fitting = event.MaxBatchBytes / broker.MaxMaxPayload
	longest := strings.Repeat("x", broker.MaxMaxPayload)
	b := open(t, address, eventbroker.Options{})
	must(b.Create("t", 1))

	messages := append(slices.Repeat([]event.Message{{Payload: longest}}, fitting), event.Message{Payload: "x"})
	_, err := b.PublishMany("t", messages)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	require.EqualError(t, err, "invalid argument: messages: "+reason)

	records := slices.Repeat([]event.ProducerRecord{{Payload: longest}}, fitting)
	for _, last := range []event.ProducerRecord{{Payload: "x"}, {Key: "x"}, {ID: "x"}, {Headers: []event.Header{{}}}} {
		_, err = b.SendMany(t.Context(), "t", append(records, last), event.SendManyOptions{Timeout: event.Forever})
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		require.EqualError(t, err, "invalid argument: records: "+reason)
	}

	messages[0].Payload += "x"
	_, err = b.PublishMany("t", messages)
	require.ErrorContains(t, err, "payload of message 0: is 1048577 bytes long")
	assert.Zero(t, must(b.Describe("t")).Partitions[0].Next)
}
