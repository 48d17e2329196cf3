package cluster

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/message"
	"github.com/eventbroker/eventbroker/conformance/kit/fuzz/fuzztest"
	"github.com/eventbroker/eventbroker/conformance/kit/gocall"
)

// The replicas are restored from a snapshot after every call, so a snapshot must have everything.
func TestBrokersAgreeWithTheModel(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	inYoungWorld(t, func(t *testing.T, w *world) { compareWithModel(t, w, w.reload, "event", "message") })
}

func compareWithModel(t *testing.T, w *world, afterCall func() error, systems ...string) {
	connect := map[string]any{
		"event": func(limit int, o broker.Options) (*event.Broker, error) {
			return Connect(t.Context(), &fakeTransport{world: w}, limit, Options{Options: o})
		},
		"message": func(limit int, o message.Options) (*message.Broker, error) {
			limits := broker.Options{MaxPayload: o.MaxPayload, Binary: o.Binary, MaxBytes: o.MaxBytes}
			return ConnectMessage(t.Context(), &fakeTransport{world: w}, limit, Options{Options: limits})
		},
	}
	for _, system := range systems {
		fuzztest.Compare(t, system, 60, func(args []any) (fuzztest.Broker, error) {
			require.NoError(t, Reset(t.Context(), &fakeTransport{world: w}))
			made, err := gocall.Prepare(connect[system], args)()
			if err != nil {
				return fuzztest.Broker{}, err
			}
			b := made.Interface().(interface{ Close() error })
			t.Cleanup(func() { _ = b.Close() })
			return fuzztest.Broker{Operations: gocall.Methods(system, b), Check: afterCall, Close: b.Close}, nil
		})
	}
}

func TestEveryCallHappensOnce(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		const clients, each = 4, 150
		longTimeouts := Options{Timeout: time.Hour, Lease: time.Hour}
		var sent, got sync.Map // position => payload
		var threads sync.WaitGroup
		w.lossy.Store(true)
		for i := range clients {
			b, _ := w.connect(longTimeouts)
			c := join(b, "m")
			threads.Go(func() {
				for k := range each {
					payload := fmt.Sprint(i, k)
					sent.Store(must(b.Send(t.Context(), "t", payload, event.SendOptions{Timeout: event.Forever})),
						payload)
					if i == 0 && k%10 == 0 {
						w.restart(roll(w.dice, len(w.replicas)))
					}
				}
			})
			threads.Go(func() {
				for range each {
					r := must(private.Next(t.Context(), c, event.Taken{}, nil, 1,
						&private.NextOptions{Timeout: time.Hour})).Records[0]
					assert.True(t, must(c.Ack(r.Partition, r.Offset)))
					got.Store(event.Receipt{Partition: r.Partition, Offset: r.Offset}, r.Payload)
				}
			})
		}
		running, finish := context.WithCancel(t.Context())
		go func() {
			for running.Err() == nil {
				announce(w.replicas[0].Load(), w.replicas[1].Load())
			}
		}()
		threads.Wait()
		w.lossy.Store(false)
		finish()
		time.Sleep(time.Minute) // for all delayed messages
		assert.NotContains(t, w.logged.String(), "level=ERROR", "delays are no difference between logs")

		for position, payload := range sent.Range {
			assert.True(t, got.CompareAndDelete(position, payload), position)
		}
		b, _ := w.connect(longTimeouts)
		logs := must(b.Describe("t")).Partitions
		assert.EqualValues(t, clients*each, logs[0].Next+logs[1].Next)
		w.restart(0)
		synctest.Wait()
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
	})
}

func TestLargeCallsTravelInParts(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{
			Options: broker.Options{MaxPayload: broker.MaxMaxPayload},
			Timeout: time.Hour,
			Lease:   time.Hour,
		})
		w.lossy.Store(true)
		payload := strings.Repeat("0123456789", broker.MaxMaxPayload/10)
		must(b.PublishMany("t",
			[]event.Message{{Partition: 0, Payload: payload}, {Partition: 1, Payload: payload[1:]}}))
		records := must(join(b, "m").Poll(2))
		assert.True(t, records[0].Payload == payload && records[1].Payload == payload[1:])
	})
}

