// Package replica is the command line of a replica, for `eventbroker replica` and the program eventbroker-replica.
package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"os"
	"os/signal"
	"slices"
	"strings"
	"syscall"
	"text/tabwriter"
	"time"

	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/version"
)

const help = `Runs the brokers of a cluster, and answers their clients.

  %[1]s --name orders --create     create the cluster, once, and exit
  %[1]s --name orders              run until SIGTERM or Ctrl-C
  %[1]s --name orders --status     list the replicas that run

A replica refuses a NATS server that does not sync each write, that does not say,
that other machines can reach without a login, or that is one of several and has
version 2.15. These print a safe nats.conf: for one server on this machine, and
for one of three with logins and TLS.

  %[1]s --print-config
  %[1]s --print-config --name orders --host 10.0.0.1

To change max_bytes of the event broker, run this once, beside the running replicas.
The log keeps the limit. A lower limit must be above what the broker stores.

  %[1]s --name orders --max-bytes 20GB

Run two or three with the same name: one answers, and the others stand by. All
data is in NATS JetStream, so you may kill a replica at any time. A replica waits
for servers that are starting or down. To keep a password out of the list of
processes, set NATS_URL=tls://user:password@host:4222.

Options:
%[2]s
Exit status:
  0  stopped by a signal; with --status, a replica is healthy; with --create,
     a stream was missing; with --max-bytes, the broker has that limit
  1  the servers refuse the replica, or it cannot listen; with --status, no
     replica is healthy; with --create, the cluster exists, or the servers are not
     ready within a minute; with --max-bytes, the change is refused or unconfirmed
  2  wrong arguments
  3  restarting does not help: a server or stream is unsuitable, or the log is
     missing, damaged, of a newer format, or differs from another replica's
`

// A usageError means that the command line is wrong.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// Main runs the command line until a signal comes, and returns the exit status. program is what the user has typed
// before the arguments.
func Main(program string, arguments []string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, func() { time.AfterFunc(service.SignalRepeat, stop) }) // a later signal kills
	return execute(ctx, program, arguments, os.Stdout, os.Stderr)
}

// execute is [Main] without the signals. It sends the log and the error to messages, without secrets.
func execute(ctx context.Context, program string, arguments []string, out, messages io.Writer) int {
	messages = address.HidingWriter{Writer: messages, Texts: append([]string{os.Getenv("NATS_URL")}, arguments...)}
	log.SetOutput(messages) // the default of slog writes there
	err := Run(ctx, program, arguments, out)
	if errors.As(err, new(usageError)) {
		fmt.Fprintf(messages, "%s: %v; see %[1]s --help\n", program, err)
	} else if err != nil {
		fmt.Fprintf(messages, "%s: %v\n", program, err)
	}
	return exitStatus(err)
}

func exitStatus(err error) int {
	switch {
	case err == nil:
		return 0
	case errors.As(err, new(usageError)):
		return 2
	case errors.Is(err, natscluster.ErrUnsuitable), errors.Is(err, broker.ErrDamaged),
		errors.Is(err, cluster.ErrFormat):
		return 3
	}
	return 1
}

