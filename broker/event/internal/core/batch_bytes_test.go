package core

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

var longestPayload = strings.Repeat("x", broker.MaxMaxPayload)

const longestInBatch = base.MaxBatchBytes / broker.MaxMaxPayload

// EX-65
func TestBatch_MayHaveExactlyItsLimitInBytes(t *testing.T) {
	records := slices.Repeat([]base.ProducerRecord{{Payload: longestPayload}}, longestInBatch+1)
	records[0].Payload = ""
	assert.NoError(t, base.CheckRecordBytes(&broker.Limits{MaxPayload: broker.MaxMaxPayload}, records))
}

// EX-65
func TestBatch_AStoredCallHasNoLimitInBytes(t *testing.T) {
	r := block.Must(NewReplicated(base.MaxCapacity, broker.Options{MaxPayload: broker.MaxMaxPayload}, nil))
	r.Begin(Call{Session: 1, Time: time.UnixMilli(1000), Level: codec.Latest})
	defer r.End()
	block.Must(r.Broker.Create("t", 1))
	topic := block.Must(r.Broker.Topic("t"))

	offsets, err := topic.PublishMany(nil, slices.Repeat([]base.Message{{Payload: longestPayload}}, longestInBatch+1))
	require.NoError(t, err)
	assert.EqualValues(t, longestInBatch, offsets[longestInBatch])

	// The limit would come before this error. A valid batch would be copied, which takes long.
	records := slices.Repeat([]base.ProducerRecord{{Payload: longestPayload}}, longestInBatch+2)
	records[0] = base.ProducerRecord{Payload: "\xff"}
	_, err = r.SendMany("t", records, false)
	assert.ErrorContains(t, err, "payload of record 0")
}
