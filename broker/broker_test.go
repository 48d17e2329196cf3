package broker_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func TestArgumentErrorsAreFoundByIsAndAs(t *testing.T) {
	err := broker.CheckRange("max_records", 65, 1, 64)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	var argument *broker.ArgumentError
	require.ErrorAs(t, err, &argument)
	assert.Equal(t, "max_records", argument.Argument)
	assert.Equal(t, "65 is outside 1 through 64", argument.Reason)
	assert.EqualError(t, err, "invalid argument: max_records: 65 is outside 1 through 64")
	assert.NotErrorIs(t, err, broker.ErrClosed)
}

// Tests every byte at the beginning, in the middle and at the end.
func TestCheckNameWithEveryByte(t *testing.T) {
	const allowed = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-"
	for c := range 256 {
		for _, format := range []string{"?", "?ab", "a?b", "ab?"} {
			value := strings.ReplaceAll(format, "?", string([]byte{byte(c)}))
			err := new(broker.Limits).CheckName("topic", value)
			if strings.IndexByte(allowed, byte(c)) >= 0 {
				assert.NoError(t, err, "%q", value)
			} else {
				assert.ErrorIs(t, err, broker.ErrInvalidArgument, "%q", value)
				assert.ErrorContains(t, err, "topic: ", "%q", value)
			}
		}
	}
}

func TestCheckNameCountsBytes(t *testing.T) {
	require.NoError(t, new(broker.Limits).CheckName("group", strings.Repeat("a", 64)))
	require.EqualError(t, new(broker.Limits).CheckName("group", strings.Repeat("a", 65)),
		"invalid argument: group: is 65 bytes long; "+
			"a name has 1 to 64 bytes, or up to 249 with the option kafka_limits")
	require.EqualError(t, new(broker.Limits).CheckName("group", ""),
		"invalid argument: group: is empty; a name has 1 to 64 bytes")
}

func TestCheckNameEscapesTheName(t *testing.T) {
	require.EqualError(t, new(broker.Limits).CheckName("member", "é\n"),
		`invalid argument: member: "\u00e9\n" has a wrong character at byte 0; a name is made of A-Z a-z 0-9 _ -`)
}

func TestKafkaLimits(t *testing.T) {
	kafka := broker.Limits{KafkaLimits: true}
	for _, name := range []string{"orders.created", "...", strings.Repeat("a.", 124) + "b"} {
		assert.NoError(t, kafka.CheckName("topic", name), name)
	}
	assert.EqualError(t, kafka.CheckName("topic", "."), `invalid argument: topic: "." is not a name`)
	assert.EqualError(t, kafka.CheckName("topic", ".."), `invalid argument: topic: ".." is not a name`)
	assert.EqualError(t, kafka.CheckName("topic", "a b"),
		`invalid argument: topic: "a b" has a wrong character at byte 1; a name is made of A-Z a-z 0-9 _ - .`)
	assert.ErrorContains(t, kafka.CheckName("topic", strings.Repeat("a", 250)),
		"is 250 bytes long; a name has 1 to 249 bytes")
	assert.ErrorContains(t, new(broker.Limits).CheckName("topic", "a.b"), "with the option kafka_limits also of dots")
}

func TestBinaryAllowsAnyBytes(t *testing.T) {
	binary := broker.Limits{MaxPayload: 2, Binary: true}
	assert.NoError(t, binary.CheckPayload("\xff\x00"))
	assert.ErrorContains(t, binary.CheckPayload("\xff\xff\xff"), "is 3 bytes long")
}

func TestCheckPayload(t *testing.T) {
	tests := []struct {
		why, value string
		limit      int
		reason     string
	}{
		{"the empty payload is valid", "", 1, ""},
		{"a NUL is an ordinary byte", "\x00", 1, ""},
		{"the limit is in bytes", "é", 2, ""},
		{"the limit is in bytes, not characters", "é", 1, "is 2 bytes long, but the option max_payload is 1"},
		{"U+FFFD itself is valid, though decoders use it for errors", "\ufffd", 3, ""},
		{"the error has the offset", "ab\ufffd\xff", 9,
			"is not valid UTF-8 at byte 5; the option binary allows any bytes"},
		{"surrogates are not UTF-8", "\xed\xa0\x80", 9,
			"is not valid UTF-8 at byte 0; the option binary allows any bytes"},
		{"an incomplete sequence is not UTF-8", "a\xe2\x82", 9,
			"is not valid UTF-8 at byte 1; the option binary allows any bytes"},
		{"an overlong form is not UTF-8", "\xc0\x80", 9,
			"is not valid UTF-8 at byte 0; the option binary allows any bytes"},
	}
	for _, test := range tests {
		err := (&broker.Limits{MaxPayload: test.limit}).CheckPayload(test.value)
		if test.reason == "" {
			assert.NoError(t, err, test.why)
			continue
		}
		assert.EqualError(t, err, "invalid argument: payload: "+test.reason, test.why)
	}
}
