package main

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/cmdline"
)

// optionalWords matches what a command's Use has beside the names of the required arguments.
var optionalWords = regexp.MustCompile(`\[.*?]|\.\.\.`)

// arguments checks the arguments against the command's Use, such as "create BROKER TOPIC [GROUP...]".
func arguments(cmd *cobra.Command, args []string) error {
	names := strings.Fields(cmd.Use)[1:]
	usage := strings.Join(append([]string{cmd.CommandPath()}, names...), " ")
	required := strings.Fields(optionalWords.ReplaceAllString(cmd.Use, ""))[1:]
	hasList := strings.Contains(cmd.Use, "...")
	switch i := slices.Index(args, ""); {
	case len(args) < len(required):
		return fmt.Errorf("%s is missing in: %s", required[len(args)], usage)
	case len(args) > len(names) && !hasList:
		return fmt.Errorf("too many arguments for: %s%s", usage, listFlags(cmd))
	case i >= 0 && len(args) == len(required):
		return fmt.Errorf("%s is empty in: %s", required[i], usage)
	case i >= 0:
		return fmt.Errorf("%s is empty in: %s", argumentName(cmd, i), usage)
	case hasList:
		return checkList(cmd, args, len(names)-1)
	}
	return nil
}

// checkList demands -- before several values of a list, which begins at the index first. Without that mark, the list
// would take the rest of a value that has lost its quotes, or fill the place of an empty variable.
func checkList(cmd *cobra.Command, args []string, first int) error {
	name := argumentName(cmd, first)
	switch dash := cmd.ArgsLenAtDash(); {
	case 0 < dash && dash < first:
		return fmt.Errorf("%s is missing before --", argumentName(cmd, dash))
	case len(args) <= first+1:
		return nil
	case dash < 0 || dash > first:
		return fmt.Errorf("for more than one %s, put -- before the first, and all flags before the --\n"+
			"If a value has spaces, put it in quotes", name)
	}
	for _, word := range args[first:] {
		if flag := cmdline.FlagOf(cmd.Flags(), word); flag != nil {
			return fmt.Errorf("--%s would be a separate %s; put all flags before the --", flag.Name, name)
		}
	}
	return nil
}

// argumentName returns the word in the command's Use for the argument with this index.
func argumentName(cmd *cobra.Command, index int) string {
	words := strings.Fields(cmd.Use)
	return strings.Trim(words[min(index+1, len(words)-1)], "[].")
}

// checkWords refuses a command line that cobra accepts, but with another meaning than the user probably intends.
func checkWords(cmd *cobra.Command, words []string) error {
	values := []string{"true", "false"}
	if cmd.Name() == "create" { // elsewhere these are ordinary payloads, but a new group would keep all records
		values = append(values, "yes", "no", "on", "off", "0", "1")
	}
	if err := cmdline.CheckWords(cmd.Flags(), words, values); err != nil {
		return usageError{err}
	}
	// A word after a flag's value may be the rest of that value. That shows later if the word must name something that
	// exists. But any word passes as a payload, an id, a new file, or a name for create.
	for _, use := range cmdline.FlagsBeforeArguments(cmd.Flags(), words) {
		index := use.Before - 1 // -1 is the name of the command
		name := argumentName(cmd, index)
		mustExist := (index == 0 || name == "TOPIC" || name == "GROUP") && cmd.Name() != "create"
		if index >= 0 && !mustExist {
			return usagef("%.40q would be a separate %s; if you mean that, put it before the flag, or after --\n%w",
				use.Next[0], name, quoteAdvice(use))
		}
	}
	return nil
}

// adviseQuotes returns advice for each flag whose value may go on in the next words, as in --max-bytes 10 GB. It leaves
// out a flag that a required argument follows.
func adviseQuotes(cmd *cobra.Command, words []string) (advice error) {
	required, _, _ := strings.Cut(cmd.Use, "[")
	for _, use := range cmdline.FlagsBeforeArguments(cmd.Flags(), words) {
		if cmd.HasParent() && use.Before >= len(strings.Fields(required)) {
			advice = errors.Join(advice, quoteAdvice(use))
		}
	}
	return advice
}

func quoteAdvice(use cmdline.FlagUse) error {
	parts := append([]string{use.Value}, use.Next...)
	whole := address.HideWhole(strings.Join(parts, " "), parts...) // before the quotes change its characters
	//nolint:revive,staticcheck // a sentence for the user
	return fmt.Errorf("If the value of --%s has spaces, put the whole value in quotes: --%[1]s %s", use.Flag.Name,
		shellWord(whole))
}

// withoutRecordTexts returns the words of a parsed command line, except for the ids, keys and other texts of records.
// Results must show these as they are, even if they resemble an address with a secret.
func withoutRecordTexts(cmd *cobra.Command, words []string) []string {
	var texts []string
	args := cmd.Flags().Args()
	for i, arg := range args {
		isFindsID := cmd.Name() == "find" && i == len(args)-1 // its TOPIC is optional
		if name := argumentName(cmd, i); name == "ID" || name == "PAYLOAD" || isFindsID {
			texts = append(texts, arg)
		}
	}
	for _, name := range []string{"id", "key", "reason"} {
		if flag := cmd.Flag(name); flag != nil && flag.Changed {
			texts = append(texts, flag.Value.String(), "--"+name+"="+flag.Value.String())
		}
	}
	return slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		return slices.Contains(texts, word) && !address.IsEvident(word)
	})
}
