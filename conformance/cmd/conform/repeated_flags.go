package main

import (
	"fmt"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/spf13/pflag"
)

// refuseLostValues returns an error if the command line has a value that would be lost: a second value of a flag that
// takes one, or an empty value, which usually comes from a variable that is not set.
func refuseLostValues(flags *pflag.FlagSet, args []string) error {
	again := pflag.NewFlagSet("", pflag.ContinueOnError)
	again.AddFlagSet(flags)
	given := map[string]string{}
	return again.ParseAll(args, func(flag *pflag.Flag, value string) error {
		_, isList := flag.Value.(pflag.SliceValue)
		_, isProfiles := flag.Value.(*profile.Selection)
		first, isRepeated := given[flag.Name]
		switch {
		case strings.TrimSpace(value) == "" && flag.Name != "commit": // that is only a label
			return fmt.Errorf("--%s: the value is empty", flag.Name)
		case isRepeated && value != first && !isList && !isProfiles:
			return fmt.Errorf("--%s: takes one value, but has %q and %q", flag.Name, first, value)
		}
		given[flag.Name] = value
		return nil
	})
}
