package inspect

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/event/internal/core"
)

// No case reaches FindStart, because only the command peek calls it.
func TestFindStart_ReturnsTheEndOfAKnownPartition(t *testing.T) {
	b := &core.Broker{}
	require.NoError(t, b.Init(1, broker.Options{}))
	block.Must(b.Create("t", 1))
	topic := block.Must(b.Topic("t"))
	block.Must(topic.Publish(0, "a"))
	require.EqualValues(t, 1, block.Must(FindStart(b, "t", "", 0, base.End)))

	_, err := FindStart(b, "t", "", 1, base.End)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	_, err = FindStart(b, "missing", "", 0, base.End)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
}
