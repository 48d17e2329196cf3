package core

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// EX-47. The time of a call is rounded down, so the record may be almost a millisecond later.
func TestStart_GivesAPublishedRecordTheLatestPossibleTime(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.retainBytes(kib)
	r.join(1, "g", "m", base.Rules{})
	r.call(1, func() { block.Must(new(block.Must(r.Broker.Topic("t"))).Publish(0, "a")) })
	assert.EqualValues(t, 1, r.rewind(1001))
	assert.Zero(t, r.rewind(1002))

	r.now = 5000 // the record has been in the history since the time 1000
	assert.Zero(t, r.rewind(1002))
	assert.EqualValues(t, 1, r.rewind(1001))
}

// EX-47
func TestStart_AsksForAPublishedRecordInAWindow(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.call(1, func() { block.Must(new(block.Must(r.Broker.Topic("t"))).Publish(0, "a")) })
	r.take(r.join(1, "g", "m", base.Rules{Order: base.ByKey}), 1)
	assert.EqualValues(t, 1, r.rewind(500))
}

func TestFindStart_WithAGroupFindsOnlyUnsettledRecords(t *testing.T) {
	r, m := withKeeper(t, base.ByKey, 1)
	r.send(0, "settled", "in the window")
	r.settle(m, r.take(m, 2)[0], base.Ack)
	r.send(0, "unread")
	r.now = 2000
	r.send(0, "later")
	v := block.Must(r.Broker.View("t"))
	defer v.Close()
	assert.EqualValues(t, 0, v.FindStart("", 0, 1000))
	assert.EqualValues(t, 1, v.FindStart("g", 0, 1000))
	assert.EqualValues(t, 3, v.FindStart("g", 0, 2000))
}
