package service

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// SV-17.
func TestLimit_ASlowHandlerIsLoggedOnceAndTheBodyOfALoopNever(t *testing.T) {
	withRig(t, Options{Workers: 2}, func(t *testing.T, r rig) {
		r.begin()
		pass(time.Second)
		r.begin()
		pass(slowAfter - time.Second)
		assert.Len(t, r.logged(), 1)
		pass(time.Hour)
		assert.Len(t, r.logged(), 1)
	})
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.begin()
		pass(time.Hour)
		assert.Empty(t, r.logged())
	})
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.Close()
		pass(time.Hour)
		assert.Empty(t, r.logged(), "no supervisor is left")
	})
}

// SV-15.
func TestLimit_SparesAHandlerThatEndsWhileItIsChecked(t *testing.T) {
	for name, end := range map[string]func(rig){
		"it returns":   func(r rig) { r.Finish(1, Ack, "") },
		"it fails":     func(r rig) { r.FailHandler(1, errFirst, "") },
		"it is closed": func(r rig) { r.Close() },
		"on_error ends": func(r rig) {
			r.m.fails("fail", answer(deadLettered)) // so the worker first logs, and still holds the record
			r.FailHandler(1, errFirst, "")
			r.Next(1, 1, Forever, 0)
		},
	} {
		withRig(t, Options{HandlerTimeout: tick, OnError: name == "on_error ends"}, func(t *testing.T, r rig) {
			r.begin()
			r.m.during("paused", func() {
				end(r)
				time.Sleep(time.Second)
			})
			pass(time.Minute)
			assert.Empty(t, r.logged(), name)
		})
	}
}

// SV-15.
func TestLimit_WaitsForTheEndOfAnOutage(t *testing.T) {
	withRig(t, Options{Workers: 2, HandlerTimeout: time.Minute}, func(t *testing.T, r rig) {
		r.m.fails("paused", errOutage)
		r.begin()
		pass(time.Minute - tick)
		r.begin() // its later limit must not delay the next question about the first
		pass(time.Second)
		assert.Empty(t, r.logged())
		r.m.fails("paused", nil)
		pass(retryInterval)
		assert.Equal(t, []string{"handler timed out"}, r.logged())

		r.m.fails("paused", errOutage)
		r.StopAndWait(expired(), true, Caller{})
		pass(time.Hour)
		assert.Equal(t, []string{"handler timed out"}, r.logged(), "after the leave, no answer will come")
	})
}

// SV-15.
func TestLimit_IsNoFailureIfTheDeliveryHasEnded(t *testing.T) {
	for name, end := range map[string]func(rig){
		"revoked": func(r rig) { r.m.set(func() { r.m.revoked = 1 }) },
		"settled": func(r rig) { r.Settle(1, Ack, 0, "") },
	} {
		withRig(t, Options{HandlerTimeout: tick}, func(t *testing.T, r rig) {
			r.begin()
			end(r)
			pass(tick)
			assert.Equal(t, "nothing", attribute(r.notices()[0].Entry, "then"), name)
			assert.Zero(t, <-r.startWaitIdle(t.Context(), Caller{}), name)
		})
	}
}

// SV-15.
func TestLimit_AnOverdueHandlerSettlesNothingEvenInAnOutage(t *testing.T) {
	withRig(t, Options{HandlerTimeout: tick}, func(t *testing.T, r rig) {
		d := r.begin()
		r.m.fails("fail", errOutage)
		r.m.fails("keep", errOutage)
		assert.False(t, r.Revoked(d))
		pass(tick)
		assert.True(t, r.Revoked(d))
		assert.Equal(t, "unknown", attribute(r.notices()[0].Entry, "then"))
		r.Settle(1, Ack, 0, "")
		assert.Empty(t, r.m.made("ack"))
	})
}

// SV-15.
func TestLimit_AnOverdueOnErrorNoLongerDelaysWaitIdle(t *testing.T) {
	withRig(t, Options{HandlerTimeout: tick, OnError: true}, func(t *testing.T, r rig) {
		r.begin()
		r.FailHandler(1, errFirst, "")
		assert.Equal(t, errFirst, (<-r.startWaitIdle(t.Context(), Caller{})).failure.Err)
	})
}

// waitForRoom lets the handler wait for room in another topic.
func waitForRoom(d *Delivery) (end func()) { return (&RoomWait{Topic: "u"}).Begin(d.thread) }

