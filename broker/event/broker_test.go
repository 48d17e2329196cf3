package event

import (
	"errors"
	"strings"
	"testing"
	"time"
	"unsafe"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// Each call has one invalid argument, which the error must name.
func TestErrorsNameTheArgument(t *testing.T) {
	b := newBroker(t, 2)
	_, err := b.Create("t", 3)
	require.NoError(t, err)
	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	errs := map[string]error{}
	_, errs["topic"] = b.Create("a b", 1)
	_, errs["partition_count"] = b.Create("t", 65)
	_, errs["group"] = b.Join("t", "", "m")
	_, errs["member"] = b.Leave("t", "g", "é")
	_, errs["partition"] = b.Publish("t", 3, "")
	_, errs["payload"] = b.Publish("t", 0, strings.Repeat("x", 1025))
	_, errs["max_records"] = b.Poll("t", "g", "m", 65)
	_, errs["offset"] = b.Ack("t", "g", "m", 0, -1)
	for argument, err := range errs {
		assert.ErrorIs(t, err, broker.ErrInvalidArgument, argument)
		assert.Equal(t, argument, argumentOf(err))
	}
	require.NoError(t, b.check())
}

func argumentOf(err error) string {
	var invalid *broker.ArgumentError
	errors.As(err, &invalid)
	if invalid == nil {
		return ""
	}
	return invalid.Argument
}

func TestEveryCallFailsAfterClose(t *testing.T) {
	b := newBroker(t, 1)
	_, err := b.Create("t", 1)
	require.NoError(t, err)
	require.NoError(t, b.Close())
	require.NoError(t, b.Close(), "closing twice is allowed")
	for name, broken := range map[string]*Broker{"closed": b, "zero": {}} {
		assert.NoError(t, broken.Close(), name)
		for call, err := range everyCall(broken) {
			assert.ErrorIs(t, err, broker.ErrClosed, "%s: %s", name, call)
		}
	}
}

// everyCall makes each call with invalid arguments: a closed broker must return
// ErrClosed nevertheless.
func everyCall(b *Broker) map[string]error {
	errs := map[string]error{}
	_, errs["create"] = b.Create("", 0)
	_, errs["join"] = b.Join("", "", "")
	_, errs["leave"] = b.Leave("", "", "")
	_, errs["publish"] = b.Publish("", -1, "\xff")
	_, errs["poll"] = b.Poll("", "", "", 0)
	_, errs["ack"] = b.Ack("", "", "", -1, -1)
	_, errs["retry"] = b.Retry("", "", "", -1, -1)
	_, errs["topic"] = b.Topic("")
	_, errs["publish many"] = b.PublishMany("", make([]Message, MaxBatch+1))
	_, errs["ack many"] = b.AckMany("", "", "", make([]Position, MaxBatch+1))
	_, errs["next at"] = b.NextAt("", "", "", nil, -1, time.Time{})
	_, errs["failures"] = b.Failures("", "")
	_, errs["redeliver"] = b.Redeliver("", "", []int64{0})
	_, errs["seek"] = b.Seek("", "", -1, -1)
	_, errs["delete group"] = b.DeleteGroup("", "")
	_, errs["delete topic"] = b.DeleteTopic("")
	_, errs["topics"] = b.Topics()
	_, errs["groups"] = b.Groups("")
	_, errs["describe"] = b.Describe("")
	return errs
}

// The C interface passes strings whose memory the caller reuses.
func TestStoredNamesAreCopied(t *testing.T) {
	b := newBroker(t, 1)
	bytes := []byte("abc")
	name := nameIn(bytes)
	_, err := b.Create(name(0), 1)
	require.NoError(t, err)
	_, err = b.Join(name(0), name(1), name(2))
	require.NoError(t, err)
	copy(bytes, "xyz")

	require.NoError(t, b.check())
	_, err = b.Publish("a", 0, "payload")
	require.NoError(t, err)
	records, err := b.Poll("a", "b", "c", 1)
	require.NoError(t, err)
	require.Equal(t, []Record{{Topic: "a", Partition: 0, Offset: 0, Payload: "payload"}}, records)
}

// nameIn returns names of one byte that share the memory of bytes.
func nameIn(bytes []byte) func(i int) string {
	return func(i int) string { return unsafe.String(&bytes[i], 1) }
}

func brokerWithRecords(t *testing.T) *Broker {
	b := newBroker(t, 5)
	_, err := b.Create("t", 3)
	require.NoError(t, err)
	_, err = b.Join("t", "g", "m")
	require.NoError(t, err)
	for partition, payload := range map[int]string{0: "zero", 2: "two"} {
		_, err = b.Publish("t", partition, payload)
		require.NoError(t, err)
	}
	return b
}
