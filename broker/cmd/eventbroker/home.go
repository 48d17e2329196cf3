package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// A home is where a broker is: in a file, or in a cluster.
type home struct {
	path    string // empty for a cluster
	servers string // may contain passwords, so never print it
	name    string // the name of the cluster
	shown   string // the argument without its passwords
}

var schemePattern = regexp.MustCompile(`^([A-Za-z][A-Za-z0-9+]*)://`)

// parseHome reads the argument BROKER.
func parseHome(argument string) (home, error) {
	scheme := schemePattern.FindStringSubmatch(strings.TrimSpace(argument))
	switch {
	case argument == "":
		return home{}, usagef("an argument is empty; give a path, or nats://HOST:PORT/NAME for a cluster")
	case scheme == nil, hasDrive(argument):
		path := cmdline.Path(argument)
		return home{path: path, shown: path}, checkPath(path)
	case !slices.Contains([]string{"nats", "tls", "ws", "wss"}, strings.ToLower(scheme[1])):
		return home{}, usagef("%s is not supported; give a local path, or nats:// or tls:// for a cluster", scheme[0])
	}
	if strings.Contains(argument, "://***@") { // pasted from our own output
		return home{},
			usagef("BROKER has *** for the login; put the login back, or set NATS_URL and write nats:///NAME")
	}
	argument = strings.TrimSuffix(strings.TrimSpace(argument), "/")
	slash := strings.LastIndex(argument, "/")
	h := home{servers: argument[:slash], name: argument[slash+1:]}
	if h.name == "" || len(h.servers) < len(scheme[0]) || strings.Contains(h.name, "@") {
		return home{}, usagef(
			"BROKER lacks the name of the cluster, as in nats://HOST:PORT/NAME; NAME is the --name of its replicas")
	}
	h.shown = scheme[0] + withoutLogins(h.servers[len(scheme[0]):]) + "/" + h.name
	if h.servers == scheme[0] {
		h.servers = os.Getenv("NATS_URL")
		if h.servers == "" {
			return home{}, usagef("BROKER has no server, and NATS_URL is not set")
		}
	}
	return h, nil
}

// misreadings has patterns for arguments that are probably not local files, and what each looks like instead.
var misreadings = []struct {
	pattern *regexp.Regexp
	meaning string
}{
	{regexp.MustCompile(`(?i)^(nats|tls|ws|wss):|^[^/]+:\d+/|^([^/]+[@,])?(\[[^/]+]|[^/:]*):\d{4,5}(,|$)`),
		"an address. For a cluster, write nats://HOST:PORT/NAME"},
	{regexp.MustCompile(`^[\w.-]+@([A-Za-z][\w.-]*|\d+(\.\d+){3}):`), "a file on another machine"},
	{regexp.MustCompile(`^\s|^[^/]*\s$`), "a name with stray white space"},
	{windowsPath, "a path of Windows"},
}

var windowsPath = regexp.MustCompile(`^[A-Za-z]:/|^[^/]*\\`)

// checkPath refuses a path that is probably meant as something else, unless its first part exists.
func checkPath(path string) error {
	if path == "-" {
		return usagef("this argument cannot be standard input or output; for a file named -, write ./-")
	}
	first, _, _ := strings.Cut(path, "/")
	if _, err := os.Lstat(first); err == nil {
		return nil
	}
	for _, m := range misreadings {
		if m.pattern.MatchString(path) && (m.pattern != windowsPath || runtime.GOOS != "windows") {
			return usagef("%q looks like %s.\nFor a file of that name, put ./ before it.", path, m.meaning)
		}
	}
	return nil
}

// hasDrive reports whether the argument is a path of Windows with its drive, such as C:\data or c://data.
func hasDrive(argument string) bool {
	return filepath.VolumeName(argument) != "" && filepath.IsAbs(argument)
}

// withoutLogins replaces the users, passwords and tokens in a list of servers with ***.
func withoutLogins(servers string) string {
	list := strings.Split(servers, ",")
	for i, server := range list {
		scheme := schemePattern.FindString(server)
		if at := strings.LastIndex(server, "@"); at >= 0 {
			list[i] = scheme + "***" + server[at:]
		} else if strings.Contains(strings.Join(list[i:], ","), "@") {
			list[i] = "***" // perhaps the first half of a password with a comma
		}
	}
	return strings.Join(list, ",")
}

// withoutPasswords removes from a message the passwords of addresses that were given in the wrong place.
func withoutPasswords(message string, args []string) string {
	for _, argument := range args {
		login := argument[:max(strings.LastIndex(argument, "@"), 0)]
		_, afterScheme, hasScheme := strings.Cut(login, "://")
		if hasScheme {
			login = afterScheme
		}
		if (hasScheme || strings.Contains(login, ":")) && !hasDrive(argument) {
			quoted := strconv.Quote(login)
			message = strings.NewReplacer(login+"@", "***@", quoted[1:len(quoted)-1]+"@", "***@").Replace(message)
		}
	}
	return message
}

func (h home) isCluster() bool { return h.path == "" }

// String returns the home without passwords.
func (h home) String() string { return h.shown }

func (a *app) fileOptions() file.Options {
	return file.Options{NoCreate: true, Timeout: a.timeout, Logger: a.logger()}
}

func (a *app) clusterOptions() natscluster.Options {
	return natscluster.Options{Timeout: a.timeout, Security: a.security, Logger: a.logger()}
}

// open opens a broker that exists. It creates nothing.
func (a *app) open(ctx context.Context, h home) (b *event.Broker, err error) {
	switch {
	case h.isCluster():
		b, err = natscluster.ConnectExisting(ctx, h.servers, h.name, a.clusterOptions())
	case a.inspects:
		b, err = file.View(h.path, a.fileOptions())
	default:
		b, err = file.Open(h.path, a.fileOptions())
	}
	invalid, ok := errors.AsType[*broker.ArgumentError](err)
	if ok && h.isCluster() && invalid.Argument == "capacity_per_partition" {
		err = errNoBroker
	}
	return b, h.explain(err)
}

var errNoBroker = usagef("the cluster runs, but has no event broker yet")

// explain adds the cluster, and some advice, to the error of a connection or a file. It returns nil for nil.
func (h home) explain(err error) error {
	if err == nil {
		return nil
	}
	if !h.isCluster() {
		invalid, ok := errors.AsType[*broker.ArgumentError](err)
		if ok && invalid.Argument == "path" && strings.HasSuffix(invalid.Reason, errDenied.Error()) {
			return fmt.Errorf("%w\nRun the command as the user of the workers, or as another user with that right", err)
		}
		return err
	}
	advice := ""
	if unreachable := new(broker.UnreachableError); errors.As(err, &unreachable) {
		advice = map[broker.Cause]string{
			broker.NoServer: "\nCheck the address, and that the NATS servers run.",
			broker.Denied:   "\nCheck the password in the address, and --credentials, --ca and --certificate.",
		}[unreachable.Cause]
	}
	return fmt.Errorf("%s: %w%s", h, err, advice)
}

// isMissing reports whether the home is a file that does not exist.
func (h home) isMissing() bool {
	_, err := os.Stat(h.path)
	return !h.isCluster() && errors.Is(err, fs.ErrNotExist)
}

// withBroker calls use with the broker that the argument names, and closes it afterwards.
func (a *app) withBroker(ctx context.Context, argument string, use func(*event.Broker, home) error) error {
	h, err := parseHome(argument)
	if err != nil {
		return err
	}
	b, err := a.open(ctx, h)
	if err != nil {
		return err
	}
	defer b.Close() //nolint:errcheck // always nil
	return use(b, h)
}
