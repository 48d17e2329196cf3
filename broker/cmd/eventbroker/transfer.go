package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

const targetHelp = `TARGET is a path, or a cluster whose replicas run. It gets everything or nothing,
also after Ctrl-C, and is refused if it has topics. It gets the settings of the
source, unless flags change them; programs must then pass the new values.
The flags for credentials and TLS apply to both the source and TARGET.`

func (a *app) backupCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "backup BROKER FILE",
		Short: "save one instant of a broker that is in use",
		Long: `backup saves the state of one instant while the broker is in use: records,
offsets, attempts, delayed records and dead letters, and the message broker of a
cluster. Records in flight count as not yet taken. The file of a broker grows
meanwhile, because it reuses no space during a backup.

It replaces an earlier backup at FILE when the new one is complete, and no other file.`,
		Example: `  eventbroker backup orders.db /backups/orders.backup
  eventbroker backup nats://127.0.0.1:4222/orders /backups/orders.backup`,
		GroupID: groupMove,
		Args:    arguments,
		RunE: func(cmd *cobra.Command, args []string) error {
			from, to, err := parseHomes(args)
			if err != nil {
				return err
			} else if to.isCluster() {
				return usagef("FILE is an address; to fill a cluster, use: eventbroker copy")
			}
			s, err := runTransfer(a, from, to, func(o transfer.Options) (transfer.Summary, error) {
				return transfer.Backup(cmd.Context(), from.forTransfer(), to.path, o)
			})
			if err == nil {
				a.report(s, "Saved %s%s to %s.%s", from, asOf(s), to, listContents(s))
			}
			return err
		},
	}
}

func (a *app) restoreCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "restore FILE TARGET",
		Short: "make a new broker from a backup",
		Long: `restore makes a new broker from the backup of a file or of a cluster. Workers
get again what they have handled since the backup, and later records are missing.

` + targetHelp,
		Example: `  eventbroker restore /backups/orders.backup orders.db
  eventbroker restore /backups/orders.backup nats://127.0.0.1:4222/orders`,
		GroupID: groupMove,
		Args:    arguments,
	}
	changes := changeFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		from, to, err := parseHomes(args)
		if err != nil {
			return err
		} else if from.isCluster() {
			return usagef("FILE is an address; to read a cluster, use: eventbroker copy")
		}
		s, err := a.copy(cmd.Context(), from, to, changes())
		if err == nil {
			a.report(s, "Restored %s%s to %s.%s", from, asOf(s), to, listContents(s))
		}
		return err
	}
	return cmd
}

func (a *app) copyCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "copy BROKER TARGET",
		Short: "copy a broker to another file or cluster, or to a new capacity",
		Long: `copy gives TARGET the state that BROKER has at one instant, and leaves BROKER as it is.

To move a broker, STOP ITS SENDERS AND WORKERS FIRST, and start them on TARGET.
Otherwise records that are sent after that instant stay behind, and records that
are handled after it are handled again.

` + targetHelp,
		Example: `  eventbroker copy orders.db nats://127.0.0.1:4222/orders
  eventbroker copy nats://old:4222/orders nats://a:4222,b:4222,c:4222/orders
  eventbroker copy orders.db larger.db --capacity 5000000`,
		GroupID: groupMove,
		Args:    arguments,
	}
	changes := changeFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		from, to, err := parseHomes(args)
		if err != nil {
			return err
		}
		s, err := a.copy(cmd.Context(), from, to, changes())
		if err != nil {
			return err
		}
		a.report(s, "Copied %s%s to %s.%s\n"+
			"The copy has only that instant: what is sent or handled in the source later is not in it.", from, asOf(s),
			to, listContents(s))
		if s.Clients > 0 {
			fmt.Fprintf(a.err, "eventbroker: warning: the source was in use by %s. "+
				"To move it, stop its senders and workers, and copy again to a new target.\n",
				figure.Count(s.Clients, "connection"))
		}
		return nil
	}
	return cmd
}