// Run is [Main] without the signals and the message. It ends with ctx.
func Run(ctx context.Context, program string, arguments []string, out io.Writer) error {
	var o natscluster.ReplicaOptions
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.SortFlags = false
	name := flags.String("name", "", "the `NAME` that clients connect to (required)")
	server := flags.String("server", "",
		"`URL` of a NATS server, or several with commas (default $NATS_URL, or nats://127.0.0.1:4222)")
	status := flags.Bool("status", false, "list the replicas and exit")
	create := flags.Bool("create", false, "create the streams of a new cluster, and exit")
	printsConfig := flags.Bool("print-config", false, "print the configuration of a NATS server, and exit")
	host := flags.String("host", "", "with --print-config, the `HOST` of one of three servers")
	maxBytes := flags.Int64("max-bytes", 0, "let the running cluster's event broker store this many `BYTES`, and exit")
	listen := flags.String("listen", "", "serve /metrics and /healthz on `HOST:PORT`, without authentication")
	flags.IntVar(&o.Copies, "copies", 0,
		"store the data on `N` servers; for --create and each replica (default 3, or 1 on a lone server)")
	flags.IntVar(&o.SnapshotBytes, "snapshot-bytes", 0,
		"save a snapshot after this many `BYTES` of log (default 16777216)")
	flags.BoolVar(&o.TrustServers, "trust-servers", false,
		"vouch that the servers lose no write and admit no stranger, as for hosted NATS")
	flags.StringVar(&o.Security.Credentials, "credentials", "", "NATS credentials `FILE`")
	flags.StringVar(&o.Security.CA, "ca", "", "PEM `FILE` with the authorities to trust")
	flags.StringVar(&o.Security.Certificate, "certificate", "", "PEM `FILE` with the replica's TLS certificate")
	flags.StringVar(&o.Security.Key, "key", "", "PEM `FILE` with the key of that certificate")
	printVersion := flags.BoolP("version", "v", false, "print the version and exit")
	flags.Usage = func() { fmt.Fprintf(out, help, program, flags.FlagUsagesWrapped(84)) }
	cmdline.UseReaders(flags)
	if err := cmdline.CheckWords(flags, arguments, nil); err != nil {
		return usagef("%w", err)
	}
	err := cmdline.Explain(flags.Parse(arguments))
	url := cmp.Or(*server, os.Getenv("NATS_URL"), "nats://127.0.0.1:4222")
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return nil
	case err != nil && slices.Contains(arguments, "--no-create"):
		return usagef("delete --no-create, because a replica never creates a cluster")
	case err != nil:
		option, _, _ := strings.Cut(err.Error(), "=") // the value may be a password
		return usagef("%s", option)
	case *printVersion:
		_, err = fmt.Fprintln(out, program, "version", version.Number)
	case flags.NArg() > 0:
		return usagef("every argument must belong to an option, such as --name")
	case *printsConfig:
		err = printConfig(flags, *name, *host, out)
	case flags.Changed("host"):
		return usagef("--host needs --print-config; a replica finds its servers through --server")
	case *name == "":
		return usagef("--name is required")
	case *create && *status:
		return usagef("--create excludes --status")
	case *listen != "" && (*create || *status):
		return usagef("--listen excludes --create and --status")
	case flags.Changed("max-bytes"):
		if err = checkMaxBytes(flags, *maxBytes); err == nil {
			err = setMaxBytes(ctx, url, *name, o.Security, *maxBytes, out)
		}
	case *create:
		err = createCluster(ctx, url, *name, o, out)
	case *status:
		err = printStatus(ctx, url, *name, o.Security, out)
	default:
		err = serve(ctx, url, *name, *listen, o)
	}
	if wrong := new(broker.ArgumentError); errors.As(err, &wrong) {
		if wrong.Argument == "url" && *server == "" {
			return usagef("NATS_URL: %s", wrong.Reason)
		}
		option := strings.NewReplacer("url", "server", "_", "-").Replace(wrong.Argument)
		return usagef("--%s: %s", option, wrong.Reason)
	}
	return err
}

func serve(ctx context.Context, url, name, address string, o natscluster.ReplicaOptions) error {
	var m monitor
	if address != "" {
		stop, err := m.listen(address)
		if err != nil {
			return err
		}
		defer stop()
	}
	replica, err := natscluster.StartReplica(ctx, url, name, o)
	if errors.Is(err, context.Canceled) {
		return nil
	}
	if err != nil {
		return err
	}
	m.replica.Store(replica)
	slog.Info("ready", "name", name)
	context.AfterFunc(ctx, func() { _ = replica.Close() }) // Wait returns the same error
	return replica.Wait()
}

func printStatus(ctx context.Context, url, name string, s natscluster.Security, out io.Writer) error {
	replicas, err := natscluster.Status(ctx, url, name, s)
	if err != nil {
		return err
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "ID\tHOST\tVERSION\tSTATE\tCLIENTS\tPOSITION\tDIGEST")
	err = errors.New("no replica is healthy; read their output, and check that most servers run")
	for _, r := range replicas {
		state := "unhealthy"
		if r.Healthy {
			err = nil
			state = "standby"
			if r.Serving {
				state = "serving"
			}
		}
		fmt.Fprintf(table, "%s\t%s\t%s\t%s\t%d\t%d\t%.12s\n", r.ID, r.Host, r.Version, state, r.Clients,
			r.Position, r.Digest)
	}
	return cmp.Or(table.Flush(), err)
}
