package event

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// Each seek frees the bytes of one record, which lets exactly one sender in, whatever its topic.
func TestMaxBytes_SendersGetRoomInTheirOrder(t *testing.T) {
	const records, size = 10, 57
	b, err := New(records, Options{MaxBytes: records * size})
	require.NoError(t, err)
	must := func(_ any, err error) { require.NoError(t, err) }
	for _, topic := range []string{"a", "b", "c", "t", "t", "t", "t", "t", "t", "t"} {
		must(b.Create(topic, 1))
		must(b.Send(t.Context(), topic, "x", SendOptions{}))
	}
	must(b.CreateGroup("t", "g"))
	var senders []*Sender
	for _, name := range []string{"b", "a", "c", "a", "b", "c"} {
		topic, err := b.Topic(name)
		require.NoError(t, err)
		s, err := topic.broker.StartSend("t", "x", SendOptions{}, Forever)
		require.NoError(t, err)
		senders = append(senders, s)
	}
	for i := range 5 {
		must(b.Seek("t", "g", 0, int64(i+1)))
		require.NoError(t, senders[i].Wait(ended), "step %d", i)
		require.Error(t, senders[i+1].Wait(ended), "step %d", i)
	}
	_, err = senders[5].Stop()
	assert.ErrorIs(t, err, broker.ErrFull)
	assert.ErrorContains(t, err,
		"the broker stores 570 bytes, 0 of them in dead letters, and the option max_bytes is 570")
}
