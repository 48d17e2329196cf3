package main

import "github.com/eventbroker/eventbroker/broker/event"

// deadLetters is for the releases through 0.6.0, which have this call.
func deadLetters(b *event.Broker, topic, group string) []event.ConsumerRecord {
	return must(b.DeadLetters(topic, group))
}
