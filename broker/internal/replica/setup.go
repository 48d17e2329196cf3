package replica

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/cluster/natsconfig"
)

// createTime is how long --create waits for servers that are starting.
const createTime = time.Minute

func printConfig(flags *pflag.FlagSet, name, host string, out io.Writer) (err error) {
	flags.Visit(func(other *pflag.Flag) {
		if other.Name != "print-config" && other.Name != "name" && other.Name != "host" {
			err = usagef("--print-config excludes --%s; for one of three servers, give --name and --host", other.Name)
		}
	})
	config := natsconfig.Local
	switch {
	case err != nil:
	case flags.Changed("host") && name == "":
		err = usagef("--host needs --name, because the logins are only for that broker")
	case flags.Changed("host"):
		config, err = natsconfig.Clustered(name, host)
	}
	if err == nil {
		_, err = io.WriteString(out, config)
	}
	return err
}

func createCluster(ctx context.Context, url, name string, o natscluster.ReplicaOptions, out io.Writer) error {
	limited, cancel := context.WithTimeout(ctx, createTime)
	defer cancel()
	switch err := natscluster.Create(limited, url, name, o); {
	case errors.Is(err, natscluster.ErrExists):
		return fmt.Errorf("%w, and is unchanged; start the replica without --create. "+
			"Keep --create out of start scripts, where it would one day replace lost data by an empty broker", err)
	case err != nil && ctx.Err() != nil:
		return errors.New("interrupted; run --create again")
	case err != nil:
		return err
	}
	_, err := fmt.Fprintf(out, "Created the missing streams of the cluster %s.\n", name)
	return err
}
