package natscluster

import (
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/eventbroker/eventbroker/broker"
)

// refusalTime is how long a refusal explains later failures. It outlasts the longest attempt of a call.
const refusalTime = 10 * time.Second

// A lastRefusal keeps a reason that came apart from the request that it concerns.
type lastRefusal struct {
	mu     sync.Mutex
	reason error
	at     time.Time
}

func (l *lastRefusal) set(reason error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reason = reason
	l.at = time.Now()
}

// get returns nil if no refusal is recent.
func (l *lastRefusal) get() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.at) > refusalTime {
		return nil
	}
	return l.reason
}

// isOutage reports whether connecting failed because of the network, and not because of a password
// or certificate.
func isOutage(err error) bool {
	var failure *net.OpError
	isNetworkError := errors.As(err, &failure) && failure.Op != "remote error"
	return errors.Is(err, nats.ErrNoServers) || errors.Is(err, io.EOF) || isNetworkError
}

// isDenial reports whether connecting failed because of a password or certificate.
func isDenial(err error) bool {
	if failure, ok := errors.AsType[*net.OpError](err); ok && (failure.Timeout() || failure.Op == "remote error") {
		return !failure.Timeout()
	}
	return slices.ContainsFunc([]error{
		nats.ErrAuthorization, nats.ErrAuthExpired, nats.ErrAuthRevoked, nats.ErrAccountAuthExpired,
		nats.ErrNkeysNotSupported, nats.ErrTLS, nats.ErrSecureConnWanted, nats.ErrSecureConnRequired,
	}, func(denial error) bool { return errors.Is(err, denial) })
}

// temporaryCodes are the errors of JetStream for servers that start or elect a leader.
var temporaryCodes = []jetstream.ErrorCode{10005, 10008, 10009, 10118, jetstream.JSErrCodeStreamNotFound}

// errCodeOverQuota is JetStream's error for a message beyond an account's max_file.
const errCodeOverQuota jetstream.ErrorCode = 10002

// fullCodes also has the error for a message beyond a server's max_file_store.
var fullCodes = []jetstream.ErrorCode{errCodeOverQuota, 10023}

func isFull(err error) bool {
	refusal, ok := errors.AsType[*jetstream.APIError](err)
	return ok && slices.Contains(fullCodes, refusal.ErrorCode)
}

// tellClients publishes the reason if JetStream has refused a request of a replica. An answer to
// their calls would not do, because a replica that cannot write to the log takes no calls.
func tellClients(conn *nats.Conn, name string, err error) {
	if refusal, ok := errors.AsType[*jetstream.APIError](err); ok {
		cause := broker.NoStorage
		if slices.Contains(temporaryCodes, refusal.ErrorCode) {
			cause = broker.NoReplica
		}
		publishRefusal(conn, name, cause, describe(refusal))
	}
}

func publishRefusal(conn *nats.Conn, name string, cause broker.Cause, reason string) {
	_ = conn.Publish(refusalSubject.of(name), []byte(string(cause)+" "+reason)) // the next refusal repeats it
}

func describe(refusal *jetstream.APIError) string {
	text := fmt.Sprintf("%s (NATS error %d)", refusal.Description, refusal.ErrorCode)
	if refusal.ErrorCode == errCodeOverQuota {
		text += "; the account is at or above its quota, for example because a server has come back with its copy; " +
			"raise max_file"
	}
	return text
}

// readRefusal returns what [publishRefusal] has published, or nil for another message.
func readRefusal(m *nats.Msg) error {
	switch cause, reason, _ := strings.Cut(string(m.Data), " "); broker.Cause(cause) {
	case broker.NoStorage:
		return &broker.UnreachableError{
			Cause: broker.NoStorage,
			Err:   fmt.Errorf("the servers refuse the replica: %.300q", reason),
		}
	case broker.NoReplica:
		return &broker.UnreachableError{
			Cause: broker.NoReplica,
			Err:   fmt.Errorf("no replica is ready; check that most servers run: %.300q", reason),
		}
	}
	return nil
}
