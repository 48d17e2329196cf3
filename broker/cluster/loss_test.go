package cluster

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker/cluster/internal/state"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/internal/simulated"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// lose cuts the transport, and waits for the end of its lease.
func lose(c *fakeTransport) {
	c.cut.Store(true)
	time.Sleep(defaultLease + 2*state.MaxStep)
}

// crash lets a new client take all records of the topics for the member m, and then loses the client.
func (w *world) crash(rules event.Rules, topics ...string) (taken []event.ConsumerRecord) {
	b, c := w.connect(Options{})
	for _, topic := range topics {
		must(b.JoinWith(topic, "g", "m", rules))
		taken = append(taken, take(b, topic, "m")...)
	}
	lose(c)
	require.NoError(w.t, w.reload())
	return taken
}

// serveUntilKilled is a process with two services in the group of the topic t, and one in the group of u.
// It returns false if the groups become idle before it gets a killer. With maxAttempts 0, the services retry by time.
func (w *world) serveUntilKilled(order event.Order, maxAttempts int, idle chan error) bool {
	b, c := w.connect(Options{})
	alive, die := context.WithCancel(w.t.Context())
	defer die()
	o := event.ServeOptions{Workers: 8, MaxAttempts: maxAttempts, Order: order}
	if maxAttempts == 0 {
		o.RetryFor = time.Hour
	}
	for _, topic := range []string{"t", "t", "u"} {
		w.serve(b, topic, func(_ context.Context, r *event.HeldRecord) error {
			sleep(alive, 50*time.Millisecond)
			if r.Payload == "killer" {
				c.cut.Store(true)
				die()
			}
			sleep(alive, 50*time.Millisecond)
			return nil
		}, o)
	}
	select {
	case err := <-idle:
		require.NoError(w.t, err)
		return false
	case <-alive.Done():
		lose(c)
		require.NoError(w.t, private.CloseNow(b)) // a lost process waits for no handler
		require.NoError(w.t, w.reload())
		return true
	}
}

// CL-12.
func TestLoss_DuringSerialStopsCostsNoAttempt(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		serviceLog(t)
		topics := []string{"t", "u"}
		b, c := w.connect(Options{})
		must(b.Create("u", 1))
		for _, topic := range topics {
			must(b.Publish(topic, 0, "long"))
		}
		for _, failures := range []int{0, 0, 0, 1} {
			var services []*event.Service
			for _, topic := range topics {
				s := must(b.Serve(topic, "g", func(context.Context, *event.HeldRecord) error {
					<-t.Context().Done()
					return nil
				}, event.ServeOptions{}))
				t.Cleanup(func() { s.Stop(t.Context()) })
				services = append(services, s)
			}
			time.Sleep(time.Second)
			go services[0].Stop(t.Context()) // it waits for its handler, so the second service is not told
			time.Sleep(time.Second)
			lose(c)

			b, c = w.connect(Options{})
			for _, topic := range topics {
				assert.Equal(t, failures, must(b.Describe(topic)).Groups[0].Partitions[0].Attempts, topic)
			}
		}
	})
}

