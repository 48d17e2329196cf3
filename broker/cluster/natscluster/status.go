package natscluster

import (
	"context"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/internal/version"
)

const (
	statusTime = 30 * time.Second       // for a replica to hash its state
	quietTime  = 250 * time.Millisecond // after which no further replica is expected
)

// A ReplicaStatus describes a replica.
type ReplicaStatus struct {
	ID      string // begins with the time of its start
	Host    string
	Version string // the version of EventBroker
	Healthy bool   // it can write to the log and read from it
	Serving bool   // it answers the clients
	cluster.Status
}

// Status returns the status of all replicas that answer, the oldest first. It fails with
// [broker.ErrUnreachable] if none does. Each replica reads all its records for the digest.
func Status(ctx context.Context, url, name string, s Security) ([]ReplicaStatus, error) {
	d, err := newDialer(url, name, clientInbox, s, nil)
	if err != nil {
		return nil, err
	}
	ctx, refuse := context.WithCancelCause(ctx)
	defer refuse(nil)
	conn, err := d.dialUntil(ctx, refuse)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	answers, err := conn.SubscribeSync(conn.NewInbox())
	if err == nil {
		err = conn.PublishRequest(statusSubject.of(name), answers.Subject, nil)
	}
	if err != nil {
		return nil, d.noServer(err)
	}
	all := collect(ctx, answers)
	if err := endOfWait(ctx, "waiting for the replicas"); err != nil {
		return nil, err
	}
	if len(all) == 0 {
		return nil, d.noReplica()
	}
	slices.SortFunc(all, func(a, b ReplicaStatus) int { return strings.Compare(a.ID, b.ID) })
	return all, nil
}

func collect(ctx context.Context, answers *nats.Subscription) (all []ReplicaStatus) {
	promised := 0
	for wait := storeTime; ; {
		limited, cancel := context.WithTimeout(ctx, wait)
		m, err := answers.NextMsgWithContext(limited)
		cancel()
		var status ReplicaStatus
		switch {
		case err != nil:
			return all
		case len(m.Data) == 0:
			promised++
		case json.Unmarshal(m.Data, &status) == nil && status.ID != "": // any subscriber may reply
			all = append(all, status)
		}
		wait = quietTime
		if len(all) < promised {
			wait = statusTime
		}
	}
}

// handleStatus first promises an answer with an empty message, because hashing may take seconds.
func (r *Replica) handleStatus(m *nats.Msg) {
	r.reply(m, nil)
	host, _ := os.Hostname() // empty if unknown
	status := ReplicaStatus{r.id, host, version.Number, r.core.Healthy(), r.calls.Load() != nil, r.core.Status()}
	data, _ := json.Marshal(status) // numbers and strings never fail
	r.reply(m, data)
}
