package event

import (
	"context"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/client"
	"github.com/eventbroker/eventbroker/broker/event/internal/machine"
	"github.com/eventbroker/eventbroker/broker/event/internal/protocol"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// Backup writes the state of the broker to a file, while the broker is in use. The backup has the state of one instant,
// without members and deliveries in flight, and opens like any broker in a file. When Backup returns nil, the backup is
// on the disk. If path names an earlier backup, the new one replaces it when it is complete. For a cluster, the disk
// needs room for a download beside the backup.
//
// It fails with [broker.ErrInvalidArgument] if the broker is neither from At of package eventbroker nor in a file, if
// no file can be created at path, or if the file there is no unchanged backup; with [broker.ErrInUse] if the file at
// path is open; and like the other calls of package file and of the broker's home.
func (b *Broker) Backup(path string) error {
	if err := b.checkOpen(); err != nil {
		return err
	}
	if b.backups != nil {
		if err := b.backups.CheckPath(path); err != nil {
			return err
		}
	}
	switch {
	case b.Home() == "file":
		return b.remote.Backup(path)
	case b.backups == nil:
		return base.Invalid("broker", "is not in a file, so it has no backup")
	case b.remote != nil:
		return b.backups.WriteDownload(path, b.remote.Downloader())
	}
	return b.backups.WriteSnapshot(path, func() (remote.Settings, remote.Streamed, error) {
		return machine.Export(&b.local)
	})
}

// Home returns where the broker is: "memory", "file" or "cluster".
func (b *Broker) Home() string {
	if b.remote == nil {
		return "memory"
	}
	return b.remote.Home()
}

// WithoutWaiting is low-level, for event loops and bindings: it returns a context for the calls of an event loop, such
// as [Broker.Send], [Broker.SendMany] and [Consumer.AppendNext]. Such a call to a file fails with [broker.ErrWouldWait]
// in place of waiting for a lock, a sync, a checkpoint, a disk that has lately been slow, or room. It has then changed
// nothing, so repeat it with another context on a thread that may wait. A call to a cluster always fails like this, and
// so does AppendNext with a timeout. Unless the file's sync is off, so does each call that sends or takes records.
//
// A call of AppendNext that has carried out settlements does not fail, but may take no record although one waits.
// The context has no such effect on a broker in memory, on services and loops, and on [Sender.Wait].
func WithoutWaiting(ctx context.Context) context.Context { return remote.WithoutWaiting(ctx) }

// WithSyncLater is for the bindings of other languages. It is [WithoutWaiting], but a send to a file succeeds before
// the disk has it. The binding must keep the result from its caller until [Broker.AwaitSends] has returned nil.
func WithSyncLater(ctx context.Context) context.Context { return remote.WithSyncLater(ctx) }

// AwaitSends is for the bindings of other languages. It returns when the disk has the earlier sends with a context from
// [WithSyncLater], also if the broker is closed meanwhile. It fails with [broker.ErrUnknownOutcome].
func (b *Broker) AwaitSends() error {
	if b.remote == nil {
		return nil
	}
	return b.remote.AwaitSends()
}

// NewRemote is for packages cluster and file. It returns a broker that hands all calls to the client.
func NewRemote(to remote.Client, limits broker.Limits) *Broker {
	b := newEmptyBroker()
	b.remote = client.New(to, limits, b)
	return b
}

// NewMachine is for package cluster. It returns the broker of a replica, and fails like [New].
func NewMachine(capacityPerPartition int, options Options) (remote.Machine, error) {
	return machine.New(capacityPerPartition, options)
}

// NewFileMachine is for package file. It returns a state machine with a state that Save has returned at this
// level, or without topics if the state is empty. It fails like [New].
func NewFileMachine(
	capacityPerPartition int, options Options, blocks remote.BlockReader, level codec.Level, state []byte,
) (remote.FileMachine, error) {
	return machine.NewFile(capacityPerPartition, options, blocks, level, state)
}

// IsQuery is for package file. It reports whether a call of this process only reads, whatever the state is.
// That holds for the operations of the kinds Reads and Queries.
func IsQuery(e *remote.Entry) bool {
	op := protocol.Find(protocol.NameOf(e.Call), codec.Latest)
	return op != nil && op.OnlyReads()
}
