package main

import (
	"errors"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/spf13/cobra"
)

const explainLong = `Show what a correct broker does in a case: each call, its answer, and what it
changes. With --html, write the same as a page with a timeline. No adapter runs.

  log · t/1   holds #0–2   partition 1 of topic t has offsets 0 through 2
  g · t/1     a: at #0     in group g, member a owns it, and offset 0 is next
  g · t/1     a: ▶#0       the record with offset 0 is in flight

CASE is the id of a case, or SYSTEM/ID, with * and ? as in a shell. Threads are
shown in one of their possible orders.`

func explainCommand() *cobra.Command {
	var from sources
	var files reportFiles
	cmd := &cobra.Command{
		Use:   "explain CASE...",
		Short: "show step by step what a correct broker does in a case",
		Long:  explainLong,
		Example: `  conform explain retry-of-the-delivery-in-flight
  conform explain 'example-*' --html examples.html`,
		RunE: func(cmd *cobra.Command, patterns []string) error {
			if len(patterns) == 0 {
				return errors.New("a CASE is missing: conform list shows all cases")
			}
			cases, err := from.matching(patterns)
			if err := errors.Join(err, files.prepare(cmd)); err != nil {
				return err
			}
			if files.needsDocument() {
				return files.write(report.Explain(cases, origin(), from.contract()))
			}
			return printCases(cmd.OutOrStdout(), cases, report.Explanation)
		},
	}
	from.add(cmd.Flags())
	files.addPageFlags(cmd.Flags())
	return cmd
}
