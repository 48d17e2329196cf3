package pubsub

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// timeClose closes the broker, and returns how long that has taken.
func timeClose(t *testing.T, b *Broker) time.Duration {
	t.Helper()
	began := time.Now()
	require.NoError(t, b.Close())
	return time.Since(began)
}

// slow returns a handler that counts its calls, each of which takes this long.
func slow(each time.Duration, calls *atomic.Int64) Handler {
	return func(context.Context, Message) error {
		time.Sleep(each)
		calls.Add(1)
		return nil
	}
}

// captureWarning returns a function that returns the lines of Close about lost messages.
func captureWarning(t *testing.T, b *Broker) func() string {
	log := captureLog(t, b)
	return func() string {
		lines := slices.DeleteFunc(log.take(), func(line string) bool { return !strings.Contains(line, "not handled") })
		return strings.Join(lines, "\n")
	}
}

func TestClose_DeliversWhatWaits_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		warning := captureWarning(t, b)
		var calls atomic.Int64
		record(t, b, "a", slow(time.Minute, &calls))
		record(t, b, "b", slow(time.Second, &calls))
		publish(t, b, "x", "y", "z")
		assert.Less(t, timeClose(t, b), 3*time.Minute+4*time.Second)
		assert.EqualValues(t, 6, calls.Load())
		assert.Empty(t, warning())
	})
}

func TestClose_DoesNotSleepWithoutMessages_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		record(t, b, "a", nil)
		publish(t, b, "x")
		deliverAll(t, b)
		publish(t, b, "y") // leaves the topic marked
		drain(t, b)
		synctest.Wait()
		assert.Zero(t, timeClose(t, b))
	})
}

// subscribeChain makes each handler of the topics publish to the following one, until the chain has this length.
func subscribeChain(t *testing.T, b *Broker, topics []string, length int64, step func()) *atomic.Int64 {
	var calls atomic.Int64
	for i, topic := range topics {
		require.NoError(t, b.Subscribe(topic, "a", func(context.Context, Message) (err error) {
			step()
			if calls.Add(1) < length {
				_, err = b.Publish(topics[(i+1)%len(topics)], "x")
			}
			return err
		}))
	}
	return &calls
}

func openWithTopics(t *testing.T, o Options) *Broker {
	b := open(t, o)
	for _, topic := range []string{"u", "v"} {
		_, err := b.CreateTopic(topic)
		require.NoError(t, err)
	}
	return b
}

func TestClose_FollowsAChainOfHandlers_PS22(t *testing.T) {
	for name, topics := range map[string][]string{"same": {"t"}, "later": {"t", "u", "v"}, "earlier": {"t", "v", "u"}} {
		for _, drains := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s topic, another goroutine drains: %v", name, drains), func(t *testing.T) {
				withEachDispatcher(t, func(t *testing.T, o Options) {
					b := openWithTopics(t, o)
					calls := subscribeChain(t, b, topics, 50, func() { time.Sleep(100 * time.Millisecond) })
					publish(t, b, "x")
					if drains {
						go func() { _, _ = b.Drain() }()
						synctest.Wait()
					}
					assert.Less(t, timeClose(t, b), 6*time.Second)
					assert.EqualValues(t, 50, calls.Load())
				})
			})
		}
	}
}

func TestClose_LogsALongWait_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := openWithTopics(t, o)
		log := captureLog(t, b)
		subscribeChain(t, b, []string{"t"}, 100, func() { time.Sleep(300 * time.Millisecond) })
		publish(t, b, "x")
		require.NoError(t, b.Close())
		assert.Equal(t, []string{`level=WARN msg="close waits for a topic" topic=t`}, log.take())
	})
}

// After ten seconds, t has had its owed calls and is in a back-off. Both u and v have a running call.
func TestClose_LogsTheFirstTopicWithWork_PS22(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o = Options{Dispatcher: o.Dispatcher, MaxAttempts: NoLimit} // with enough workers, and no timeout
		b := openWithTopics(t, o)
		log := captureLog(t, b)
		record(t, b, "a", fail)
		publish(t, b, "x")
		for _, topic := range []string{"u", "v"} {
			require.NoError(t, b.Subscribe(topic, "a", slow(11*time.Second, new(atomic.Int64))))
			_, err := b.Publish(topic, "x")
			require.NoError(t, err)
		}
		require.NoError(t, b.Close())
		assert.Contains(t, log.take(), `level=WARN msg="close waits for a topic" topic=u`)
	})
}

