package ebwatermill_test

import (
	"context"
	"log"
	"sync"

	"github.com/ThreeDotsLabs/watermill/components/requestreply"
	"github.com/ThreeDotsLabs/watermill/message"

	ebwatermill "github.com/eventbroker/eventbroker/bindings/watermill"
	"github.com/eventbroker/eventbroker/broker/event"
)

// replyConfig returns the configuration for requestreply.NewPubSubBackend, with a group for each request.
func replyConfig(b *event.Broker, publisher message.Publisher) requestreply.PubSubBackendConfig {
	const topic = "replies"
	var subscribers sync.Map // operation ID => its subscriber
	return requestreply.PubSubBackendConfig{
		Publisher:              publisher,
		GeneratePublishTopic:   func(requestreply.PubSubBackendPublishParams) (string, error) { return topic, nil },
		GenerateSubscribeTopic: func(requestreply.PubSubBackendSubscribeParams) (string, error) { return topic, nil },
		SubscriberConstructor: func(request requestreply.PubSubBackendSubscribeParams) (message.Subscriber, error) {
			subscriber, err := ebwatermill.NewSubscriber(b, ebwatermill.SubscriberConfig{
				Group: string(request.OperationID),
				Serve: event.ServeOptions{Order: event.ByPartition}, // by key, new groups warn of earlier replies
			})
			subscribers.Store(request.OperationID, subscriber)
			return subscriber, err
		},
		OnListenForReplyFinished: func(_ context.Context, request requestreply.PubSubBackendSubscribeParams) {
			subscriber, _ := subscribers.LoadAndDelete(request.OperationID)
			_ = subscriber.(message.Subscriber).Close() // the subscription has logged its error
			if _, err := b.DeleteGroup(topic, string(request.OperationID)); err != nil {
				log.Print(err)
			}
		},
	}
}
