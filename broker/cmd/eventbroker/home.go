package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/nats-io/nats.go"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// A home is where a broker is: in a file, or in a cluster.
type home struct {
	path    string // empty for a cluster
	servers string // may contain passwords, so never print it
	name    string // the name of the cluster
	shown   string // the argument without its secrets

	isBackup bool // of a file; only withBroker sets it
}

// parseHome reads the argument BROKER.
func parseHome(argument string) (home, error) {
	switch argument {
	case "":
		return home{}, usagef("an argument is empty; give a path, or nats://HOST:PORT/NAME for a cluster")
	case "-":
		return home{}, usagef("this argument cannot be standard input or output; for a file named -, write ./-")
	}
	a, err := address.Parse(cmdline.Path(argument), "BROKER")
	if err != nil {
		return home{}, usageError{err}
	}
	return home{path: a.Path, servers: a.Servers, name: a.Name, shown: a.Shown}, nil
}

func (h home) isCluster() bool { return h.path == "" }

// String returns the home without secrets.
func (h home) String() string { return h.shown }

// absolute is String with the absolute path of a file, if the file still exists.
func (h home) absolute() string {
	if !h.isCluster() {
		if path, err := osfile.RealPath(h.path); err == nil {
			return path
		}
	}
	return h.shown
}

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
		if ok && strings.HasSuffix(invalid.Reason, errDenied.Error()) {
			return fmt.Errorf("%w\nRun the command as the user of the workers, or as another user with that right", err)
		}
		return err
	}
	advice := ""
	unreachable, ok := errors.AsType[*broker.UnreachableError](err)
	// A server checks permissions only after it has accepted the password. That error has its own advice.
	if ok && !errors.Is(unreachable.Err, nats.ErrPermissionViolation) {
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
	h.isBackup = a.inspects && file.IsBackup(h.path)
	return withCloseError(use(b, h), b.Close())
}

// withCloseError adds the error of closing a broker to the result of a command.
func withCloseError(result, closing error) error {
	if closing == nil {
		return result
	}
	if errors.As(result, new(exit)) { // it would hide every message
		result = nil
	}
	return errors.Join(result, fmt.Errorf("closing the broker: %w", closing))
}
