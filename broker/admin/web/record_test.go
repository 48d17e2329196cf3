package web_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
)

func (s site) stateOf(id string) event.RecordState { return s.ask("GET", "find&id="+id+billing).State }

func TestReject(t *testing.T) {
	s := newSite(t, 2, web.Options{})
	for partition, name := range []string{"a", "b"} {
		record := s.take(partition, name)
		settlement := record.Settle(event.Retry)
		settlement.Rest = time.Hour
		_, err := s.b.SettleWith("orders", "billing", "worker", settlement, name+" fails", time.Now())
		require.NoError(t, err)
	}
	assert.Zero(t, s.ask("POST", "reject&partition=1&offset=1"+billing).Count)
	assert.Equal(t, 1, s.ask("POST", "reject&partition=1&offset=0"+billing).Count)
	assert.Equal(t, []string{"b"}, s.deadLetters())
	pending := s.ask("GET", "pending"+billing).Records
	require.Len(t, pending, 1)
	assert.Equal(t, "a fails", pending[0].Reason)
}

func TestAKeptIDIsFoundAndForgotten(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	for id, want := range map[string]event.RecordState{"true": event.StateDropped, "false": event.StateUnknown} {
		s.delay(id, time.Hour)
		assert.Equal(t, event.StateDelayed, s.stateOf(id))
		assert.Equal(t, 1, s.ask("POST", "cancel&id="+id+"&keep_id="+id+billing).Count)
		assert.Equal(t, want, s.stateOf(id))
	}
	assert.Equal(t, 1, s.ask("POST", "forget&id=true"+billing).Count)
	assert.Zero(t, s.ask("POST", "forget&id=true"+billing).Count)
}

func TestEndDelay(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	for _, id := range []string{"a", "b", "c"} {
		s.delay(id, time.Hour)
	}
	assert.Equal(t, 1, s.ask("POST", "end-delay&id=c"+billing).Count)
	assert.Equal(t, []string{"c", "a", "b"}, s.delayed())
	assert.Equal(t, 2, s.ask("POST", "end-delay&all=true"+billing).Count)
}
