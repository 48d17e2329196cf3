package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
	"github.com/eventbroker/eventbroker/broker/internal/version"
)

// The headings of the help.
const (
	groupInspect = "inspect"
	groupRepair  = "repair"
	groupMove    = "move"
	groupCluster = "cluster"
)

// otherNames maps a command to its names in other tools.
var otherNames = map[string]string{
	"status":       "topics groups ls list info describe lag",
	"peek":         "consume read get tail cat",
	"find":         "lookup search job",
	"dead-letters": "dlq failed",
	"delayed":      "scheduled",
	"cancel":       "unschedule revoke",
	"end-delay":    "promote",
	"forget":       "free",
	"reject":       "skip nack fail",
	"redeliver":    "requeue redrive",
	"pause":        "stop suspend hold",
	"resume":       "unpause continue start",
	"retain":       "retention history keep",
	"send":         "produce publish pub put",
	"seek":         "purge reset reset-offsets skip replay rewind",
	"delete":       "rm remove drop",
	"backup":       "dump export",
	"restore":      "load import",
	"copy":         "cp migrate alter",
}

func init() { cobra.EnableCommandSorting = false }

func (a *app) rootCommand() *cobra.Command {
	root := &cobra.Command{
		Use:   "eventbroker",
		Short: "show and repair an event broker",
		Long: `eventbroker shows and repairs an event broker while it is in use. If records are
stuck, start with status: it names the cause and the next command.

BROKER is the path of a file, or the address and name of a cluster:

  orders.db
  nats://HOST:4222/orders             or tls://USER:PASSWORD@HOST:4222/orders
  nats://HOST1:4222,HOST2:4222/orders
  nats:///orders                      with the servers and password in $NATS_URL

Exit codes: 0 done, 1 failed or not confirmed, 2 wrong argument or name,
3 check or status --check has found a problem, 130 interrupted, 141 closed pipe.`,
		Example: `  eventbroker status orders.db                           what is stuck, and why
  eventbroker dead-letters orders.db orders billing      what has failed for good
  eventbroker redeliver orders.db orders billing --all   try these records again`,
		Version:       version.Number,
		SilenceErrors: true,
		SilenceUsage:  true,
		RunE: func(*cobra.Command, []string) error {
			return usagef("a command is missing, for example: eventbroker status orders.db")
		},
	}
	flags := root.PersistentFlags()
	flags.BoolVar(&a.json, "json", false, "print JSON")
	flags.BoolVarP(&a.yes, "yes", "y", false, "do not ask before destroying something")
	flags.DurationVar(&a.timeout, "timeout", 10*time.Second,
		"wait at most this `TIME` for each answer; 30s to check, back up or copy a cluster")
	flags.StringVar(&a.security.Credentials, "credentials", "", "NATS credentials `FILE`")
	flags.StringVar(&a.security.CA, "ca", "", "PEM `FILE` with the authorities to trust")
	flags.StringVar(&a.security.Certificate, "certificate", "", "PEM `FILE` with your TLS certificate")
	flags.StringVar(&a.security.Key, "certificate-key", "", "PEM `FILE` with the key of that certificate")

	root.AddGroup(
		&cobra.Group{ID: groupInspect, Title: "Inspect (changes nothing):"},
		&cobra.Group{ID: groupRepair, Title: "Repair:"},
		&cobra.Group{ID: groupMove, Title: "Keep and move:"},
		&cobra.Group{ID: groupCluster, Title: "Run a cluster:"},
	)
	root.AddCommand(a.statusCommand(), a.peekCommand(), a.findCommand(), a.delayedCommand(), a.deadLettersCommand(),
		a.checkCommand(), a.metricsCommand())
	root.AddCommand(a.pauseCommand(), a.resumeCommand(), a.retryCommand(), a.rejectCommand(), a.redeliverCommand(),
		a.discardCommand(), a.sendCommand(), a.cancelCommand(), a.endDelayCommand(), a.forgetCommand(),
		a.seekCommand(), a.createCommand(), a.deleteCommand(), a.salvageCommand())
	root.AddCommand(a.versionCommand())

	root.AddCommand(a.retainCommand(), a.backupCommand(), a.restoreCommand(), a.copyCommand())

	root.AddCommand(a.webCommand(), replicaCommand())

	cmdline.UseReaders(flags)
	for _, cmd := range root.Commands() {
		cmdline.UseReaders(cmd.Flags())
		cmd.SuggestFor = strings.Fields(otherNames[cmd.Name()])
		if cmd.Args == nil { // the other commands complete file names, or choose their own completion
			cmd.Args = arguments
			cmd.ValidArgsFunction = a.complete
		}
	}
	root.SetFlagErrorFunc(explainFlag)
	return root
}

// checkGlobalFlags validates the flags of all commands, and TZ.
func (a *app) checkGlobalFlags() error {
	switch {
	case a.timeout <= 0:
		return usagef("--timeout must be more than 0")
	case (a.security.Certificate == "") != (a.security.Key == ""):
		return usagef("--certificate and --certificate-key need each other")
	}
	if err := cmdline.CheckZone(); err != nil {
		return usageError{err}
	}
	return nil
}

// explainFlag says what to type instead of a flag that cannot be parsed.
func explainFlag(cmd *cobra.Command, err error) error {
	unknown, ok := errors.AsType[*pflag.NotExistError](err)
	if !ok {
		return cmdline.Explain(err)
	}
	advice := listFlags(cmd)
	if short := unknown.GetSpecifiedShortnames(); short != "" && !shortFlag.MatchString(short) {
		advice += "\nIf this is a name or a payload, put -- before it"
	}
	return fmt.Errorf("%w%s", err, advice)
}

// shortFlag matches what follows the dash in a short flag of another tool.
var shortFlag = regexp.MustCompile(`^[A-Za-z].?$`)

// listFlags returns a line with the command's own flags, after a line feed, or nothing if it has none.
func listFlags(cmd *cobra.Command) string {
	var names []string
	cmd.LocalNonPersistentFlags().VisitAll(func(flag *pflag.Flag) { names = append(names, "--"+flag.Name) })
	names = slices.DeleteFunc(names, func(name string) bool { return name == "--help" || name == "--version" })
	if len(names) == 0 {
		return ""
	}
	return fmt.Sprintf("\nThe flags of %s are: %s", cmd.Name(), strings.Join(names, " "))
}

// addStrictHelp adds cobra's commands help and completion, and makes them refuse unknown words. Otherwise
// "completion bsh > FILE" would succeed, and save the help as a script. Call it after SetOut.
func addStrictHelp(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, cmd := range root.Commands() {
		switch cmd.Name() {
		case "help":
			cmd.Args = func(_ *cobra.Command, args []string) error {
				_, _, err := root.Find(args)
				return err
			}
		case "completion":
			cmd.Args = cobra.ArbitraryArgs
			cmd.RunE = func(*cobra.Command, []string) error {
				return usagef("completion needs a shell: bash, zsh, fish or powershell")
			}
		}
	}
}

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "print the version",
		Args:  arguments,
		Run: func(*cobra.Command, []string) {
			a.report(map[string]string{"version": version.Number}, "eventbroker version %s", version.Number)
		},
	}
}
