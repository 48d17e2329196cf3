// Package broker has the errors and limits that all brokers share. The brokers
// are separate packages:
//
//	broker/event      event broker: partitioned topics and consumer groups
//	broker/message    message broker: one log per topic, retries and dead letters
//	broker/pubsub     pub-sub broker: calls your handlers
//	broker/cluster    one event broker or message broker for many processes
//	broker/assign     Kafka's range assignment
//
// The manual is in the folder docs. ARCHITECTURE.md has the invariants and locks.
package broker
