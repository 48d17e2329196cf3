package service

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

func lagOf(records int) Backlog { return Backlog{Members: 1, Partitions: []Partition{{Lag: records}}} }

// SV-06.
func TestDrain_FailsTheServiceOnlyIfItsGroupIsGoneOrDamaged(t *testing.T) {
	for name, test := range map[string]struct {
		kind         string
		err          error
		fails, wants bool // the service; the drain reports that
	}{
		"deleted before the drain": {"backlog", broker.ErrInvalidArgument, true, false},
		"deleted during the drain": {"idle", broker.ErrInvalidArgument, true, true},
		"only the member is gone":  {"check", broker.ErrInvalidArgument, true, true},
		"damage in an idle group":  {"idle", broker.ErrDamaged, true, false},
		"an outage":                {"idle", errOutage, false, false},
		"an outage at the check":   {"check", errOutage, false, false},
		"an unknown backlog":       {"backlog", errOutage, false, false},
	} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			r.m.fails(test.kind, test.err)
			err := r.drain(t.Context(), false, Caller{})
			assert.Equal(t, test.fails, r.WaitEnd(t.Context(), Caller{}) != nil, name)
			assert.Equal(t, test.wants, err != nil, name)
			assert.Empty(t, waits.all)
		})
	}
}

// SV-06.
func TestDrain_StopsAtItsLimitAlthoughAClusterAnswersLater(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.set(func() { r.m.backlog = lagOf(3) })
		r.m.delays("idle", time.Minute)
		ctx, cancel := within(t.Context(), time.Second)
		defer cancel()
		result := start(func() error { return r.drain(ctx, true, Caller{}) })
		pass(time.Second)
		assert.False(t, r.Running())
		err := <-result
		require.ErrorIs(t, err, broker.ErrTimedOut)
		assert.ErrorContains(t, err, "drain has left 3 records")
	})
}

// SV-06.
func TestDrain_EndsWhenFullDeadLettersBlockEveryPartition(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		partitions := []Partition{{Lag: 1, Committed: 5}, {Lag: 1}, {}}
		r.m.set(func() { r.m.backlog = Backlog{Members: 2, Partitions: partitions} })
		waiter := r.startWaitIdle(t.Context(), Caller{})
		result := start(func() error { return r.drain(t.Context(), false, Caller{}) })
		waits.reportNoRoom(r.group, 0, 5)
		assert.True(t, waitsStill(result), "partition 1 goes on")
		waits.reportNoRoom(Group{Name: "another"}, 1, 0)
		assert.True(t, waitsStill(result), "another group")
		waits.reportNoRoom(r.group, 1, 7)
		assert.True(t, waitsStill(result), "the record is not the first of its partition")
		r.m.fails("backlog", errOutage)
		waits.reportNoRoom(r.group, 1, 0)
		assert.True(t, waitsStill(result), "the backlog is unknown")
		r.m.fails("backlog", nil)
		waits.reportNoRoom(r.group, 1, 0)
		assert.False(t, waitsStill(result))
		assert.True(t, waitsStill(waiter), "only a drain ends")
	})
}

type idleResult struct {
	failure *Failure
	err     error
}

func (r rig) startWaitIdle(ctx context.Context, caller Caller) <-chan idleResult {
	return start(func() idleResult {
		failure, err := r.WaitIdle(ctx, caller)
		return idleResult{failure, err}
	})
}

// SV-05.
func TestWaitIdle_EndsEarlyIfTheGroupCannotBecomeIdle(t *testing.T) {
	for name, test := range map[string]struct {
		change func(rig)
		want   error // nil if it goes on waiting
	}{
		"the service fails":    {func(r rig) { r.state.stopAsGone(errFirst) }, errFirst},
		"other members remain": {func(r rig) { r.Stop() }, nil},
		"no member remains": {func(r rig) {
			r.m.set(func() { r.m.backlog.Members = 0 })
			r.Stop()
		}, errNoMember},
		"the members are unknown": {func(r rig) {
			r.m.set(func() { r.m.backlog.Members = 0 })
			r.m.fails("backlog", errOutage)
			r.Stop()
		}, nil},
	} {
		withRig(t, Options{}, func(t *testing.T, r rig) {
			r.m.set(func() { r.m.backlog = lagOf(1) })
			result := r.startWaitIdle(t.Context(), Caller{})
			test.change(r)
			if assert.Equal(t, test.want == nil, waitsStill(result), name) && test.want != nil {
				assert.Equal(t, test.want, (<-result).err, name)
			}
		})
	}
}

// SV-05.
func TestWaitIdle_SaysWhenItsCallerWouldWaitForItself(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.m.set(func() { r.m.backlog = lagOf(1) })
		own := Caller{Service: r.Service, Delivery: 1}
		require.ErrorIs(t, (<-r.startWaitIdle(t.Context(), own)).err, errOwnGroup)
		require.NotErrorIs(t, (<-r.startWaitIdle(expired(), Caller{})).err, errOwnGroup)
		r.m.fails("idle", errOutage)
		assert.Equal(t, errOutage, (<-r.startWaitIdle(t.Context(), own)).err)
	})
}

// FI-13. The context of an event loop must not turn a wait into an error.
func TestWaits_IgnoreAContextWithoutWaiting(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		ctx := remote.WithoutWaiting(t.Context())
		assert.Zero(t, <-r.startWaitIdle(ctx, Caller{}))
		assert.NoError(t, r.drain(ctx, false, Caller{}))
		assert.NoError(t, r.WaitEnd(ctx, Caller{}))
	})
}

// SV-06.
func TestDrain_LogsDelayedRecordsThatComeDuringItsWait(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.on("delayed", func() error {
			r.m.set(func() { r.m.backlog.Delayed = 1 })
			return errFirst
		})
		_ = r.drain(t.Context(), false, Caller{})
		assert.Equal(t, []string{"drain waits for delayed records"}, r.logged())
	})
}

// SV-05.
func TestWaitIdle_ReturnsItsFailureAlthoughAnotherCallerHasClearedIt(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		d := r.begin()
		r.m.set(func() { r.m.backlog = lagOf(1) })
		r.FailHandler(1, errFirst, "")
		r.Finish(1, Ack, "")
		r.m.delays("idle", time.Second)
		result := r.startWaitIdle(t.Context(), Caller{})
		r.ClearFailure(d.failure)
		assert.Equal(t, idleResult{failure: d.failure}, <-result)
	})
}

// CL-12.
func TestDrain_ByACallbackAnnouncesNoStopAtItsLimit(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.m.set(func() { r.m.backlog = lagOf(1) })
		r.m.delays("idle", time.Minute)
		ctx, cancel := within(t.Context(), time.Second)
		defer cancel()
		_ = r.drain(ctx, true, Caller{Service: r.Service})
		assert.Empty(t, r.m.made("stopping"))
	})
}

// drain returns only the error of Drain.
func (s *Service) drain(ctx context.Context, limited bool, caller Caller) error {
	_, err := s.Drain(ctx, limited, caller)
	return err
}
