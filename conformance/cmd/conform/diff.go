package main

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/eventbroker/eventbroker/conformance/kit/report"
	"github.com/spf13/cobra"
)

const diffLong = `Compare two reports that run or check wrote with --json. The old one may also be
from run --write-baseline. Results belong together if they have the same case
and the same surface name. While the list of known failures has a case as flaky,
the case is neither newly failing nor mended. If the old report lacks the wrong
steps of a failure, that failure stands for one operation, and no lost record.

  newly failing   fails now, and did not fail before or is new; or has another
                  verdict, wrong step or wrong result than its old failure; or
                  failed only an extension before, and fails the core now
  mended          failed before, and passes now
  gone            passed or failed before, but now it is missing, does not
                  apply or has no result
  worse           a profile's verdict has dropped, because a case is newly
                  failing, is gone or has no result. New cases that do not apply
                  to the broker do not count, so a newer conform raises no alarm

Exit codes. If several apply, the first in the order 2, 4, 1, 3 wins:

  0  nothing is worse, except for new known failures; cases may still fail
  1  a case is newly failing, and not in the new run's list of known failures;
     or a known failure has changed, or has spread to the core;
     or a profile is worse, because a case no longer applies to the broker
  2  wrong usage, a file that is not a report, or no surface in common
  3  a result is gone, a case has no result, or no case ran on a surface, or
     none of a value of --cases
  4  an adapter of the new run is broken`

func diffCommand() *cobra.Command {
	var files reportFiles
	cmd := &cobra.Command{
		Use:   "diff OLD.json NEW.json",
		Short: "show what changed between two runs",
		Long:  diffLong,
		Example: `  conform diff main.json branch.json
  conform diff main.json branch.json --html diff.html --markdown summary.md`,
		RunE: func(cmd *cobra.Command, names []string) error {
			if len(names) != 2 {
				return errors.New("diff needs two files: the old report and the new report")
			}
			old, errOld := readReport(names[0], cmd.ErrOrStderr())
			d, errNew := readReport(names[1], cmd.ErrOrStderr())
			if err := errors.Join(errOld, errNew, files.prepare(cmd, names...)); err != nil {
				return err
			}
			if info, err := os.Stat(names[0]); err == nil && isAmong(info, names[1:]) {
				return errors.New("OLD and NEW are the same file, so no change could show")
			}
			if err := d.Compare(old); err != nil {
				return err
			}
			if err := errors.Join(files.write(d), d.WriteChanges(cmd.OutOrStdout())); err != nil {
				return err
			}
			return exitWith(d.Exit)
		},
	}
	files.addDocumentFlags(cmd.Flags())
	return cmd
}

func readReport(name string, warnings io.Writer) (*report.Document, error) {
	data, err := readInput(name, warnings)
	if err != nil {
		return nil, err
	}
	d, err := report.Read(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return d, nil
}
