package natscluster

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
)

// An opener opens the log of a starting replica, in as many attempts as it takes.
type opener struct {
	*dialer
	ReplicaOptions
	missing  int  // attempts in a row that did not find a stream; a starting server may err
	creating bool // an attempt has asked for a new log, perhaps without getting the answer
}

func newOpener(url, name string, o ReplicaOptions) (*opener, error) {
	d, err := newDialer(url, name, replicaInbox, o.Security, o.Logger)
	if err = cmp.Or(err, broker.CheckRange("copies", o.Copies, 0, 5)); err != nil {
		return nil, err
	}
	if o.SnapshotBytes < 0 {
		return nil, invalid("snapshot_bytes", "%d is negative", o.SnapshotBytes)
	}
	return &opener{dialer: d, ReplicaOptions: o}, nil
}

// Create creates the streams of a name if they are missing, so that replicas can have the option
// NoCreate. It waits and fails like [StartReplica].
func Create(ctx context.Context, url, name string, o ReplicaOptions) error {
	o.NoCreate = false
	opener, err := newOpener(url, name, o)
	if err != nil {
		return err
	}
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	l, err := opener.wait(ctx, refuse)
	if err != nil {
		return cmp.Or(endOfWait(ctx, "the streams are not ready"), err)
	}
	l.conn.Close()
	return nil
}

// wait opens the log, and waits for servers that are starting. Each attempt connects anew, and so
// may reach another server.
func (o *opener) wait(ctx context.Context, refused func(error)) (*streamLog, error) {
	for logged := ""; ; {
		conn, err := o.dial(refused)
		if err == nil {
			var l *streamLog
			if l, err = o.open(ctx, conn); err == nil {
				return l, nil
			}
			tellClients(conn, o.name, err)
			conn.Close()
		} else if !isOutage(err) {
			return nil, err
		}
		if errors.Is(err, ErrUnsuitable) || ctx.Err() != nil {
			return nil, err
		}
		if logged != err.Error() {
			logged = err.Error()
			o.logger.Warn("waiting for the servers", "error", err)
		}
		time.Sleep(retryPause)
	}
}

// open checks the server, and checks or creates both streams.
func (o *opener) open(ctx context.Context, conn *nats.Conn) (*streamLog, error) {
	version := conn.ConnectedServerVersion()
	clustered := conn.ConnectedClusterName() != ""
	enabled, _ := conn.ConnectedServerJetStream()
	if version == "" || !conn.IsConnected() {
		return nil, nats.ErrDisconnected
	}
	if err := checkServer(version, enabled, conn.MaxPayload()); err != nil {
		return nil, err
	}
	silent, err := o.checkAddresses(conn)
	if err != nil {
		return nil, err
	}
	copies := max(o.Copies, 1)
	if clustered && o.Copies == 0 {
		copies = 3
	} else if !clustered && copies > 1 {
		return nil, unsuitable("server: it runs alone, so it cannot keep %d copies", copies)
	}
	l := &streamLog{full: make(chan struct{}, 1), conn: conn, dialer: o.dialer}
	if l.js, err = jetstream.New(conn); err == nil {
		l.entries, err = o.openStream(ctx, l.js, "EB_"+o.name, logSubject.of(o.name), copies, &o.creating)
	}
	if err == nil {
		// The replica may begin with a snapshot, and so never read the first entry.
		l.read.advance(cluster.Entry{Time: l.entries.CachedInfo().State.FirstTime})
		if o.creating {
			o.creating = false
			o.logger.Warn("created a new, empty log; if this broker had records, check the servers before you use it",
				"stream", "EB_"+o.name, "copies", copies)
		}
		var created bool
		l.snapshots, err = o.openStream(ctx, l.js, "EBS_"+o.name, snapshotSubject.of(o.name)+".*", copies, &created)
		if created && l.entries.CachedInfo().State.FirstSeq > 1 {
			o.logger.Warn("the snapshots are missing, and the log lacks its beginning; "+
				"keep the running replicas alive, and see with `eventbroker check` what they have saved",
				"stream", "EBS_"+o.name)
		}
	}
	if !errors.Is(err, jetstream.ErrStreamNotFound) {
		o.missing = 0
	}
	if err == nil && len(silent) > 0 {
		o.logger.Warn(
			"the server runs alone, and other addresses do not answer; servers there would have other records",
			"addresses", silent)
	}
	return l, err
}
