package event

import "github.com/eventbroker/eventbroker/broker/event/internal/base"

// Limits of the arguments.
const (
	MaxCapacity   = base.MaxCapacity   // 1,000: records that a partition can hold, without At or KafkaLimits
	MaxPartitions = base.MaxPartitions // 64: partitions of a topic
	MaxRecords    = base.MaxRecords    // 64: records returned by one call
	MaxBatch      = base.MaxBatch      // 1,024: items of one batch
	MaxBatchBytes = base.MaxBatchBytes // 256 MiB: payloads, keys, headers and IDs of one batch

	MaxDeadLetters = base.MaxDeadLetters // 65,536: delivery numbers in one step of Redeliver or Discard
	MaxPage        = base.MaxPage        // 1,000: the largest maxRecords of Pending, Peek, FailuresAfter and Delayed
	MaxReason      = base.MaxReason      // 512: bytes that a dead letter keeps of its reason
	MaxID          = base.MaxID          // 256: bytes of an ID

	MaxWait  = base.MaxWait  // 24 hours: the longest timeout of a call, or back-off
	MaxDelay = base.MaxDelay // 3,650 days: the longest SendOptions.Delay, or window of IDs
)

// DefaultIDWindow is one hour; see [Broker.SetIDWindow].
const DefaultIDWindow = base.DefaultIDWindow

// Full is -1. [Broker.Publish] returns it instead of an offset if the partition is full.
const Full = base.Full

// Delayed is -2. [Broker.Send] returns it as the offset of a delayed record.
const Delayed = base.Delayed

// Forever is -1. It is the timeout of a call that waits without limit.
const Forever = base.Forever
