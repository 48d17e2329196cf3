// Package natscluster lets many processes share one event broker or message broker through NATS JetStream. Set up a
// cluster as `eventbroker replica --help` says, import this package, and call eventbroker.At. A broker from [Connect]
// has the order and the retries of [event.New].
//
// In all functions, url is the address of a server, such as "nats://127.0.0.1:4222", or several with
// commas between them. The name tells apart the clusters on the same servers; it has 1 to 64
// characters out of A-Z a-z 0-9 _ and -.
package natscluster

// For people who change this package:
//
//	address.go     reads the URLs
//	driver.go      lets At of package eventbroker connect
//	connection.go  connects to the servers; lists the subjects
//	security.go    reads the files for TLS and for logins
//	transport.go   the client's requests
//	inbox.go       tells the answers of replicas from other replies
//	refusal.go     takes the servers' reasons to the callers
//	replica.go     decides which replica takes the requests
//	announce.go    what replicas tell each other
//	status.go      asks all replicas for their status
//	opener.go      waits until the log can be opened
//	create.go      creates the streams
//	server.go      checks the version and the addresses of the servers
//	settings.go    refuses servers that could lose or leak records
//	stream.go      finds and checks the streams
//	origin.go      makes the late requests for an earlier log harmless
//	log.go         appends and tails
//	snapshot.go    saves and loads
//	pages.go       stores, lists and deletes pages
//	message.go     reads a message, and tells an unreadable one from an absent one
//	bookmark.go    tells whether the log is still the one that a replica has read
//	check.go       reads the snapshot and the log for a check
//	copies.go      reads the copy of each server for a check
//	quota.go       asks whether a copy fits the servers

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/message"
)

// Options are the options of a connection. The zero value has the defaults.
type Options struct {
	// MaxPayload is the largest payload in bytes. [broker.Options] has its range and default.
	MaxPayload int
	// Binary allows payloads that are not UTF-8. KafkaLimits chooses the limits of Kafka. [broker.Options] has the
	// details.
	Binary, KafkaLimits bool
	// MaxBytes limits the bytes that the event broker stores. The default is no limit.
	MaxBytes int64
	// Timeout is how long a call waits for the cluster; the default is 30 seconds. Lease is how long the members of a
	// silent client stay in their groups; the default is 10 seconds. [cluster.Options] has the ranges.
	Timeout, Lease time.Duration
	Security       Security
	Logger         *slog.Logger // gets the warnings about a doubtful URL and of Create; the default is [slog.Default]
}

func (o Options) cluster() cluster.Options {
	return cluster.Options{
		Timeout: o.Timeout,
		Lease:   o.Lease,
		Logger:  o.Logger,
		Options: broker.Options{
			MaxPayload:  o.MaxPayload,
			Binary:      o.Binary,
			KafkaLimits: o.KafkaLimits,
			MaxBytes:    o.MaxBytes,
		},
	}
}

// Connect is a part of eventbroker.At, which programs call instead. It returns the event broker of a cluster, and
// orders a new group by partition. The first client chooses the capacity, MaxPayload, Binary and KafkaLimits; with
// other values, Connect fails with [broker.ErrInvalidArgument].
//
// It fails with [broker.ErrUnreachable] at once if no server accepts the connection, and after the
// timeout if no replica runs. Once connected, the broker reconnects by itself and ctx has no effect.
func Connect(ctx context.Context, url, name string, capacityPerPartition int, o Options) (b *event.Broker, err error) {
	err = withTransport(ctx, url, name, o, func(ctx context.Context, t cluster.Transport) error {
		b, err = cluster.Connect(ctx, t, capacityPerPartition, o.cluster())
		return err
	})
	return b, err
}

// ConnectExisting is [Connect] with the capacity and options that the broker already has. Options
// that are set must match. It fails with [broker.ErrInvalidArgument] if the cluster has no event broker.
func ConnectExisting(ctx context.Context, url, name string, o Options) (b *event.Broker, err error) {
	err = withTransport(ctx, url, name, o, func(ctx context.Context, t cluster.Transport) error {
		b, err = cluster.ConnectExisting(ctx, t, o.cluster())
		return err
	})
	return b, err
}

// ConnectMessage is [Connect] for the message broker. It ignores KafkaLimits, and a MaxPayload of 0 accepts the limit
// of the broker that exists. For a new broker, it means 1 MiB.
func ConnectMessage(ctx context.Context, url, name string, maxAttempts int, o Options) (b *message.Broker, err error) {
	err = withTransport(ctx, url, name, o, func(ctx context.Context, t cluster.Transport) error {
		b, err = cluster.ConnectMessage(ctx, t, maxAttempts, o.cluster())
		return err
	})
	return b, err
}

// ConnectExistingMessage is [ConnectExisting] for the message broker.
func ConnectExistingMessage(ctx context.Context, url, name string, o Options) (b *message.Broker, err error) {
	err = withTransport(ctx, url, name, o, func(ctx context.Context, t cluster.Transport) error {
		b, err = cluster.ConnectExistingMessage(ctx, t, o.cluster())
		return err
	})
	return b, err
}

// Reset deletes both brokers of a cluster with all their records. Use it between tests, when no
// client is connected.
func Reset(ctx context.Context, url, name string, s Security) error {
	return withTransport(ctx, url, name, Options{Security: s}, cluster.Reset)
}

// withTransport calls use with a transport that connects at its first request, so that invalid
// arguments are reported without a server. If the servers refuse, it stops use and returns the reason.
func withTransport(
	ctx context.Context, url, name string, o Options, use func(context.Context, cluster.Transport) error,
) error {
	d, err := newDialer(url, name, clientInbox, o.Security, o.Logger)
	if err != nil {
		return err
	}
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	t := &transport{dialer: d, refuse: refuse}
	err = use(ctx, t)
	if err == nil && len(d.hosts) > 1 && runsAlone(t.conn.Load().Conn) {
		d.logger.Warn(
			"the URL has several addresses, but the server runs alone; other servers would have other records")
	}
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, broker.ErrUnreachable) {
		return cause
	}
	return err
}
