// Package natsconfig has the configurations of NATS servers that `eventbroker replica --print-config` prints. Tests and
// benchmarks start their servers from the same texts.
package natsconfig

import (
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
)

// SettingsSubject asks all servers for their settings. Only the system account may use it, unless it is exported.
const SettingsSubject = "$SYS.REQ.SERVER.PING.VARZ"

// The lines that a replica demands of a configuration. Its errors quote them.
const (
	Sync   = `sync_interval: always`
	Export = `"$SYS": {exports: [{service: "` + SettingsSubject + `", response_type: stream}]}`
	Import = `imports: [{service: {account: "$SYS", subject: "` + SettingsSubject + `"}}]`
)

// Local configures a server that runs alone. It needs no login, because only its own machine can reach it.
const Local = `# One NATS server for the programs of this machine.
server_name: local
listen: 127.0.0.1:4222
no_auth_user: local
jetstream {
  store_dir: data
  ` + Sync + `
}
accounts {
  ` + Export + `
  brokers: {
    jetstream: enabled
    ` + Import + `
    users: [{user: local}]
  }
}
`

// In the cluster's block, a password protects the routes, too, because the authority may sign other certificates.
const clustered = `# One of three NATS servers.
# Start it in a folder with server.pem, server.key and ca.pem, and for the first time with an empty store_dir.
# Its environment needs ADMIN_PASSWORD, CLIENT_PASSWORD, REPLICA_PASSWORD, ROUTE_PASSWORD and ROUTES, which is
# [nats://route:PASSWORD@HOST1:6222, nats://route:PASSWORD@HOST2:6222, nats://route:PASSWORD@HOST3:6222].
server_name: "<host>"
listen: "<clients>"
tls {cert_file: server.pem, key_file: server.key, ca_file: ca.pem}
jetstream {
  store_dir: /var/lib/nats
  ` + Sync + `
}
cluster {
  name: main
  listen: "<routes>"
  tls {cert_file: server.pem, key_file: server.key, ca_file: ca.pem}
  authorization {user: route, password: $ROUTE_PASSWORD}
  routes: $ROUTES
}
accounts {
  ` + Export + `
  brokers: {
    jetstream {max_file: 2GB} # the quota; enough for one broker with the default max_bytes
    ` + Import + `
    users: [
      {user: admin, password: $ADMIN_PASSWORD}
      {user: client, password: $CLIENT_PASSWORD, permissions: {
        subscribe: "eventbroker.<name>.answer.>"
        publish: "eventbroker.<name>.call"
      }}
      {user: replica, password: $REPLICA_PASSWORD, permissions: {
        subscribe: "eventbroker.<name>.>"
        publish: [
          "eventbroker.<name>.>", "$JS.FC.>", "` + SettingsSubject + `",
          "$JS.API.STREAM.*.EB_<name>", "$JS.API.CONSUMER.CREATE.EB_<name>.*",
          "$JS.API.STREAM.*.EBS_<name>", "$JS.API.CONSUMER.CREATE.EBS_<name>.*",
          "$JS.API.STREAM.MSG.GET.EBS_<name>"
        ]
      }}
    ]
  }
}
`

var hostName = regexp.MustCompile(`^(?i)([a-z0-9_-]+\.)*[a-z][a-z0-9_-]*$`)

// CheckName validates the name of a cluster. The error does not show the name, which may be a misplaced URL.
func CheckName(name string) error {
	if new(broker.Limits).CheckName("name", name) == nil {
		return nil
	}
	reason := fmt.Sprintf("must have 1 to %d characters out of A-Z a-z 0-9 _ -", broker.MaxIdentifier)
	return &broker.ArgumentError{Argument: "name", Reason: reason}
}

// Clustered configures the server on this host as one of three, with TLS and with logins for the broker of this name.
func Clustered(name, host string) (string, error) {
	if err := CheckName(name); err != nil {
		return "", err
	}
	ip, err := netip.ParseAddr(host)
	isAddress := err == nil && !ip.IsUnspecified() && ip.Zone() == ""
	if !isAddress && !hostName.MatchString(host) {
		return "", &broker.ArgumentError{
			Argument: "host",
			Reason:   "must be the address or name of one machine, without a port, such as 10.0.0.1",
		}
	}
	return strings.NewReplacer("<name>", name, "<host>", host,
		"<clients>", net.JoinHostPort(host, "4222"), "<routes>", net.JoinHostPort(host, "6222"),
	).Replace(clustered), nil
}
