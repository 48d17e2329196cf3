package event

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func newBroker(t *testing.T, capacity int) *Broker {
	b, err := New(capacity, Options{})
	require.NoError(t, err)
	return b
}

// must returns the value, and panics if err is not nil.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func msg(partition int, payload string) Message {
	return Message{Partition: partition, Payload: payload}
}

func pos(partition int, offset int64) Position {
	return Position{Partition: partition, Offset: offset}
}
