package event

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A scene is a topic t with two partitions and a record in partition 0, which a worker of
// the member m has taken. Another worker of m waits.
type scene struct {
	*Broker
	t     *testing.T
	taken ConsumerRecord
}

// settle settles the record that was taken, without taking another one.
func (s *scene) settle(outcome Outcome) {
	got, err := s.NextAt("t", "g", "m", []Settlement{s.taken.Settle(outcome)}, 0, time.Now())
	require.NoError(s.t, err)
	require.Equal(s.t, []int{Settled}, got.Settled)
}

func (s *scene) publish(partition int) {
	_, err := s.Publish("t", partition, "new")
	require.NoError(s.t, err)
}

// Each event after which the member can take a record, or never again, wakes the waiter.
func TestNext_Wakes(t *testing.T) {
	for name, tc := range map[string]struct {
		event func(*scene)
		want  string // payload of the record that the waiter gets
	}{
		"publish":      {func(s *scene) { s.publish(1) }, "new"},
		"retry":        {func(s *scene) { s.settle(Retry) }, "old"},
		"release":      {func(s *scene) { s.settle(Release) }, "old"},
		"single retry": {func(s *scene) { _, _ = s.Retry("t", "g", "m", 0, 0) }, "old"},
		"seek":         {func(s *scene) { _, _ = s.Seek("t", "g", 0, 0) }, "old"},
		"leave":        {func(s *scene) { _, _ = s.Leave("t", "g", "m") }, ""},
		"delete_group": {func(s *scene) { _, _ = s.DeleteGroup("t", "g") }, ""},
		"delete_topic": {func(s *scene) { _, _ = s.DeleteTopic("t") }, ""},
		"close":        {func(s *scene) { _ = s.Close() }, ""},
		"ack with another record": {func(s *scene) {
			s.publish(0)
			s.settle(Ack)
		}, "new"},
		"reject with another record": {func(s *scene) {
			s.publish(0)
			s.settle(Reject)
		}, "new"},
		"single ack": {func(s *scene) {
			s.publish(0)
			_, _ = s.Ack("t", "g", "m", 0, 0)
		}, "new"},
		"redeliver": {func(s *scene) {
			s.settle(Reject)
			_, _ = s.Redeliver("t", "g", []int64{s.taken.Delivery})
		}, "old"},
		"join that moves partitions": {func(s *scene) {
			_, _ = s.Join("t", "g", "a")
			s.publish(0)
			s.publish(1)
		}, "new"},
		"leave that moves partitions": {func(s *scene) {
			_, _ = s.Join("t", "g", "a")
			s.publish(0)
			_, _ = s.Leave("t", "g", "a")
		}, "old"},
	} {
		for way, wait := range map[string]func(*Consumer) (Taken, error){
			"Next": func(c *Consumer) (Taken, error) { return c.Next(context.Background(), nil, 1) },
			"Wait": func(c *Consumer) (Taken, error) {
				if err := c.Wait(context.Background()); err != nil {
					return Taken{}, err
				}
				taken, _ := c.NextAt(nil, 1, time.Now()) // fails if the member has left
				return taken, nil
			},
		} {
			t.Run(name+"/"+way, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					s := newScene(t)
					topic, err := s.Topic("t")
					require.NoError(t, err)
					c, err := topic.Consumer("g", "m")
					require.NoError(t, err)
					got := make(chan string, 1)
					go func() {
						taken, err := wait(c)
						assert.NoError(t, err)
						got <- payloads(taken)
					}()
					synctest.Wait()
					require.Empty(t, got, "there is nothing to take yet")
					tc.event(s)
					synctest.Wait()
					require.Len(t, got, 1, "still waiting")
					assert.Equal(t, tc.want, <-got)
				})
			})
		}
	}
}

func payloads(taken Taken) (all string) {
	for _, r := range taken.Records {
		all += r.Payload
	}
	return all
}

