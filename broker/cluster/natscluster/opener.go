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

// An opener connects a starting replica or [Create] to suitable servers, in as many attempts as it takes.
type opener struct {
	*dialer
	ReplicaOptions
	missing int               // attempts in a row that did not find a stream; a starting server may err
	probes  map[serverRun]int // see settingsCheck
}

func newOpener(url, name string, o ReplicaOptions) (*opener, error) {
	d, err := newDialer(url, name, replicaInbox, o.Security, o.Logger)
	if err = cmp.Or(err, broker.CheckRange("copies", o.Copies, 0, 5)); err != nil {
		return nil, err
	}
	if o.SnapshotBytes < 0 {
		return nil, invalid("snapshot_bytes", "%d is negative", o.SnapshotBytes)
	}
	return &opener{dialer: d, ReplicaOptions: o, probes: map[serverRun]int{}}, nil
}

// wait returns the log when use has succeeded, and waits for servers that are starting. Each attempt connects anew, and
// so may reach another server. It calls refused if the servers later refuse the replica, or the replica refuses them.
func (o *opener) wait(
	ctx context.Context, refused func(error), use func(context.Context, *streamLog) error,
) (*streamLog, error) {
	for logged := ""; ; {
		conn, err := o.dial(refused)
		if err == nil {
			var l *streamLog
			if l, err = o.checkServers(ctx, conn, refused); err == nil {
				err = use(ctx, l)
			}
			if err == nil {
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

// checkServers returns a log without its streams.
func (o *opener) checkServers(ctx context.Context, conn *nats.Conn, refused func(error)) (*streamLog, error) {
	version := conn.ConnectedServerVersion()
	enabled, _ := conn.ConnectedServerJetStream()
	isAlone := runsAlone(conn)
	if version == "" || !conn.IsConnected() {
		return nil, nats.ErrDisconnected
	}
	if err := checkServer(version, enabled, conn.MaxPayload()); err != nil {
		return nil, err
	}
	if isAlone && o.Copies > 1 {
		return nil, unsuitable("server: it runs alone, so it cannot keep %d copies", o.Copies)
	}
	l := &streamLog{full: make(chan struct{}, 1), conn: conn, dialer: o.dialer}
	if !o.TrustServers {
		l.settings = &settingsCheck{dialer: o.dialer, conn: conn, refuse: refused, probes: o.probes}
		if err := l.settings.runWithLogins(ctx); err != nil {
			return nil, err
		}
	}
	var err error
	l.js, err = jetstream.New(conn)
	return l, err
}

// copies returns how many servers must store each stream.
func (o *opener) copies(conn *nats.Conn) int {
	if o.Copies == 0 && !runsAlone(conn) {
		return 3
	}
	return max(o.Copies, 1)
}

// open gives the log its streams, which must exist.
func (o *opener) open(ctx context.Context, l *streamLog) error {
	// A silent address is harmless here, because the streams show that this server is the right one.
	if _, err := o.checkAddresses(l.conn); err != nil {
		return err
	}
	err := l.findStreams(ctx, o.copies(l.conn))
	if !errors.Is(err, jetstream.ErrStreamNotFound) {
		o.missing = 0
		return err
	}
	if o.missing++; o.missing < maxMissing {
		return err
	}
	create := "`eventbroker replica --name " + o.name + " --create`"
	if l.entries != nil {
		return unsuitable("stream EBS_%s: it does not exist, although the log does. "+
			"Either the creation was cut short, or the snapshots are lost. "+
			"Keep the running replicas alive, run %s, and then `eventbroker check`", o.name, create)
	}
	return unsuitable("stream EB_%s: it does not exist. At a first start, run %s. "+
		"Otherwise the data is lost or elsewhere; %s", o.name, create, lossAdvice)
}

// findStreams finds and checks both streams. If only the second one is missing, l.entries is set.
func (l *streamLog) findStreams(ctx context.Context, copies int) (err error) {
	if l.entries, err = findStream(ctx, l.js, "EB_"+l.name); err != nil {
		return err
	}
	log := l.entries.CachedInfo()
	l.origin = originOf(log.Config)
	// The replica may begin with a snapshot, and so never read the first entry.
	l.read.advance(cluster.Entry{Time: log.State.FirstTime})
	if fault := streamFault(log.Config, l.subject(logSubject), copies); fault != "" {
		return unsuitable("stream EB_%s: %s", l.name, fault)
	}
	if l.snapshots, err = findStream(ctx, l.js, "EBS_"+l.name); err != nil {
		return err
	}
	if fault := streamFault(l.snapshots.CachedInfo().Config, l.subject(snapshotSubject)+".*", copies); fault != "" {
		return unsuitable("stream EBS_%s: %s", l.name, fault)
	}
	return nil
}
