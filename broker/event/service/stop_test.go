package service

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A slowMember needs a second for each call, as a cluster might, and always has a record. Cases check
// the rules with real brokers, where these moments are too short to meet.
type slowMember struct {
	quietMember
	done       chan string // the calls that have taken effect
	leaveFails error
	delivery   int64
}

func (m *slowMember) Join(context.Context) (int, error)               { return 1, nil }
func (m *slowMember) WatchDeliveries(context.Context) <-chan struct{} { return make(chan struct{}) }
func (m *slowMember) Hurry()                                          {}

func (m *slowMember) Settle(_ context.Context, s Settlement) (Result, error) {
	time.Sleep(time.Second)
	m.done <- "settle " + string(s.Outcome)
	return 1, nil
}

func (m *slowMember) NextBatch(
	ctx context.Context, done []Settlement, _ int, _ bool, _ time.Duration,
) ([]Result, []Record, error) {
	result, err := m.Settle(ctx, done[0])
	return []Result{result}, nil, err
}

func (m *slowMember) Next(_ context.Context, done, taken *Record, _ time.Duration) error {
	time.Sleep(time.Second)
	if done != nil {
		m.done <- "next ack"
	} else {
		m.done <- "next "
	}
	m.delivery++
	taken.Delivery = m.delivery
	return nil
}

func (m *slowMember) Leave() error {
	time.Sleep(time.Second / 2)
	m.done <- "leave"
	return m.leaveFails
}

func TestStop_BesideCallsInProgress(t *testing.T) {
	for name, tc := range map[string]struct {
		run  func(t *testing.T, s *Service, m *slowMember)
		want []string
	}{
		"an acknowledgement under way counts, and the record that it brings is given back": {
			func(t *testing.T, s *Service, _ *slowMember) {
				go func() { assert.True(t, s.Next(1, 1, Forever, Forever).End) }()
				synctest.Wait()
				assert.False(t, s.StopAndWait(expired(), true, Caller{}).GaveUp)
			},
			[]string{"next ack", "settle release", "leave"},
		},
		"a handler that ends while the service leaves is late, and settles nothing": {
			func(t *testing.T, s *Service, _ *slowMember) {
				go func() { assert.Len(t, s.StopAndWait(expired(), true, Caller{}).Late, 1) }()
				synctest.Wait()
				counts, _ := s.Settle(1, Ack, 0, "")
				assert.False(t, counts)
				assert.True(t, s.Next(1, 1, Forever, Forever).End)
			},
			[]string{"settle release", "leave"},
		},
		"a stop with a limit waits until a cluster answers": {
			func(t *testing.T, s *Service, m *slowMember) {
				m.leaveFails = broker.ErrUnknownOutcome
				s.Finish(1, Release, "")
				assert.Zero(t, s.StopAndWait(t.Context(), true, Caller{}))
			},
			[]string{"settle release", "leave", "settle "},
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := &slowMember{done: make(chan string, 10)}
				s := New(m, Group{}, Options{Flush: true})
				_, err := s.Join(t.Context())
				require.NoError(t, err)
				require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
				<-m.done
				tc.run(t, s, m)
				require.NoError(t, s.WaitEnd(t.Context(), Caller{}))
				close(m.done)
				var got []string
				for call := range m.done {
					got = append(got, call)
				}
				assert.Equal(t, tc.want, got)
			})
		})
	}
}

// No worker has noticed the damage, and after the stop it would be no failure.
func TestDrain_FailsTheServiceIfItsWaitFindsDamage(t *testing.T) {
	withList(t, Options{}, func(t *testing.T, s *Service, m *listMember) {
		m.fail = broker.ErrDamaged
		_ = s.drain(t.Context(), false, Caller{})
		assert.ErrorIs(t, s.WaitEnd(t.Context(), Caller{}), broker.ErrDamaged)
	})
}

