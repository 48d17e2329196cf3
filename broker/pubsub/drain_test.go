package pubsub

import (
	"context"
	"fmt"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDrain_PS05_PS06(t *testing.T) {
	b := open(t, Options{})
	billing := record(t, b, "billing", failFirst("order-2", 1))
	email := record(t, b, "email", nil)
	publish(t, b, "order-1")
	require.Equal(t, 2, drain(t, b))
	publish(t, b, "order-2", "order-3")
	require.Equal(t, 2, drain(t, b))
	offset, err := b.Offset("t", "billing")
	require.NoError(t, err)
	require.EqualValues(t, 1, offset)
	require.Equal(t, 2, drain(t, b))
	require.Equal(t, "order-11 order-21 order-22 order-31", billing.String())
	require.Equal(t, "order-11 order-21 order-31", email.String())
}

// Drain goes through topics in the order of creation and through subscriptions
// in the order in which they subscribed, each until no message waits.
func TestDrainOrder_PS05(t *testing.T) {
	b := open(t, Options{})
	var order []string
	for _, topic := range []string{"b", "a"} {
		_, err := b.CreateTopic(topic)
		require.NoError(t, err)
		for _, name := range []string{"2", "1"} {
			require.NoError(t, b.Subscribe(topic, name, func(_ context.Context, m Message) error {
				order = append(order, fmt.Sprint(topic, name, m.Offset))
				if len(order) == 1 {
					_, err := b.Publish("b", "late")
					assert.NoError(t, err)
				}
				return nil
			}))
		}
	}
	for _, topic := range []string{"a", "b"} {
		_, err := b.Publish(topic, "x")
		require.NoError(t, err)
	}
	require.Equal(t, 6, drain(t, b))
	require.Equal(t, []string{"b20", "b21", "b10", "b11", "a20", "a10"}, order)
}

// A Drain inside a handler has its own count, and skips the subscription that
// the outer one serves.
func TestDrainInAHandler_PS05_PS10(t *testing.T) {
	b := open(t, Options{})
	var inner []int
	record(t, b, "a", func(context.Context, Message) error {
		inner = append(inner, drain(t, b))
		return nil
	})
	other := record(t, b, "other", failFirst("x", 1))
	publish(t, b, "x", "y")
	require.Equal(t, 2, drain(t, b))
	require.Equal(t, []int{0, 2}, inner, "x fails in the first drain, x and y are confirmed in the second")
	require.Equal(t, "x1 x2 y1", other.String())
}

// Drain skips a subscription that another goroutine serves.
func TestDrainSkipsBusySubscriptions_PS10(t *testing.T) {
	b := open(t, Options{})
	begun := make(chan struct{})
	release := make(chan struct{})
	slow := record(t, b, "slow", func(_ context.Context, m Message) error {
		if m.Payload == "x" {
			close(begun)
			<-release
		}
		return nil
	})
	other := record(t, b, "other", nil)
	publish(t, b, "x")
	var wg sync.WaitGroup
	wg.Go(func() { assert.Equal(t, 2, drain(t, b), "x and y to slow") })
	<-begun
	publish(t, b, "y")
	require.Equal(t, 2, drain(t, b), "x and y to other")
	close(release)
	wg.Wait()
	assert.Equal(t, "x1 y1", slow.String())
	assert.Equal(t, "x1 y1", other.String())
}

func TestSeekInACall_PS09(t *testing.T) {
	for _, test := range []struct {
		result error
		first  int
		calls  string
	}{{nil, 4, "x1 y1 x1 y1"}, {errNo, 1, "x1 y1"}} {
		b := open(t, Options{MaxAttempts: 1})
		seeked := false
		a := record(t, b, "a", func(_ context.Context, m Message) error {
			if m.Payload == "x" || seeked {
				return nil
			}
			seeked = true
			moved, err := b.Seek("t", "a", 0)
			assert.True(t, moved && err == nil)
			return test.result
		})
		publish(t, b, "x", "y")
		require.Equal(t, test.first, drain(t, b))
		require.Equal(t, test.calls, a.String())
		deadLetters, err := b.DeadLetters("t", "a")
		require.NoError(t, err)
		require.Empty(t, deadLetters, "a failure after a seek is not counted")
	}
}

func TestRedeliver_PS17(t *testing.T) {
	b := open(t, Options{MaxAttempts: 2})
	failing := true
	a := record(t, b, "a", func(_ context.Context, m Message) error {
		if failing && m.Payload != "z" {
			return errNo
		}
		return nil
	})
	publish(t, b, "x", "y")
	for range 3 {
		require.Zero(t, drain(t, b))
	}
	publish(t, b, "z")
	count, err := b.Redeliver("t", "a")
	require.NoError(t, err)
	require.Equal(t, 2, count)
	deadLetters, err := b.DeadLetters("t", "a")
	require.NoError(t, err)
	require.Empty(t, deadLetters)
	require.Zero(t, drain(t, b), "x fails, which ends the turn before z")
	failing = false
	require.Equal(t, 3, drain(t, b))
	require.Equal(t, "x1 x2 y1 y2 x1 x2 y1 z1", a.String())
}

func TestGroupTakesTurns_PS14(t *testing.T) {
	b := open(t, Options{})
	for _, name := range []string{"a", "b"} {
		record(t, b, name, nil, InGroup("g"))
	}
	alone := record(t, b, "g", nil)
	err := b.Subscribe("t", "c", alone.handle, InGroup("g"), WithPolicy(Disconnect))
	require.Equal(t, "policy", argumentOf(err))
	publish(t, b, "1", "2", "3")
	late := record(t, b, "late", nil, InGroup("g"))
	require.Equal(t, 6, drain(t, b), "three to the group g and three to the subscription g")
	require.Equal(t, "31", late.String())
	for _, name := range []string{"a", "b", "late"} {
		_, err := b.Unsubscribe("t", name)
		require.NoError(t, err)
	}
	publish(t, b, "4")
	again := record(t, b, "again", nil, InGroup("g"))
	require.Equal(t, 2, drain(t, b))
	require.Equal(t, "41", again.String(), "the group continues where its last member left")
}

func TestFallingBehind_PS13(t *testing.T) {
	b := open(t, Options{}, Retain(2))
	drops := record(t, b, "drops", failFirst("1", 1), WithPolicy(Drop))
	ends := record(t, b, "ends", nil, WithPolicy(Disconnect))
	publish(t, b, "1", "2", "3")
	status, err := b.Status("t", "ends")
	require.NoError(t, err)
	require.Equal(t, Status{Subscribed: true}, status, "a subscription loses messages only when it would get them")
	require.Equal(t, 2, drain(t, b))
	require.Equal(t, "21 31", drops.String())
	require.Empty(t, ends.String())
	status, err = b.Status("t", "drops")
	require.NoError(t, err)
	require.Equal(t, Status{Subscribed: true, Offset: 3, Lost: 1}, status)
	status, err = b.Status("t", "ends")
	require.NoError(t, err)
	require.Equal(t, Status{Offset: Absent, Reason: "its next message, 0, is no longer kept; the earliest is 1"},
		status)
	ended, err := b.Unsubscribe("t", "ends")
	require.NoError(t, err)
	require.False(t, ended)
	status, err = b.Status("t", "ends")
	require.NoError(t, err)
	require.Equal(t, Status{Offset: Absent}, status)
}
