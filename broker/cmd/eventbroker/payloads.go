package main

import (
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// sendArguments checks the arguments of send. A second PAYLOAD is probably a part of the first, or of a flag's value.
func sendArguments(cmd *cobra.Command, args []string) error {
	if len(args) > 3 {
		return errors.New("send takes one PAYLOAD; if a payload or a flag's value has spaces, put it in quotes\n" +
			"For several records, write a line for each to standard input, or use --file")
	}
	return arguments(cmd, args)
}

// checkPayload refuses a payload that is probably meant as something else, because a record cannot be taken back.
func (a *app) checkPayload(t *target, payload string) error {
	if a.redirected && slices.Contains(groupNames(t.status), payload) {
		return usagef("%s is a group, but send takes no GROUP, because all groups get each record; "+
			"to send that word, put -- before it", payload)
	}
	path, isMarked := strings.CutPrefix(payload, "@") // as for curl
	if path == "-" {
		return usagef("to send standard input, leave out the %s; to send that text, put -- before it", payload)
	}
	if !isMarked && !strings.ContainsAny(path, "./"+string(os.PathSeparator)) {
		return nil
	}
	path = cmdline.Path(path)
	if info, err := os.Stat(path); err == nil && !info.IsDir() {
		return usagef("%s is a file; to send its lines, write --file %[1]s; to send its name, put -- before it",
			shellWord(path))
	}
	return nil
}
