package ebwatermill_test

import (
	"context"
	"log"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ThreeDotsLabs/watermill/components/delay"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

// captureLog returns a function that finds the logged lines with a text. Call it when nothing logs any more.
func captureLog(t *testing.T) func(text string) []string {
	var logged strings.Builder
	before := log.Writer()
	log.SetOutput(&logged)
	t.Cleanup(func() { log.SetOutput(before) })
	return func(text string) (found []string) {
		for line := range strings.Lines(logged.String()) {
			if strings.Contains(line, text) {
				found = append(found, line)
			}
		}
		return found
	}
}

// fullPublisher returns a publisher whose topic "full" has no room.
func fullPublisher(t *testing.T, address string) *ebwatermill.Publisher {
	b, err := eventbroker.At(t.Context(), address, eventbroker.Options{Capacity: 2})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	p := newPublisher(t, b, ebwatermill.PublisherConfig{})
	require.NoError(t, p.Publish("full", message.NewMessage("a", nil), message.NewMessage("b", nil)))
	return p
}

func TestPublish_FailsAtOnceIfTheFileIsDeleted(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows cannot delete an open file")
	}
	path := filepath.Join(t.TempDir(), "broker.db")
	b, err := eventbroker.At(t.Context(), path, eventbroker.Options{})
	require.NoError(t, err)
	p := newPublisher(t, b, ebwatermill.PublisherConfig{})
	require.NoError(t, p.Publish("t", message.NewMessage("a", nil)))
	require.NoError(t, os.Remove(path))
	assert.ErrorIs(t, p.Publish("t", message.NewMessage("b", nil)), broker.ErrStorage)
	assert.ErrorIs(t, b.Close(), broker.ErrStorage)
}

func TestPublish_WaitsForRoomUntilAContextEnds(t *testing.T) {
	publish := func(t *testing.T, address string, limit time.Duration) error {
		p := fullPublisher(t, address)
		ctx, cancel := context.WithTimeout(t.Context(), limit)
		defer cancel()
		err := p.Publish("full", message.NewMessage("c", nil), message.NewMessageWithContext(ctx, "d", nil))
		assert.ErrorIs(t, err, broker.ErrFull)
		return err
	}
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		assert.ErrorIs(t, publish(t, "memory:", time.Second), context.DeadlineExceeded)
		assert.Equal(t, time.Second, time.Since(began))
		assert.NotErrorIs(t, publish(t, "memory:", time.Hour), context.DeadlineExceeded)
		assert.Equal(t, 31*time.Second, time.Since(began))
	})
	assert.ErrorIs(t, publish(t, filepath.Join(t.TempDir(), "broker.db"), time.Millisecond), context.DeadlineExceeded)
}

func TestPublish_AHandledMessageWaitsForRoomUntilTheShutdown(t *testing.T) {
	inShop(t, func(s shop) {
		s.publish("a1")
		m := s.receive("a1")
		m.Ack()
		<-m.Context().Done()
		began := time.Now()
		time.AfterFunc(5*time.Second, func() { assert.NoError(s, s.subscriber.Close()) })
		assert.ErrorIs(s, fullPublisher(s.T, "memory:").Publish("full", m), context.Canceled)
		assert.Equal(s, 5*time.Second, time.Since(began))
	})
}

func TestPublish_Delays(t *testing.T) {
	for name, c := range map[string]struct {
		delay, age, want time.Duration
		without          string
	}{
		"an hour":         {delay: time.Hour, want: time.Hour},
		"a fraction":      {delay: 300 * time.Millisecond, want: 300 * time.Millisecond},
		"published later": {delay: time.Hour, age: time.Minute, want: 59*time.Minute + time.Second},
		"over":            {delay: time.Minute, age: time.Hour},
		"before 1970":     {delay: -1_000_000 * time.Hour},
		"only a time":     {delay: time.Hour, want: time.Hour, without: delay.DelayedForKey},
		"only a duration": {delay: time.Hour, want: time.Hour, without: delay.DelayedUntilKey},
	} {
		inShop(t, func(s shop) {
			m := message.NewMessage("a1", nil)
			delay.Message(m, delay.For(c.delay))
			delete(m.Metadata, c.without)
			time.Sleep(c.age)
			began := time.Now()
			require.NoError(s, s.publisher.Publish("orders", m))
			assert.True(s, m.Equals(s.receive("a1")), name)
			assert.Equal(s, c.want, time.Since(began), name)
		})
	}
}

func TestPublish_RefusesAMalformedDelay(t *testing.T) {
	inShop(t, func(s shop) {
		for _, key := range []string{delay.DelayedForKey, delay.DelayedUntilKey} {
			m := message.NewMessage("a1", nil)
			m.Metadata.Set(key, "tomorrow")
			assert.ErrorContains(s, s.publisher.Publish("orders", m), `invalid argument: delay of message "a1"`)
		}
	})
}

func TestPublish_WarnsOnceOfATopicWithoutAGroup(t *testing.T) {
	logged := captureLog(t)
	inShop(t, func(s shop) {
		s.publish("a1")
		p := fullPublisher(s.T, "memory:")
		for range 2 {
			assert.ErrorIs(s, p.Publish("full", message.NewMessage("c", nil)), broker.ErrFull)
		}
	})
	require.Len(t, logged("without a group"), 1)
	assert.Contains(t, logged("without a group")[0], "topic=full")
}

func TestSubscribe_WarnsOnceOfARepeatedHeader(t *testing.T) {
	logged := captureLog(t)
	inShop(t, func(s shop) {
		headers := []event.Header{{Name: "via", Value: "web"}, {Name: "via", Value: "relay"}}
		for _, id := range []string{"a", "b"} {
			_, err := s.broker.Send(s.Context(), "orders", "", event.SendOptions{ID: id, Headers: headers})
			require.NoError(s, err)
			assert.Equal(s, "relay", s.receive(id).Metadata.Get("via"))
		}
	})
	assert.Len(t, logged("header=via"), 1)
}
