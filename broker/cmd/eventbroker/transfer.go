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
source, unless flags change them. Settings that the data does not fit are refused;
a history counts for neither --capacity nor --max-bytes. Programs that name a setting
must then pass its new value.

With --partitions, each key keeps its order and each group its progress, but the
records get new offsets, and count as sent again. Records without a key are not spread
over the new partitions. A multiple of the old number always works. If another number
is refused, the error says which group must catch up, or which --capacity is needed.

With a cluster:
  - A cluster as the source is downloaded first, into the folder of TARGET. If TARGET
    is a cluster, too, the download goes to $TMPDIR, or to memory if that fails.
  - A cluster as TARGET needs about 1.2 times the data plus 100 MB on each server.
    The command warns if less is free, and fails if the data itself does not fit.
  - The flags for credentials and TLS apply to both the source and TARGET. If they
    need different credentials, use backup and then restore.
  - After the error "unknown outcome", status shows whether the topics have arrived.

A new file has the mode 0600. For another mode, create TARGET as an empty file first.
If the command is killed, delete the leftover file TARGET.making-*.`

func (a *app) backupCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "backup BROKER FILE",
		Short: "save one instant of a broker that is in use",
		Long: `backup saves the state of one instant while the broker is in use: records,
offsets, attempts, delayed records, dead letters and histories, and the message
broker of a cluster. Records in flight count as not yet taken. The file of a broker
grows meanwhile, because it reuses no space during a backup.

It replaces an earlier backup at FILE when the new one is complete, and no other file.
If FILE is -, the backup goes to standard output, and the report to standard error.
It passes through a private folder eventbroker-* in $TMPDIR (Windows: %TMP%), which
a killed command leaves behind.

A backup is read-only: status, peek and the other commands that only read can open
the backup of a file, and restore makes a broker from it. It is not compressed, so a
FILE that ends like orders.gz is refused.`,
		Example: `  eventbroker backup orders.db /backups/orders.backup
  eventbroker backup nats://127.0.0.1:4222/orders /backups/orders.backup
  eventbroker backup orders.db - | gzip > orders.backup.gz`,
		GroupID: groupMove,
		Args:    arguments,
		RunE: func(cmd *cobra.Command, args []string) error {
			from, err := parseBroker(args[0])
			if err != nil {
				return err
			}
			var s transfer.Summary
			to := home{shown: "standard output"}
			if isStandardOutput(args[1]) {
				s, err = a.backupToOutput(cmd.Context(), from)
			} else if to, err = parseBroker(args[1]); err == nil {
				s, err = a.backup(cmd.Context(), from, to)
			}
			if err == nil {
				a.report(s, "Saved %s%s to %s.%s", from, asOf(s), to, listContents(s))
			}
			return err
		},
	}
}

func (a *app) backup(ctx context.Context, from, to home) (transfer.Summary, error) {
	if to.isCluster() {
		return transfer.Summary{}, usagef("FILE is an address; to fill a cluster, use: eventbroker copy")
	}
	if transfer.IsBackup(from.path) {
		return transfer.Summary{}, usagef("%q is a backup already; the broker comes first: "+
			"eventbroker backup BROKER FILE. To make a broker from it, use: eventbroker restore", from.path)
	}
	if err := refuseSuffix(from, to); err != nil {
		return transfer.Summary{}, err
	}
	return runTransfer(a, from, to, func(o transfer.Options) (transfer.Summary, error) {
		return transfer.Backup(ctx, from.forTransfer(), to.path, o)
	})
}

func (a *app) restoreCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "restore FILE TARGET",
		Short: "make a new broker from a backup",
		Long: `restore makes a new broker from the backup of a file or of a cluster. Workers
get again what they have handled since the backup, and later records are missing.
If FILE is -, the backup comes from standard input, through a temporary file in $TMPDIR.

