package event

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
)

// serveSlowly returns a service of a new broker with 3 records. Each takes this long.
func serveSlowly(t *testing.T, each time.Duration) (*Broker, *Service) {
	b := newTopic(t, 3)
	return b, serve(t, b, func(context.Context, *HeldRecord) error {
		time.Sleep(each)
		return nil
	}, ServeOptions{})
}

// If Run waited for the slow service before it stopped the quick one, that would handle all its records.
func TestRun_StopsAllServicesAtTheEndOfTheContext(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		slowBroker, slow := serveSlowly(t, 30*time.Second)
		quickBroker, quick := serveSlowly(t, 2*time.Second)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		began := time.Now()
		require.NoError(t, Run(ctx, slow, quick, slow))
		assert.Equal(t, 30*time.Second, time.Since(began))
		for _, b := range []*Broker{slowBroker, quickBroker} {
			status, err := b.Inspect("t")
			require.NoError(t, err)
			assert.Equal(t, 2, status.Groups[0].Lag)
			assert.Empty(t, status.Groups[0].Members)
		}
	})
}

func TestRun_GoesOnAfterAClosedBrokerAndEndsAtAFailure(t *testing.T) {
	logged(t)
	synctest.Test(t, func(t *testing.T) {
		closing, first := serveSlowly(t, 0)
		failing, second := serveSlowly(t, 0)
		_, third := serveSlowly(t, 0)
		result := make(chan error)
		go func() { result <- Run(t.Context(), first, second, third) }()
		require.NoError(t, closing.Close())
		synctest.Wait()
		require.True(t, third.Running())
		require.NoError(t, Run(t.Context(), first))

		_, err := failing.DeleteTopic("t")
		require.NoError(t, err)
		err = <-result
		require.ErrorIs(t, err, broker.ErrInvalidArgument)
		assert.Equal(t, second.Wait(t.Context()), err)
		assert.False(t, third.Running())
	})
}

func TestRun_AWrongCallStopsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		own := make(chan *Service)
		result := make(chan error)
		s := serve(t, newTopic(t, 1), func(context.Context, *HeldRecord) error {
			result <- Run(ended, <-own)
			return nil
		}, ServeOptions{})
		own <- s
		require.ErrorIs(t, <-result, broker.ErrTimedOut)
		for _, services := range [][]*Service{nil, {s, nil}, {s, {}}} {
			require.ErrorContains(t, Run(ended, services...), "invalid argument: services: ")
		}
		synctest.Wait()
		assert.True(t, s.Running())
		require.NoError(t, Run(ended, s))
	})
}
