package core

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
)

// FI-09. In memory, delays run on the broker's own clock, but a file has the times of the system.
func TestSnapshot_FollowsASystemClockThatWasSet(t *testing.T) {
	for _, step := range []time.Duration{time.Hour, -time.Hour} {
		b := &Broker{}
		require.NoError(t, b.Init(8, broker.Options{MaxBytes: 1 << 20}))
		b.createdAt -= step.Milliseconds()
		block.Must(b.Create("t", 1))
		c := block.Must(b.Consumer("t", "g", "m"))
		_, err := c.Join(1)
		require.NoError(t, err)
		sent := time.Now()
		tomorrow := sent.Add(24 * time.Hour).Truncate(time.Second)
		for _, o := range []base.SendOptions{{Delay: time.Minute}, {NotBefore: tomorrow}} {
			_, _, err = c.topic.StartSend("later", &o)
			require.NoError(t, err)
		}
		delayed := block.Must(b.Snapshot()).Topics["t"].Delays.Partitions[0].Records
		assert.WithinRange(t, time.UnixMilli(delayed[0].Time.Due), sent.Add(time.Minute-time.Second),
			time.Now().Add(time.Minute+time.Second))
		assert.Equal(t, tomorrow.UnixMilli(), delayed[1].Time.Due)
	}
}