func TestLongResultsComeInTurns(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{Options: broker.Options{MaxPayload: state.LongResults / 8}})
		must(b.Publish("t", 0, strings.Repeat("x", state.LongResults/8)))
		groups := strings.Split("abcdefghij", "")
		for _, g := range groups {
			must(b.Join("t", g, "m"))
		}
		c.cut.Store(true) // so that the polls share a request
		var polls []chan []event.Record
		for _, g := range groups {
			polls = append(polls, later(func() []event.Record { return must(b.Poll("t", g, "m", 1)) }))
		}
		c.cut.Store(false)
		for _, poll := range polls {
			assert.Len(t, <-poll, 1)
		}
		synctest.Wait()
		r := w.replicas[0].Load()
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, s := range r.state.Sessions {
			assert.Less(t, len(s.Results), state.LongResults)
		}
	})
}

func TestASlowLinkKeepsItsLease(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{Options: broker.Options{MaxPayload: broker.MaxMaxPayload}})
		c.byteTime.Store(int64(time.Second / 100_000))
		for partition := range 2 {
			must(b.Publish("t", partition, strings.Repeat("x", broker.MaxMaxPayload)))
		}
		must(join(b, "m").Poll(2))
		assert.True(t, must(b.Ack("t", "g", "m", 0, 0)))
	})
}

func TestLease_StandsStillWhileReplicasStart(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		must(join(b, "m").Poll(1))
		c.cut.Store(true)
		w.loadTime.Store(int64(time.Minute))
		w.restart(0)
		w.restart(1)
		<-w.replicas[0].Load().Ready()
		c.cut.Store(false)
		assert.True(t, must(b.Ack("t", "g", "m", 0, 0)))
	})
}

func TestLease_TheShortestOutlastsFailures(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{Options: broker.Options{MaxPayload: protocol.MaxPart}, Lease: 2 * time.Second})
		must(b.Publish("t", 0, ""))
		must(join(b, "m").Poll(1))
		before := group(b)

		c.dropsAnswers.Store(true)
		time.AfterFunc(retryPause, func() { c.dropsAnswers.Store(false) })
		must(b.Publish("t", 1, strings.Repeat("x", protocol.MaxPart)))
		assert.Equal(t, before.Partitions[0], group(b).Partitions[0], "after a lost attempt of a long call")

		c.cut.Store(true)
		w.down.Store(true)
		time.Sleep(time.Minute)
		w.down.Store(false)
		w.connect(Options{Options: broker.Options{MaxPayload: protocol.MaxPart}})
		time.Sleep(1600 * time.Millisecond)
		c.cut.Store(false)
		assert.True(t, must(b.Ack("t", "g", "m", 0, 0)), "after an outage")
	})
}

func TestConnect_Refuses(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		_, c := w.connect(Options{})
		for argument, err := range map[string]error{
			"capacity_per_partition": errorOf(Connect(t.Context(), c, 3, Options{})),
			"binary": errorOf(Connect(t.Context(), c, 2,
				Options{Options: broker.Options{Binary: true}})),
			"timeout": errorOf(Connect(t.Context(), c, 2, Options{Timeout: -1})),
			"lease":   errorOf(Connect(t.Context(), c, 2, Options{Lease: time.Second})),
		} {
			var wrong *broker.ArgumentError
			require.ErrorAs(t, err, &wrong)
			assert.Equal(t, argument, wrong.Argument)
		}
		w.down.Store(true)
		assert.ErrorIs(t, errorOf(Connect(t.Context(), c, 2, Options{})), broker.ErrTimedOut)
		c.cut.Store(true)
		assert.ErrorIs(t, errorOf(Connect(t.Context(), c, 2, Options{})), broker.ErrUnreachable)
	})
}

