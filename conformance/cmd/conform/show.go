package main

import (
	"io"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/spf13/cobra"
)

func showCommand() *cobra.Command {
	var from sources
	cmd := &cobra.Command{
		Use:   "show CASE...",
		Short: "print cases with all their calls",
		Long: `Print cases with their clauses, the features that they need, and all calls with
the expected results. Long strings and lists are shortened.

CASE is the id of a case, or SYSTEM/ID, with * and ? as in a shell. This also
works for the cases that conform makes from a good call, like wrong-ack-offset.`,
		Example: `  conform show retry-of-the-delivery-in-flight
  conform show 'wrong-ack-*'
  conform show --cases ./my-cases 'event/*'`,
		Args: cobra.MinimumNArgs(1),
		RunE: func(cmd *cobra.Command, patterns []string) error {
			selected, err := from.matching(patterns)
			if err != nil {
				return err
			}
			return printCases(cmd.OutOrStdout(), selected, report.Calls)
		},
	}
	from.add(cmd.Flags())
	return cmd
}

// printCases writes a description of each case, with empty lines between them.
func printCases(w io.Writer, cases []corpus.Case, describe func(*corpus.Case) string) error {
	var texts []string
	for i := range cases {
		texts = append(texts, describe(&cases[i]))
	}
	_, err := io.WriteString(w, strings.Join(texts, "\n"))
	return err
}