// Without a clock, a handler often publishes and returns between two polls of the closing.
func TestClose_FollowsAQuickChain_PS22(t *testing.T) {
	for _, o := range dispatchers {
		for range 20 {
			b := openWithTopics(t, o)
			calls := subscribeChain(t, b, []string{"t", "v", "u"}, 200, func() {})
			publish(t, b, "x")
			require.NoError(t, b.Close())
			require.EqualValues(t, 200, calls.Load())
		}
	}
}

func TestClose_RetriesForALimitedTime_PS22(t *testing.T) {
	for _, test := range []struct {
		attempts       int
		drained, timed string // the calls without and with back-offs
		warning        string
		limit          time.Duration
	}{
		{0, "x1 x2 x3 y1", "x1 x2 x3 y1", "^$", time.Second},
		// The third offer of the closing is x4, after 0.7 s. Other work then has a second, which is enough for x5.
		{NoLimit, "x1 x2 x3", "x1 x2 x3 x4 x5", " records=2 ", 1700 * time.Millisecond},
	} {
		withEachDispatcher(t, func(t *testing.T, o Options) {
			o.MaxAttempts = test.attempts
			b := open(t, o)
			warning := captureWarning(t, b)
			a := record(t, b, "a", failFirst("x", NoLimit))
			other := record(t, b, "other", nil)
			publish(t, b, "x", "y")
			synctest.Wait() // otherwise x1 may or may not count as an offer of the closing
			assert.Less(t, timeClose(t, b), test.limit)
			if o.Dispatcher == Synchronous {
				assert.Equal(t, test.drained, a.String())
			} else {
				assert.Equal(t, test.timed, a.String())
			}
			assert.Equal(t, "x1 y1", other.String())
			assert.Regexp(t, test.warning, warning())
		})
	}
}

// The back-offs take far more than a second, and the good messages take no time at all.
func TestClose_GetsPastIsolatedBadMessages_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", failFirst("bad", NoLimit))
		publish(t, b, slices.Repeat([]string{"bad", "good"}, 30)...)
		require.NoError(t, b.Close())
		assert.Equal(t, 30, strings.Count(a.String(), "good"))
	})
}

// The first message succeeds after 700 ms, and the next back-off begins 250 ms later. The poll finds both at once.
func TestClose_WaitsForABackoffInTheTimeThatARecoveryHasAdded_PS22(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		o.MaxAttempts = NoLimit
		b := open(t, o)
		a := record(t, b, "a", func(_ context.Context, m Message) error {
			if m.Payload == "x" && m.Attempt == 4 {
				time.Sleep(250 * time.Millisecond)
			} else if m.Payload == "x" || m.Attempt == 1 {
				return errNo
			}
			return nil
		})
		publish(t, b, "x", "y")
		require.NoError(t, b.Close())
		assert.Equal(t, "x1 x2 x3 x4 y1 y2", a.String())
	})
}

func TestClose_EndsBesideAnEndlessPublisher_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		warning := captureWarning(t, b)
		var calls atomic.Int64
		record(t, b, "a", slow(100*time.Millisecond, &calls))
		publish(t, b, slices.Repeat([]string{"x"}, 30)...)
		var publisher sync.WaitGroup
		publisher.Go(func() {
			for err := error(nil); err == nil; _, err = b.Publish("t", "late") {
				time.Sleep(50 * time.Millisecond)
			}
		})
		assert.InDelta(t, 6, timeClose(t, b).Seconds(), 0.3, "twice the time of the owed work")
		assert.InDelta(t, 60, calls.Load(), 3)
		assert.NotEmpty(t, warning())
		publisher.Wait()
	})
}

// For example, a handler has started that publisher.
func TestClose_DeliversAllOfAPublisherThatEnds_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		var calls atomic.Int64
		record(t, b, "a", slow(100*time.Millisecond, &calls))
		publish(t, b, "x")
		time.AfterFunc(50*time.Millisecond, func() { publish(t, b, slices.Repeat([]string{"late"}, 50)...) })
		require.NoError(t, b.Close())
		assert.EqualValues(t, 51, calls.Load())
	})
}

func TestClose_ServesTheOthersBesideATimedOutCall_PS22(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, Workers: 1, HandlerTimeout: time.Minute})
		handler, _, release := hangingHandler()
		defer close(release)
		require.NoError(t, b.Subscribe("t", "hangs", handler))
		other := record(t, b, "other", nil)
		publish(t, b, "x", "y")
		assert.InDelta(t, 120, timeClose(t, b).Seconds(), 2, "the call gets the time of other work")
		assert.Equal(t, "x1 y1", other.String())
	})
}

