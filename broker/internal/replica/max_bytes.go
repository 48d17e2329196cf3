package replica

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// checkMaxBytes validates a command line with --max-bytes. The flag starts no replica, because each restart would
// otherwise bring back the limit of its start script.
func checkMaxBytes(flags *pflag.FlagSet, limit int64) error {
	for _, other := range []string{"status", "create", "listen", "copies", "snapshot-bytes"} {
		if flags.Changed(other) {
			return usagef("--max-bytes excludes --%s, because it only changes a running cluster and exits", other)
		}
	}
	if limit <= 0 {
		return usagef("--max-bytes must be above 0, because the limit keeps the servers from filling")
	}
	return nil
}

func setMaxBytes(ctx context.Context, url, name string, s natscluster.Security, limit int64, out io.Writer) error {
	b, err := natscluster.ConnectExisting(ctx, url, name, natscluster.Options{Security: s})
	if wrong, ok := errors.AsType[*broker.ArgumentError](err); ok && wrong.Argument == "capacity_per_partition" {
		return errors.New("the cluster has no event broker yet; give the limit to the first client, " +
			"or to `eventbroker create --max-bytes`")
	}
	if err != nil {
		return fmt.Errorf("--max-bytes starts no replica, and needs a running cluster: %w", err)
	}
	defer b.Close()                                          //nolint:errcheck // always nil
	defer context.AfterFunc(ctx, func() { _ = b.Close() })() // always nil
	change, err := remote.InternalsOf(b).SetMaxBytes(limit)
	if refused, ok := errors.AsType[*broker.ArgumentError](err); ok {
		return errors.New("max_bytes is unchanged: " + refused.Reason)
	}
	if err != nil {
		return fmt.Errorf("%w; run the command again", err)
	}
	_, err = fmt.Fprintf(out, "max_bytes is now %s; it was %s. The broker stores %s.\n"+
		"Each partition still holds at most %s, its capacity.\n", figure.Size(limit), figure.Size(change.Before),
		figure.Size(change.Used), figure.Count(change.Capacity, "record"))
	return err
}
