package web_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin/web"
	"github.com/eventbroker/eventbroker/broker/event"
)

func (s site) isPaused() bool { return s.ask("GET", "overview").Topics[0].Groups[0].PausedSince != nil }

func TestPauseAndResume(t *testing.T) {
	s := newSite(t, 1, web.Options{})
	for _, api := range []string{"pause", "resume"} {
		assert.Equal(t, api == "resume", s.isPaused())
		assert.Equal(t, 1, s.ask("POST", api+billing).Count)
		assert.Equal(t, api == "pause", s.isPaused())
		assert.Zero(t, s.ask("POST", api+billing).Count)
	}
}

func TestPause_KeepsTheFailingRecordInSight(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSite(t, 1, web.Options{})
		s.reject(s.take(0, "dead"), "")
		s.publish(0, "fails")
		for _, rest := range []time.Duration{0, time.Second} {
			taken, err := s.b.NextAt("orders", "billing", "worker", nil, 1, time.Now())
			require.NoError(t, err)
			settlement := taken.Records[0].Settle(event.Retry)
			settlement.Rest = rest
			_, err = s.b.SettleWith("orders", "billing", "worker", settlement, "", time.Now())
			require.NoError(t, err)
		}
		s.ask("POST", "pause"+billing)
		time.Sleep(time.Hour)
		problems := s.ask("GET", "overview").Problems
		require.Len(t, problems, 2)
		assert.Equal(t, "A record has had 2 failed attempts.", problems[0].Text)
		assert.Equal(t, "fails", problems[0].Record.Payload)
		assert.Equal(t, "The group has 1 dead letter.", problems[1].Text)
	})
}

func TestRetry(t *testing.T) {
	s := newSite(t, 3, web.Options{})
	for partition := range 3 {
		record := s.take(partition, "a")
		settlement := record.Settle(event.Retry)
		settlement.Rest = time.Hour
		_, err := s.b.SettleWith("orders", "billing", "worker", settlement, "", time.Now())
		require.NoError(t, err)
	}
	assert.Zero(t, s.ask("POST", "retry&partition=0&offset=1"+billing).Count)
	assert.Equal(t, 1, s.ask("POST", "retry&partition=1&offset=0"+billing).Count)
	assert.Equal(t, 2, s.ask("POST", "retry"+billing).Count)
}
