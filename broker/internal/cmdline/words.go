package cmdline

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/pflag"
)

// CheckWords refuses a command line that pflag accepts, but with another meaning than the user probably intends.
// values has the words, in lower case, that are meant as the value of a switch if they follow it.
func CheckWords(flags *pflag.FlagSet, words, values []string) error {
	for i := 0; i < len(words) && words[i] != "--"; i++ {
		word := words[i]
		if name := strings.TrimLeftFunc(word, isDash); word != name && !strings.HasPrefix(word, "-") {
			if flag := FlagOf(flags, "--"+name); flag != nil {
				return fmt.Errorf("%s begins with a typographic dash; write --%s", word, flag.Name)
			}
		}
		flag := FlagOf(flags, word)
		if flag == nil || strings.Contains(word, "=") || i+1 == len(words) {
			continue
		}
		next := words[i+1]
		switch isSwitch := flag.NoOptDefVal != ""; {
		case isSwitch && slices.Contains(values, strings.ToLower(next)):
			return fmt.Errorf("%s takes no separate value; write --%s=%s, or move %[3]s to another place", word,
				flag.Name, next)
		case isSwitch:
		case next == "--" || FlagOf(flags, next) != nil:
			return fmt.Errorf("%s needs a value, but %s follows; if that is the value, write --%s=%[2]s", word,
				next, flag.Name)
		default:
			i++
		}
	}
	return nil
}

func isDash(r rune) bool { return unicode.Is(unicode.Dash, r) }

// FlagOf returns the flag of a word such as --name, --name=value or -n, or nil.
func FlagOf(flags *pflag.FlagSet, word string) *pflag.Flag {
	word, _, _ = strings.Cut(word, "=")
	if name, isLong := strings.CutPrefix(word, "--"); isLong {
		return flags.Lookup(name)
	}
	if len(word) == 2 && word[0] == '-' {
		return flags.ShorthandLookup(word[1:])
	}
	return nil
}