func TestLoss_OnlyTheKillerBecomesADeadLetter(t *testing.T) {
	for _, test := range []struct {
		order                event.Order
		killers              []int // partitions
		maxAttempts, crashes int   // each killer that does not happen to run alone needs one more crash
	}{
		{event.ByPartition, []int{3}, 3, 3},
		{event.ByPartition, []int{3}, 2, 2},
		{event.ByPartition, []int{3}, 1, 2},
		{event.ByPartition, []int{0, 3, 4}, 3, 9},
		{event.ByPartition, []int{3}, 0, 3},
		{event.ByKey, []int{3}, 0, 3},
		{event.ByKey, []int{3}, 3, 3},
		{event.ByKey, []int{3}, 2, 2},
		{event.ByKey, []int{3}, 1, 2},
		{event.ByKey, []int{0, 3, 4}, 3, 9},
	} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			must(b.DeleteTopic("t"))
			for _, topic := range []string{"t", "u"} {
				must(b.Create(topic, 8))
				must(b.CreateGroup(topic, "g", test.order))
				for p := range 8 {
					first := "innocent"
					if topic == "t" && slices.Contains(test.killers, p) {
						first = "killer"
					}
					must(b.PublishMany(topic,
						[]event.Message{{Partition: p, Payload: first}, {Partition: p, Payload: "innocent"}}))
				}
			}
			idle := later(func() error {
				_ = b.WaitIdle(t.Context(), "u", "g")
				return b.WaitIdle(t.Context(), "t", "g")
			})
			crashes := 0
			for ; w.serveUntilKilled(test.order, test.maxAttempts, idle); crashes++ {
				require.Less(t, crashes, 20)
			}

			var dead []string
			for _, f := range slices.Concat(must(b.Failures("t", "g")), must(b.Failures("u", "g"))) {
				dead = append(dead, f.Record.Payload+": "+f.Reason)
			}
			assert.Equal(t,
				slices.Repeat([]string{"killer: the process was lost"}, len(test.killers)), dead, "%+v", test)
			assert.GreaterOrEqual(t, crashes, test.crashes, "%+v", test)
			assert.LessOrEqual(t, crashes, test.crashes+len(test.killers), "%+v", test)
		})
	}
}

// The retry time also survives the snapshots: it is 9 seconds before the losses, and one back-off is left after them.
func TestLoss_WithRetryForOnlyLossesCountAsLosses(t *testing.T) {
	for _, order := range []event.Order{event.ByPartition, event.ByKey} {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			must(b.Publish("t", 0, "x"))
			o := event.ServeOptions{
				Order: order, RetryFor: 10 * time.Second, Backoff: time.Second, MaxBackoff: time.Second,
				NoJitter: true, OnError: func(*event.HeldRecord, error) {},
			}
			for range 3 {
				process, c := w.connect(Options{})
				killed := make(chan struct{})
				w.serve(process, "t", func(ctx context.Context, r *event.HeldRecord) error {
					if r.Attempt == 10 || r.Attempt == 11 {
						close(killed)
						<-ctx.Done()
					}
					return assert.AnError
				}, o)
				select {
				case <-killed:
					lose(c)
				case <-time.After(20 * time.Second): // of the fake clock
				}
				require.NoError(t, private.CloseNow(process))
				require.NoError(t, w.reload())
			}
			failures := must(b.Failures("t", "g"))
			require.Len(t, failures, 1)
			assert.Equal(t, 13, failures[0].Record.Attempt)
			assert.Equal(t, assert.AnError.Error(), failures[0].Reason)
		})
	}
}

func TestLoss_ACloseCountsNothing(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Publish("t", 0, ""))
		w.crash(event.Rules{MaxAttempts: 1}, "t")
		for range 2 { // although the record is a suspect in its last attempt
			closing, _ := w.connect(Options{})
			must(closing.JoinWith("t", "g", "m", event.Rules{MaxAttempts: 1}))
			assert.Equal(t, 2, w.await(closing, "t", "m").Attempt)
			require.NoError(t, closing.Close())
			time.Sleep(2 * defaultLease)
		}
		assert.Equal(t, 1, group(b).Partitions[0].Attempts)
		assert.Empty(t, must(b.Failures("t", "g")))
	})
}

func TestLoss_CountsOnlyNextOfAMemberWithRules(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		dying, c := w.connect(Options{})
		must(b.Create("u", 1))
		must(b.Publish("u", 0, "plain"))
		must(b.PublishMany("t", []event.Message{{Partition: 0, Payload: "polled"}, {Partition: 1, Payload: "taken"}}))
		must(dying.Join("u", "g", "m"))
		must(dying.JoinWith("t", "g", "m", event.Rules{Backoff: time.Hour}))
		require.Len(t, must(dying.Poll("t", "g", "m", 1)), 1)
		require.Len(t, slices.Concat(take(dying, "t", "m"), take(dying, "u", "m")), 2)
		lose(c)

		attempts := map[string]int{}
		for _, topic := range []string{"t", "u"} {
			must(b.Join(topic, "g", "heir"))
			for _, r := range take(b, topic, "heir") {
				attempts[r.Payload] = r.Attempt
			}
		}
		assert.Equal(t, map[string]int{"plain": 1, "polled": 1, "taken": 2}, attempts)
	})
}