// SV-10.
func TestWaitEnd_ReturnsWhenAStopHasGivenUp(t *testing.T) {
	const limit = time.Minute
	for name, stop := range map[string]func(context.Context, *Service){
		"stop": func(ctx context.Context, s *Service) { s.StopAndWait(ctx, true, Caller{}) },
		"drain": func(ctx context.Context, s *Service) {
			<-ctx.Done() // the group of this member is always idle
			_ = s.drain(ctx, true, Caller{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			o := Options{Workers: 2, HandlerTimeout: time.Hour, ForgetLate: true}
			withList(t, o, func(t *testing.T, s *Service, m *listMember) {
				m.add(2)
				require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
				require.NotNil(t, s.Next(2, 0, Forever, Forever).Delivery)
				ctx, cancel := within(t.Context(), limit)
				defer cancel()
				go stop(ctx, s)
				began := time.Now()
				require.NoError(t, s.WaitEnd(t.Context(), Caller{}))
				require.Equal(t, limit+lateGrace, time.Since(began))
				require.NoError(t, s.WaitEnd(expired(), Caller{}))

				began = time.Now()
				time.AfterFunc(lateGrace/2, func() {
					s.Finish(1, Ack, "")
					s.Finish(2, Ack, "")
				})
				require.NoError(t, s.WaitEnd(t.Context(), Caller{}))
				assert.Equal(t, lateGrace/2, time.Since(began), "the handlers have cleaned up")
			})
		})
	}
}

// The destructor of a C++ service makes the last two calls; it joins the service's threads unless the wait times out.
func TestWaitEnd_DoesNotLetAHandlerJoinLateCodeThatWaitsForIt(t *testing.T) {
	withList(t, Options{Workers: 1}, func(t *testing.T, s *Service, m *listMember) {
		m.add(1)
		require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
		require.True(t, s.StopAndWait(expired(), true, Caller{}).GaveUp)
		other := New(nil, Group{}, Options{Workers: 1})
		late := &wait{caller: Caller{Service: s, Delivery: 1}, target: other, forEnd: true}
		require.True(t, waits.begin(late))
		defer waits.end(late)

		s.StopAndWait(t.Context(), false, Caller{Service: other, Delivery: 1})
		assert.ErrorIs(t, s.WaitEnd(expired(), Caller{Service: other, Delivery: 1}), broker.ErrTimedOut)
	})
}

// Otherwise the leave would give back a record whose handler has finished in time.
func TestStop_LeavesOnlyAfterEachKindOfSettlement(t *testing.T) {
	for name, test := range map[string]struct {
		options Options
		kind    string
		settle  func(rig)
	}{
		"Finish":                 {Options{}, "ack", func(r rig) { r.Finish(1, Ack, "") }},
		"TryAck":                 {Options{}, "ack", func(r rig) { r.TryAck(1) }},
		"FailHandler":            {Options{}, "fail", func(r rig) { r.FailHandler(1, errFirst, "") }},
		"NextBatch":              {Options{}, "batch", func(r rig) { r.NextBatch(1, 1, 1, 0, Forever, 0) }},
		"time limit":             {Options{HandlerTimeout: tick}, "fail", func(rig) {}},
		"the prefetcher's timer": {Options{Prefetch: 1}, "settle batch", func(r rig) { r.Finish(1, Ack, "") }},
		"on_error": {Options{OnError: true}, "fail", func(r rig) {
			r.FailHandler(1, errFirst, "")
			r.Next(1, 1, Forever, 0)
		}},
	} {
		withRig(t, test.options, func(t *testing.T, r rig) {
			r.begin()
			r.m.delays(test.kind, time.Second)
			go test.settle(r)
			pass(minFlushTimeout)
			assert.Empty(t, r.StopAndWait(expired(), true, Caller{}).Late, name)
			assert.Equal(t, []string{test.kind, "leave"}, r.m.made(test.kind, "leave"), name)
		})
	}
}

// SV-04. A stop with a limit gives a cluster that much time.
func TestStop_HurriesOnlyWithoutALimitOrAtIt(t *testing.T) {
	withRig(t, Options{Workers: 2}, func(t *testing.T, r rig) {
		r.begin()
		r.begin()
		ctx, cancel := within(t.Context(), time.Minute)
		defer cancel()
		result := start(func() Stopped { return r.StopAndWait(ctx, true, Caller{}) })
		assert.Empty(t, r.m.made("hurry"))
		assert.Len(t, (<-result).Late, 2)
		assert.NotEmpty(t, r.m.made("hurry"))
	})
}

func TestStop_AnAbandonedWaitLeavesTheRecordsWithTheirHandlers(t *testing.T) {
	withRig(t, Options{Workers: 2}, func(t *testing.T, r rig) {
		r.begin()
		other := r.begin()
		r.m.set(func() { r.m.backlog.Partitions = []Partition{{Lag: 2}} })
		assert.NoError(t, r.drain(abandoned(), true, Caller{}))
		synctest.Wait()
		assert.True(t, r.Running(), "an abandoned drain does not even stop")
		assert.Zero(t, r.StopAndWait(abandoned(), true, Caller{}))
		assert.Zero(t, r.StopAndWait(abandoned(), true, Caller{Service: r.Service, Delivery: 1}))
		assert.False(t, r.Revoked(other))
	})
}

func TestStop_ASecondStopWaitsForALateHandlerUnlessItIsForgotten(t *testing.T) {
	for _, forgets := range []bool{false, true} {
		withRig(t, Options{ForgetLate: forgets}, func(t *testing.T, r rig) {
			r.begin()
			require.Len(t, r.StopAndWait(expired(), true, Caller{}).Late, 1)
			ctx, cancel := within(t.Context(), time.Minute)
			defer cancel()
			assert.Equal(t, !forgets, r.StopAndWait(ctx, true, Caller{}).GaveUp)
			assert.Equal(t, !forgets, r.StopAndWait(expired(), true, Caller{}).GaveUp)
			assert.Equal(t, !forgets, r.giveUp().GaveUp)
			assert.Len(t, r.m.made("leave"), 1)
		})
	}
}

func TestStop_ASecondCallerWaitsForTheLeave(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.m.delays("leave", time.Minute)
		r.Stop()
		synctest.Wait()
		assert.Equal(t, time.Minute, took(r.Close))
	})
}

