package natscluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
	"github.com/eventbroker/eventbroker/broker/internal/ctxerr"
)

// A subject is the end of a NATS subject. Clients need permissions only for the first three.
type subject string

const (
	callSubject     subject = "call"               // requests of clients
	clientInbox     subject = "answer"             // prefix of the answers to clients
	refusalSubject  subject = "answer.all.refusal" // why the servers refuse a replica
	statusSubject   subject = "status"             // requests of Status
	healthySubject  subject = "healthy"            // announcements of healthy replicas
	logSubject      subject = "log"                // entries; an origin follows
	snapshotSubject subject = "snapshot"           // prefix of the pages and snapshots; an origin follows
	replicaInbox    subject = "replica"            // prefix of what JetStream sends to replicas
)

func (s subject) of(name string) string { return "eventbroker." + name + "." + string(s) }

const (
	retryPause = 100 * time.Millisecond
	answerTime = 2 * time.Second // limit of a short request, because servers without a leader are silent
	switchTime = 3 * time.Second // without progress, after which a process tries another server
)

// A dialer has the validated arguments for connecting.
type dialer struct {
	name    string
	hosts   []string // the hosts for error messages, because URLs may contain passwords
	shown   string   // the address of the cluster, without logins
	options nats.Options
	logger  *slog.Logger

	rejected lastRefusal // why a server has refused to reconnect
	denied   lastRefusal // why a server has denied the use of a subject
}

func newDialer(urls, name string, inbox subject, s Security, logger *slog.Logger) (*dialer, error) {
	d := &dialer{name: name, logger: cmp.Or(logger, slog.Default()), options: nats.GetDefaultOptions()}
	o := &d.options
	addresses, err := parseAddresses(urls)
	if err != nil {
		return nil, err
	}
	for _, u := range addresses {
		o.Servers = append(o.Servers, u.String())
		d.hosts = append(d.hosts, u.Host)
	}
	if err := natsconfig.CheckName(name); err != nil {
		return nil, err
	}
	d.shown = addresses[0].Scheme + "://" + strings.Join(d.hosts, ",") + "/" + name
	o.Name = "eventbroker " + name
	o.MaxReconnect = -1
	o.ReconnectWait = retryPause
	o.IgnoreAuthErrorAbort = true
	o.PingInterval = time.Second
	o.FlusherTimeout = switchTime
	o.ReconnectOnFlusherError = true
	if err := s.apply(o); err != nil {
		return nil, err
	}
	if err := checkIgnored(addresses, o); err != nil {
		return nil, err
	}
	o.InboxPrefix = inbox.of(name)
	o.ReconnectBufSize = -1 // a request fails during an outage, instead of being sent later
	return d, nil
}

// apart returns a dialer whose denials do not count for this one.
func (d *dialer) apart() *dialer {
	return &dialer{name: d.name, hosts: d.hosts, options: d.options, logger: d.logger}
}

// dial tries each server once. It calls refused whenever a server denies the use of a subject.
func (d *dialer) dial(refused func(error)) (*nats.Conn, error) {
	o := d.options
	o.AsyncErrorCB = func(_ *nats.Conn, _ *nats.Subscription, err error) { // the default prints
		switch {
		case strings.Contains(err.Error(), `"`+refusalSubject.of(d.name)+`"`): // permissions for 0.1.0 may lack it
		case errors.Is(err, nats.ErrPermissionViolation) && strings.Contains(err.Error(), natsconfig.SettingsSubject):
			refused(d.mayNotAsk())
		case errors.Is(err, nats.ErrPermissionViolation),
			// A client needs only its first subscription.
			errors.Is(err, nats.ErrMaxSubscriptionsExceeded) && o.InboxPrefix == replicaInbox.of(d.name):
			d.denied.set(err)
			refused(&broker.UnreachableError{
				Cause: broker.Denied,
				Err:   fmt.Errorf("%w; check the name, and what the user is allowed", err),
			})
		}
	}
	o.ReconnectErrCB = func(conn *nats.Conn, err error) {
		if isDenial(err) || !isOutage(err) {
			d.rejected.set(err)
		}
		if users := d.options.ReconnectErrCB; users != nil {
			users(conn, err)
		}
	}
	conn, err := o.Connect()
	if err != nil {
		return nil, d.noServer(err)
	}
	_ = conn.FlushTimeout(answerTime) // the account's max_payload comes after the greeting
	return conn, nil
}

// dialUntil is dial, but returns as soon as the context ends. nats.go takes no context, and waits two seconds for each
// silent server.
func (d *dialer) dialUntil(ctx context.Context, refused func(error)) (*nats.Conn, error) {
	var conn *nats.Conn
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		conn, err = d.dial(refused)
	}()
	select {
	case <-done:
		return conn, err
	case <-ctx.Done():
		go func() {
			<-done
			if conn != nil {
				conn.Close()
			}
		}()
		err := endOfWait(ctx, "waiting for its greeting")
		if errors.Is(err, broker.ErrUnreachable) { // a refusal
			return nil, err
		}
		return nil, d.noServer(err)
	}
}

// disconnected returns the error of a connection that is reconnecting.
func (d *dialer) disconnected() error {
	return d.noServer(cmp.Or(d.rejected.get(), nats.ErrDisconnected))
}

func (d *dialer) noServer(reason error) error {
	cause := broker.NoServer
	if isDenial(reason) {
		cause = broker.Denied
	}
	return &broker.UnreachableError{
		Cause: cause,
		Err:   fmt.Errorf("cannot connect to a NATS server at %s: %w", strings.Join(d.hosts, ", "), reason),
	}
}

func (d *dialer) noReplica() error {
	return &broker.UnreachableError{
		Cause: broker.NoReplica,
		Err: fmt.Errorf("no replica is ready; check the name, and start `eventbroker replica --name %s`; "+
			"if it runs, read its output and check that most servers run", d.name),
	}
}

// endOfWait returns the error for a context that a refusal or the caller has ended, and otherwise nil.
func endOfWait(ctx context.Context, text string) error {
	cause := context.Cause(ctx)
	if cause == nil || errors.Is(cause, broker.ErrUnreachable) {
		return cause
	}
	return ctxerr.Add(ctx, fmt.Errorf("%w: %s: %w", broker.ErrTimedOut, text, cause))
}

// switchServer connects to the next server. A server that is cut off from the others still answers
// pings, so the connection would otherwise stay there.
func switchServer(conn *nats.Conn) {
	if conn.IsConnected() && len(conn.Servers()) > 1 {
		_ = conn.ForceReconnect() // fails only after Close
	}
}

func invalid(argument, format string, values ...any) error {
	return &broker.ArgumentError{Argument: argument, Reason: fmt.Sprintf(format, values...)}
}