// One replica has applied all entries, and the other one starts from a snapshot before the lease ends.
func TestLoss_ADeadLetterMakesRoomInEveryReplica(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.PublishMany("t", make([]event.Message, 2)))
		w.crash(event.Rules{MaxAttempts: 1}, "t")
		sent := later(func() time.Time {
			assert.NoError(t,
				errorOf(b.Send(t.Context(), "t", "", event.SendOptions{Partition: new(int), Timeout: time.Minute})))
			return time.Now()
		})
		dying, c := w.connect(Options{})
		must(dying.JoinWith("t", "g", "last", event.Rules{MaxAttempts: 1}))
		killer := w.await(dying, "t", "last")
		began := time.Now()
		c.cut.Store(true)
		synctest.Wait()
		require.NoError(t, w.replicas[1].Load().reload())

		lost := <-sent
		assert.WithinRange(t, lost, began.Add(defaultLease), began.Add(defaultLease+state.MaxStep))
		assert.Equal(t, []event.Failure{{
			Record: killer,
			Reason: "the process was lost",
			Member: "last",
			Time:   time.UnixMilli(lost.UnixMilli()),
		}},
			must(b.Failures("t", "g")))
		synctest.Wait()
		assert.Equal(t, w.replicas[0].Load().Status(), w.replicas[1].Load().Status())
	})
}

// The dead letter of the group g makes room in partition 0, and h's dead letter in partition 1. A sender takes the
// first room, so replicas would differ if they followed the order of a map.
func TestLoss_VisitsTheGroupsByName(t *testing.T) {
	for range 5 {
		inWorld(t, func(t *testing.T, w *world) {
			b, _ := w.connect(Options{})
			must(b.PublishMany("t", []event.Message{{}, {}, {Partition: 1}, {Partition: 1}}))
			groups := []string{"h", "g"}
			for _, g := range groups {
				must(b.CreateGroup("t", g))
			}
			must(b.Seek("t", "g", 1, 2))
			must(b.Seek("t", "h", 0, 2))
			sent := later(func() event.Receipt {
				return must(b.Send(t.Context(), "t", "", event.SendOptions{Timeout: time.Hour}))
			})
			for range 3 {
				dying, c := w.connect(Options{})
				for _, g := range groups {
					must(dying.JoinWith("t", g, "m", event.Rules{MaxAttempts: 1, HandOver: time.Second}))
					require.Len(t, must(dying.NextAt("t", g, "m", nil, 1, time.Now())).Records, 1)
					time.Sleep(3 * time.Second) // then a suspect no longer holds up the next one
				}
				lose(c)
			}
			assert.Equal(t, event.Receipt{Partition: 0, Offset: 2}, <-sent)
		})
	}
}