func TestConnectExisting(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		c := &fakeTransport{world: w}
		has := broker.Options{MaxPayload: 5000, Binary: true, MaxBytes: 1 << 20}
		w.connect(Options{Options: has})
		for _, given := range []broker.Options{{}, {Binary: true}, has} {
			b := must(ConnectExisting(t.Context(), c, Options{Options: given}))
			assert.Equal(t, has, b.Options())
			require.NoError(t, b.Close())
		}
		for argument, err := range map[string]error{
			"max_attempts": errorOf(ConnectExistingMessage(t.Context(), c, Options{})),
			"max_payload": errorOf(ConnectExisting(t.Context(), c,
				Options{Options: broker.Options{MaxPayload: 1024}})),
			"kafka_limits": errorOf(ConnectExisting(t.Context(), c,
				Options{Options: broker.Options{KafkaLimits: true}})),
			"max_bytes": errorOf(ConnectExisting(t.Context(), c, Options{Options: broker.Options{MaxBytes: 1}})),
		} {
			assert.ErrorContains(t, err, "invalid argument: "+argument)
		}
		require.NoError(t, must(ConnectMessage(t.Context(), c, 7, Options{})).Close())
		m := must(ConnectExistingMessage(t.Context(), c, Options{}))
		assert.Equal(t, message.Options{MaxPayload: broker.MaxMaxPayload}, m.Options())

		require.NoError(t, Reset(t.Context(), c))
		require.NoError(t, must(ConnectMessage(t.Context(), c, 8, Options{})).Close())
		require.ErrorIs(t, errorOf(m.CreateTopic("t")), broker.ErrUnknownOutcome)
		require.ErrorContains(t, errorOf(m.CreateTopic("t")), "max_attempts: is 7",
			"the connection keeps what it has taken")
		require.NoError(t, m.Close())
	})
}

func TestACallThatIsTooLongFailsAlone(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		c.longest.Store(500)
		c.cut.Store(true) // so that the calls share a request
		long := later(func() error { return errorOf(b.Publish("t", 0, strings.Repeat("x", 1000))) })
		short := func() error { return errorOf(b.Publish("t", 0, strings.Repeat("x", 300))) }
		first := later(short)
		second := later(short)
		c.cut.Store(false)
		require.ErrorIs(t, <-long, broker.ErrInvalidArgument)
		assert.NoError(t, <-first)
		assert.NoError(t, <-second)
	})
}

func TestErrorsSayWhatIsKnown(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		c.cut.Store(true)
		assert.ErrorIs(t, errorOf(b.Create("unreachable", 1)), broker.ErrUnreachable)
		assert.ErrorIs(t, errorOf(b.Create(strings.Repeat("x", 250), 1)), broker.ErrInvalidArgument, "is never sent")
		c.cut.Store(false)
		must(b.Topics())

		w.down.Store(true)
		err := errorOf(b.Create("unknown", 1))
		assert.ErrorIs(t, err, broker.ErrUnknownOutcome)
		assert.NotErrorIs(t, err, broker.ErrTimedOut)
		c.cut.Store(true) // a later attempt that reaches no replica says nothing about the first one
		time.Sleep(2 * attemptTime)
		c.cut.Store(false)
		assert.ErrorIs(t, errorOf(b.Create("timed-out", 1)), broker.ErrTimedOut)
		w.down.Store(false)
		assert.Equal(t, []string{"t", "unknown"}, must(b.Topics()))

		require.NoError(t, Reset(t.Context(), c))
		assert.ErrorIs(t, errorOf(b.Topics()), broker.ErrUnknownOutcome)
		assert.Empty(t, must(b.Topics()))
	})
}

