package main

import (
	"github.com/ThreeDotsLabs/watermill"
	"github.com/ThreeDotsLabs/watermill/message"
	"github.com/ThreeDotsLabs/watermill/pubsub/gochannel"
)

// watermillRouter uses the only mode of gochannel that keeps the order and bounds the memory. It handles
// one message at a time. Messages have no UUID, because creating one takes long and programs can do without.
func watermillRouter() sender {
	queue := gochannel.NewGoChannel(gochannel.Config{BlockPublishUntilSubscriberAck: true}, watermill.NopLogger{})
	router := must(message.NewRouter(message.RouterConfig{}, watermill.NopLogger{}))
	router.AddConsumerHandler(group, topic, queue, func(m *message.Message) error {
		handle(string(m.Payload))
		return nil
	})
	go func() { check(router.Run(ctx)) }()
	<-router.Running()
	return func(payload string, count int) {
		for range count {
			check(queue.Publish(topic, message.NewMessage("", []byte(payload))))
		}
	}
}
