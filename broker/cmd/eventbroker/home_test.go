package main

import (
	"os"
	"runtime"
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

func TestACommandFailsIfItsFileIsGoneAtTheEnd(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an open file cannot be deleted")
	}
	for _, command := range []string{"pause", "create", "send"} {
		f := newLimited(t)
		deleting := writerFunc(func(p []byte) (int, error) { return len(p), os.RemoveAll(f.home) })
		word := map[string]string{"pause": "billing", "create": "mail", "send": "a pen"}[command]
		r := runWith(t.Context(), &app{out: deleting}, f.on(command, word)...)
		assert.Equal(t, exitFailed, r.code, command)
		assert.Regexp(t, "closing the broker: .*deleted", r.err, command)
	}
}