func TestLoss_AProcessHasOneSuspectAtATime(t *testing.T) {
	simulated.ConnectionsAreProcesses = true
	t.Cleanup(func() { simulated.ConnectionsAreProcesses = false })
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		other, _ := w.connect(Options{})
		rules := event.Rules{MaxAttempts: 2, HandOver: time.Minute}
		for _, topic := range []string{"u", "v", "healthy"} {
			must(b.Create(topic, 1))
			must(b.Publish(topic, 0, topic))
		}
		must(b.Publish("t", 1, "suspect"))
		require.Len(t, w.crash(rules, "t", "u", "v"), 3)
		must(b.Publish("t", 0, "new"))
		for _, topic := range []string{"t", "u", "healthy"} {
			must(b.JoinWith(topic, "g", "b", rules))
		}
		must(other.JoinWith("v", "g", "b", rules))
		payloads := func(records []event.ConsumerRecord) (all []string) {
			for _, r := range records {
				all = append(all, r.Payload)
			}
			return all
		}

		began := time.Now()
		assert.Equal(t, []string{"suspect"}, payloads(take(b, "t", "b")), "it comes first, and alone")
		must(b.JoinWith("t", "g", "a", rules))
		assert.Equal(t, []string{"new"}, payloads(take(b, "t", "a")), "another record of its group")
		assert.Empty(t, take(b, "u", "b"), "a suspect of another group")
		assert.Len(t, take(b, "healthy", "b"), 1, "a handler may wait for another service of its process")
		assert.Len(t, take(other, "v", "b"), 1, "another process")

		assert.Equal(t, "u", w.await(b, "u", "b").Payload)
		assert.WithinDuration(t, began.Add(3*rules.HandOver), time.Now(), time.Millisecond)
	})
}

// The healthy service of u allows fewer attempts than the killer's service.
func TestLoss_ARecordWithFewerAttemptsOutlivesTheKiller(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Create("u", 1))
		must(b.Publish("t", 0, "killer"))
		must(b.Publish("u", 0, "innocent"))
		for crashes := 0; crashes < 4 && len(must(b.Failures("t", "g"))) == 0; crashes++ {
			p, c := w.connect(Options{})
			alive, die := context.WithCancel(t.Context())
			w.serve(p, "t", func(context.Context, *event.HeldRecord) error {
				sleep(alive, 50*time.Millisecond)
				c.cut.Store(true)
				die()
				return nil
			}, event.ServeOptions{})
			w.serve(p, "u", func(context.Context, *event.HeldRecord) error {
				sleep(alive, 100*time.Millisecond)
				return nil
			},
				event.ServeOptions{MaxAttempts: 2})
			<-alive.Done()
			lose(c)
			_ = private.CloseNow(p)
		}
		assert.Len(t, must(b.Failures("t", "g")), 1)
		assert.Empty(t, must(b.Failures("u", "g")))
	})
}

func TestLoss_ASuspectThatWaitsHoldsUpOnlyItsPartition(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		rules := event.Rules{MaxAttempts: 2}
		must(b.Create("u", 2))
		must(b.Publish("t", 0, "suspect"))
		must(b.Publish("u", 0, "suspect"))
		w.crash(rules, "t", "u")
		must(b.JoinWith("t", "g", "b", rules))
		must(b.JoinWith("u", "g", "b", rules))
		assert.Len(t, take(b, "t", "b"), 1)
		must(b.Publish("u", 1, "request"))
		began := time.Now()
		w.await(b, "u", "b")
		assert.Less(t, time.Since(began), time.Second)
	})
}

func TestLoss_ProblemsExplainAnIsolation(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b, _ := w.connect(Options{})
		must(b.Create("u", 1))
		must(b.Publish("t", 0, "killer"))
		must(b.Publish("u", 0, "other"))
		for life := range 3 {
			p, c := w.connect(Options{})
			for maxAttempts, topic := range []string{"u", "t"} {
				must(p.JoinWith(topic, "g", "m", event.Rules{MaxAttempts: maxAttempts}))
				take(p, topic, "m")
			}
			if life < 2 {
				lose(c)
			}
		}
		must(b.Topics()) // a query shows the calls of other clients only up to this one
		problems := must(b.Problems())
		const isolation = "m takes no other records, because its process runs a suspect of the group g of t alone"
		for i, topic := range []string{"t", "u"} {
			assert.Equal(t, event.ProblemSuspects, problems[i].Kind)
			assert.Equal(t, topic, problems[i].Topic)
			assert.Contains(t, problems[i].Text, isolation)
		}
		assert.Contains(t, problems[0].Text, "1 record may have ended a process")
	})
}
