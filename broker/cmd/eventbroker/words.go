package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// arguments checks the arguments against the command's Use, such as "peek BROKER [TOPIC] [MORE...]".
func arguments(cmd *cobra.Command, args []string) error {
	names := strings.Fields(cmd.Use)[1:]
	usage := strings.Join(append([]string{cmd.CommandPath()}, names...), " ")
	switch {
	case len(args) < len(names) && !strings.HasPrefix(names[len(args)], "["):
		return fmt.Errorf("%s is missing in: %s", argumentName(cmd, len(args)), usage)
	case len(args) > len(names) && !strings.Contains(cmd.Use, "..."):
		return fmt.Errorf("too many arguments for: %s%s", usage, listFlags(cmd))
	}
	if i := slices.Index(args, ""); i >= 0 && argumentName(cmd, i) != "PAYLOAD" {
		return fmt.Errorf("%s is empty in: %s", argumentName(cmd, i), usage)
	}
	return nil
}

// argumentName returns the word in the command's Use for the argument with this index.
func argumentName(cmd *cobra.Command, index int) string {
	words := strings.Fields(cmd.Use)
	return strings.Trim(words[min(index+1, len(words)-1)], "[].")
}

// existingNames matches the Use of a command that fails for a stray word, because the broker has no such name.
var existingNames = regexp.MustCompile(`^\S+ BROKER( \[?(TOPIC|GROUP)\]?)*$`)

// checkWords refuses a command line that cobra accepts, but with another meaning than the user probably intends.
func checkWords(cmd *cobra.Command, words []string) error {
	values := []string{"true", "false"}
	if cmd.Name() == "create" { // elsewhere these are ordinary payloads, but a new group would keep all records
		values = append(values, "yes", "no", "on", "off", "0", "1")
	}
	if err := cmdline.CheckWords(cmd.Flags(), words, values); err != nil {
		return usageError{err}
	}
	if existingNames.MatchString(cmd.Use) {
		return nil
	}
	if err := checkValuesAreWhole(cmd, words); err != nil {
		return err
	}
	return checkStrayWords(cmd, words)
}

// checkStrayWords refuses a word that may be an argument or a part of a flag's value, as in "x --key John Smith" or
// "--start yesterday noon".
func checkStrayWords(cmd *cobra.Command, words []string) error {
	for _, use := range cmdline.FlagsBeforeArguments(cmd.Flags(), words) {
		name := argumentName(cmd, use.Before-1)
		_, isNamed := namedStart(use.Value)
		followsTime := use.Flag.Name == "start" && !isNamed && name == "GROUP"
		if followsTime || interruptsList(cmd, use) {
			return usagef("%.40q would be a separate %s; if it belongs to --%s, put the whole value in quotes; "+
				"otherwise put it before the flag", use.Next[0], name, use.Flag.Name)
		}
	}
	return nil
}

// checkValuesAreWhole refuses a flag whose value goes on in the next words, as in --max-bytes 10 GB.
func checkValuesAreWhole(cmd *cobra.Command, words []string) error {
	for _, use := range cmdline.FlagsBeforeArguments(cmd.Flags(), words) {
		// There is no partition 1,100, so "--partition 1 100" sends the payload 100.
		isSmall := use.Flag.Name == "partition" || (use.Flag.Name == "partitions" && use.Next[0] != "000")
		if isSmall && !interruptsList(cmd, use) {
			continue
		}
		if err := use.CheckWhole(shellWord); err != nil {
			return usageError{err}
		}
	}
	return nil
}

// interruptsList reports whether the flag stands between two words of a list such as PAYLOAD.
func interruptsList(cmd *cobra.Command, use cmdline.FlagUse) bool {
	return use.Before >= len(strings.Fields(cmd.Use)) // both count the name of the command
}
