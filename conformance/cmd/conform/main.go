// Command conform runs the conformance cases on implementations of the brokers.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"syscall"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

const version = "0.7.0"

func main() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400) // otherwise collecting garbage takes a third of the time for reading the cases
	}
	ctx, stdout, stderr := interruptible()
	os.Exit(execute(ctx, os.Args[1:], stdout, stderr))
}

// An exit ends the program with this exit code and no further message.
type exit int

func (e exit) Error() string { return fmt.Sprintf("exit code %d", int(e)) }

// exitWith returns nil for the code 0.
func exitWith(code int) error {
	if code == runner.ExitOK {
		return nil
	}
	return exit(code)
}

// execute runs the command line and returns the exit code.
func execute(ctx context.Context, args []string, stdout, stderr io.Writer) int {
	root := rootCommand()
	emptied := emptyOldReports(root, args)
	defer removeEmpty(emptied)
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error { return refuseLostValues(cmd.Flags(), args) }
	root.SetArgs(args)
	root.SetOut(stdout)
	root.SetErr(stderr)
	cmd, err := root.ExecuteContextC(ctx)
	var code exit
	switch {
	case errors.Is(context.Cause(ctx), syscall.EPIPE):
		return exitClosedPipe
	case ctx.Err() != nil:
		cmd.PrintErrln("conform: interrupted")
		return exitInterrupted
	case errors.As(err, &code):
		return int(code)
	case err != nil:
		cmd.PrintErrf("conform: %v\nSee %s --help\n", err, cmd.CommandPath())
		return runner.ExitUsage
	}
	return runner.ExitOK
}

func rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use:   "conform",
		Short: "run the conformance cases on implementations",
		Long: `conform tests implementations of the brokers, in any language. For each one
there is an adapter: a program that reads requests as JSON from standard input,
makes the calls, and writes the results to standard output.`,
		Example: `  conform run                                             all of this project
  conform run --surface python 'retry-*'                  some cases in Python
  conform run --adapter mine='python3 my_adapter.py'      your implementation
  conform doctor --adapter mine='python3 my_adapter.py'   your adapter`,
		Version:       version,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE: func(*cobra.Command, []string) error {
			return errors.New("a command is missing, for example run")
		},
	}
	root.InitDefaultVersionFlag() // now, because otherwise -v takes the command for its value
	root.CompletionOptions.DisableDefaultCmd = true
	root.AddCommand(runCommand(), diffCommand(), listCommand(), showCommand(), explainCommand(), lintCommand(),
		adaptersCommand(), doctorCommand(), fuzzCommand(), checkCommand(), mutateCommand(), programCommand())
	return root
}
