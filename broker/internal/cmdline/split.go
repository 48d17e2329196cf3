package cmdline

import (
	"io"
	"slices"

	"github.com/spf13/pflag"
)

// A FlagUse is a flag with a value on a command line. Without quotes, the shell makes arguments of the value's later
// words, as in --size 10 GB.
type FlagUse struct {
	Flag   *pflag.Flag
	Value  string
	Before int      // the number of arguments before the flag
	Next   []string // the arguments after the value, up to the next flag or --; never empty
}

// FlagsBeforeArguments returns each flag whose value is followed by an argument. It sets no flag, and stops at the
// first unknown flag.
func FlagsBeforeArguments(flags *pflag.FlagSet, words []string) (uses []FlagUse) {
	parser := pflag.NewFlagSet("", pflag.ContinueOnError)
	parser.SetOutput(io.Discard)
	parser.AddFlagSet(flags)
	_ = parser.ParseAll(words, func(flag *pflag.Flag, value string) error { // the real parser reports the error
		uses = append(uses, FlagUse{Flag: flag, Value: value, Before: parser.NArg()})
		return nil
	})
	args := parser.Args()
	if dash := parser.ArgsLenAtDash(); dash >= 0 {
		args = args[:dash]
	}
	for i, use := range slices.Backward(uses) {
		uses[i].Next = args[use.Before:]
		args = args[:use.Before]
	}
	return slices.DeleteFunc(uses, func(use FlagUse) bool { return len(use.Next) == 0 || use.Flag.NoOptDefVal != "" })
}
