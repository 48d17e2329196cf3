package main

import (
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

func TestExplain_DoesNotBlameAnAcceptedPassword(t *testing.T) {
	h, err := parseHome("nats://127.0.0.1/odrers")
	require.NoError(t, err)
	explain := func(reason error) string {
		return h.explain(&broker.UnreachableError{Cause: broker.Denied, Err: reason}).Error()
	}
	assert.Contains(t, explain(nats.ErrAuthorization), "Check the password")
	assert.NotContains(t, explain(nats.ErrPermissionViolation), "password")
}

func TestTheErrorOfClosingIsNeverHidden(t *testing.T) {
	require.NoError(t, withCloseError(nil, nil))
	require.Equal(t, exit(exitProblem), withCloseError(exit(exitProblem), nil))
	for _, result := range []error{nil, exit(exitProblem), broker.ErrFull} {
		err := withCloseError(result, broker.ErrStorage)
		require.ErrorIs(t, err, broker.ErrStorage)
		require.NotErrorAs(t, err, new(exit))
	}
	assert.ErrorIs(t, withCloseError(broker.ErrFull, broker.ErrStorage), broker.ErrFull)
}
