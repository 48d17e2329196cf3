package core

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/stored"
)

// CL-16. The test sets the size, because it would take too long to store that much.
func TestPaged_RefusesToListTooManyDeadLetters(t *testing.T) {
	r := newReplica(t, 1, 1)
	r.sendAndReject(r.join(1, "g", "m", base.Rules{}))
	_, g := r.findGroup("t", "g")
	list := func(isPaged bool, size int) error {
		r.isPaged = isPaged
		g.deliveries.deadOnDisk = &stored.DeadLetterBlocks{Bytes: size}
		_, err := r.Broker.Failures("t", "g")
		_, same := r.Broker.DeadLetters("t", "g")
		assert.Equal(t, err, same)
		return err
	}
	require.NoError(t, list(true, 1<<30))
	require.NoError(t, list(false, 1<<30+1))
	err := list(true, 1<<30+1)
	require.ErrorIs(t, err, broker.ErrInvalidArgument)
	assert.ErrorContains(t, err, "failures_after")
}