// SV-23, SV-30.
func TestLimit_OnlyTheLimitLeavesOutAWaitForRoom(t *testing.T) {
	withRig(t, Options{HandlerTimeout: time.Minute, Prefetch: 100}, func(t *testing.T, r rig) {
		d := r.begin()
		end := waitForRoom(d)
		pass(30 * time.Second)
		end()
		p := &prefetcher{options: r.prefetcher.options, roundTrip: fakeRoundTrip}
		p.measure(d, r.state.now())
		assert.Zero(t, p.amount, "the records ahead would wait for this slow handler")

		run, _ := beginRun(t.Context(), t, Caller{}, r.Service)
		r.notices()
		run.Stop()
		assert.Equal(t, "30s", attribute(r.notices()[0].Entry, "running"))
	})
}

// SV-15.
func TestLimit_OnErrorHasOnlyItsOwnWaitsForRoom(t *testing.T) {
	for name, failsAfter := range map[string]time.Duration{"in a wait": -time.Second, "after a wait": time.Second} {
		withRig(t, Options{HandlerTimeout: 10 * time.Second, OnError: true}, func(t *testing.T, r rig) {
			d := r.begin()
			pass(5 * time.Second)
			time.AfterFunc(30*time.Second, waitForRoom(d))
			pass(30*time.Second + failsAfter)
			r.FailHandler(1, errFirst, "")
			pass(10*time.Second + max(-failsAfter, 0) - tick)
			assert.Empty(t, r.logged(), name)
			pass(tick)
			assert.Equal(t, []string{"handler timed out"}, r.logged(), name)
		})
	}
}

func TestLimit_AWaitForRoomNeedsFewChecksAndLeavesNothing(t *testing.T) {
	withRig(t, Options{HandlerTimeout: tick}, func(t *testing.T, r rig) {
		end := waitForRoom(r.begin())
		pass(time.Second)
		r.state.locked(func() { assert.Equal(t, slowAfter, r.limits.firesAt) })
		end()
		r.Finish(1, Ack, "")
		pass(tick)
		r.state.locked(func() { assert.Empty(t, r.limits.clocks) })
	})
}

// A pausedMember has had an outage of ten seconds.
type pausedMember struct{ Member }

func (pausedMember) Paused(context.Context, int, int64) (time.Duration, error) {
	return 10 * time.Second, nil
}

// SV-15, SV-17, CL-06.
func TestLimit_AWaitForRoomMayBeginInTheTimeThatAnOutageHasGivenBack(t *testing.T) {
	withRig(t, Options{HandlerTimeout: time.Second}, func(t *testing.T, r rig) {
		r.limits.member = pausedMember{r.m}
		d := r.begin()
		pass(10 * time.Second)
		end := waitForRoom(d)
		pass(time.Hour)
		assert.Equal(t, []string{slowMessage}, r.logged())
		end()
		pass(time.Second - tick)
		assert.Empty(t, r.logged())
		pass(tick)
		assert.Equal(t, []string{"handler timed out"}, r.logged())
	})
}

func TestSupervise_EndsOnlyAfterTheNoticeOfATimeLimit(t *testing.T) {
	withRig(t, Options{HandlerTimeout: tick}, func(t *testing.T, r rig) {
		r.begin()
		r.m.delays("fail", time.Minute)
		pass(tick)
		go r.Close()
		assert.Equal(t, time.Second, took(func() { r.AwaitNotices(t.Context()) }))
		assert.Equal(t, "handler timed out", r.Supervise(Forever).Entry.Message)
		time.AfterFunc(tick, func() { r.Supervise(0) })
		assert.Equal(t, tick, took(func() { r.AwaitNotices(t.Context()) }))
		r.NoticeReady(t.Context())
		assert.True(t, r.Supervise(0).End)
	})
}

func TestSupervise_WakesTheCallsThatWaitForTheLog(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		isLogged := start(func() bool { return r.state.notifyAndWait(t.Context()) })
		r.Supervise(0)
		assert.False(t, waitsStill(isLogged))

		r.state.notify(&notice.Entry{})
		r.Supervise(0)
		waited := start(func() time.Duration { return took(func() { r.AwaitNotices(t.Context()) }) })
		r.Supervise(0)
		assert.Zero(t, <-waited)
	})
}
