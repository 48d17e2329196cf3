package event

import (
	"context"
	"os"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/access"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A directClient hands the calls of session 1 straight to a state machine.
type directClient struct {
	remote.Client
	machine remote.Machine
}

func (d directClient) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result := d.machine.Apply(1, time.Now(), codec.Latest, call)
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}

// A service logs this error as the reason why it has ended.
func TestFail_OfARemovedMemberBlamesTheMember(t *testing.T) {
	m, err := machine.New(1, Options{})
	require.NoError(t, err)
	onMachine := access.NewRemote(directClient{machine: m}, broker.Limits{}).(*Broker)
	for home, b := range map[string]*Broker{"memory": newBroker(t, 1), "cluster": onMachine} {
		_, err := b.Create("t", 1)
		require.NoError(t, err)
		c, _, err := b.joinWith(t.Context(), "t", "g", "new", &base.Rules{})
		require.NoError(t, err)
		_, err = b.Leave("t", "g", "new")
		require.NoError(t, err)
		_, err = c.NextAt([]Settlement{{Delivery: 1, Outcome: Fail}}, 0, time.Now())
		var wrong *broker.ArgumentError
		require.ErrorAs(t, err, &wrong, home)
		assert.Equal(t, "member", wrong.Argument, home)
	}
}

func TestMemberName(t *testing.T) {
	assert.Contains(t, defaultMemberName(), "-"+strconv.Itoa(os.Getpid())+"-")
	first := defaultMemberName()
	assert.NotEqual(t, first, defaultMemberName())
}