func TestClose_InAHandlerOfAnotherBroker_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b, other := open(t, o), open(t, Options{})
		var calls atomic.Int64
		record(t, b, "a", slow(time.Second, &calls))
		publish(t, b, "x", "y")
		synctest.Wait()
		record(t, other, "closes", func(context.Context, Message) error { return b.Close() })
		publish(t, other, "x")
		require.Equal(t, 1, drain(t, other))
		assert.EqualValues(t, 2, calls.Load())
	})
}

// Only a handler that is still in Close keeps the handlers of other brokers from waiting.
func TestClose_InAHandler_WaitsForABrokerThatHasClosedAnother_PS22(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		b, closed, other := open(t, o), open(t, Options{}), open(t, Options{})
		a := record(t, b, "a", func(context.Context, Message) error {
			err := closed.Close()
			time.Sleep(100 * time.Millisecond)
			return err
		})
		publish(t, b, "x", "y")
		synctest.Wait()
		record(t, other, "closes", func(context.Context, Message) error { return b.Close() })
		publish(t, other, "x")
		require.Equal(t, 1, drain(t, other))
		assert.Equal(t, "x1 y1", a.String())
	})
}

func TestClose_InAHandlerThatCloseHasCalled_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", func(context.Context, Message) error {
			time.Sleep(time.Second)
			return b.Close()
		})
		publish(t, b, "x", "y")
		require.NoError(t, b.Close())
		assert.Equal(t, "x1", a.String())
	})
}

// With the synchronous dispatcher, the goroutine of Close ends, but the broker is closed.
func TestClose_WithAHandlerThatCallsGoexit_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", func(_ context.Context, m Message) error {
			if m.Attempt == 1 {
				runtime.Goexit()
			}
			return nil
		})
		publish(t, b, "x", "y")
		var closer sync.WaitGroup
		closer.Go(func() { _ = b.Close() })
		closer.Wait()
		_, err := b.Publish("t", "z")
		require.ErrorIs(t, err, broker.ErrClosed)
		if o.Dispatcher == Synchronous {
			assert.Equal(t, "x1", a.String())
		} else {
			assert.Equal(t, "x1 x2 y1 y2", a.String())
		}
	})
}

func TestClose_Twice_BothWaitForAllMessages_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		var calls atomic.Int64
		record(t, b, "a", slow(time.Minute, &calls))
		record(t, b, "b", slow(time.Second, &calls))
		publish(t, b, "x", "y", "z")
		var closers sync.WaitGroup
		for range 2 {
			closers.Go(func() {
				assert.NoError(t, b.Close())
				assert.EqualValues(t, 6, calls.Load())
			})
		}
		closers.Wait()
	})
}

func TestClose_InHandlersOfEachOther_PS22(t *testing.T) {
	withFakeClock(t, func(t *testing.T, o Options) {
		brokers := []*Broker{open(t, o), open(t, o)}
		var closers sync.WaitGroup
		for i, b := range brokers {
			closers.Add(1)
			record(t, b, "a", func(context.Context, Message) error {
				defer closers.Done()
				time.Sleep(time.Millisecond)
				return brokers[1-i].Close()
			})
			publish(t, b, "x")
		}
		closers.Wait()
	})
}

// The back-off grows from message to message, far beyond the time that retries get.
func TestClose_GetsPastARowOfBadMessages_PS22(t *testing.T) {
	for _, before := range []time.Duration{0, 4 * time.Second} {
		withEachDispatcher(t, func(t *testing.T, o Options) {
			b := open(t, o)
			a := record(t, b, "a", failFirst("bad", NoLimit))
			publish(t, b, slices.Repeat([]string{"bad"}, 100)...)
			publish(t, b, "good")
			time.Sleep(before)
			assert.Less(t, timeClose(t, b), 2*time.Second)
			assert.Equal(t, 300, strings.Count(a.String(), "bad"))
			assert.Contains(t, a.String(), "good")
		})
	}
}

func TestClose_GivesOtherWorkItsTimeOnlyOnce_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := openWithTopics(t, o)
		var ticks atomic.Int64
		require.NoError(t, b.Subscribe("u", "ticks", slow(100*time.Millisecond, &ticks)))
		a := record(t, b, "a", func(_ context.Context, m Message) error {
			time.Sleep(60 * time.Millisecond)
			return map[int]error{1: errNo}[m.Attempt]
		})
		publish(t, b, "p", "q", "r", "s")
		var publisher sync.WaitGroup
		publisher.Go(func() {
			for err := error(nil); err == nil; _, err = b.Publish("u", "tick") {
				time.Sleep(50 * time.Millisecond)
			}
		})
		assert.Less(t, timeClose(t, b), 3*time.Second)
		assert.Contains(t, a.String(), "s2")
		publisher.Wait()
	})
}

