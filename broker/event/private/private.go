// Package private is not for your programs, and changes with any release. It has what the C library, files and clusters
// need from the brokers beyond their public calls. Go's rule for internal packages would shut out the C library.
package private

import (
	"context"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/internal/access"
	"github.com/eventbroker/eventbroker/broker/event/internal/inspect"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/futex"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// NewService returns a service that has not joined its group. It makes no call to a cluster.
func NewService(b *event.Broker, topic, group string, o service.Options) (*service.Service, error) {
	return access.NewService(b, topic, group, o)
}

// NewClosing returns the first step of [event.Broker.Close].
func NewClosing(b *event.Broker, caller service.Caller) service.Closing {
	return access.NewClosing(b, caller)
}

// CloseNow is the second step of [event.Broker.Close]. It waits for no handler.
func CloseNow(b *event.Broker) error { return access.CloseNow(b) }

// ReportUnhandled returns what [event.Broker.Close] would warn about. Once it has returned some records, it returns
// none, and Close does not warn.
func ReportUnhandled(b *event.Broker) notice.Unhandled {
	local, _ := access.HomeOfBroker(b)
	return local.Unhandled()
}

// FillsPage reports whether a result of [event.Broker.Pending] has reached a limit, so that records may be missing.
func FillsPage(records []event.PendingRecord) bool { return inspect.FillsPage(records) }

// Follow names the task that sends, so that a stop of its service or loop ends the sender's wait.
func Follow(s *event.Sender, thread holder.Thread) { access.Follow(s, thread) }

// WithoutWaiting returns a context for the calls of an event loop, such as Send, SendMany and [Next]. Such a call to a
// file fails with broker.ErrWouldWait in place of waiting for a lock, a sync, a checkpoint, a disk that has lately been
// slow, or room. It has then changed nothing, so repeat it with another context on a thread that may wait. A call to a
// cluster always fails like this, and so does Next with a timeout. Unless the file's sync is off, so does each call
// that sends or takes records.
//
// A call of Next that has carried out settlements does not fail, but may take no record although one waits. The context
// has no such effect on a broker in memory, on services and loops, and on [event.Sender.Wait].
func WithoutWaiting(ctx context.Context) context.Context { return remote.WithoutWaiting(ctx) }

// WithSyncLater is [WithoutWaiting], but a send to a file succeeds before the disk has it. A binding must keep the
// result from its caller until [AwaitSends] has returned nil.
func WithSyncLater(ctx context.Context) context.Context { return remote.WithSyncLater(ctx) }

// ExpectThreads says that most callers are threads of C, of which a crowd then waits for the disk in the kernel.
// Call it before the first broker is opened.
func ExpectThreads() { futex.ExpectThreads() }

// AwaitSends returns when the disk has the earlier sends with a context from [WithSyncLater], also if the broker is
// closed meanwhile. It fails with broker.ErrUnknownOutcome.
func AwaitSends(b *event.Broker) error {
	if _, connection := access.HomeOfBroker(b); connection != nil {
		return connection.AwaitSends()
	}
	return nil
}