func TestAbandonedCallsGiveBack(t *testing.T) {
	for name, call := range map[string]func(*event.Broker) error{
		"poll": func(b *event.Broker) error { return errorOf(b.Poll("t", "g", "m", 2)) },
		"next": func(b *event.Broker) error { return errorOf(b.NextAt("t", "g", "m", nil, 2, time.Now())) },
		"serve": func(b *event.Broker) error {
			return errorOf(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil },
				event.ServeOptions{Member: "z"}))
		},
		"send": func(b *event.Broker) error {
			return errorOf(b.Send(context.Background(), "t", "",
				event.SendOptions{Partition: new(int), Timeout: event.Forever}))
		},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, c := w.connect(Options{Lease: time.Hour})
			must(b.PublishMany("t", []event.Message{{}, {}, {Partition: 1}}))
			must(join(b, "m").Poll(1)) // stays in flight
			before := group(b)
			c.dropsAnswers.Store(true)
			assert.ErrorIs(t, call(b), broker.ErrUnknownOutcome, name)
			c.dropsAnswers.Store(false)
			assert.Equal(t, before, group(b), name)
			assert.True(t, must(b.Ack("t", "g", "m", 0, 0)), name)
			assert.Equal(t, 1, group(b).Partitions[0].Lag, name)
		})
	}
}

func TestLease(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		dying, c := w.connect(Options{})
		living, _ := w.connect(Options{})
		must(living.PublishMany("t", []event.Message{{Partition: 0}, {Partition: 1}}))
		join(dying, "a")
		heir := join(living, "a") // like a process that was started again
		must(dying.Poll("t", "g", "a", 1))
		must(join(dying, "b").Poll(1))
		before := group(living)

		w.down.Store(true)
		time.Sleep(time.Minute)
		w.down.Store(false)
		for _, jump := range []time.Duration{0, 100 * time.Hour, -100 * time.Hour} {
			w.skew.Store(int64(jump))
			time.Sleep(2 * defaultLease)
			require.Equal(t, before, group(living), "neither an outage nor a jump ends a lease")
		}

		must(dying.Topics())
		c.cut.Store(true)
		require.NoError(t, w.reload())
		began := time.Now()
		records := must(heir.Next(t.Context(), nil, 2)).Records
		assert.WithinRange(t, time.Now(), began.Add(defaultLease), began.Add(defaultLease+state.MaxStep))
		require.Len(t, records, 2)
		assert.Equal(t, 1, records[0].Attempt)
		assert.Equal(t, []string{"a"}, group(living).Members)

		c.cut.Store(false)
		assert.False(t, must(dying.Ack("t", "g", "b", 1, 0)))
		assert.Equal(t, []string{"a", "b"}, group(living).Members, "the member is back")

		require.NoError(t, living.Close())
		assert.Equal(t, []string{"b"}, group(dying).Members)
	})
}

func TestLease_ALongAbsenceEndsTheSession(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		gone, c := w.connect(Options{})
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		join(gone, "gone")
		sender := must(gone.StartSend("t", "", event.SendOptions{Partition: new(int)}, event.Forever))
		c.cut.Store(true)
		time.Sleep(state.Retention + 2*defaultLease)
		join(b, "m")
		must(b.Seek("t", "g", 0, 2))
		assert.Zero(t, group(b).Partitions[0].Lag)
		c.cut.Store(false)
		require.NoError(t, sender.Wait(t.Context()))
		assert.ErrorIs(t, errorOf(sender.Stop()), broker.ErrUnknownOutcome)
		assert.Equal(t, []string{"m"}, group(gone).Members)
	})
}

func TestLease_ASuccessorKeepsTheName(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		paused, c := w.connect(Options{})
		b, _ := w.connect(Options{})
		handler := func(context.Context, *event.HeldRecord) error { return nil }
		old := must(paused.Serve("t", "g", handler, event.ServeOptions{Member: "m"}))
		c.cut.Store(true)
		old.Stop(context.Background()) // the connection goes on trying the leave
		time.Sleep(2 * defaultLease)
		require.Empty(t, group(b).Members)
		join(b, "m")
		require.NoError(t, w.reload())
		c.cut.Store(false)
		time.Sleep(defaultLease)
		assert.Equal(t, []string{"m"}, group(b).Members)
	})
}

