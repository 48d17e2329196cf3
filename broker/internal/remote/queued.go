package remote

// These query an *event.Broker in any home. Package event sets them, like [DiskOf].
var (
	// QueuedOf returns topic => the number of records that some group has not settled. An empty topic means all.
	QueuedOf func(eventBroker any, topic string) (map[string]int, error)
	// HoldsUp reports whether other records are known to wait for a pending record.
	HoldsUp func(eventBroker any, topic, group string, partition int, offset int64) (bool, error)
	// OutlinePending returns the longest []event.PendingRecord of a group. Only the shown record surely has its payload
	// and attributes, because each other record could cost the read of a block.
	OutlinePending func(eventBroker any, topic, group string, shown RecordName) (any, error)
)

// A RecordName names a record by its id, or by its position if the id is empty.
type RecordName struct {
	ID        string
	Partition int
	Offset    int64
}

// NoRecord is the name that no record has.
var NoRecord = RecordName{Offset: -1}
