package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// FI-03.
func TestAppendedAt(t *testing.T) {
	r, err := NewReplicated(100, broker.Options{}, nil)
	require.NoError(t, err)
	_, err = r.Broker.Create("t", 2)
	require.NoError(t, err)
	for _, call := range []struct {
		position int64
		records  int
	}{{0, 1}, {1, 2}, {30, 0}, {70, 3}, {90, 1}} {
		r.Begin(Call{Topic: "t", Level: codec.Latest, Position: call.position})
		for range call.records {
			r.topic.partitions[0].append(stored.Record{})
		}
		r.End()
		assert.Equal(t, call.position > 0 && call.records > 0, r.HasAppended(), "position %d", call.position)
	}
	for offset, want := range []int64{0, 1, 1, 70, 70, 70, 90} {
		assert.Equal(t, want, r.AppendedAt(0, int64(offset)), "offset %d", offset)
	}
	assert.Zero(t, r.AppendedAt(1, 0), "another partition")
	assert.Len(t, r.appends[&r.topic.partitions[0]], 3, "a batch has one mark")
}
