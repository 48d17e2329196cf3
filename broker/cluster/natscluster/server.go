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
		return unsuitable("server: JetStream is off; start it with the configuration that " +
			"`eventbroker replica --print-config` prints, or for a leaf node, give the address of its hub")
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
	var others []string
	for i, a := range dialEach(d.options, d.options.Servers) {
		if a.id == "" {
			silent = append(silent, d.hosts[i])
		} else if a.hasJetStream && a.id != own {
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

// A dialed is the result of connecting to one address.
type dialed struct {
	id           string // of the server; empty after an error
	hasJetStream bool
	err          error
}

// dialEach connects to all addresses at once, and closes the connections.
func dialEach(o nats.Options, addresses []string) []dialed {
	results := make([]dialed, len(addresses))
	o.AsyncErrorCB = func(*nats.Conn, *nats.Subscription, error) {} // the default prints
	var dials sync.WaitGroup
	for i, address := range addresses {
		dials.Go(func() {
			own := o
			own.Servers = []string{address}
			conn, err := own.Connect()
			if results[i].err = err; err == nil {
				defer conn.Close()
				results[i].id = conn.ConnectedServerId()
				results[i].hasJetStream, _ = conn.ConnectedServerJetStream()
			}
		})
	}
	dials.Wait()
	return results
}
