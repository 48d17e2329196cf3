package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
)

// EX-63. Until the log is raised, the state must stay that of a replica of the last release.
func TestDuplicates_CountFromTheLevelOfTheLog(t *testing.T) {
	r := newEmptyReplica(t, 1, broker.Options{})
	sendAt := func(level codec.Level) (count int64) {
		r.level = level
		require.True(t, r.sendWith(base.SendOptions{ID: "a"}).Position.Duplicate)
		return r.Snapshot().Topics["t"].IDs.Duplicates
	}
	const old = codec.Duplicates - 1
	r.level = old
	r.call(1, func() { block.Must(r.Broker.Create("t", 1)) })
	r.sendWith(base.SendOptions{ID: "a"})
	assert.Zero(t, sendAt(old))
	assert.EqualValues(t, 1, sendAt(codec.Duplicates))
	r.restart()
	assert.EqualValues(t, 2, sendAt(old))
}
