package cluster

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/message"
)

// connectOldMessage is ConnectMessage as the versions up to 0.6.0 had it, which take the options as they are.
func connectOldMessage(t *testing.T, w *world, maxAttempts int, o Options) (*message.Broker, error) {
	c, err := connect(t.Context(), &fakeTransport{world: w}, codec.Latest, "message", &maxAttempts, o)
	return wrap(c, err, message.NewRemote)
}

func connectMessage(t *testing.T, w *world, maxAttempts int, o broker.Options) (*message.Broker, error) {
	return ConnectMessage(t.Context(), &fakeTransport{world: w}, maxAttempts, Options{Options: o})
}

func TestConnectMessage_CreatesABrokerWithTheWidestLimits(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		b := must(connectMessage(t, w, 3, broker.Options{}))
		defer func() { assert.NoError(t, b.Close()) }()
		assert.Equal(t, message.Options{MaxPayload: 1 << 20}, b.Options())
		must(b.CreateTopic("user.created"))
		must(b.Publish("user.created", strings.Repeat("x", 1<<20)))
		d, _, err := b.Poll("user.created", strings.Repeat("g", 249))
		require.NoError(t, err)
		assert.Len(t, d.Payload, 1<<20)
	})
}

func TestConnectMessage_KeepsTheLimitsOfAnOldBroker(t *testing.T) {
	inWorld(t, func(t *testing.T, w *world) {
		require.NoError(t, must(connectOldMessage(t, w, 3, Options{})).Close())
		b := must(connectMessage(t, w, 3, broker.Options{}))
		defer func() { assert.NoError(t, b.Close()) }()
		assert.Equal(t, message.Options{MaxPayload: 1024}, b.Options())
		must(b.CreateTopic("t"))
		must(b.Publish("t", strings.Repeat("x", 1024)))
		for text, err := range map[string]error{
			"in a new broker also of dots":      errorOf(b.CreateTopic("user.created")),
			"or up to 249 in a new broker":      errorOf(b.DeadLetters("t", strings.Repeat("g", 65))),
			"this broker's max_payload is 1024": errorOf(b.Publish("t", strings.Repeat("x", 1025))),
		} {
			require.ErrorIs(t, err, broker.ErrInvalidArgument)
			assert.ErrorContains(t, err, text+"; this broker keeps the limits with which it was created")
		}
		assert.NotContains(t, errorOf(b.CreateTopic("")).Error(), "this broker")
	})
}

func TestConnectMessage_RefusesOtherSettings(t *testing.T) {
	has := broker.Options{MaxPayload: 2000, Binary: true, MaxBytes: 1 << 20}
	for _, kafkaLimits := range []bool{false, true} {
		inWorld(t, func(t *testing.T, w *world) {
			created := Options{Options: has}
			created.KafkaLimits = kafkaLimits
			require.NoError(t, must(connectOldMessage(t, w, 3, created)).Close())
			for _, maxPayload := range []int{0, has.MaxPayload} {
				try := func(maxAttempts int, binary bool, maxBytes int64) error {
					o := broker.Options{MaxPayload: maxPayload, Binary: binary, MaxBytes: maxBytes}
					b, err := connectMessage(t, w, maxAttempts, o)
					if err != nil {
						return err
					}
					return b.Close()
				}
				require.NoError(t, try(3, true, has.MaxBytes))
				assert.ErrorContains(t, try(4, true, has.MaxBytes), "max_attempts: is 4, but")
				assert.ErrorContains(t, try(3, false, has.MaxBytes), "binary: is false, but")
				assert.ErrorContains(t, try(3, true, 0), "max_bytes: is 0, but")
				assert.ErrorContains(t, try(3, true, 1), "max_bytes: is 1, but")
			}
			other := has
			other.MaxPayload = 1 << 20
			assert.ErrorContains(t, errorOf(connectMessage(t, w, 3, other)), "max_payload: is 1048576, but")
		})
	}
}
