package event

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// WaitIdle waits for the record that a worker has taken, until one of these events.
func TestWaitIdle(t *testing.T) {
	const timedOut = `timed out: group "g" has not settled all records of topic "t": `
	for name, tc := range map[string]struct {
		event func(*scene)
		want  string // text of the error
	}{
		"ack":        {func(s *scene) { s.settle(Ack) }, ""},
		"reject":     {func(s *scene) { s.settle(Reject) }, ""},
		"single ack": {func(s *scene) { _, _ = s.Ack("t", "g", "m", 0, 0) }, ""},
		"seek":       {func(s *scene) { _, _ = s.Seek("t", "g", 0, 1) }, ""},
		"idle only for an instant": {func(s *scene) {
			s.settle(Ack)
			s.publish(1)
		}, ""},
		"ack of a dead letter": {func(s *scene) {
			s.publish(0)
			s.settle(Reject)
			_, _ = s.Redeliver("t", "g", []int64{s.taken.Delivery})
			taken, _ := s.NextAt("t", "g", "m", nil, 1, time.Now())
			_, _ = s.NextAt("t", "g", "m", []Settlement{taken.Records[0].Settle(Ack)}, 1, time.Now())
			_, _ = s.Ack("t", "g", "m", 0, 1)
		}, ""},
		"without members": {func(s *scene) {
			_, _ = s.Leave("t", "g", "m")
			s.publish(1)
			_, _ = s.Join("t", "g", "n")
			_, _ = s.Poll("t", "g", "n", 2)
			_, _ = s.AckMany("t", "g", "n", []Position{pos(0, 0), pos(1, 0)})
		}, ""},
		"retry": {func(s *scene) {
			s.settle(Retry)
			s.publish(1)
		}, timedOut + "2 left, the first in partition 0 at offset 0, attempt 2"},
		"redeliver": {func(s *scene) {
			s.publish(1)
			s.settle(Reject)
			_, _ = s.Redeliver("t", "g", []int64{s.taken.Delivery})
		}, timedOut + "2 left, the first in partition 0 at offset 0, attempt 1"},
		"delete_group": {func(s *scene) {
			_, _ = s.DeleteGroup("t", "g")
		}, `invalid argument: group: "g" does not exist; there are no groups`},
		"delete_topic": {func(s *scene) { _, _ = s.DeleteTopic("t") },
			`invalid argument: topic: "t" does not exist; there are no topics`},
		"close": {func(s *scene) { _ = s.Close() }, "broker is closed"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newScene(t)
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				got := make(chan error, 1)
				go func() { got <- s.WaitIdle(ctx, "t", "g") }()
				synctest.Wait()
				require.Empty(t, got, "a record is in flight")
				require.NoError(t, s.check())
				tc.event(s)
				synctest.Wait()
				require.NoError(t, s.check())
				if err := <-got; tc.want == "" {
					assert.NoError(t, err)
				} else {
					assert.EqualError(t, err, tc.want)
				}
			})
		})
	}
}

func TestWaitIdle_Context(t *testing.T) {
	s := newScene(t)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, s.WaitIdle(ctx, "t", "g"), context.Canceled)
	s.settle(Ack)
	for range 100 { // a select with two ready cases chooses one by chance
		require.NoError(t, s.WaitIdle(ctx, "t", "g"), "idle comes before the end of the context")
	}
	assert.ErrorIs(t, s.WaitIdle(ctx, "t", "nobody"), broker.ErrInvalidArgument)
}

// Each event that changes the partitions of the member m ends the wait.
func TestNextRebalance(t *testing.T) {
	revoked := func(partitions ...int) Rebalance { return Rebalance{Revoked: partitions, Assigned: []int{}} }
	for name, tc := range map[string]struct {
		event func(*scene)
		want  Rebalance
	}{
		"join":         {func(s *scene) { _, _ = s.Join("t", "g", "a") }, revoked(0)},
		"leave":        {func(s *scene) { _, _ = s.Leave("t", "g", "m") }, revoked(0, 1)},
		"delete_group": {func(s *scene) { _, _ = s.DeleteGroup("t", "g") }, revoked(0, 1)},
		"delete_topic": {func(s *scene) { _, _ = s.DeleteTopic("t") }, revoked(0, 1)},
		"close":        {func(s *scene) { _ = s.Close() }, revoked(0, 1)},
		"join and leave": {func(s *scene) {
			_, _ = s.Join("t", "g", "a")
			_, _ = s.Leave("t", "g", "a")
		}, Rebalance{Revoked: []int{0}, Assigned: []int{0}}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newScene(t)
				topic, _ := s.Topic("t")
				c, _ := topic.Consumer("g", "m")
				got, err := c.NextRebalance(t.Context())
				require.NoError(t, err)
				require.Equal(t, Rebalance{Revoked: []int{}, Assigned: []int{0, 1}}, got, "the first call")
				rebalances := make(chan Rebalance, 1)
				go func() {
					r, err := c.NextRebalance(t.Context())
					assert.NoError(t, err)
					rebalances <- r
				}()
				synctest.Wait()
				_, _ = s.Seek("t", "g", 1, 0) // wakes the call, but moves no partition
				synctest.Wait()
				require.Empty(t, rebalances)
				tc.event(s)
				assert.Equal(t, tc.want, <-rebalances)
			})
		})
	}
}

func TestNextRebalance_Context(t *testing.T) {
	s := newScene(t)
	topic, _ := s.Topic("t")
	c, _ := topic.Consumer("g", "m")
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := c.NextRebalance(ctx)
	require.NoError(t, err, "a change comes before the end of the context")
	_, err = c.NextRebalance(ctx)
	assert.ErrorIs(t, err, context.Canceled)
}
