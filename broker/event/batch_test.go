package event

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// The error names the invalid item of the batch by its index (EB-17), and the
// batch changes nothing.
func TestBatchErrorsNameTheItem(t *testing.T) {
	b := brokerWithRecords(t)
	valid := msg(0, "x")
	long := strings.Repeat("x", 1025)
	for text, messages := range map[string][]Message{
		"messages: partition of message 2: 3 is outside 0 through 2":  {valid, valid, msg(3, "x")},
		"messages: partition of message 0: -1 is outside 0 through 2": {msg(-1, "\xff"), valid},
		"messages: has 1025 elements; at most 1024 are allowed":       make([]Message, MaxBatch+1),
		"messages: payload of message 1: " + payloadFault(t, "\xff"):  {valid, msg(0, "\xff")},
		"messages: payload of message 1: " + payloadFault(t, long):    {valid, msg(0, long)},
	} {
		offsets, err := b.PublishMany("t", messages)
		assert.Nil(t, offsets)
		assert.Equal(t, "messages", argumentOf(err))
		assert.EqualError(t, err, "invalid argument: "+text)
	}
	for text, positions := range map[string][]Position{
		"positions: partition of position 1: 3 is outside 0 through 2": {pos(0, 0), pos(3, 0)},
		"positions: has 1025 elements; at most 1024 are allowed":       make([]Position, MaxBatch+1),
		"positions: offset of position 0: -1 is negative":              {pos(0, -1)},
	} {
		acked, err := b.AckMany("t", "absent", "m", positions)
		assert.Nil(t, acked)
		assert.Equal(t, "positions", argumentOf(err))
		assert.EqualError(t, err, "invalid argument: "+text)
	}
	_, err := b.AckMany("t", "g!", "m", nil)
	assert.Equal(t, "group", argumentOf(err))
	_, err = b.AckMany("t", "g", "", nil)
	assert.Equal(t, "member", argumentOf(err))
	offset, err := b.Publish("t", 0, "next")
	require.NoError(t, err)
	require.EqualValues(t, 1, offset, "invalid batches use no offset")
	require.NoError(t, b.check())
}

func payloadFault(t *testing.T, payload string) string {
	t.Helper()
	var refused *broker.ArgumentError
	require.ErrorAs(t, (&broker.Limits{MaxPayload: 1024}).CheckPayload(payload), &refused)
	return refused.Reason
}
