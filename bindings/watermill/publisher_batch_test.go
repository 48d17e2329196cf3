package ebwatermill

import (
	"slices"
	"strings"
	"testing"

	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestFirstBatch_StaysWithinTheLimitInBytes(t *testing.T) {
	key := strings.Repeat("k", 1_000_000) // unlike a payload, it is not copied
	p := &Publisher{config: PublisherConfig{Key: func(string, *message.Message) string { return key }}}
	records, err := p.firstBatch("orders", slices.Repeat([]*message.Message{message.NewMessage("a", nil)}, 300))
	require.NoError(t, err)
	assert.Equal(t, event.MaxBatchBytes/len(key), len(records)) //nolint:testifylint // Len would print the keys
}
