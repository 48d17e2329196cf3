package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/wire"
	"github.com/spf13/cobra"
)

func listCommand() *cobra.Command {
	var from sources
	var asJSON bool
	var profiles profile.Selection
	cmd := &cobra.Command{
		Use:   "list [PATTERN...]",
		Short: "list the cases",
		Long: `List the cases. A PATTERN is the id of a case, or SYSTEM/ID, with * and ? as in
a shell, for example 'retry-*' or 'event/*', or a clause such as EB-05.

--json prints the whole cases for a test runner of your own, also those that
conform generates. Loops are written out, and values have the protocol's form.
A case has "new" and one of "steps", "new_raises" and "threads". Leave it out if
your broker lacks its "system", or a feature in "needs".

Each case belongs to one profile: the last in this list that its calls need.
` + describeProfiles(),
		Example: `  conform list
  conform list 'retry-*'
  conform list --profile core EB-05
  conform list --cases ./my-cases
  conform list --profile core --json >core.json`,
		RunE: func(cmd *cobra.Command, patterns []string) error {
			selected, err := from.matching(patterns)
			if err == nil {
				selected, err = inProfiles(selected, profiles)
			}
			if err != nil {
				return err
			}
			if asJSON {
				return listJSON(cmd.OutOrStdout(), selected, profiles)
			}
			return listText(cmd.OutOrStdout(), selected)
		},
	}
	from.add(cmd.Flags())
	addProfiles(cmd.Flags(), &profiles)
	cmd.Flags().BoolVar(&asJSON, "json", false, "print the whole cases as a JSON array")
	return cmd
}

func listText(w io.Writer, list []corpus.Case) error {
	var rows strings.Builder
	rows.WriteString("ID\tSYSTEM\tSPEC\tNEEDS\tWHY\n")
	for _, c := range list {
		fmt.Fprintf(&rows, "%s\t%s\t%s\t%s\t%s\n",
			c.ID, c.System, strings.Join(c.Spec, " "), strings.Join(c.Needs, " "), c.Why)
	}
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	_, err := io.WriteString(table, rows.String())
	return errors.Join(err, table.Flush())
}

// listJSON writes an array with one case on each line. The values have the form of the protocol, and the results have
// only the parts that belong to the profiles.
func listJSON(w io.Writer, list []corpus.Case, profiles profile.Selection) error {
	lines := make([][]byte, len(list))
	for i, c := range list {
		var err error
		if lines[i], err = wire.Encode(caseValue(c, profiles)); err != nil {
			return fmt.Errorf("case %s: %w", c.ID, err)
		}
	}
	_, err := fmt.Fprintf(w, "[\n%s\n]\n", bytes.Join(lines, []byte(",\n")))
	return err
}

func caseValue(c corpus.Case, profiles profile.Selection) map[string]any {
	word := func(s string) any { return s }
	step := func(s corpus.Step) any {
		if s.Raises != "" {
			return map[string]any{"call": s.Call.Value(), "raises": s.Raises}
		}
		return map[string]any{"call": s.Call.Value(), "returns": profiles.Comparable(s.Call.Op, s.Returns)}
	}
	v := map[string]any{
		"id": c.ID, "system": c.System, "spec": listOf(c.Spec, word), "needs": listOf(c.Needs, word), "why": c.Why,
		"file": strings.ToValidUTF8(c.File, "?"), "line": int64(c.Line), "profile": c.Profile.String(), "new": c.Constructor().Args,
	}
	if len(c.Aliases) > 0 {
		v["aliases"] = listOf(c.Aliases, word)
	}
	switch {
	case c.NewRaises != "":
		v["new_raises"] = c.NewRaises
	case len(c.Threads) > 0:
		v["before"], v["rounds"], v["check"] = listOf(c.Before, step), int64(c.Rounds), c.Check
		v["threads"] = listOf(c.Threads, func(calls []corpus.Call) any { return listOf(calls, corpus.Call.Value) })
	default:
		v["steps"] = listOf(c.Steps, step)
	}
	return v
}

func listOf[T any](items []T, value func(T) any) []any {
	list := make([]any, len(items))
	for i, item := range items {
		list[i] = value(item)
	}
	return list
}
