package cmdline

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"
)

// maxValueWords is the most words that a value may have lost. The date of JavaScript has about ten.
const maxValueWords = 12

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

// CheckWhole returns an error if the next arguments continue the value. It cannot tell for free text, such as a key.
func (u FlagUse) CheckWhole(quote func(string) string) error {
	join := kindOf(u.Flag).join
	if join == nil {
		return nil
	}
	next := u.Next[:min(len(u.Next), maxValueWords)]
	if i := slices.IndexFunc(next, wasQuoted); i >= 0 {
		next = next[:i]
	}
	for n := len(next); n > 0; n-- {
		whole := u.Value + " " + strings.Join(next[:n], " ")
		isOneValue, err := join(whole)
		if !isOneValue {
			continue
		}
		advice := fmt.Sprintf("write --%s %s", u.Flag.Name, quote(whole))
		if err != nil {
			advice = fmt.Sprintf("%q %s", whole, err)
		}
		return fmt.Errorf("--%s takes one word; %s\nIf %q is an argument, put it before the flag", u.Flag.Name, advice,
			next[0])
	}
	return nil
}

// wasQuoted reports whether a shell makes this word only from a text in quotes.
func wasQuoted(word string) bool { return word == "" || strings.ContainsAny(word, " \t\n") }
