package natscluster

// No client can ask NATS to sync a write, and no information about a stream says whether its servers do. Only the
// system account can ask them for their settings, so their configuration must export that request.

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
)

const (
	settingsInterval = time.Second
	maxUnanswered    = 5 // requests in a row without a responder; a server that reloads may lack the export for a moment
	maxGreetings     = 3 // attempts to read the greeting of one server

	configAdvice = "\n`eventbroker replica --print-config` prints a complete configuration. " +
		"If you cannot configure the servers, but know that they are safe, pass --trust-servers"

	settingsLines = `Add these lines to the configuration of each server, and restart it:
  in the block jetstream:    ` + natsconfig.Sync + `
  in the block accounts:     ` + natsconfig.Export + `
  in the replica's account:  ` + natsconfig.Import + `
  if the replica's user has permissions, in publish: "` + natsconfig.SettingsSubject + `"
If a server has records but no accounts yet, see the changelog first, because streams belong to their account.` +
		configAdvice
)

// errNoSettings is for servers that do not export the request, and for a user who may not make it.
var errNoSettings = unsuitable("server: it does not say whether it syncs each write. %s", settingsLines)

// A serverRun is a server from its start or reload until the next one.
type serverRun struct {
	ID       string `json:"server_id"`
	LoadedAt string `json:"config_load_time"`
}

// A serverSettings is the part of a server's answer that a replica needs.
type serverSettings struct {
	serverRun
	Name         string `json:"server_name"`
	Host         string `json:"host"`
	AuthRequired bool   `json:"auth_required"`
	TLSVerify    bool   `json:"tls_verify"`
	Remotes      int    `json:"remotes"` // the other servers to which it has a route
	JetStream    struct {
		Config *struct { // nil without JetStream
			SyncAlways bool `json:"sync_always"`
		}
	}
}

// needsLogin reports whether other machines can connect without a certificate.
func (s serverSettings) needsLogin() bool {
	ip, _ := netip.ParseAddr(s.Host) // a name gives the zero value
	return !ip.IsLoopback() && s.Host != "localhost" && !s.TLSVerify
}

// check returns an error with all that the server's configuration lacks.
func (s serverSettings) check() error {
	var faults []string
	if c := s.JetStream.Config; c != nil && !c.SyncAlways {
		faults = append(faults, "it does not sync each write, so a loss of power would take answered calls. "+
			"Add this line to the block jetstream of its configuration, and restart it:\n  "+natsconfig.Sync)
	}
	if s.needsLogin() && !s.AuthRequired {
		faults = append(faults, fmt.Sprintf("it listens on %q without a login, so other machines can read and delete "+
			"all records. Remove no_auth_user from its configuration, and give each user a password:\n"+
			"  users: [{user: replica, password: $REPLICA_PASSWORD}, ...]\n"+
			"Or keep it to its own machine, and restart it:\n  listen: 127.0.0.1:4222", s.Host))
	}
	if len(faults) == 0 {
		return nil
	}
	return unsuitable("server %q: %s%s", s.Name, strings.Join(faults, "\nAlso, "), configAdvice)
}

// A settingsCheck refuses servers that could lose or leak records. Only one goroutine may call runWithLogins.
type settingsCheck struct {
	*dialer
	conn       *nats.Conn
	refuse     func(error)
	unanswered atomic.Int64      // requests in a row without a responder
	greeted    map[serverRun]int // the attempts to read its greeting; maxGreetings once that has worked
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
	c.correctLogins(ctx, servers)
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
			return nil, errNoSettings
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
			return servers, errors.New("the server does not answer whether it syncs each write. " +
				"If that lasts: " + settingsLines)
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

// correctLogins clears AuthRequired for the servers with a no_auth_user. Only their greeting shows that setting.
func (c *settingsCheck) correctLogins(ctx context.Context, servers map[string]serverSettings) {
	var unknown []serverSettings
	for _, s := range servers {
		if s.needsLogin() && c.greeted[s.serverRun] < maxGreetings {
			unknown = append(unknown, s)
		}
	}
	if len(unknown) == 0 {
		return
	}
	addresses := c.conn.Servers() // also those that the servers have announced
	greetings := make([]serverSettings, len(addresses))
	var dials sync.WaitGroup
	for i, address := range addresses {
		dials.Go(func() { greetings[i] = c.readGreeting(ctx, address) })
	}
	dials.Wait()
	for _, s := range unknown {
		c.greeted[s.serverRun]++
		if i := slices.IndexFunc(greetings, func(g serverSettings) bool { return g.ID == s.ID }); i >= 0 {
			c.greeted[s.serverRun] = maxGreetings
			s.AuthRequired = greetings[i].AuthRequired
			servers[s.ID] = s
		}
	}
}

// readGreeting returns the zero value if no greeting comes, as behind a WebSocket. nats.go is of no use here, because
// it replaces the greeting by a later message, which always demands a login.
func (c *settingsCheck) readGreeting(ctx context.Context, address string) (greeting serverSettings) {
	u, err := url.Parse(address)
	if err != nil || strings.HasPrefix(u.Scheme, "ws") || c.options.CustomDialer != nil {
		return greeting
	}
	conn, err := (&net.Dialer{Timeout: answerTime}).DialContext(ctx, "tcp", u.Host)
	if err != nil {
		return greeting
	}
	defer func() { _ = conn.Close() }()
	_ = conn.SetDeadline(time.Now().Add(answerTime)) // fails only after Close
	line, _ := bufio.NewReader(io.LimitReader(conn, 64<<10)).ReadString('\n')
	_ = json.Unmarshal([]byte(strings.TrimPrefix(line, "INFO ")), &greeting) // then it has no ID
	return greeting
}
