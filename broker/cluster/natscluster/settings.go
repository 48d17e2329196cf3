package natscluster

// No client can ask NATS to sync a write, and no information about a stream says whether its servers do. Only the
// system account can ask them for their settings, so their configuration must export that request.

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
)

const (
	settingsInterval = time.Second
	maxUnanswered    = 20 // requests in a row without a responder; a reload may hide the export for a moment
	maxProbes        = 3  // attempts to learn whether one server admits strangers

	clusteredVersion = "2.14.11" // of the servers in the tests; ci/suites/bench/go.mod chooses it

	settingsAdvice = "\nThen start the replicas again. " +
		"If you cannot configure the servers, but know that they are safe, pass --trust-servers"
)

// permissionAdvice names the permissions for the settings and for a check together, so that one edit adds both.
func (d *dialer) permissionAdvice() string {
	return fmt.Sprintf(`allow the replica's user to publish to "%s", "$JS.API.CONSUMER.CREATE.EBS_%s.*"`,
		natsconfig.SettingsSubject, d.name)
}

// mayNotAsk returns the error for a user without the permission.
func (d *dialer) mayNotAsk() error {
	return unsuitable("server: it does not say whether it syncs each write; %s%s", d.permissionAdvice(), settingsAdvice)
}

// doesNotSay returns the text for a server that does not export the request.
func (c *settingsCheck) doesNotSay() string {
	return fmt.Sprintf(`server %q: it does not say whether it syncs each write.
Start it with the configuration that %s prints. If it has records but no accounts,
see the changelog first, because streams belong to their account. Or add these lines to your own configuration:
  in the block jetstream:    %s
  in the block accounts:     %s
  in the replica's account:  %s
With a system_account, write its name for the account "$SYS". With permissions, %s.%s`,
		c.conn.ConnectedServerName(), "`eventbroker replica --print-config`", natsconfig.Sync, natsconfig.Export,
		natsconfig.Import, c.permissionAdvice(), settingsAdvice)
}

// A serverRun is a server from its start or reload until the next one.
type serverRun struct {
	ID       string `json:"server_id"`
	LoadedAt string `json:"config_load_time"`
}

// A serverSettings is the part of a server's answer that a replica needs.
type serverSettings struct {
	serverRun
	Name         string `json:"server_name"`
	Version      string `json:"version"`
	Host         string `json:"host"`      // for clients; with client_advertise, that name
	HTTPHost     string `json:"http_host"` // unless it is set, the address on which the server listens for clients
	HTTPPort     int    `json:"http_port"`
	HTTPSPort    int    `json:"https_port"`
	AuthRequired bool   `json:"auth_required"`
	TLSVerify    bool   `json:"tls_verify"`
	Remotes      int    `json:"remotes"` // the other servers to which it has a route
	JetStream    struct {
		Config *struct { // nil without JetStream
			SyncAlways bool `json:"sync_always"`
		}
	}
	Cluster struct{ Name string } // empty if the server runs alone
}

// listensOn returns the address for clients, as far as the server tells it.
func (s serverSettings) listensOn() string {
	if s.HTTPPort == 0 && s.HTTPSPort == 0 {
		return s.HTTPHost
	}
	return s.Host
}

// needsLogin reports whether other machines can connect without a certificate.
func (s serverSettings) needsLogin() bool {
	ip, _ := netip.ParseAddr(s.listensOn()) // a name gives the zero value
	return !ip.IsLoopback() && s.listensOn() != "localhost" && !s.TLSVerify
}

// check returns an error with all that the server's configuration lacks.
func (s serverSettings) check() error {
	var faults []string
	if c := s.JetStream.Config; c != nil && !c.SyncAlways {
		faults = append(faults, "it does not sync each write, so a loss of power would take answered calls. "+
			"Add this line to the block jetstream of its configuration, and restart it:\n  "+natsconfig.Sync)
	}
	// After a crash, 2.15 cuts a stream back to its Raft snapshot and rebuilds the rest, and does not sync that cut.
	if s.JetStream.Config != nil && s.Cluster.Name != "" && strings.HasPrefix(s.Version, "2.15.") {
		faults = append(faults, fmt.Sprintf("its version is %s, and clustered servers of 2.15 can lose answered calls "+
			"or their leader after a loss of power or a full disk. Restart one server at a time with nats-server %s, "+
			"and with the same configuration and folder.", s.Version, clusteredVersion))
	}
	if s.needsLogin() && !s.AuthRequired {
		faults = append(faults, fmt.Sprintf("it listens on %q without a login, so other machines can read and delete "+
			"all records. Keep it to its own machine with this line, and restart it:\n  listen: 127.0.0.1:4222\n"+
			"Or remove no_auth_user and each user without a password, and put the replica's login into NATS_URL:\n"+
			"  users: [{user: replica, password: $REPLICA_PASSWORD}, {user: client, password: $CLIENT_PASSWORD}]",
			s.listensOn()))
	}
	if len(faults) == 0 {
		return nil
	}
	return unsuitable("server %q: %s%s", s.Name, strings.Join(faults, "\nAlso, "), settingsAdvice)
}

