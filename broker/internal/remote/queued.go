package remote

// These query an *event.Broker in any home. Package event sets them, like [DiskOf].
var (
	// QueuedOf returns topic => the number of records that some group has not settled. An empty topic means all.
	QueuedOf func(eventBroker any, topic string) (map[string]int, error)
	// HoldsUp reports whether other records are known to wait for a pending record.
	HoldsUp func(eventBroker any, topic, group string, partition int, offset int64) (bool, error)
)