func TestClose_EndsBesideEndlessRewinds_PS22(t *testing.T) {
	for name, rewind := range map[string]func(*Broker) error{
		"redeliver": func(b *Broker) error { _, err := b.Redeliver("t", "a"); return err },
		"seek":      func(b *Broker) error { _, err := b.Seek("t", "a", 0); return err },
	} {
		t.Run(name, func(t *testing.T) {
			withEachDispatcher(t, func(t *testing.T, o Options) {
				o.MaxAttempts = 1
				b := open(t, o)
				record(t, b, "a", func(context.Context, Message) error {
					time.Sleep(50 * time.Millisecond)
					return errNo
				})
				publish(t, b, slices.Repeat([]string{"x"}, 30)...)
				var supervisor sync.WaitGroup
				supervisor.Go(func() {
					for began := time.Now(); time.Since(began) < time.Minute && rewind(b) == nil; {
						time.Sleep(time.Second)
					}
				})
				assert.Less(t, timeClose(t, b), 10*time.Second)
				supervisor.Wait()
			})
		})
	}
}

func TestClose_LimitsTheReplayOfAnIdleSubscription_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		record(t, b, "a", slow(100*time.Millisecond, new(atomic.Int64)))
		publish(t, b, slices.Repeat([]string{"x"}, 30)...)
		deliverAll(t, b)
		record(t, b, "rewinds", func(context.Context, Message) error {
			time.Sleep(200 * time.Millisecond) // until a is idle again
			_, err := b.Seek("t", "a", 0)
			return err
		})
		publish(t, b, "y")
		assert.InDelta(t, 1.4, timeClose(t, b).Seconds(), 0.2, "the owed work, and a second of the replay")
	})
}

// rewinding returns a handler whose first calls take 100 ms, and seek to their own message. The later calls go to next.
func rewinding(b *Broker, name string, times int, next Handler) Handler {
	return func(ctx context.Context, m Message) error {
		if times == 0 {
			return next(ctx, m)
		}
		times--
		time.Sleep(100 * time.Millisecond)
		_, err := b.Seek(m.Topic, name, m.Offset)
		return err
	}
}

func TestClose_LimitsAHandlerThatRewindsItself_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		record(t, b, "a", rewinding(b, "a", 100, confirm))
		publish(t, b, "x")
		assert.InDelta(t, 1.2, timeClose(t, b).Seconds(), 0.2, "the owed call, and a second of the replay")
	})
}

// The retry of y begins after the time for other work.
func TestClose_OwesTheMessageAfterARewoundCall_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := open(t, o)
		a := record(t, b, "a", rewinding(b, "a", 1, func(_ context.Context, m Message) error {
			if m.Payload == "y" && m.Attempt == 1 {
				time.Sleep(time.Minute)
				return errNo
			}
			return nil
		}))
		publish(t, b, "x", "y")
		require.NoError(t, b.Close())
		assert.Equal(t, "x1 x1 y1 y2", a.String())
	})
}

// A replay is other work, so only time limits it. That time gives a failing message no fourth offer.
func TestClose_Synchronous_CountsOnlyFailedOffers_PS22(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{MaxAttempts: NoLimit})
		replays := record(t, b, "replays", rewinding(b, "replays", 3, confirm))
		fails := record(t, b, "fails", fail)
		publish(t, b, "x", "y")
		require.NoError(t, b.Close())
		assert.Equal(t, "x1 x1 x1 x1 y1", replays.String())
		assert.Equal(t, "x1 x2 x3", fails.String())
	})
}

func TestClose_DeliversWhatAHandlerPublishesAfterItHasLeft_PS22(t *testing.T) {
	withEachDispatcher(t, func(t *testing.T, o Options) {
		b := openWithTopics(t, o)
		var calls atomic.Int64
		require.NoError(t, b.Subscribe("u", "next", slow(time.Second, &calls)))
		record(t, b, "once", func(context.Context, Message) error {
			_, _ = b.Unsubscribe("t", "once")
			time.Sleep(time.Minute)
			_, err := b.Publish("u", "result")
			return err
		})
		publish(t, b, "x")
		require.NoError(t, b.Close())
		assert.EqualValues(t, 1, calls.Load())
	})
}

func TestClose_GoesOnAfterACallThatIsALittleLate_PS22(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := open(t, Options{Dispatcher: Pool, HandlerTimeout: 50 * time.Millisecond})
		a := record(t, b, "a", func(_ context.Context, m Message) error {
			if m.Payload == "x" && m.Attempt == 1 {
				time.Sleep(70 * time.Millisecond)
			}
			return nil
		})
		publish(t, b, "x", "y")
		require.NoError(t, b.Close())
		assert.Equal(t, "x1 x2 y1", a.String())
	})
}
