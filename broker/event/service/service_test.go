package service

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/notice"
)

func TestJoin_CanBeRepeatedOnlyAfterAFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, Options{}, Group{})
		r.m.fails("join", errFirst)
		_, err := r.Join(t.Context())
		require.ErrorIs(t, err, errFirst)
		r.m.fails("join", nil)
		_, err = r.join().Join(t.Context())
		assert.Equal(t, errJoined, err)
	})
}

func TestService_RefusesCallsBeforeItsJoinAndOfAnotherKind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		loop := newRig(t, Options{Loop: true}, Group{Home: "file"})
		assert.Equal(t, errNotJoined, loop.Next(1, 0, Forever, 0).Err)
		assert.Equal(t, Step{End: true}, loop.NextBatch(1, 0, 1, 0, Forever, 0))
		assert.True(t, loop.TryNext(1, 0, Forever).WouldWait)
		require.ErrorContains(t, loop.join().CheckWait(), "is a loop")
		_, err := loop.NextCallback(1, 0)
		require.ErrorContains(t, err, "without callbacks")

		r := newRig(t, Options{Callbacks: true}, Group{})
		_, err = r.NextCallback(1, Forever)
		assert.Equal(t, errNotJoined, err)
		_, err = NewRun([]*Service{r.Service}, Caller{})
		assert.Equal(t, errNotJoined, err)
	})
}

func TestJoin_CarriesOutWhatCameDuringIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		stopped := newRig(t, Options{}, Group{})
		stopped.m.during("join", stopped.Stop)
		assert.Equal(t, []string{"join", "hurry", "leave"}, stopped.join().m.made("join", "hurry", "leave"))

		closed := newRig(t, Options{Loop: true}, Group{})
		closed.m.during("join", closed.Close)
		_, err := closed.Join(t.Context())
		require.ErrorIs(t, err, broker.ErrClosed)
		assert.Equal(t, []string{"join", "leave"}, closed.m.made("join", "leave"))
	})
}

// A binding may implement Member without the optional interfaces.
func TestService_NeedsNoOptionalInterface(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := &listMember{records: make(chan Record, 1)}
		o := retriesByTime
		o.Prefetch = 1
		o.Workers = 1
		s := New(struct{ Member }{m}, Group{Broker: m, Home: "cluster"}, o)
		_, err := s.Join(t.Context())
		require.NoError(t, err)
		defer s.Close()
		m.fail = errOutage // so that the entries need no back-off
		for range extraOverdue + 1 {
			m.add(1)
			require.NotNil(t, s.Next(1, 0, Forever, Forever).Delivery)
			pass(time.Second)
		}
		assert.False(t, s.Running())
	})
}

func TestJoin_LosesNoWarningToAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRig(t, Options{Workers: 65}, Group{})
		r.m.warning = &notice.Entry{Message: "about the group"}
		entry, _ := r.Join(t.Context())
		assert.Equal(t, "more workers than partitions", entry.Message)
		assert.Equal(t, []string{"about the group"}, r.logged())
	})
}

// Otherwise the process would keep each service and its broker for ever.
func TestFamilies_ForgetAServiceThatHasLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		group := Group{Broker: t}
		first := newRig(t, Options{}, group).join()
		second := newRig(t, Options{}, group).join()
		first.Close()
		assert.Equal(t, []*Service{second.Service}, *second.siblings.list.Load())
		second.Close()
		assert.NotContains(t, families.byGroup, group)
	})
}

func TestWatch_ALoopStopsWatchingWhenItsMemberIsGone(t *testing.T) {
	withRig(t, Options{Loop: true}, func(t *testing.T, r rig) {
		r.m.set(func() {
			close(r.m.changed)
			r.m.changed = nil
			r.m.unlogged = []Unlogged{{}}
		})
		assert.Empty(t, r.m.made("unlogged"))
	})
}