func TestStop_DoesNotCountAFailedHandlerAsLate(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.FailHandler(1, errFirst, "")
		assert.False(t, r.StopAndWait(expired(), true, Caller{}).GaveUp)
	})
}

// An event loop makes the stop on its own thread if StopsAtOnce allows that.
func TestStopsAtOnce_SaysWhetherAStopWaits(t *testing.T) {
	for name, test := range map[string]struct {
		isOwn    bool
		delivery int64
		atOnce   bool
	}{
		"another service's handler": {false, 2, false},
		"a handler":                 {true, 1, true},
		"a callback":                {true, 0, true},
	} {
		withRig(t, Options{Workers: 2}, func(t *testing.T, r rig) {
			r.begin()
			r.begin()
			caller := Caller{Service: New(nil, Group{}, Options{}), Delivery: test.delivery}
			if test.isOwn {
				caller.Service = r.Service
			}
			assert.Equal(t, test.atOnce, r.StopsAtOnce(caller), name)
			result := start(func() Stopped { return r.StopAndWait(t.Context(), false, caller) })
			assert.Equal(t, !test.atOnce, waitsStill(result), name)
			r.Finish(1, Ack, "")
			assert.Equal(t, !test.atOnce, waitsStill(result), "%s: delivery 2 is not the caller's", name)
			r.Finish(2, Ack, "")
			synctest.Wait()
			assert.True(t, r.StopsAtOnce(Caller{}), name)
		})
	}
}

func TestStop_WaitsForAnUnansweredLeaveOnlyWithFlushAndALimit(t *testing.T) {
	for _, test := range []struct{ flush, limited bool }{{true, true}, {true, false}, {false, true}} {
		withRig(t, Options{Flush: test.flush}, func(t *testing.T, r rig) {
			r.m.fails("leave", errOutage)
			r.m.on("check", func() error {
				time.Sleep(time.Second)
				return errOutage
			})
			ctx, cancel := within(t.Context(), time.Minute)
			defer cancel()
			ctx = remote.WithoutWaiting(ctx) // which the stop must undo (FI-13)
			waited := took(func() { r.StopAndWait(ctx, test.limited, Caller{}) })
			assert.Equal(t, test.flush && test.limited, waited >= time.Minute, test)
			assert.False(t, r.StopsAtOnce(Caller{}))
		})
	}
}

// CL-12.
func TestStop_IsAnnouncedOnceUnlessAHandlerStops(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		r.StopBy(Caller{Service: r.Service, Delivery: 1}, false)
		assert.Empty(t, r.m.made("stopping"))
		r.Stop()
		r.Stop()
		assert.Len(t, r.m.made("stopping"), 1)
	})
}

func TestWaitEnd_WaitsForTheLeaveAndTheLog(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.state.notify(&notice.Entry{})
		r.Stop()
		assert.Equal(t, time.Second, took(func() { require.NoError(t, r.WaitEnd(t.Context(), Caller{})) }))
	})
}

// SV-41. A binding closes the handle of a service whose workers cannot go on.
func TestClosing_EndsIfTheServiceIsClosedMeanwhile(t *testing.T) {
	withRig(t, Options{}, func(t *testing.T, r rig) {
		r.begin()
		result := start(func() bool {
			NewClosing(r.Service, Caller{}).Wait(t.Context(), false, 0)
			return true
		})
		assert.True(t, waitsStill(result))
		r.Close()
		assert.False(t, waitsStill(result))
	})
}
