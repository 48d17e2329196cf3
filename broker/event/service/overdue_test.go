package service

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/notice"
)

var retriesByTime = Options{HandlerTimeout: time.Second, RetryFor: time.Hour, Replaces: true}

// hang lets this many handlers begin, and reach their limit of a second.
func (r rig) hang(count int) {
	for range count {
		r.begin()
	}
	pass(time.Second)
}

func (r rig) reportedOverdue() []int64 {
	synctest.Wait()
	return read(r.m, &r.m.overdue)
}

// CL-11.
func TestOverdue_TheGroupKnowsAHandlerUntilItReturns(t *testing.T) {
	for name, end := range map[string]func(rig){
		"Next":       func(r rig) { r.Next(1, 1, Forever, 0) },
		"NextBatch":  func(r rig) { r.NextBatch(1, 1, 1, 0, Forever, 0) },
		"Finish":     func(r rig) { r.Finish(1, Ack, "") },
		"TryAck":     func(r rig) { r.TryAck(1) },
		"FailWorker": func(r rig) { r.FailWorker(1, errFirst) },
	} {
		withRig(t, retriesByTime, func(t *testing.T, r rig) {
			r.hang(1)
			r.begin() // keeps the member from leaving
			assert.Equal(t, []int64{1}, r.reportedOverdue(), name)
			end(r)
			assert.Empty(t, r.reportedOverdue(), name)
		})
	}
	withRig(t, Options{MaxAttempts: 3, HandlerTimeout: time.Second}, func(t *testing.T, r rig) {
		r.hang(1)
		assert.Empty(t, r.m.made("overdue"), "only a service with retry_for tells its group")
	})
}

// CL-11.
func TestOverdue_IsReportedAgainAfterAnOutageOrALostLease(t *testing.T) {
	withRig(t, retriesByTime, func(t *testing.T, r rig) {
		r.m.fails("overdue", errOutage)
		r.hang(1)
		pass(retryInterval)
		assert.Len(t, r.m.made("overdue"), 2)
		r.m.fails("overdue", nil)
		pass(retryInterval)
		assert.Equal(t, []int64{1}, r.reportedOverdue())
		r.m.change(func() { r.m.overdue = nil })
		assert.Equal(t, []int64{1}, r.reportedOverdue())
	})
}

// SV-16.
func TestOverdue_TooManyEndOnlyAServiceThatRuns(t *testing.T) {
	for name, test := range map[string]struct {
		loop, stops bool
	}{"a service": {}, "a loop": {loop: true}, "a service that stops": {stops: true}} {
		withRig(t, Options{HandlerTimeout: time.Second, Loop: test.loop}, func(t *testing.T, r rig) {
			r.hang(extraOverdue)
			r.begin()
			if test.stops {
				r.StopBy(Caller{}, true)
			}
			pass(time.Second)
			fails := !test.loop && !test.stops
			assert.Equal(t, fails, slices.Contains(r.logged(), "service ended"), name)
			assert.Equal(t, fails, len(r.m.made("hurry")) > 0, name)
			if fails {
				assert.ErrorContains(t, r.WaitEnd(t.Context(), Caller{}), "65 have exceeded the handler_timeout of 1s")
			}
		})
	}
}

// SV-16.
func TestOverdue_SendsThatWaitForRoomPostponeTheLimit(t *testing.T) {
	for name, end := range map[string]func(rig){
		"they get room":     func(r rig) { r.m.set(func() { r.m.sends-- }) },
		"they are unknown":  func(r rig) { r.m.fails("sends", errFirst) },
		"the service stops": func(r rig) { r.Stop() },
	} {
		withRig(t, Options{HandlerTimeout: time.Second}, func(t *testing.T, r rig) {
			r.m.set(func() { r.m.sends = extraOverdue / 2 })
			for range extraOverdue + 1 {
				r.hang(1)
			}
			pass(time.Minute)
			assert.Len(t, r.m.made("fail"), extraOverdue, name)
			end(r)
			pass(time.Second)
			assert.Len(t, r.m.made("fail"), extraOverdue+1, name)
		})
	}
}

// SV-16. A loop never ends for its overdue bodies, so it needs no more time.
func TestOverdue_SendsThatWaitDoNotPostponeTheLimitOfALoop(t *testing.T) {
	withRig(t, Options{HandlerTimeout: time.Second, Loop: true}, func(t *testing.T, r rig) {
		r.m.set(func() { r.m.sends = extraOverdue })
		r.hang(extraOverdue)
		r.hang(1)
		assert.Len(t, r.m.made("fail"), extraOverdue+1)
	})
}

// SV-29.
func TestOverdue_ARecordThatHangsTooOftenFailsWithoutAHandler(t *testing.T) {
	for _, replaces := range []bool{true, false} {
		o := retriesByTime
		o.Replaces = replaces
		withRig(t, o, func(t *testing.T, r rig) {
			attempt := func(partition, number int) *Delivery {
				r.m.added++
				r.m.records <- Record{Partition: partition, Attempt: number, Delivery: r.m.added}
				return r.Next(1, 0, Forever, Forever).Delivery
			}
			for i := range maxOverdueOfRecord {
				require.NotNil(t, attempt(0, i+1))
				pass(time.Second)
			}
			r.notices()
			assert.NotNil(t, attempt(1, maxOverdueOfRecord+1), "the same offset in another partition")
			r.Finish(r.m.added, Ack, "")
			r.m.delays("fail", tick)
			assert.Equal(t, replaces, attempt(0, maxOverdueOfRecord+1) == nil)
			r.StopAndWait(expired(), true, Caller{})
			pass(tick)
			assert.Equal(t, "leave", r.m.made("fail", "leave")[len(r.m.made("fail"))], "it waits for the failure")
			assert.Equal(t, replaces, slices.Contains(r.logged(), "handler failed"))
		})
	}
}

// SV-28.
func TestOverdue_ARejectedRecordFreesOnlyAWorkerThatIsStillNeeded(t *testing.T) {
	for name, test := range map[string]struct {
		replaces bool
		before   func(rig)
		want     []Notice
	}{
		"its handler runs":     {true, func(rig) {}, []Notice{{Overdue: 1}}},
		"no worker can follow": {false, func(rig) {}, nil},
		"it has returned": {true, func(r rig) {
			r.m.fails("ack", broker.ErrWouldWait)
			r.TryAck(1)
		}, nil},
		"the service is being closed": {true, func(r rig) {
			r.m.delays("ack", time.Second) // so no record is late yet
			start(func() *notice.Entry { return r.Finish(2, Ack, "") })
			go r.Close()
			synctest.Wait()
		}, nil},
		"it is late": {true, func(r rig) { r.StopAndWait(expired(), true, Caller{}) }, nil},
	} {
		withRig(t, Options{Workers: 2, Replaces: test.replaces}, func(t *testing.T, r rig) {
			r.begin()
			r.begin()
			test.before(r)
			r.m.change(func() { r.m.rejected = []int64{1} })
			assert.Equal(t, test.want, r.notices(), name)
		})
	}
}

// SV-16, SV-28.
func TestOverdue_RejectedRecordsCountTowardsTheEnd(t *testing.T) {
	withRig(t, Options{Replaces: true}, func(t *testing.T, r rig) {
		for range extraOverdue + 1 {
			d := r.begin()
			r.m.change(func() { r.m.rejected = []int64{d.Delivery} })
		}
		assert.ErrorContains(t, r.WaitEnd(t.Context(), Caller{}), "had their records rejected")
	})
}
