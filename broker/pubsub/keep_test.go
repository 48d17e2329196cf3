package pubsub

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// logLength returns how many messages the topic t has.
func logLength(t *testing.T, b *Broker) int {
	t.Helper()
	topics, err := b.State()
	require.NoError(t, err)
	return len(topics[0].Payloads)
}

func statusOf(t *testing.T, b *Broker, name string) Status {
	t.Helper()
	status, err := b.Status("t", name)
	require.NoError(t, err)
	return status
}

func unsubscribe(t *testing.T, b *Broker, name string) {
	t.Helper()
	existed, err := b.Unsubscribe("t", name)
	require.NoError(t, err)
	require.True(t, existed)
}

func TestKeep_LosesNothingOfABurst_PS13(t *testing.T) {
	const burst, retain = 20_000, 1000
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o, Retain(retain))
		published := make(chan struct{})
		var next int64
		require.NoError(t, b.Subscribe("t", "a", func(_ context.Context, m Message) error {
			<-published
			if m.Offset == next {
				next++
			}
			return nil
		}))
		publish(t, b, slices.Repeat([]string{"x"}, burst)...)
		assert.Equal(t, burst, logLength(t, b))
		close(published)
		deliverAll(t, b)
		assert.EqualValues(t, burst, next)
		assert.Equal(t, Status{Subscribed: true, Offset: burst}, statusOf(t, b, "a"))
		assert.Equal(t, retain, logLength(t, b))
	})
}

func TestKeep_HoldsForAGroupUntilItsLastMemberLeaves_PS14(t *testing.T) {
	b := open(t, Options{}, Retain(1))
	record(t, b, "a", nil, InGroup("g"))
	record(t, b, "b", nil, InGroup("g"))
	publish(t, b, "1", "2", "3")
	unsubscribe(t, b, "a")
	assert.Equal(t, 3, logLength(t, b))
	unsubscribe(t, b, "b")
	assert.Equal(t, 1, logLength(t, b))
	record(t, b, "c", nil, InGroup("g"))
	assert.Equal(t, Status{Subscribed: true, Offset: 2, Lost: 2}, statusOf(t, b, "c"))
}

// The group skips the removed messages when its next member subscribes. The call of its last member ends after that.
func TestKeep_TheCallOfAFormerMemberDoesNotMoveTheGroupBack_PS14(t *testing.T) {
	for _, result := range []error{nil, errNo} {
		withFakeClock(t, func(t *testing.T, o Options) {
			b := open(t, o, Retain(1))
			release := make(chan error)
			record(t, b, "leaves", func(context.Context, Message) error { return <-release }, InGroup("g"))
			publish(t, b, "a")
			synctest.Wait()
			unsubscribe(t, b, "leaves")
			publish(t, b, "b", "c")
			joins := record(t, b, "joins", nil, InGroup("g"))
			release <- result
			deliverAll(t, b)
			assert.Equal(t, "c1", joins.String())
			assert.Equal(t, Status{Subscribed: true, Offset: 3, Lost: 1}, statusOf(t, b, "joins"))
		})
	}
}

func TestDiscard_LeavesTheLettersOfARedelivery_PS17(t *testing.T) {
	b := open(t, Options{MaxAttempts: 1})
	var discarded []int
	isRedelivering := false
	a := record(t, b, "a", func(context.Context, Message) error {
		if isRedelivering {
			count, err := b.Discard("t", "a")
			assert.NoError(t, err)
			discarded = append(discarded, count)
		}
		return errNo
	})
	publish(t, b, "x", "y", "z")
	drain(t, b)
	_, err := b.Redeliver("t", "a")
	require.NoError(t, err)
	isRedelivering = true
	drain(t, b)
	assert.Equal(t, "x1 y1 z1 x1 y1 z1", a.String())
	assert.Equal(t, []int{0, 1, 1}, discarded, "each call deletes the letter that has failed again before it")
	left, err := b.DeadLetters("t", "a")
	require.NoError(t, err)
	assert.Equal(t, []DeadLetter{{"t", 2, "z", 1, "no"}}, left)
}

func TestStatus_HasTheLastThousandReasons_PS17(t *testing.T) {
	b := open(t, Options{}, Retain(1))
	for i := range 1002 {
		record(t, b, fmt.Sprint("s", i), nil, WithPolicy(Disconnect))
	}
	publish(t, b, "x", "y")
	drain(t, b)
	for i := range 1002 {
		require.Equal(t, i >= 2, statusOf(t, b, fmt.Sprint("s", i)).Reason != "", "s%d", i)
	}
}
