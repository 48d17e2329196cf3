package main

import "github.com/eventbroker/eventbroker/broker/event"

func deadLetters(b *event.Broker, topic, group string) (records []event.ConsumerRecord) {
	for _, failure := range must(b.Failures(topic, group)) {
		records = append(records, failure.Record)
	}
	return records
}
