package core

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// EX-46
func TestSeek_FindsNoExpiredRecordIfTheTimerIsLate(t *testing.T) {
	afterExpiry := func() *Broker {
		b, c := newMember(t, 1)
		block.Must(b.Retain("t", base.Retention{Duration: time.Hour, MaxBytes: kib}))
		block.Must(c.topic.Publish(0, "a"))
		block.Must(b.Seek("t", "g", 0, 1))
		b.createdAt += (2 * time.Hour).Milliseconds()
		return b
	}
	_, err := afterExpiry().Seek("t", "g", 0, 0)
	assert.ErrorContains(t, err, "offset")
	assert.Zero(t, block.Must(afterExpiry().SeekTo("t", "g", 0)).Lag)
	b := afterExpiry()
	block.Must(b.CreateGroupAt("t", "new", 0, base.ByPartition))
	assert.Zero(t, block.Must(b.Progress("t", "new")).Group.Partitions[0].Lag)
}

// EX-49. The record that is too large for the history must push out the older record of the other partition.
func TestUnsettled_EndsInAllPartitionsBeforeRecordsEnterTheHistory(t *testing.T) {
	for name, pass := range map[string]func(*Broker){
		"seek":     func(b *Broker) { block.Must(b.SeekTo("t", "g", base.End)) },
		"deletion": func(b *Broker) { block.Must(b.DeleteGroup("t", "g")) },
	} {
		r := newReplica(t, 4, 2)
		r.retainBytes(100)
		slow := r.join(1, "g", "slow", base.Rules{Order: base.ByKey})
		fast := r.join(1, "h", "fast", base.Rules{Order: base.ByKey})
		r.send(1, "older")
		r.take(slow, 1)
		r.settle(fast, r.take(fast, 1)[0], base.Ack)
		r.send(0, strings.Repeat("x", 100))
		r.settle(fast, r.take(fast, 1)[0], base.Ack)
		r.send(1, "unsettled")
		r.take(fast, 1)
		r.call(1, func() { pass(&r.Broker) })
		assert.Equal(t, []int64{0}, r.kept("t"), name)
	}
}

func TestSeek_CountsNothingForAnOlderLevel(t *testing.T) {
	for level, want := range map[codec.Level]int{codec.GivenUp - 1: 0, codec.GivenUp: 2} {
		r := newMixedReplica(t, 4, 1)
		r.join(1, "g", "m", base.Rules{})
		r.send(0, "a", "b")
		r.level = level
		r.call(1, func() { assert.Equal(t, want, block.Must(r.Broker.Seek("t", "g", 0, 2)).GivenUp.Records) })
	}
}
