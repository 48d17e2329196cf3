package ebwatermill_test

import (
	"context"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/eventbroker"
)

func open(t *testing.T, address string) *event.Broker {
	b, err := eventbroker.At(t.Context(), address, eventbroker.Options{Binary: new(true)})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, b.Close()) })
	return b
}

func newPublisher(t *testing.T, b *event.Broker, config ebwatermill.PublisherConfig) *ebwatermill.Publisher {
	p, err := ebwatermill.NewPublisher(b, config)
	require.NoError(t, err)
	return p
}

func newSubscriber(t *testing.T, b *event.Broker, config ebwatermill.SubscriberConfig) *ebwatermill.Subscriber {
	s, err := ebwatermill.NewSubscriber(b, config)
	require.NoError(t, err)
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// A shop has the topic orders with a history, and a subscription of the group billing with three workers.
type shop struct {
	*testing.T
	broker     *event.Broker
	publisher  *ebwatermill.Publisher
	subscriber *ebwatermill.Subscriber
	messages   <-chan *message.Message
}

func newShop(t *testing.T, address string) shop {
	s := shop{T: t, broker: open(t, address)}
	firstLetter := func(_ string, m *message.Message) string { return m.UUID[:1] }
	s.publisher = newPublisher(t, s.broker, ebwatermill.PublisherConfig{Key: firstLetter, Retain: event.Retention{MaxBytes: 1 << 20}})
	s.subscriber = newSubscriber(t, s.broker, ebwatermill.SubscriberConfig{Group: "billing", Serve: event.ServeOptions{Workers: 3}})
	var err error
	s.messages, err = s.subscriber.Subscribe(context.Background(), "orders")
	require.NoError(t, err)
	return s
}

// inShop runs a test with a fake clock.
func inShop(t *testing.T, test func(shop)) {
	synctest.Test(t, func(t *testing.T) { test(newShop(t, "memory:")) })
}

func (s shop) publish(uuids ...string) {
	for _, uuid := range uuids {
		require.NoError(s, s.publisher.Publish("orders", message.NewMessage(uuid, []byte(uuid))))
	}
}

func (s shop) receive(uuid string) *message.Message {
	m := <-s.messages
	require.Equal(s, uuid, m.UUID)
	return m
}

func (s shop) unsettled() (payloads []string) {
	records, err := s.broker.Peek("orders", "billing", 0, 0, 100)
	require.NoError(s, err)
	for _, r := range records {
		payloads = append(payloads, r.Payload)
	}
	return payloads
}

func TestSubscribe_OrdersOnlyTheMessagesOfAKey(t *testing.T) {
	inShop(t, func(s shop) {
		s.publish("a1", "a2")
		first := s.receive("a1")
		s.publish("b1")
		s.receive("b1").Ack()
		first.Nack()
		s.receive("a1").Ack()
		s.receive("a2").Ack()
	})
}

func TestSubscribe_MakesADeadLetterAfterAnHourOfNacks(t *testing.T) {
	inShop(t, func(s shop) {
		began := time.Now()
		s.publish("a1", "a2")
		for attempts := 0; attempts < 1000; attempts++ {
			m := <-s.messages
			if m.UUID == "a2" {
				break
			}
			m.Nack()
		}
		assert.InDelta(s, time.Hour, time.Since(began), float64(time.Minute))
		failures, err := s.broker.Failures("orders", "billing")
		require.NoError(s, err)
		require.Len(s, failures, 1)
		assert.Equal(s, "the subscriber called Nack", failures[0].Reason)
	})
}

func TestSubscribe_ReplaysAMessageUnchanged(t *testing.T) {
	inShop(t, func(s shop) {
		sent := message.NewMessage("a1", []byte{0xff, 0})
		sent.Metadata = message.Metadata{"_watermill_message_uuid": "other", "empty": "", "": "\xff"}
		require.NoError(s, s.publisher.Publish("orders", sent))
		s.receive("a1").Ack()
		synctest.Wait()
		_, err := s.broker.SeekTo("orders", "billing", event.Oldest)
		require.NoError(s, err)
		assert.True(s, sent.Equals(s.receive("a1")))
	})
}

func TestSubscribe_GivesUUIDsToTheRecordsOfOtherSenders(t *testing.T) {
	inShop(t, func(s shop) {
		_, err := s.broker.SendMany(s.Context(), "orders", []event.ProducerRecord{{Key: "a", ID: "order 7"}, {Key: "a"}}, event.SendManyOptions{})
		require.NoError(s, err)
		s.receive("order 7").Ack()
		s.receive("orders/0/1").Ack()
	})
}

func TestClose_WaitsForDeliveredMessages(t *testing.T) {
	inShop(t, func(s shop) {
		for uuid, answer := range map[string]func(*message.Message) bool{
			"acked": (*message.Message).Ack, "nacked": (*message.Message).Nack, "forgotten": func(*message.Message) bool { return true },
		} {
			s.publish(uuid)
			m := s.receive(uuid)
			context.AfterFunc(m.Context(), func() {
				time.Sleep(29 * time.Second)
				answer(m)
			})
		}
		began := time.Now()
		require.NoError(s, s.subscriber.Close())
		assert.Equal(s, 30*time.Second, time.Since(began))
		assert.Nil(s, <-s.messages)
		assert.ElementsMatch(s, []string{"nacked", "forgotten"}, s.unsettled())
		failed, err := s.broker.Pending("orders", "billing", 10)
		require.NoError(s, err)
		assert.Empty(s, failed)
	})
}

func TestClose_GivesBackAnUnreadMessageAtOnce(t *testing.T) {
	inShop(t, func(s shop) {
		s.publish("a1")
		for range 5 { // more often than a record can return without an attempt
			time.Sleep(time.Second)
			began := time.Now()
			require.NoError(s, s.subscriber.Close())
			assert.Zero(s, time.Since(began))
			s.subscriber = newSubscriber(s.T, s.broker, ebwatermill.SubscriberConfig{Group: "billing"})
			_, err := s.subscriber.Subscribe(context.Background(), "orders")
			require.NoError(s, err)
		}
		assert.Equal(s, []string{"a1"}, s.unsettled())
		status, err := s.broker.Inspect("orders")
		require.NoError(s, err)
		assert.Zero(s, status.Groups[0].Failed)
	})
}

func TestBrokerClose_WaitsOnlyForDeliveredMessages(t *testing.T) {
	for isRead, want := range map[bool]time.Duration{true: 30 * time.Second, false: 0} {
		inShop(t, func(s shop) {
			s.publish("a1")
			if isRead {
				s.receive("a1")
			}
			synctest.Wait()
			began := time.Now()
			require.NoError(s, s.broker.Close())
			assert.InDelta(s, want, time.Since(began), float64(100*time.Millisecond))
			assert.Nil(s, <-s.messages)
		})
	}
}

func TestSubscribe_EndsWithItsTopicOrBroker(t *testing.T) {
	for _, address := range []string{"memory:", filepath.Join(t.TempDir(), "broker.db")} {
		s := newShop(t, address)
		s.publish("a1")
		s.receive("a1")
		_, err := s.broker.DeleteTopic("orders")
		require.NoError(t, err)
		assert.Nil(t, <-s.messages)
		assert.ErrorIs(t, s.subscriber.Close(), broker.ErrInvalidArgument)

		s = newShop(t, address)
		s.publish("a1")
		m := s.receive("a1")
		context.AfterFunc(m.Context(), func() { m.Ack() })
		require.NoError(t, s.broker.Close())
		assert.Nil(t, <-s.messages)
		assert.NoError(t, s.subscriber.Close())
	}
}

func TestPublish_TakesAMessageWhoseContextHasEnded(t *testing.T) {
	inShop(t, func(s shop) {
		s.publish("a1")
		m := s.receive("a1")
		m.Ack()
		<-m.Context().Done()
		require.NoError(s, s.publisher.Publish("orders", m))
		s.receive("a1").Ack()
	})
}

func TestPublish_SaysHowManyMessagesItHasSent(t *testing.T) {
	inShop(t, func(s shop) {
		good := slices.Repeat([]*message.Message{message.NewMessage("a", nil)}, 1030)
		tooLong := message.NewMessage("b", []byte(strings.Repeat("x", 1<<20)))
		assert.ErrorContains(s, s.publisher.Publish("orders", append(good, nil)...), "message 1030 is nil")
		assert.ErrorContains(s, s.publisher.Publish("orders", append(good, tooLong)...), "after 1024 of 1031 messages")
		status, err := s.broker.Inspect("orders")
		require.NoError(s, err)
		assert.Equal(s, 1024, status.Groups[0].Lag)
	})
}

func TestWrongCalls(t *testing.T) {
	s := newShop(t, "memory:")
	_, err := ebwatermill.NewPublisher(nil, ebwatermill.PublisherConfig{})
	assert.ErrorContains(t, err, "the broker is nil")
	_, err = ebwatermill.NewSubscriber(nil, ebwatermill.SubscriberConfig{Group: "g"})
	assert.ErrorContains(t, err, "the broker is nil")
	_, err = ebwatermill.NewSubscriber(s.broker, ebwatermill.SubscriberConfig{})
	assert.ErrorContains(t, err, "Group is required")
	_, err = ebwatermill.NewSubscriber(s.broker, ebwatermill.SubscriberConfig{Group: "g", CloseTimeout: -1})
	assert.ErrorContains(t, err, "CloseTimeout is negative")

	require.NoError(t, s.subscriber.Close())
	_, err = s.subscriber.Subscribe(t.Context(), "orders")
	assert.ErrorIs(t, err, broker.ErrClosed)
	require.NoError(t, s.broker.Close())
	assert.ErrorIs(t, s.publisher.Publish("orders", message.NewMessage("a1", nil)), broker.ErrClosed)
}
