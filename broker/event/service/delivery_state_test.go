package service

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// reachableFrom returns the states to which one or more events can lead.
func reachableFrom(from deliveryState) (found []deliveryState) {
	for queue := []deliveryState{from}; len(queue) > 0; queue = queue[1:] {
		for event := range deliveryEvents {
			if next := queue[0]; next.step(event) && !slices.Contains(found, next) {
				found = append(found, next)
				queue = append(queue, next)
			}
		}
	}
	return found
}

// statesAllowing returns the states that the event ends.
func statesAllowing(event deliveryEvent) (found []deliveryState) {
	for state := recordInFlight; state <= handlerEnded; state++ {
		if state.allows(event) {
			found = append(found, state)
		}
	}
	return found
}

func TestDeliveryState_WhatCanFollow(t *testing.T) {
	type states = []deliveryState
	ofRecord := states{
		recordInFlight, recordSettling, recordPiggybacked, recordAcked, recordSettled, recordAbandoned, recordRevoked,
	}
	afterReturn := states{handlerInOnError, handlerFailed, handlerLate, handlerOverdue, handlerEnded}
	want := map[deliveryState]states{
		recordInFlight:    ofRecord,
		recordPiggybacked: ofRecord,
		recordSettling:    {recordAcked, recordSettled, recordRevoked}, // so a record is settled once
		handlerRunning:    append(states{handlerReturned}, afterReturn...),
		handlerReturned:   afterReturn,
		handlerInOnError:  {handlerFailed, handlerLate, handlerOverdue, handlerEnded},
		handlerFailed:     {handlerEnded},
		handlerLate:       {handlerOverdue, handlerEnded},
		handlerOverdue:    {handlerEnded},
	}
	for state := recordInFlight; state <= handlerEnded; state++ {
		assert.ElementsMatch(t, want[state], reachableFrom(state), "state %d", state)
	}
}

func TestDeliveryState_WhenAnEventCounts(t *testing.T) {
	want := map[deliveryEvent][]deliveryState{
		settlingBegins: {recordInFlight},
		ackCounts:      {recordSettling},
		outcomeCounts:  {recordSettling},
		settlingLoses:  {recordSettling},
		ackPiggybacks:  {recordInFlight},
		ackIsRefused:   {recordPiggybacked},
		recordIsLost:   {recordInFlight}, // the broker also says late after the worker's own settlement
		stopGivesUp:    {recordInFlight, handlerRunning, handlerInOnError, handlerReturned},
		handlerReturns: {handlerRunning},
		onErrorBegins:  {handlerRunning, handlerReturned},
		failureEnds:    {handlerRunning, handlerInOnError, handlerReturned},
		limitPasses:    {handlerRunning, handlerInOnError, handlerLate}, // wherever the user's code may run
		rejectComes:    {handlerRunning, handlerInOnError},              // after a stop, no worker is needed
		workerMovesOn:  {handlerRunning, handlerInOnError, handlerReturned, handlerFailed, handlerLate, handlerOverdue},
	}
	for event := range deliveryEvents {
		assert.Equal(t, want[event], statesAllowing(event), "event %d", event)
	}
}

func TestSettling_OtherCallsWaitForItsResult(t *testing.T) {
	for _, isRevoked := range []bool{false, true} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			d := r.begin()
			r.m.on("release", func() error {
				time.Sleep(time.Second)
				return map[bool]error{true: answer(late)}[isRevoked]
			})
			r.m.fails("keep", answer(late))
			start(func() bool { return first(r.Settle(1, Release, 0, "")) })
			assert.False(t, r.TryAck(1), "an event loop must not wait")
			asked := start(func() bool { return r.Revoked(d) })
			second := start(func() bool { return first(r.Settle(1, Fail, 0, "")) })
			assert.True(t, waitsStill(asked) && waitsStill(second))

			start(func() Step { return r.Next(1, 1, Forever, 0) })
			r.Stop()
			assert.Equal(t, isRevoked, <-asked)
			assert.False(t, <-second)
			assert.Equal(t, []string{"release", "leave"}, r.m.made("release", "fail", "leave"))
		})
	}
}

func first[A, B any](a A, _ B) A { return a }

// The C interface survives a panic.
func TestSettling_EndsAfterAPanic(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		d := r.begin()
		r.m.during("ack", func() { panic("a fault of the broker") })
		require.Panics(t, func() { r.Settle(1, Ack, 0, "") })
		assert.True(t, r.Revoked(d))
	})
}

// The worker's next call would acknowledge the record, which no handler has finished.
func TestSettling_AFailureThatTheBrokerRefusesIsNotAcknowledged(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.m.fails("fail", broker.ErrDamaged)
		r.FailHandler(1, errFirst, "")
		r.Next(1, 1, Forever, 0)
		assert.Empty(t, r.m.takeSettled())
	})
}

// SV-15. A late handler may still reach its limit, but this one has returned.
func TestPiggyback_ARefusedAcknowledgementHasNoTimeLimit(t *testing.T) {
	withRig(t, Options{HandlerTimeout: time.Second, Replaces: true}, func(t *testing.T, r rig) {
		r.begin()
		r.m.fails("ack", broker.ErrWouldWait)
		require.False(t, r.TryAck(1))
		assert.Len(t, r.StopAndWait(expired(), true, Caller{}).Late, 1)
		pass(time.Minute)
		assert.Empty(t, r.notices())
	})
}

// SV-23. The repetition would add its way to another thread to the handler's time.
func TestPiggyback_ARepeatedAcknowledgementIsNotMeasuredAgain(t *testing.T) {
	withRig(t, Options{Prefetch: 64}, func(t *testing.T, r rig) {
		r.begin()
		r.prefetcher.amount = 64
		r.m.nextFail = broker.ErrWouldWait
		require.True(t, r.TryNext(1, 1, Forever).WouldWait)
		measured := r.prefetcher.amount
		require.Less(t, measured, 64)
		r.Next(1, 1, Forever, 0)
		assert.Equal(t, measured, r.prefetcher.amount)
		assert.Equal(t, []string{"ack 1"}, r.m.takeSettled())
	})
}
