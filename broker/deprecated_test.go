package broker_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func TestDeprecatedChecksHaveTheDefaultLimits(t *testing.T) {
	require.NoError(t, broker.CheckIdentifier("group", strings.Repeat("x", 64)))
	for _, name := range []string{"", "a.b", strings.Repeat("x", 65)} {
		require.ErrorContains(t, broker.CheckIdentifier("group", name), "invalid argument: group: ")
	}

	require.NoError(t, broker.CheckPayload("é", 2))
	require.ErrorContains(t, broker.CheckPayload("é", 1), "payload: is 2 bytes long")
	require.ErrorContains(t, broker.CheckPayload("x", 0), "payload: is 1 bytes long", "0 is a limit, not the default")
	require.ErrorContains(t, broker.CheckPayload("a\xff", 2), "payload: is not valid UTF-8 at byte 1")

	require.EqualError(t, broker.UnknownTopic("t"), `invalid argument: topic: "t" does not exist`)
	require.ErrorContains(t, broker.UnknownTopic("a.b"), "wrong character at byte 1")
}

func TestDeprecatedPayloadLimit(t *testing.T) {
	for option, want := range map[int]int{0: 1024, 1: 1, 1 << 20: 1 << 20} {
		limit, err := broker.PayloadLimit(option)
		require.NoError(t, err)
		assert.Equal(t, want, limit)
	}
	for _, option := range []int{-1, 1<<20 + 1} {
		_, err := broker.PayloadLimit(option)
		require.ErrorContains(t, err, "invalid argument: max_payload: ")
	}
}
