package ebwatermill_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/tests"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	_ "github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// A suite makes the publishers and subscribers for Watermill's own tests.
type suite struct {
	broker *event.Broker
	serve  event.ServeOptions
	key    func(string, *message.Message) string
}

// Watermill's tests expect the messages with the same payload to be in order.
func byPayload(_ string, m *message.Message) string { return "payload " + string(m.Payload) }

func (s suite) inGroup(t *testing.T, group string) (message.Publisher, message.Subscriber) {
	s.serve.Backoff = time.Millisecond // a test calls Nack 500 times
	s.serve.MaxBackoff = time.Millisecond
	publisher := newPublisher(t, s.broker, ebwatermill.PublisherConfig{Key: s.key, Retain: event.Retention{Duration: time.Hour}})
	config := ebwatermill.SubscriberConfig{Group: group, Serve: s.serve, CloseTimeout: time.Second}
	return publisher, newSubscriber(t, s.broker, config)
}

func (s suite) inOneGroup(t *testing.T) (message.Publisher, message.Subscriber) {
	return s.inGroup(t, "test")
}

func (s suite) inNewGroup(t *testing.T) (message.Publisher, message.Subscriber) {
	return s.inGroup(t, watermill.NewULID())
}

// TestPubSub skips two tests that need another setup. One follows here, and the other is TestSuite_Reconnect.
func (s suite) run(t *testing.T) {
	tests.TestPubSub(t, tests.Features{ConsumerGroups: true, GuaranteedOrder: true, Persistent: true}, s.inOneGroup, s.inGroup)
	t.Run("TestNewSubscriberReceivesOldMessages in new groups", func(t *testing.T) {
		c := tests.TestContext{TestID: tests.NewTestID(), Features: tests.Features{NewSubscriberReceivesOldMessages: true}}
		tests.TestNewSubscriberReceivesOldMessages(t, c, s.inNewGroup)
	})
}

func runSuites(t *testing.T, address string) {
	b := open(t, address)
	t.Run("key", suite{b, event.ServeOptions{Workers: 4}, byPayload}.run)
	t.Run("partition", suite{b, event.ServeOptions{Order: event.ByPartition}, nil}.run)
}

func TestSuite_Memory(t *testing.T) { runSuites(t, "memory:") }

func TestSuite_File(t *testing.T) { runSuites(t, filepath.Join(t.TempDir(), "broker.db")) }

func TestSuite_Cluster(t *testing.T) { runSuites(t, startCluster(t).URL()+"/test") }

func startCluster(t *testing.T) *natstest.Cluster {
	cluster := natstest.New(t, 1, natstest.Options{})
	natstest.StartReplica(t, cluster.URL(), "test")
	return cluster
}

// Watermill restarts the server with a command. Only this process can start the server, so the command leaves a file.
func TestSuite_Reconnect(t *testing.T) {
	cluster := startCluster(t)
	s := suite{broker: open(t, cluster.URL()+"/test"), serve: event.ServeOptions{Workers: 16}}
	request := filepath.Join(t.TempDir(), "restart")
	restarts := make(chan int)
	go func() {
		count := 0
		for {
			select {
			case restarts <- count:
				return
			case <-time.After(10 * time.Millisecond):
			}
			if os.Remove(request) == nil {
				cluster.Servers[0].Kill()
				assert.NoError(t, cluster.Servers[0].Start())
				count++
			}
		}
	}()
	defer func() { assert.Equal(t, 2, <-restarts) }()
	c := tests.TestContext{TestID: tests.NewTestID(), Features: tests.Features{RestartServiceCommand: []string{"touch", request}}}
	tests.TestReconnect(t, c, s.withLateLastMessage)
}

// TestReconnect reads its list of sent messages as soon as the last one arrives, which can be before Publish has
// returned. The list is private, so there is no state to wait for.
func (s suite) withLateLastMessage(t *testing.T) (message.Publisher, message.Subscriber) {
	publisher, subscriber := s.inOneGroup(t)
	seen := map[string]bool{}
	subscriber, err := message.MessageTransformSubscriberDecorator(func(m *message.Message) {
		seen[m.UUID] = true
		if len(seen) == 10_000 {
			time.Sleep(time.Second)
		}
	})(subscriber)
	require.NoError(t, err)
	return publisher, subscriber
}
