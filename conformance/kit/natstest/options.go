package natstest

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
)

// Options change the servers. A further line replaces an earlier line with the same key.
type Options struct {
	Config    string // more lines for the configuration of each server, for example "max_payload: 1024"
	JetStream string // more lines for its block jetstream, for example "max_file_store: 1GB"
	Account   string // more lines for its account brokers, for example "jetstream {max_file: 1GB}"

	// Logins, if not empty, is the name of a cluster. The account then also has the users admin, client and replica,
	// as the command prints them for that cluster; see [As].
	Logins string
	// WithoutAccounts leaves out the accounts, and with them the export of the servers' settings.
	WithoutAccounts bool
	// Replace has pairs of a text in the configuration and its replacement.
	Replace []string

	Hub    bool    // the servers accept leaf nodes
	LeafOf *Server // a server with Hub, of which the servers are leaf nodes

	// Place, if not nil, moves server i to a network namespace. It returns the address of the
	// server there, and the words in front of its command.
	Place func(i int, dir string) (host string, prefix []string)
}

// As returns the URLs with a user, whose password is "secret".
func As(user, urls string) string { return strings.ReplaceAll(urls, "//", "//"+user+":secret@") }

var (
	printedUsers = regexp.MustCompile(`(?s)users: \[(.*)\]`)
	password     = regexp.MustCompile(`\$[A-Z]+_PASSWORD`)
)

func (s *Server) needsLogin() bool { return !strings.HasPrefix(s.clients, "127.") }

// configure returns the configuration of a local server, with the server's ports, the routes and the options.
func (o Options) configure(s *Server) (string, error) {
	users := "{user: local}"
	var changes []string
	if s.needsLogin() {
		users = "{user: local, password: secret}"
		changes = []string{"no_auth_user: local", ""}
	}
	if o.Logins != "" {
		printed, err := natsconfig.Clustered(o.Logins, "localhost")
		if err != nil {
			return "", err
		}
		users += password.ReplaceAllString(printedUsers.FindStringSubmatch(printed)[1], "secret")
	}
	changes = append(changes,
		"server_name: local", "server_name: "+s.Name,
		"127.0.0.1:4222", s.clients,
		"store_dir: data", fmt.Sprintf("store_dir: %q", s.Dir),
		natsconfig.Sync, natsconfig.Sync+"\n"+o.JetStream,
		"users: [{user: local}]", "users: ["+users+"]\n"+o.Account)
	config, err := replace(natsconfig.Local, changes)
	if err != nil {
		return "", err
	}
	if o.WithoutAccounts {
		config, _, _ = strings.Cut(strings.Replace(config, "no_auth_user: local", "", 1), "accounts {")
	}
	config += "http: " + s.monitor + "\n" + o.Config + "\n"
	if len(s.routes) > 1 {
		config += fmt.Sprintf("cluster {name: test, listen: %s, routes: [%s]}\n", s.route, strings.Join(s.routes, ", "))
	}
	if o.Hub {
		config += fmt.Sprintf("leafnodes {listen: %s}\n", s.leaves)
	} else if o.LeafOf != nil {
		config += fmt.Sprintf("leafnodes {remotes: [{url: \"nats://%s\", account: brokers}]}\n", o.LeafOf.leaves)
	}
	return replace(config, o.Replace)
}

// replace takes pairs of a text and its replacement.
func replace(config string, changes []string) (string, error) {
	for pair := range slices.Chunk(changes, 2) {
		if !strings.Contains(config, pair[0]) {
			return "", fmt.Errorf("the configuration lacks %q", pair[0])
		}
		config = strings.ReplaceAll(config, pair[0], pair[1])
	}
	return config, nil
}
