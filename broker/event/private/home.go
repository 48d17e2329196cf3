package private

import (
	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/access"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// NewRemote returns a broker that hands all calls to the client of a file or a cluster.
func NewRemote(to remote.Client, limits broker.Limits) *event.Broker {
	return access.NewRemote(to, limits).(*event.Broker)
}

// NewMachine returns the broker of a replica, and fails like [event.New].
func NewMachine(capacityPerPartition int, options event.Options) (remote.Machine, error) {
	return machine.New(capacityPerPartition, options)
}

// NewFileMachine returns a state machine with the state of a checkpoint of this level, or without topics if the
// state is empty. It fails like [event.New].
func NewFileMachine(
	capacityPerPartition int, options event.Options, blocks remote.BlockReader, level codec.Level, state []byte,
) (remote.FileMachine, error) {
	return machine.NewFile(capacityPerPartition, options, blocks, level, state)
}

// IsQuery reports whether a call of this process only reads, whatever the state is. That holds for the operations of
// the kinds Reads and Queries.
func IsQuery(e *remote.Entry) bool {
	op := protocol.Find(protocol.NameOf(e.Call), e.Level)
	return op != nil && op.OnlyReads()
}