func newScene(t *testing.T) *scene {
	s := &scene{Broker: newBroker(t, 10), t: t}
	_, err := s.Create("t", 2)
	require.NoError(t, err)
	_, err = s.Join("t", "g", "m")
	require.NoError(t, err)
	_, err = s.Publish("t", 0, "old")
	require.NoError(t, err)
	taken, err := s.NextAt("t", "g", "m", nil, 2, time.Now())
	require.NoError(t, err)
	require.Len(t, taken.Records, 1)
	s.taken = taken.Records[0]
	return s
}

// A worker waits until the back-off before the next attempt is over, also if another worker of
// the member began the back-off while it waited.
func TestNext_WaitsForTheEndOfABackoff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newScene(t)
		topic, _ := s.Topic("t")
		c, _ := topic.Consumer("g", "m")
		var at []time.Duration
		began := time.Now()
		done := []Settlement{s.taken.Settle(Retry)}
		for backoff := time.Second; backoff < 8*time.Second; backoff *= 2 {
			waited := make(chan ConsumerRecord)
			go func() {
				taken, _ := c.Next(context.Background(), nil, 1)
				waited <- taken.Records[0]
			}()
			synctest.Wait()
			done[0].Rest = backoff
			_, err := c.Next(context.Background(), done, 0)
			require.NoError(t, err)
			r := <-waited
			at = append(at, time.Since(began))
			done[0] = r.Settle(Retry)
		}
		assert.Equal(t, []time.Duration{1 * time.Second, 3 * time.Second, 7 * time.Second}, at)
	})
}

// Only one of several waiting calls is woken, and only one sleeps until a back-off ends. So each call that
// returns must pass on what it leaves behind.
func TestNext_PassesOn(t *testing.T) {
	retryAfter := func(s *scene, r ConsumerRecord, backoff time.Duration) {
		retry := Settlement{Partition: r.Partition, Delivery: r.Delivery, Outcome: Retry, Rest: backoff}
		_, err := s.NextAt("t", "g", "m", []Settlement{retry}, 0, time.Now())
		require.NoError(s.t, err)
	}
	for name, tc := range map[string]struct {
		event func(*scene, ConsumerRecord)
		want  []string // in the order in which the calls return
	}{
		"two records at once": {func(s *scene, other ConsumerRecord) {
			both := []Settlement{s.taken.Settle(Release), other.Settle(Release)}
			_, err := s.NextAt("t", "g", "m", both, 0, time.Now())
			require.NoError(s.t, err)
		}, []string{"0s: 1", "0s: 1", "1m0s: 0"}},
		"two back-offs": {func(s *scene, other ConsumerRecord) {
			retryAfter(s, s.taken, 5*time.Second)
			synctest.Wait()
			retryAfter(s, other, time.Second)
		}, []string{"1s: 1", "5s: 1", "1m0s: 0"}},
		"a back-off beyond the timeout": {func(s *scene, _ ConsumerRecord) {
			retryAfter(s, s.taken, 20*time.Second)
		}, []string{"10s: 0", "20s: 1", "1m0s: 0"}},
		"close": {func(s *scene, _ ConsumerRecord) { _ = s.Close() }, []string{"0s: 0", "0s: 0", "0s: 0"}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newScene(t)
				began := time.Now()
				s.publish(1)
				topic, _ := s.Topic("t")
				c, _ := topic.Consumer("g", "m")
				other, err := c.Next(t.Context(), nil, 1)
				require.NoError(t, err)
				ends := make(chan string)
				for _, timeout := range []time.Duration{time.Minute, time.Minute, 10 * time.Second} {
					go func() {
						taken, _ := c.next(t.Context(), nil, 1, &base.NextOptions{Timeout: timeout})
						ends <- fmt.Sprint(time.Since(began), ": ", len(taken.Records))
					}()
					synctest.Wait()
				}
				tc.event(s, other.Records[0])
				assert.Equal(t, tc.want, []string{<-ends, <-ends, <-ends})
			})
		})
	}
}

