package main

import (
	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/replica"
)

const replicaProgram = "eventbroker replica"

// replicaCommand is only for the help. A replica has its own flags, signals and exit codes, so main starts it.
func replicaCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:                "replica",
		Short:              "run a replica of a cluster",
		GroupID:            groupCluster,
		Args:               cobra.ArbitraryArgs,
		DisableFlagParsing: true,
		RunE: func(*cobra.Command, []string) error {
			return usagef("replica has its own flags, so it must be the first word")
		},
	}
	cmd.SetHelpFunc(func(cmd *cobra.Command, _ []string) {
		_ = replica.Run(cmd.Context(), replicaProgram, []string{"--help"}, cmd.OutOrStdout()) // always nil
	})
	return cmd
}