// changeFlags adds the flags, and returns a function for their values.
func changeFlags(cmd *cobra.Command) func() transfer.Changes {
	flags := cmd.Flags()
	flags.SortFlags = false
	all := transfer.Changes{
		Capacity:    flags.Int("capacity", 0, "each partition holds `N` records"),
		MaxBytes:    flags.Int64("max-bytes", 0, "the broker stores `N` bytes; 0 is no limit"),
		MaxPayload:  flags.Int("max-payload", 0, "a payload has at most `N` bytes"),
		Binary:      flags.Bool("binary", false, "allow payloads that are not UTF-8"),
		KafkaLimits: flags.Bool("kafka-limits", false, "allow long names, and a capacity above 1,000"),
	}
	withoutMessages := flags.Bool("without-messages", false, "leave out the message broker of a cluster")
	return func() transfer.Changes {
		return transfer.Changes{
			Capacity:        ifGiven(cmd, "capacity", all.Capacity),
			MaxBytes:        ifGiven(cmd, "max-bytes", all.MaxBytes),
			MaxPayload:      ifGiven(cmd, "max-payload", all.MaxPayload),
			Binary:          ifGiven(cmd, "binary", all.Binary),
			KafkaLimits:     ifGiven(cmd, "kafka-limits", all.KafkaLimits),
			WithoutMessages: *withoutMessages,
		}
	}
}

func ifGiven[T any](cmd *cobra.Command, flag string, value *T) *T {
	if cmd.Flags().Changed(flag) {
		return value
	}
	return nil
}

// flagNames replaces the names of options in the errors of a target.
var flagNames = strings.NewReplacer(
	"capacity_per_partition", "--capacity",
	"the option max_payload", "--max-payload",
	"max_payload", "--max-payload",
	"the option kafka_limits", "--kafka-limits",
	"kafka_limits", "--kafka-limits",
	"the option binary", "--binary",
	"max_bytes", "--max-bytes",
	"without_messages", "--without-messages",
)

// A reworded error has another text.
type reworded struct {
	error
	text string
}

func (e reworded) Error() string { return e.text }

func (e reworded) Unwrap() error { return e.error }

func parseHomes(args []string) (from, to home, err error) {
	if from, err = parseHome(args[0]); err == nil {
		to, err = parseHome(args[1])
	}
	return from, to, err
}

func (h home) forTransfer() transfer.Home {
	return transfer.Home{Path: h.path, URL: h.servers, Name: h.name}
}

func (a *app) copy(ctx context.Context, from, to home, changes transfer.Changes) (transfer.Summary, error) {
	return runTransfer(a, from, to, func(o transfer.Options) (transfer.Summary, error) {
		return transfer.Copy(ctx, from.forTransfer(), to.forTransfer(), changes, o)
	})
}

// runTransfer shows the progress of the work, and tells which broker an error is about.
func runTransfer[Result any](a *app, from, to home, work func(transfer.Options) (Result, error)) (Result, error) {
	line := startProgress(a.err, a.interactive)
	s, err := work(transfer.Options{Timeout: a.timeout, Security: a.security, Logger: a.logger(), Progress: line.set})
	line.stop()
	if !errors.As(err, new(*transfer.TargetError)) {
		return s, from.explain(err)
	}
	if text := err.Error(); to.isCluster() || !strings.Contains(text, fmt.Sprintf("%q", to.path)) {
		err = reworded{err, flagNames.Replace(text)}
		if !to.isCluster() {
			err = fmt.Errorf("%s: %w", to, err)
		}
	}
	return s, to.explain(err)
}

func asOf(s transfer.Summary) string {
	if s.Time.IsZero() {
		return ""
	}
	return " as of " + s.Time.Local().Format(time.DateTime+" MST")
}

// listContents returns a line for each broker, each after a line feed.
func listContents(s transfer.Summary) (lines string) {
	if c := s.Event; c != nil {
		lines += fmt.Sprintf("\n  event broker:   %s, %s, %s, %s delayed, %s",
			figure.Count(c.Topics, "topic"), figure.Count(c.Groups, "group"),
			figure.Count(c.Records, "record"), figure.Number(c.Delayed), figure.Count(c.DeadLetters, "dead letter"))
	}
	if c := s.Message; c != nil {
		lines += fmt.Sprintf("\n  message broker: %s, %s, %s, %s",
			figure.Count(c.Topics, "topic"), figure.Count(c.Groups, "group"),
			figure.Count(c.Records, "message"), figure.Count(c.DeadLetters, "dead letter"))
	}
	return lines
}
