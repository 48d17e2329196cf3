package event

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

// SV-06. Cases cannot check this, because the languages report the reason in different ways.
func TestDrain_ReturnsWhyTheServiceHasFailed(t *testing.T) {
	deleteTopic := func(b *Broker) (bool, error) { return b.DeleteTopic("t") }
	deleteGroup := func(b *Broker) (bool, error) { return b.DeleteGroup("t", "g") }
	leave := func(b *Broker) (bool, error) { return b.Leave("t", "g", "m") }
	closeBroker := func(b *Broker) (bool, error) { return true, b.closeNow() }
	nothing := func(*Broker) (bool, error) { return true, nil }
	replaceTopic := func(b *Broker) (bool, error) {
		_, _ = deleteTopic(b)
		_, _ = b.Create("t", 1)
		return b.CreateGroup("t", "g", ByPartition)
	}
	for name, tc := range map[string]struct {
		before, meanwhile func(*Broker) (bool, error)
		want              error
	}{
		"the topic is deleted":         {nothing, deleteTopic, broker.ErrInvalidArgument},
		"the group is deleted":         {nothing, deleteGroup, broker.ErrInvalidArgument},
		"the member is removed":        {nothing, leave, broker.ErrInvalidArgument},
		"the member was removed":       {leave, nothing, broker.ErrInvalidArgument},
		"a new group is idle":          {replaceTopic, nothing, broker.ErrInvalidArgument},
		"the topic was deleted before": {deleteTopic, nothing, nil},
		"the group was deleted before": {deleteGroup, nothing, nil},
		"the broker is closed":         {nothing, closeBroker, broker.ErrClosed},
		"the time is over":             {nothing, nothing, context.DeadlineExceeded},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				logged(t)
				b := newTopic(t, 1)
				s := serve(t, b, func(context.Context, *HeldRecord) error { return errNo },
					ServeOptions{Member: "m", Backoff: time.Hour})
				act := func(action func(*Broker) (bool, error)) {
					done, err := action(b)
					assert.NoError(t, err)
					assert.True(t, done)
				}
				synctest.Wait()
				act(tc.before)
				time.AfterFunc(time.Second, func() { act(tc.meanwhile) })
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()

				err := s.Drain(ctx)
				require.ErrorIs(t, err, tc.want)
				if errors.Is(err, broker.ErrInvalidArgument) {
					assert.Equal(t, err, s.Wait(t.Context()))
				}
				time.Sleep(time.Second) // for the action
			})
		})
	}
}
