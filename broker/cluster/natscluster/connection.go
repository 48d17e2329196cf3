package natscluster

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker"
)

// A subject is the end of a NATS subject. Clients need permissions only for the first two.
type subject string

const (
	callSubject     subject = "call"     // requests of clients
	clientInbox     subject = "answer"   // prefix of the answers to clients
	statusSubject   subject = "status"   // requests of Status
	healthySubject  subject = "healthy"  // IDs of healthy replicas
	logSubject      subject = "log"      // entries
	snapshotSubject subject = "snapshot" // prefix of the chunks and the index of snapshots
	replicaInbox    subject = "replica"  // prefix of what JetStream sends to replicas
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
	hosts   []string // for errors, because URLs may contain passwords
	options nats.Options
}

func newDialer(urls, name string, inbox subject, s Security) (*dialer, error) {
	d := &dialer{name: name, options: nats.GetDefaultOptions()}
	o := &d.options
	for address := range strings.SplitSeq(urls, ",") {
		u, valid := parseURL(strings.TrimSpace(address))
		if !valid {
			return nil, invalid("url", "must look like nats://host:4222 or tls://user:password@host:4222, "+
				"with commas between several servers and percent-encoding in passwords")
		}
		o.Servers, d.hosts = append(o.Servers, u.String()), append(d.hosts, u.Host)
	}
	if new(broker.Limits).CheckName("name", name) != nil {
		return nil, invalid("name", "%q is not 1 to %d characters out of A-Z a-z 0-9 _ -", name, broker.MaxIdentifier)
	}
	o.Name = "eventbroker " + name
	o.MaxReconnect, o.ReconnectWait, o.IgnoreAuthErrorAbort = -1, retryPause, true
	o.PingInterval, o.FlusherTimeout, o.ReconnectOnFlusherError = time.Second, switchTime, true
	if err := s.apply(o); err != nil {
		return nil, err
	}
	o.InboxPrefix = inbox.of(name)
	o.ReconnectBufSize = -1 // a request fails during an outage, instead of being sent later
	return d, nil
}

func parseURL(address string) (u *url.URL, valid bool) {
	if !strings.Contains(address, "://") {
		address = "nats://" + address
	}
	u, err := url.Parse(address)
	return u, err == nil && u.Hostname() != "" && slices.Contains([]string{"nats", "tls", "ws", "wss"}, u.Scheme) &&
		!strings.Contains(u.Path+u.RawQuery+u.Fragment, "@") // then the host is a part of the password
}

func (s Security) apply(o *nats.Options) error {
	if s.Credentials != "" {
		err := nats.UserCredentials(s.Credentials)(o)
		if err == nil {
			_, err = o.SignatureCB(nil) // reads the seed
		}
		if err != nil {
			return invalid("credentials", "%v", err)
		}
	}
	if s.CA != "" {
		if err := nats.RootCAs(s.CA)(o); err != nil {
			return invalid("ca", "%v", err)
		}
	}
	switch {
	case s.Certificate == "" && s.Key != "":
		return invalid("certificate", "is missing, but a key is given")
	case s.Certificate != "" && s.Key == "":
		return invalid("key", "is missing, but a certificate is given")
	case s.Certificate != "":
		if err := nats.ClientCert(s.Certificate, s.Key)(o); err != nil {
			return invalid("certificate", "%v", err)
		}
	}
	for _, option := range s.NATS {
		if err := option(o); err != nil {
			return invalid("nats", "%v", err)
		}
	}
	return nil
}

// dial tries each server once. It calls refused whenever a server denies the use of a subject.
func (d *dialer) dial(refused func(error)) (*nats.Conn, error) {
	o := d.options
	o.AsyncErrorCB = func(_ *nats.Conn, _ *nats.Subscription, err error) { // the default prints
		if errors.Is(err, nats.ErrPermissionViolation) {
			refused(fmt.Errorf("%w: %w", broker.ErrUnreachable, err))
		}
	}
	conn, err := o.Connect()
	if err != nil {
		return nil, d.noServer(err)
	}
	return conn, nil
}

func (d *dialer) noServer(reason error) error {
	return fmt.Errorf("%w: cannot connect to a NATS server at %s: %w", broker.ErrUnreachable, strings.Join(d.hosts, ", "), reason)
}

func (d *dialer) noReplica() error {
	return fmt.Errorf("%w: no replica is ready; check the name, and start `eventbroker-replica --name %s`; "+
		"if it runs, read its output and check that most servers run",
		broker.ErrUnreachable, d.name)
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
