package natscluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/event"
)

// ReplicaOptions are the options of a [Replica]. The zero value has the defaults.
type ReplicaOptions struct {
	// Copies is how many servers store the log and the snapshots, from 1 through 5. The default is
	// 3, or 1 on a server that runs alone. Existing streams must have at least as many.
	Copies int
	// TrustServers vouches that no server can lose a write, and that no stranger can reach it. It is for servers that
	// you cannot configure, as with hosted NATS. By default the replica asks them, and refuses an unsafe one.
	TrustServers bool
	// SnapshotBytes is how much the log grows before the replica saves a snapshot; the default is 16 MiB. If the last
	// snapshot was larger, the log grows by that size. The cache of records has twice as many bytes.
	SnapshotBytes int
	// Logger gets outages and snapshots. The default is [slog.Default].
	Logger   *slog.Logger
	Security Security
}

// A Replica runs the brokers of a cluster. The oldest healthy replica answers the clients,
// and the others stand by. If two answer for a while, calls still happen exactly once.
type Replica struct {
	id     string // sorts by age
	log    *streamLog
	core   *cluster.Replica
	logger *slog.Logger

	standBy atomic.Int64                      // intervals until this replica takes over
	calls   atomic.Pointer[nats.Subscription] // nil while it stands by
	trust   atomic.Pointer[trust]             // nil until its first announcement

	hasWarned  bool   // of a log that is not its own; only announce uses it
	earlierLog streak // the announcements for an earlier log; only handleAnnouncement uses it

	stop context.CancelCauseFunc
	done chan struct{}
	err  error // set before done is closed
}

// StartReplica makes this process a replica of a cluster that [Create] has made. It waits for servers that are still
// starting, and returns when the replica has read the log. After that, ctx has no effect. It fails with [ErrUnsuitable]
// if a stream is missing or a server or stream is unsafe, and with [broker.ErrDamaged] if the log is damaged or differs
// from the log of a running replica.
func StartReplica(ctx context.Context, url, name string, o ReplicaOptions) (*Replica, error) {
	opener, err := newOpener(url, name, o)
	if err != nil {
		return nil, err
	}
	life, stop := context.WithCancelCause(context.Background())
	r := &Replica{id: time.Now().UTC().Format("20060102T150405.000000Z-") + rand.Text()[:4],
		logger: opener.logger, stop: stop, done: make(chan struct{})}
	ready := make(chan struct{})
	go func() {
		defer close(r.done)
		defer stop(nil)
		r.log, r.err = opener.wait(life, stop, opener.open)
		if r.err == nil {
			r.core = cluster.NewReplica(r.log, cluster.ReplicaOptions{SnapshotBytes: o.SnapshotBytes, Logger: r.logger})
			r.err = r.run(life, ready)
		}
		if cause := context.Cause(life); cause != nil && !errors.Is(cause, context.Canceled) {
			r.err = cause
		}
	}()
	select {
	case <-ready:
		return r, nil
	case <-r.done:
		return nil, r.err
	case <-ctx.Done():
		return nil, errors.Join(fmt.Errorf("%w: the replica is not ready: %w", broker.ErrTimedOut, ctx.Err()),
			r.Close())
	}
}

// Close stops the replica and returns the same as [Replica.Wait].
func (r *Replica) Close() error {
	r.stop(nil)
	return r.Wait()
}

// Wait returns when the replica has stopped: nil after [Replica.Close], an error of
// [cluster.Replica.Run], the reason why the servers refuse the replica, or [ErrUnsuitable] if a server has come back
// with unsafe settings. Outages do not stop it.
func (r *Replica) Wait() error {
	<-r.done
	return r.err
}

// InspectAll is [cluster.Replica.InspectAll]. Pass it to package metrics.
func (r *Replica) InspectAll() (map[string]event.TopicStatus, error) { return r.core.InspectAll() }

// Vitals are the health and the counters of a replica that take no time to read.
type Vitals struct {
	cluster.Vitals
	Serving bool // it answers the clients
}

// Vitals returns the vitals. Unlike [Status], it needs no server and reads no records.
func (r *Replica) Vitals() Vitals {
	v := r.core.Vitals()
	return Vitals{v, v.Healthy && r.calls.Load() != nil}
}

func (r *Replica) run(ctx context.Context, ready chan<- struct{}) error {
	conn := r.log.conn
	defer conn.Close()
	conn.SetClosedHandler(func(*nats.Conn) {
		r.stop(fmt.Errorf("%w: the server has closed the connection: %w", broker.ErrUnreachable, conn.LastError()))
	})
	var tasks sync.WaitGroup
	defer tasks.Wait()
	defer r.stop(nil)
	if err := r.listen(ctx); err != nil {
		return err
	}
	if _, err := conn.Subscribe(statusSubject.of(r.log.name), r.handleStatus); err != nil {
		return err
	}
	tasks.Go(func() { every(ctx, switchTime, r.watchProgress()) })
	if s := r.log.settings; s != nil { // a server may return without ending the replica's connection or consumer
		ask := func() { _ = s.runWithLogins(ctx) } // an unsafe server stops the replica
		tasks.Go(func() { every(ctx, settingsInterval, ask) })
	}
	tasks.Go(func() {
		select {
		case <-r.core.Ready():
			r.announce(ctx)
			_ = conn.FlushTimeout(answerTime) // only saves the first client a retry
			close(ready)
			every(ctx, announceInterval, func() { r.announce(ctx) })
		case <-ctx.Done():
		}
	})
	return r.core.Run(ctx)
}

// watchProgress returns a task that switches the server if the replica is unhealthy, and has read
// nothing from the same server since the last run.
func (r *Replica) watchProgress() func() {
	server := r.log.conn.ConnectedServerId()
	return func() {
		before := server
		server = r.log.conn.ConnectedServerId()
		if !r.log.progressed.Swap(false) && !r.core.Healthy() && server == before {
			switchServer(r.log.conn)
		}
	}
}

func (r *Replica) handleCall(m *nats.Msg) {
	if !r.trust.Load().isRecent() { // the client may belong to another broker; otherwise it asks again
		return
	}
	r.core.Handle(m.Data, func(answer []byte) { r.reply(m, answer) })
}

// reply answers only to the inbox of a client. Otherwise a client could use the permissions of the
// replica, for example to write to the log. It blocks only while the connection does, and then the
// replica is cut off from the log as well.
func (r *Replica) reply(m *nats.Msg, answer []byte) {
	wellFormed := !strings.Contains(m.Reply+".", "..") // otherwise the server would refuse the replica
	if wellFormed && strings.HasPrefix(m.Reply, clientInbox.of(r.log.name)+".") {
		_ = r.log.conn.Publish(m.Reply, answer) // the client asks again
	}
}

func every(ctx context.Context, interval time.Duration, task func()) {
	for {
		select {
		case <-time.After(interval):
			task()
		case <-ctx.Done():
			return
		}
	}
}