func TestConsume_WithATimeoutEndsInAnOutage(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		began := time.Now()
		err := b.Consume(t.Context(), "t", "g", func(context.Context, *event.HeldRecord) error {
			c.cut.Store(true)
			return nil
		}, event.ConsumeOptions{Timeout: time.Hour})
		assert.ErrorIs(t, err, broker.ErrUnknownOutcome, "of the acknowledgement")
		assert.Less(t, time.Since(began), time.Hour)
	})
}

func TestStop_WaitsForTheClusterOnlyWithALimit(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		for ctx, waits := range map[context.Context]bool{t.Context(): true, context.Background(): false} {
			b, c := w.connect(Options{})
			s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error { return nil },
				event.ServeOptions{}))
			c.cut.Store(true)
			time.AfterFunc(8*time.Second, func() { c.cut.Store(false) })
			s.Stop(ctx)
			assert.Equal(t, waits, !c.cut.Load())
		}
	})
}

func TestStop_WaitsForTheClusterOnlyOnce(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		s := must(b.Serve("t", "g", func(context.Context, *event.HeldRecord) error {
			c.cut.Store(true)
			return nil
		}, event.ServeOptions{}))
		time.Sleep(time.Second)
		require.True(t, c.cut.Load())
		began := time.Now()
		s.Stop(context.Background())
		assert.Equal(t, 2*time.Second, time.Since(began), "for the acknowledgement and the leave")
		c.cut.Store(false)
		assert.Empty(t, group(b).Members)
		assert.Zero(t, group(b).Partitions[0].Lag)
	})
}

func TestConsume_LeavesALaterMemberOfItsNameAlone(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		turns := 0
		err := b.Consume(t.Context(), "t", "g", func(context.Context, *event.HeldRecord) error {
			turns++
			must(b.Leave("t", "g", "m"))
			join(b, "m")
			return nil
		}, event.ConsumeOptions{Member: "m", Timeout: time.Second})
		assert.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.Equal(t, 1, turns)
		assert.Equal(t, []string{"m"}, group(b).Members)
	})
}

func TestWaitsSurviveReplicasAndOutages(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		ctx := t.Context()
		c := join(b, "m")
		send := func() int64 {
			return must(b.Send(ctx, "t", "", event.SendOptions{Partition: new(int), Timeout: event.Forever})).Offset
		}
		sends := []chan int64{later(send), later(send), later(send), later(send), later(send)}
		retry := must(c.Next(ctx, nil, 1)).Records[0].Settle(event.Retry)
		retry.Rest = 100_123 * time.Millisecond
		began := time.Now()
		next := later(func() event.Taken { return must(c.Next(ctx, []event.Settlement{retry}, 1)) })
		must(c.NextRebalance(ctx))

		w.down.Store(true)
		w.restart(0)
		w.restart(1)
		idle := later(func() error { return b.WaitIdle(ctx, "t", "g") })
		moved := later(func() event.Rebalance { return must(c.NextRebalance(ctx)) })
		time.Sleep(2 * defaultTimeout)
		w.down.Store(false)
		require.NoError(t, w.reload())

		assert.Equal(t, 2, (<-next).Records[0].Attempt)
		assert.WithinDuration(t, began.Add(retry.Rest), time.Now(), time.Millisecond)
		for offset, sent := range sends {
			synctest.Wait()
			assert.Empty(t, idle)
			assert.EqualValues(t, offset, <-sent)
			must(b.Seek("t", "g", 0, int64(offset+1)))
		}
		require.NoError(t, <-idle)

		other := join(b, "z")
		assert.Equal(t, []int{1}, (<-moved).Revoked)
		must(other.Leave())
		assert.Equal(t, []int{1}, must(c.NextRebalance(ctx)).Assigned)
		must(join(b, "z").Leave())
		assert.Equal(t, event.Rebalance{Revoked: []int{1}, Assigned: []int{1}}, must(c.NextRebalance(ctx)))
	})
}

