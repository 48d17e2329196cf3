// Command eventbroker shows and repairs an event broker in a file or a cluster, and runs replicas. See --help.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/cluster/natscluster"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/replica"
)

const (
	exitFailed      = 1
	exitUsage       = 2
	exitProblem     = 3
	exitInterrupted = 130 // as in a shell
	exitClosedPipe  = 141 // as in a shell
)

func main() {
	if len(os.Args) > 1 && os.Args[1] == "replica" {
		os.Exit(replica.Main(replicaProgram, os.Args[2:]))
	}
	time.Local = cmdline.LocalZone()
	// On Windows, Go reports Ctrl-Break as an interrupt, too, and a closed console or a shutdown as SIGTERM.
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // nohup ignores it
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	context.AfterFunc(ctx, func() {
		time.Sleep(service.SignalRepeat)
		stop() // a later Ctrl-C ends the program at once
		fmt.Fprintln(os.Stderr, "eventbroker: waiting for the broker; press Ctrl-C again to end at once")
	})
	signal.Ignore(syscall.SIGPIPE) // the write fails instead, so the command still closes its broker
	file.Sleep = func(d time.Duration) bool {
		time.Sleep(d)
		return ctx.Err() == nil
	}
	input, err := os.Stdin.Stat()
	a := &app{in: standardInput(ctx), out: os.Stdout, err: os.Stderr,
		redirected:  err == nil && input.Mode()&os.ModeCharDevice == 0,
		interactive: isTerminal(os.Stdin) && isTerminal(os.Stderr)}
	slog.SetDefault(a.logger())
	os.Exit(a.execute(ctx, os.Args[1:]))
}

// An app has the streams and the global flags of one run.
type app struct {
	in          io.Reader
	out         io.Writer // results; execute reports a failed write, so commands need not
	err         io.Writer // questions, progress and warnings; execute makes it hide secrets
	given       []string  // $NATS_URL and the words that may be addresses; no message repeats their secrets
	interactive bool      // whether a person can answer a question
	redirected  bool      // whether in is a file or a pipe
	inspects    bool      // whether the command changes nothing by itself
	hasTimeout  bool      // whether the user has given --timeout

	json, yes bool
	timeout   time.Duration
	security  natscluster.Security
}

// An exit ends the program with this exit code and no further message.
type exit int

func (e exit) Error() string { return fmt.Sprintf("exit code %d", int(e)) }

// A usageError means that the command line is wrong.
type usageError struct{ error }

func usagef(format string, args ...any) error { return usageError{fmt.Errorf(format, args...)} }

// execute runs the command line and returns the exit code. A command that has finished its work, or
// that runs until it is stopped, returns nil after Ctrl-C.
func (a *app) execute(ctx context.Context, args []string) int {
	out := &checkedWriter{Writer: a.out}
	a.out = out
	messages := a.err
	hide := func(words []string) {
		a.given = append([]string{os.Getenv("NATS_URL")}, words...)
		a.err = address.HidingWriter{Writer: messages, Texts: a.given}
	}
	hide(args)
	root := a.rootCommand()
	started := false
	root.PersistentPreRunE = func(cmd *cobra.Command, _ []string) error {
		started = true
		a.hasTimeout = cmd.Flags().Changed("timeout")
		a.inspects = cmd.GroupID == groupInspect
		if err := cmp.Or(checkWords(cmd, args), a.checkGlobalFlags()); err != nil {
			return err
		}
		hide(withoutRecordTexts(cmd, args))
		return nil
	}
	root.SetArgs(args)
	root.SetOut(a.out)
	root.SetErr(a.err)
	addStrictHelp(root)
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil || (errors.As(err, new(exit)) && out.err != nil) {
		err = out.err
	}
	var code exit
	switch {
	case err == nil:
		return 0
	case errors.As(err, &code):
		return int(code)
	case isClosedPipe(err) && errors.Is(err, out.err):
		return exitClosedPipe
	}
	if !started || errors.As(err, new(*nameError)) { // a missing value, or half a value, may be the cause
		err = cmp.Or(cmdline.CheckWords(cmd.Flags(), args, nil), errors.Join(err, adviseQuotes(cmd, args)))
	}
	message := address.Hide(err.Error(), a.given...)  // while its characters are unchanged
	message = strings.ReplaceAll(message, "\t", "  ") // cobra indents with tabs
	message = printableLines(message)
	if ctx.Err() != nil {
		message = strings.ReplaceAll(message, context.Canceled.Error(), "interrupted")
	}
	fmt.Fprintln(a.err, "eventbroker:", message)
	switch {
	case ctx.Err() != nil:
		return exitInterrupted
	case !started, errors.As(err, new(usageError)):
		fmt.Fprintf(a.err, "See %s --help\n", cmd.CommandPath())
		return exitUsage
	case errors.Is(err, broker.ErrInvalidArgument):
		return exitUsage
	}
	return exitFailed
}
