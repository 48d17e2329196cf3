package main

import (
	"context"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A meter is a connection to a broker in memory that counts the calls, and the bytes of their answers.
type meter struct {
	remote.Client // nil
	stateMachine  remote.Machine
	calls, bytes  int
}

func (m *meter) Call(_ context.Context, call []byte, _ bool) ([]byte, error) {
	result := m.stateMachine.Apply(1, time.Now(), codec.Latest, call)
	m.calls++
	m.bytes += len(result.Value)
	if result.Error != nil {
		return nil, result.Error
	}
	return result.Value, nil
}

// cost returns the calls that work makes, and the bytes of their answers.
func (m *meter) cost(work func()) (calls, bytes int) {
	m.calls = 0
	m.bytes = 0
	work()
	return m.calls, m.bytes
}

// newMetered returns a fixture with the group billing. It has no home, so commands cannot open it.
func newMetered(t *testing.T) (*fixture, *meter) {
	stateMachine, err := event.NewMachine(event.MaxCapacity, event.Options{})
	require.NoError(t, err)
	m := &meter{stateMachine: stateMachine}
	f := &fixture{
		Broker: event.NewRemote(m, broker.Limits{MaxPayload: broker.DefaultMaxPayload}),
		t:      t,
		then:   time.Now(),
	}
	_, err = f.Create("orders", 1)
	require.NoError(t, err)
	_, err = f.CreateGroup("orders", "billing")
	require.NoError(t, err)
	return f, m
}

func TestStatus_InspectsOnlyItsTopicAndOnlyOnce(t *testing.T) {
	f, m := newMetered(t)
	_, err := f.Create("other", 1)
	require.NoError(t, err)
	_, inspected := m.cost(func() { f.status() })
	calls, bytes := m.cost(func() {
		found, err := findTarget(f.Broker, home{}, []string{"orders"})
		require.NoError(t, err)
		o, err := found.overview()
		require.NoError(t, err)
		assert.Len(t, o.Topics, 1)
	})
	assert.Equal(t, []int{1, inspected}, []int{calls, bytes})
}

func TestChooseNumbers_ReadsFewDeadLetters(t *testing.T) {
	f, m := newMetered(t)
	f.deadLetters(slices.Repeat([]string{"declined", "timed out"}, 50)...)
	found, err := findTarget(f.Broker, home{}, []string{"orders", "billing"})
	require.NoError(t, err)
	_, err = f.Discard("orders", "billing", []int64{60})
	require.NoError(t, err)
	choose := func(reason string, args ...string) (calls, bytes int) {
		return m.cost(func() {
			numbers, err := found.chooseNumbers(t.Context(), args, reason, "")
			require.NoError(t, err)
			assert.Len(t, numbers, len(args))
		})
	}
	_, first := m.cost(func() { _, _ = f.FailuresAfter("orders", "billing", 0, 2) })
	calls, bytes := choose("", "50")
	assert.Equal(t, 1, calls)
	assert.Less(t, bytes, first, "it must read only this dead letter")

	var many []string
	for n := 50; n > 0; n-- {
		many = append(many, strconv.Itoa(n))
	}
	calls, _ = choose("", many...)
	assert.Equal(t, 1, calls, "neighbours must share a call")
	choose("timed", "100", "2", "4", "52")

	for _, wrong := range []string{"51", "60", "101", "0", "-1", "9223372036854775807"} {
		_, err := found.chooseNumbers(t.Context(), []string{"2", wrong, "62"}, "timed", "")
		assert.ErrorContains(t, err, "no dead letter with the number "+strconv.Quote(wrong))
	}
}
