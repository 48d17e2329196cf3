package pubsub

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

var _ func(*Broker, string, string) ([]Letter, error) = (*Broker).DeadLetters

func TestOptionsCheck(t *testing.T) {
	require.NoError(t, Options{Dispatcher: Pool, Workers: 2}.Check())
	require.ErrorIs(t, Options{Workers: 2}.Check(), broker.ErrInvalidArgument)
}
