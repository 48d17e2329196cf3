package main

import (
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

func doctorCommand() *cobra.Command {
	var t targets
	cmd := &cobra.Command{
		Use:   "doctor",
		Short: "check an adapter and suggest fixes",
		Long: `Check adapters for common mistakes: lines, ids, errors, unknown operations,
Unicode, long lines, 64-bit integers, threads, the order of answers, the exit.
Run it before 'conform run'. Without --surface and --adapter, it checks all
adapters of this project. With --profile core, it makes only calls of the core.

With the feature pubsub_threads, it also checks the gates. A line that begins
with BROKER instead of FAULT is probably a fault of the broker's threads.

The exit code is 0 if there are no faults, 1 if there are some, and 4 if an
adapter could not be started or sent no hello.`,
		Example: `  conform doctor --adapter mine='python3 my_adapter.py'
  conform doctor --surface python`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := t.list()
			if err != nil {
				return err
			}
			code := runner.ExitOK
			for _, target := range list {
				said, c := examine(cmd.Context(), target, t.timeout, t.profiles)
				if _, err := io.WriteString(cmd.OutOrStdout(), said); err != nil {
					return err
				}
				code = max(code, c) // ExitBroken is the highest
			}
			return exitWith(code)
		},
	}
	t.add(cmd.Flags())
	return cmd
}

// examine describes what is wrong with one adapter, and returns the exit code.
func examine(ctx context.Context, t target, timeout time.Duration, profiles profile.Selection) (string, int) {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s\n", t.name, t.command)
	if err := t.missing(); err != nil {
		fmt.Fprintf(&b, "  FAULT  %v\n", err)
		return b.String(), runner.ExitBroken
	}
	findings := adapter.Examine(ctx, t.command, timeout, profiles)
	code := runner.ExitOK
	for _, f := range findings {
		if f.Fault == "" {
			fmt.Fprintf(&b, "  ok     %s\n", textfile.Printable(f.About))
			continue
		}
		code = runner.ExitFailed
		label := "FAULT"
		if f.InBroker {
			label = "BROKER"
		}
		fmt.Fprintf(&b, "  %-6s %s: %s\n", label, textfile.Printable(f.About), textfile.Printable(f.Fault))
		if hint := report.Hint(f.Profile, f.Profile.Before(f.System)); hint != "" {
			fmt.Fprintf(&b, "         %s; if your broker has this profile:\n", hint)
		}
		fmt.Fprintf(&b, "         fix: %s\n%s", textfile.Printable(f.Fix), report.Stderr(f.Stderr))
	}
	if findings[0].Fault != "" {
		code = runner.ExitBroken
	}
	return b.String(), code
}