func TestClose_GivesBackADeadLetterAtOnce(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		closing, _ := w.connect(Options{})
		b, _ := w.connect(Options{})
		ctx := t.Context()
		first := join(closing, "m")
		second := join(b, "m")
		must(b.PublishMany("t", make([]event.Message, 2)))
		r := must(first.Next(ctx, nil, 1)).Records[0]
		must(first.Next(ctx, []event.Settlement{r.Settle(event.Reject)}, 0))
		must(b.Redeliver("t", "g", []int64{r.Delivery}))
		must(first.Next(ctx, nil, 1))
		wait := later(func() error { return second.Wait(ctx) })
		require.NoError(t, w.reload())

		require.NoError(t, closing.Close())
		synctest.Wait()
		assert.Len(t, wait, 1)
		assert.True(t, must(second.Ack(0, must(second.Poll(1))[0].Offset)))
	})
}

func TestClose_EndsWaits(t *testing.T) {
	for outage, sendFails := range map[bool]error{false: broker.ErrClosed, true: broker.ErrUnknownOutcome} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			ctx := t.Context()
			c := join(b, "m")
			must(b.PublishMany("t", make([]event.Message, 2)))
			must(c.Poll(1))
			must(c.NextRebalance(ctx))
			sender := must(b.StartSend("t", "", event.SendOptions{Partition: new(int)}, event.Forever))
			next := later(func() event.Taken { return must(c.Next(ctx, nil, 1)) })
			wait := later(func() error { return c.Wait(ctx) })
			idle := later(func() error { return b.WaitIdle(ctx, "t", "g") })
			moved := later(func() event.Rebalance { return must(c.NextRebalance(ctx)) })
			assert.Zero(t, len(next)+len(wait)+len(idle)+len(moved))

			w.down.Store(outage)
			began := time.Now()
			require.NoError(t, b.Close())
			assert.Empty(t, (<-next).Records)
			assert.NoError(t, <-wait)
			assert.ErrorIs(t, <-idle, broker.ErrClosed)
			assert.Equal(t, []int{0, 1}, (<-moved).Revoked)
			assert.NoError(t, sender.Wait(ctx))
			assert.ErrorIs(t, errorOf(sender.Stop()), sendFails)
			assert.ErrorIs(t, errorOf(c.Poll(1)), broker.ErrClosed)
			assert.LessOrEqual(t, time.Since(began), 2*time.Second)
		})
	}
}

func TestServe_GoesOnAfterAnOutage(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, c := w.connect(Options{Lease: time.Hour})
		held := make(chan *event.HeldRecord)
		proceed := make(chan bool)
		s := must(b.Serve("t", "g", func(ctx context.Context, r *event.HeldRecord) error {
			held <- r
			select {
			case <-proceed:
			case <-ctx.Done():
			}
			return nil
		}, event.ServeOptions{Member: "m", OnRevoked: func([]int) {}}))
		must(b.PublishMany("t", []event.Message{{Payload: "first"}, {Payload: "second"}}))

		first := <-held
		synctest.Wait()
		c.cut.Store(true)
		assert.False(t, first.Revoked())
		proceed <- true
		time.Sleep(5 * defaultTimeout)
		c.cut.Store(false)
		assert.Equal(t, "second", (<-held).Payload)

		must(join(b, "a").Leave()) // ends the context of the handler
		assert.Equal(t, "second", (<-held).Payload)

		synctest.Wait()
		c.cut.Store(true)
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		assert.Len(t, s.Stop(ctx), 1)
		assert.NoError(t, s.Close())
		assert.Less(t, time.Since(began), defaultTimeout)
		c.cut.Store(false)
		assert.Empty(t, group(b).Members)
		assert.Equal(t, 1, group(b).Partitions[0].Lag)
	})
}
