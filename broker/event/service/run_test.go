package service

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// busyServices returns services whose workers hold the delivery 1.
func busyServices(t *testing.T, count int) []*Service {
	services := make([]*Service, count)
	for i := range services {
		m := &listMember{records: make(chan Record, 1)}
		s := New(m, Group{Broker: m}, Options{Workers: 1})
		_, err := s.Join(t.Context())
		require.NoError(t, err)
		t.Cleanup(s.Close)
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		services[i] = s
	}
	return services
}

type runResult struct {
	failed int
	err    error
}

// beginRun returns when the run waits, or has written its result to the channel.
func beginRun(ctx context.Context, t *testing.T, caller Caller, services ...*Service) (*Run, <-chan runResult) {
	run, err := NewRun(services, caller)
	require.NoError(t, err)
	result := make(chan runResult, 1)
	go func() {
		failed, err := run.Wait(ctx)
		result <- runResult{failed, err}
	}()
	synctest.Wait()
	return run, result
}

var errFirst, errSecond = errors.New("first"), errors.New("second")

func TestRun_StopsTheOthersWhileTheFailedServiceStillHasAHandler(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 2)
		_, result := beginRun(t.Context(), t, Caller{}, s...)
		s[1].FailWorker(0, errFirst)
		synctest.Wait()
		assert.False(t, s[0].Running())
		s[0].FailWorker(1, errSecond)
		synctest.Wait()
		assert.Empty(t, result)
		s[1].Finish(1, Ack, "")
		assert.Equal(t, runResult{1, &Crash{errFirst}}, <-result)
	})
}

func TestRun_KnowsWhichServiceFailedFirstBeforeTheCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 3)
		s[1].FailWorker(1, errFirst)
		s[0].FailWorker(1, errSecond)
		s[2].FailWorker(1, errSecond)
		_, result := beginRun(t.Context(), t, Caller{}, s...)
		assert.Equal(t, runResult{1, &Crash{errFirst}}, <-result)
	})
}

func TestRun_ReturnsAFailureDuringTheStop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 1)
		run, result := beginRun(t.Context(), t, Caller{}, s...)
		run.Stop()
		synctest.Wait()
		s[0].FailWorker(1, errFirst)
		assert.Equal(t, runResult{0, &Crash{errFirst}}, <-result)
	})
}

func TestRun_DoesNotWaitForHandlersThatWereGivenUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 2)
		_, result := beginRun(t.Context(), t, Caller{}, s...)
		s[0].Close()
		require.True(t, s[1].StopAndWait(expired(), true, Caller{}).GaveUp)
		assert.Equal(t, runResult{-1, nil}, <-result)
	})
}

func TestRun_AnAbandonedWaitStopsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 1)
		ctx, abandon := context.WithCancel(t.Context())
		_, result := beginRun(ctx, t, Caller{}, s...)
		abandon()
		assert.Equal(t, runResult{-1, context.Canceled}, <-result)
		assert.True(t, s[0].Running())
	})
}

// The handlers of two services would wait for each other, until the first has ended its run.
func TestRun_RefusesACycleOnlyWhileItExists(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := busyServices(t, 2)
		inFirst := Caller{Service: s[0], Delivery: 1}
		inSecond := Caller{Service: s[1], Delivery: 1}
		ctx, abandon := context.WithCancel(t.Context())
		_, result := beginRun(ctx, t, inFirst, s[1])
		_, err := NewRun(s[:1], inSecond)
		require.ErrorIs(t, err, broker.ErrTimedOut)
		abandon()
		<-result

		_, err = NewRun([]*Service{s[1], s[0]}, inFirst) // is refused after it has begun to wait for s[1]
		require.ErrorIs(t, err, broker.ErrTimedOut)
		_, result = beginRun(ctx, t, inSecond, s[0])
		<-result
	})
}

// SV-30. Otherwise a kill after the line could still cost an attempt.
func TestRun_NamesAHandlerOnlyWhenTheGroupKnowsOfTheStop(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		run, result := beginRun(t.Context(), t, Caller{}, r.Service)
		assert.Equal(t, []string{"serving"}, r.logged())
		r.m.delays("stopping", time.Second)
		run.Stop()
		assert.Empty(t, r.logged())
		pass(time.Second)
		assert.Equal(t, []string{"run waits for a handler"}, r.logged())

		r.m.delays("leave", time.Second)
		start(func() Stopped { return r.StopAndWait(expired(), true, Caller{}) })
		assert.Equal(t, time.Second+lateGrace, took(func() { <-result }), "for the leave, and for the late handler")
	})
}

func TestRun_WaitsForTheLeaveOfAClosedServiceThatHasFailed(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.FailWorker(0, errFirst)
		r.m.delays("leave", time.Minute)
		go r.Close()
		synctest.Wait()
		_, result := beginRun(t.Context(), t, Caller{}, r.Service)
		assert.Equal(t, time.Minute, took(func() { <-result }))
	})
}

func TestRun_NamesNoHandlerOfAServiceThatIsOver(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.StopAndWait(expired(), true, Caller{})
		r.logAwaited(t.Context(), nil)
		assert.Empty(t, r.logged())
	})
}

func TestRun_IsOverOnlyAfterTheLastCallback(t *testing.T) {
	withRig(t, Options{Callbacks: true}, func(t *testing.T, r rig) {
		r.Stop()
		synctest.Wait()
		assert.False(t, r.state.await(expired(), r.state.isOver))
		assert.True(t, r.nextCallback().End)
		assert.True(t, r.state.await(expired(), r.state.isOver))
	})
}