func TestNext_Context(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newScene(t)
		topic, _ := s.Topic("t")
		c, _ := topic.Consumer("g", "m")
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		defer cancel()
		_, err := c.Next(ctx, nil, 1)
		require.ErrorIs(t, err, context.DeadlineExceeded)
		s.publish(0)
		taken, err := c.Next(ctx, []Settlement{s.taken.Settle(Ack)}, 1)
		require.ErrorIs(t, err, context.DeadlineExceeded, "takes nothing after the end of its context")
		assert.Equal(t, []int{Settled}, taken.Settled, "but settles")
		_, err = s.NextAt("t", "g", "other", nil, 1, time.Now())
		assert.EqualError(t, err, `invalid argument: member: "other" is not in the group "g"; the members are: m`)
		assert.ErrorIs(t, err, broker.ErrInvalidArgument)
	})
}

// All records are handled although workers share members, members come and go, records fail
// and back off, and waits are cancelled at any moment. If a wake-up gets lost, the test hangs until
// its context ends, and then reports the records that are left.
func TestNext_Storm(t *testing.T) {
	const topics, partitions, workers, records = 3, 8, 6, 1500
	b := newBroker(t, 10)
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	var left atomic.Int64
	left.Store(topics * 2 * records)
	var all sync.WaitGroup
	for i := range topics {
		name := fmt.Sprint("t", i)
		_, err := b.Create(name, partitions)
		require.NoError(t, err)
		topic, err := b.Topic(name)
		require.NoError(t, err)
		for _, group := range []string{"g", "h"} {
			for w := range workers {
				c, err := topic.Join(group, fmt.Sprint("m", w/2)) // two share a member
				require.NoError(t, err)
				all.Go(func() {
					stormWorker(ctx, c, w%2 == 0, group == "h", func() {
						if left.Add(-1) == 0 {
							stop()
						}
					})
				})
			}
		}
		all.Go(func() {
			for n := 0; n < records && ctx.Err() == nil; {
				if offset, _ := topic.Publish(rand.IntN(partitions), "x"); offset >= 0 {
					n++
				} else {
					time.Sleep(10 * time.Microsecond)
				}
			}
		})
	}
	all.Wait()
	assert.Zero(t, left.Load(), "records left")
	assert.NoError(t, b.check())
}

// stormWorker calls acked for each record that it has acknowledged.
func stormWorker(ctx context.Context, c *Consumer, leaves, blocksThread bool, acked func()) {
	outcomes := []Outcome{Ack, Ack, Ack, Ack, Ack, Retry, Retry, Release}
	var done []Settlement
	for ctx.Err() == nil {
		wait := ctx
		cancel := func() {}
		if len(done) > 0 { // otherwise the call that settles the last record would wait for ever
			wait, cancel = context.WithTimeout(ctx, time.Duration(rand.IntN(50))*time.Microsecond)
		}
		taken, err := c.next(wait, done, 1, &base.NextOptions{Timeout: Forever, BlockThread: blocksThread})
		cancel()
		if errors.Is(err, broker.ErrInvalidArgument) || (leaves && rand.IntN(100) == 0) {
			_, _ = c.Leave()
			_, _ = c.Join()
		}
		for i, result := range taken.Settled {
			if result == Settled && done[i].Outcome == Ack {
				acked()
			}
		}
		done = done[:0]
		for _, r := range taken.Records {
			s := r.Settle(outcomes[rand.IntN(len(outcomes))])
			s.Rest = time.Duration(rand.IntN(2)*rand.IntN(2)) * time.Millisecond
			done = append(done, s)
		}
	}
}

// NextAt refuses the zero time, for which next takes the current one, and times whose
// milliseconds overflow.
func TestNextAt_RefusesTimes(t *testing.T) {
	b := brokerWithRecords(t)
	for _, now := range []time.Time{
		{},
		time.UnixMilli(-1),
		time.Unix(base.MaxSeconds+1, 0),
		time.Unix(1<<61, 0),
		time.Unix(-1<<61, 0),
	} {
		_, err := b.NextAt("t", "g", "m", nil, 1, now)
		assert.Equal(t, "now", argumentOf(err), now)
	}
	_, err := b.NextAt("t", "g", "m", nil, 1, time.UnixMilli(1000*base.MaxSeconds+999))
	assert.NoError(t, err)
}