` + targetHelp,
		Example: `  eventbroker restore /backups/orders.backup orders.db
  eventbroker restore /backups/orders.backup nats://127.0.0.1:4222/orders --max-bytes 10GB
  gzip -dc orders.backup.gz | eventbroker restore - orders.db`,
		GroupID: groupMove,
		Args:    arguments,
	}
	changes := changeFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		to, err := parseBroker(args[1])
		if err != nil {
			return err
		}
		var s transfer.Summary
		from := home{shown: "standard input"}
		if isStandardInput(args[0]) {
			s, err = a.restoreFromInput(cmd.Context(), to, changes())
		} else if from, err = parseBroker(args[0]); err == nil {
			if from.isCluster() {
				return usagef("FILE is an address; to read a cluster, use: eventbroker copy")
			}
			s, err = a.copy(cmd.Context(), from, to, changes())
		}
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
		Short: "copy a broker to another home, capacity or number of partitions",
		Long: `copy gives TARGET the state that BROKER has at one instant, and leaves BROKER as it is.

Stop the senders and workers first, and start them on TARGET. copy refuses a broker
that they still use, because TARGET would lack their later calls. To clone a broker
that goes on running, use backup and restore.

TARGET has no bytes of the records that BROKER has deleted, so copy also erases.

` + targetHelp,
		Example: `  eventbroker copy orders.db nats://127.0.0.1:4222/orders --max-bytes 10GB
  eventbroker copy nats://old:4222/orders nats://a:4222,b:4222,c:4222/orders
  eventbroker copy orders.db larger.db --capacity 5000000
  eventbroker copy orders.db wider.db --partitions orders=12`,
		GroupID: groupMove,
		Args:    arguments,
	}
	changes := changeFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		from, err := parseBroker(args[0])
		if err != nil {
			return err
		}
		to, err := parseBroker(args[1])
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
		return nil
	}
	return cmd
}

// A reworded error has another text.
type reworded struct {
	error
	text string
}

func (e reworded) Error() string { return e.text }

func (e reworded) Unwrap() error { return e.error }

// parseBroker is parseHome for an argument that cannot be a pipe.
func parseBroker(argument string) (home, error) {
	if isStandardInput(argument) || isStandardOutput(argument) {
		return home{}, usagef("%s cannot stand here; only these take a pipe: "+
			"eventbroker backup BROKER -, and eventbroker restore - TARGET", argument)
	}
	return parseHome(argument)
}

func (h home) forTransfer() transfer.Home {
	return transfer.Home{Path: h.path, URL: h.servers, Name: h.name}
}

func (a *app) copy(ctx context.Context, from, to home, changes transfer.Changes) (transfer.Summary, error) {
	if err := refuseCompressed(from.path, restorePipe(to)); err != nil {
		return transfer.Summary{}, err
	}
	s, err := runTransfer(a, from, to, func(o transfer.Options) (transfer.Summary, error) {
		o.MustBeUnused = true
		return transfer.Copy(ctx, from.forTransfer(), to.forTransfer(), changes, o)
	})
	if n := s.Repartitioned.Pinned; n > 0 {
		a.warn("%s did not follow the key, because the sender chose the partition. "+
			"Check that your senders choose well among the new partitions.", figure.Count(n, "record"))
	}
	if n := s.Repartitioned.Restarted; n > 0 {
		a.warn("the attempts of %s count from 1 again, "+
			"because a group counts them only for the first record of a partition or key.", figure.Count(n, "record"))
	}
	return s, err
}

// runTransfer shows the progress of the work, and tells which broker an error is about.
func runTransfer[Result any](a *app, from, to home, work func(transfer.Options) (Result, error)) (Result, error) {
	line := startProgress(a.err, a.interactive)
	o := transfer.Options{Timeout: a.timeout, Security: a.security, Logger: a.logger(), Progress: line.set}
	if !a.hasTimeout && (from.isCluster() || to.isCluster()) {
		o.Timeout = 0 // the library's default outlasts an election, which would otherwise waste all the work
	}
	s, err := work(o)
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
		if c.History > 0 {
			lines += "\n  history:        " + figure.Count(c.History, "settled record")
		}
		if c.Paused > 0 {
			lines += "\n  paused:         " + figure.Count(c.Paused, "group")
		}
	}
	if n := s.Repartitioned.Topics; n > 0 {
		lines += fmt.Sprintf("\n  new partitions and offsets in %s", figure.Count(n, "topic"))
	}
	if c := s.Message; c != nil {
		lines += fmt.Sprintf("\n  message broker: %s, %s, %s, %s",
			figure.Count(c.Topics, "topic"), figure.Count(c.Groups, "group"),
			figure.Count(c.Records, "message"), figure.Count(c.DeadLetters, "dead letter"))
	}
	return lines
}
