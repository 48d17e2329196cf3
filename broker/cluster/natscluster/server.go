package natscluster

import (
	"fmt"
	"strings"
	"sync"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster"
)

func checkServer(version string, jetStream bool, maxPayload int64) error {
	var major, minor int
	_, _ = fmt.Sscanf(version, "%d.%d", &major, &minor) // an unreadable version counts as 0.0
	switch {
	case major < 2 || (major == 2 && minor < 12):
		return unsuitable("server: its version is %s; use 2.12 or later", version)
	case !jetStream:
		return unsuitable("server: JetStream is off; start nats-server with --jetstream, " +
			"or for a leaf node, give the address of its hub")
	}
	return checkPayload(maxPayload)
}

func checkPayload(maxPayload int64) error {
	if maxPayload < cluster.MaxMessage {
		return unsuitable("server: max_payload is %d; set it to at least %d, also for the account and the user",
			maxPayload, cluster.MaxMessage)
	}
	return nil
}

// runsAlone reports whether the connection has a server, and that server belongs to no cluster.
func runsAlone(conn *nats.Conn) bool {
	id := conn.ConnectedServerId()
	return id != "" && conn.ConnectedClusterName() == "" && conn.ConnectedServerId() == id
}

// checkAddresses fails if the server runs alone, and another address has another server with
// JetStream. Several addresses alone prove nothing, because they may name the same server.
func (d *dialer) checkAddresses(conn *nats.Conn) (silent []string, err error) {
	own := conn.ConnectedServerId()
	if len(d.hosts) == 1 || !runsAlone(conn) {
		return nil, nil
	}
	ids := make([]string, len(d.hosts)) // "" if the address does not answer
	var dials sync.WaitGroup
	for i, address := range d.options.Servers {
		dials.Go(func() {
			o := d.options
			o.Servers = []string{address}
			o.AsyncErrorCB = func(*nats.Conn, *nats.Subscription, error) {}
			if other, err := o.Connect(); err == nil {
				defer other.Close()
				ids[i] = own
				if jetStream, _ := other.ConnectedServerJetStream(); jetStream {
					ids[i] = other.ConnectedServerId()
				}
			}
		})
	}
	dials.Wait()
	var others []string
	for i, id := range ids {
		if id == "" {
			silent = append(silent, d.hosts[i])
		} else if id != own {
			others = append(others, d.hosts[i])
		}
	}
	switch {
	case conn.ConnectedServerId() != own || conn.Flush() != nil: // a restart gives a server a new ID
		return nil, nats.ErrDisconnected
	case len(others) > 0:
		return nil, unsuitable("server: %s runs alone, so %s"+
			" would have other records; give the servers a cluster block with routes, or give only one address",
			conn.ConnectedAddr(), strings.Join(others, " and "))
	}
	return silent, nil
}
