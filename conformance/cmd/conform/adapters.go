package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/spf13/cobra"
)

func adaptersCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "adapters",
		Short: "list the surfaces of this project and the commands of their adapters",
		Long: `List the surfaces of this project with the commands that start their adapters.
The commands run in the root of the checkout, and work with --adapter. The exit
code is 4 if an adapter has not been built.`,
		Example: "  conform adapters",
		Args:    cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			own := targets{own: defaultSurfaces(checkoutOfExecutable(), cmd.ErrOrStderr()), timeout: defaultTimeout}
			list, err := own.list()
			if err != nil {
				return err
			}
			return listAdapters(cmd.OutOrStdout(), list)
		},
	}
}

func listAdapters(w io.Writer, list []target) error {
	code := runner.ExitOK
	var rows strings.Builder
	for _, t := range list {
		fmt.Fprintf(&rows, "%s\t%s", t.name, ownCommand(t.own))
		if err := t.missing(); err != nil {
			code = runner.ExitBroken
			fmt.Fprintf(&rows, "\t%v", err)
		}
		rows.WriteByte('\n')
	}
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	_, err := io.WriteString(table, rows.String())
	if err := errors.Join(err, table.Flush()); err != nil {
		return err
	}
	return exitWith(code)
}

// ownCommand returns the command that starts the adapter in the root of the checkout, with the
// variables that it needs.
func ownCommand(s *surface.Surface) string {
	unused := func(variable string) bool {
		name, _, _ := strings.Cut(variable, "=")
		isOnlyForCluster := name == "NATS_SERVER" && !s.Cluster
		isOnlyForPython := name == "PYTHONPATH" && !slices.Contains(s.Command, surface.Python)
		return isOnlyForCluster || isOnlyForPython
	}
	variables := slices.DeleteFunc(surface.Variables(".", "lib", inheritedLibraryPath, ""), unused)
	return withVariables(append(variables, s.Env...), s.Command)
}
