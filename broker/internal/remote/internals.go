package remote

// InternalsOf returns the Internals of an *event.Broker. Package event sets it, because a function there would be
// public.
var InternalsOf func(eventBroker any) Internals

// Internals has the calls of an event broker that are only for the packages of this module.
type Internals interface {
	// UseProductionDefaults makes a new broker a broker from At: it gets the production defaults, and a backup in every
	// home. It logs a file that was just created.
	UseProductionDefaults(backups BackupWriter)
	// Repairer returns the Repairer of a broker in a file or a cluster.
	Repairer() Repairer
	// SetMaxBytes changes the limit of a broker on a cluster.
	SetMaxBytes(limit int64) (LimitChange, error)

	// Disk returns how much the broker can still grow.
	Disk() (Disk, error)
	// Suspects returns the groups that suspects hold up.
	Suspects() ([]Suspects, error)
	// Queued returns topic => the number of records that some group has not settled. An empty topic means all.
	Queued(topic string) (map[string]int, error)
	// HoldsUp reports whether other records are known to wait for a pending record.
	HoldsUp(topic, group string, partition int, offset int64) (bool, error)
	// OutlinePending returns the longest []event.PendingRecord of a group. Only the shown record surely has its payload
	// and attributes, because each other record could cost the read of a block.
	OutlinePending(topic, group string, shown RecordName) (any, error)
}

// A RecordName names a record by its id, or by its position if the id is empty.
type RecordName struct {
	ID        string
	Partition int
	Offset    int64
}

// NoRecord is the name that no record has.
var NoRecord = RecordName{Offset: -1}

// PollMessage is the message broker's poll for a buffer of limited size. Package message sets it for package private.
var PollMessage any