// A settingsCheck refuses servers that could lose or leak records. Only one goroutine may call runWithLogins.
type settingsCheck struct {
	*dialer
	conn       *nats.Conn
	refuse     func(error)
	unanswered atomic.Int64      // requests in a row without a responder
	probes     map[serverRun]int // the attempts to connect as a stranger; maxProbes once the result is certain
}

// run asks all servers that are up, and calls c.refuse if one is unsuitable. It fails unless the server of the
// connection answers. For the others, it waits at most this long, because a frozen server must stop nothing.
func (c *settingsCheck) run(ctx context.Context, wait time.Duration) error {
	servers, err := c.ask(ctx, wait)
	return c.judge(servers, err)
}

// runWithLogins is run, and also finds the servers that let a connection without a login be some user.
func (c *settingsCheck) runWithLogins(ctx context.Context) error {
	servers, err := c.ask(ctx, answerTime)
	c.correctLogins(servers)
	return c.judge(servers, err)
}

func (c *settingsCheck) judge(servers map[string]serverSettings, err error) error {
	for _, id := range slices.Sorted(maps.Keys(servers)) {
		if fault := servers[id].check(); fault != nil {
			err = fault
			break
		}
	}
	if errors.Is(err, ErrUnsuitable) {
		c.refuse(err)
	}
	return err
}

// ask returns the answers by the servers' IDs, also after an error.
func (c *settingsCheck) ask(ctx context.Context, wait time.Duration) (map[string]serverSettings, error) {
	for {
		servers, err := c.askOnce(ctx, wait)
		if !errors.Is(err, nats.ErrNoResponders) {
			c.unanswered.Store(0)
			return servers, err
		}
		if c.unanswered.Add(1) >= maxUnanswered {
			return nil, unsuitable("%s", c.doesNotSay())
		}
		time.Sleep(retryPause)
	}
}

func (c *settingsCheck) askOnce(ctx context.Context, wait time.Duration) (map[string]serverSettings, error) {
	own := c.conn.ConnectedServerId()
	answers, err := c.conn.SubscribeSync(c.conn.NewInbox())
	if err != nil {
		return nil, err
	}
	defer func() { _ = answers.Unsubscribe() }() // fails only after Close
	if err := c.conn.PublishRequest(natsconfig.SettingsSubject, answers.Subject, nil); err != nil {
		return nil, err
	}
	servers := map[string]serverSettings{}
	for deadline := time.Now().Add(answerTime); len(servers) <= servers[own].Remotes || servers[own].ID == ""; {
		limited, cancel := context.WithDeadline(ctx, deadline)
		m, err := answers.NextMsgWithContext(limited)
		cancel()
		switch _, hasOwn := servers[own]; {
		case errors.Is(err, context.DeadlineExceeded) && hasOwn:
			return servers, nil
		case errors.Is(err, context.DeadlineExceeded):
			return servers, errors.New("no answer yet; if that lasts, " + c.doesNotSay())
		case err != nil:
			return servers, err
		}
		var answer struct{ Data serverSettings }
		if json.Unmarshal(m.Data, &answer) == nil && answer.Data.ID != "" { // any subscriber may reply
			servers[answer.Data.ID] = answer.Data
		}
		if answer.Data.ID == own {
			deadline = time.Now().Add(wait)
		}
	}
	return servers, nil
}

// correctLogins clears AuthRequired for the servers that admit a connection without a login. Their settings do not show
// a no_auth_user. A server logs each refused connection, so each is tried only once between its starts and reloads.
func (c *settingsCheck) correctLogins(servers map[string]serverSettings) {
	var unknown []serverSettings
	for _, s := range servers {
		if s.needsLogin() && c.probes[s.serverRun] < maxProbes {
			unknown = append(unknown, s)
		}
	}
	if len(unknown) == 0 {
		return
	}
	stranger := c.options
	stranger.User, stranger.Password, stranger.Token, stranger.Nkey = "", "", "", ""
	stranger.UserInfo, stranger.TokenHandler, stranger.UserJWT, stranger.SignatureCB = nil, nil, nil, nil
	// These URLs have no logins, and include those that the servers have announced.
	answers := dialEach(stranger, c.conn.Servers())
	isCertain := !slices.ContainsFunc(answers, func(a dialed) bool { return a.err != nil && !isDenial(a.err) })
	for _, s := range unknown {
		if c.probes[s.serverRun]++; isCertain {
			c.probes[s.serverRun] = maxProbes
		}
		if slices.ContainsFunc(answers, func(a dialed) bool { return a.id == s.ID }) {
			s.AuthRequired = false
			servers[s.ID] = s
		}
	}
}
