// Package cmdline reads the command lines of the programs as people type them. Each kind of value has one reader. A
// reader accepts the usual spellings, and refuses a text that has two meanings.
package cmdline

import (
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/pflag"
)

// A reader returns a value in the spelling of pflag. Its error completes a sentence about the text.
type reader func(text string) (string, error)

// A readValue passes its text through a reader.
type readValue struct {
	pflag.Value
	read reader
}

func (v readValue) Set(text string) error {
	clean, err := v.read(text)
	if err == nil && v.Value.Set(clean) != nil {
		err = errTooLarge // for an int of 32 bits
	}
	return err
}

// UseReaders gives each flag the reader of its kind.
func UseReaders(flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		read := kindOf(flag).read
		if read == nil {
			return
		}
		flag.Value = readValue{flag.Value, read}
		if flag.DefValue == "0s" { // otherwise the help would show this default
			flag.DefValue = "0"
		}
	})
}

// A kind says how people write the value of a flag. Free text has the zero kind.
type kind struct {
	read reader // nil if the command reads the value
	join joiner // nil if a value has no spaces
}

// A joiner reports whether the words of the text are meant as one value. The error says why that value is refused.
type joiner func(text string) (isOneValue bool, _ error)

// kindOf derives the kind from the flag's type, and from the word for its value in the help.
func kindOf(flag *pflag.Flag) kind {
	word, _ := pflag.UnquoteUsage(flag)
	switch valueType := flag.Value.Type(); {
	case word == "BYTES":
		return kind{spelled(Size), size.join}
	case word == "FILE":
		return kind{func(text string) (string, error) { return Path(text), nil }, joinPath}
	case word == "HOST:PORT":
		return kind{read: func(text string) (string, error) { return listenAddress(text, flag.DefValue == "") }}
	case valueType == "int", valueType == "int64":
		return kind{spelled(Number), count.join}
	case word == "TOPIC=N":
		return kind{join: func(text string) (bool, error) { return count.join(text[strings.Index(text, "=")+1:]) }}
	case valueType == "duration":
		return kind{spelled(Duration), joinDuration}
	case word == "TIME", word == "PLACE":
		return kind{join: joinPlace}
	case valueType == "bool":
		return kind{read: spelled(Switch)}
	}
	return kind{}
}

func joinPath(path string) (bool, error) {
	_, err := os.Stat(Path(path))
	return err == nil, nil
}

func spelled[Value any](read func(string) (Value, error)) reader {
	return func(text string) (string, error) {
		value, err := read(text)
		return fmt.Sprint(value), err
	}
}

// Switch reads true, yes, on or 1, and their opposites.
func Switch(text string) (bool, error) {
	word := strings.ToLower(strings.TrimSpace(text))
	switch word {
	case "yes", "on":
		return true, nil
	case "no", "off":
		return false, nil
	}
	isOn, err := strconv.ParseBool(word)
	if err != nil {
		return false, errors.New("must be true or false")
	}
	return isOn, nil
}

// Path expands a leading ~, which a shell leaves in quotes and after "=". A file or folder named ~ comes first.
func Path(text string) string {
	if !strings.HasPrefix(filepath.ToSlash(text), "~/") {
		return text
	}
	home, err := os.UserHomeDir()
	if _, missing := os.Lstat("~"); err != nil || missing == nil {
		return text
	}
	return home + text[1:]
}

func listenAddress(text string, isOptional bool) (string, error) {
	address := strings.TrimSpace(text)
	if address == "" && isOptional {
		return "", nil
	}
	if _, _, err := net.SplitHostPort(address); err != nil || strings.Contains(address, "/") {
		return "", errors.New("must look like HOST:PORT, or :PORT for all addresses of this machine")
	}
	return address, nil
}

// Explain returns an error of pflag in the words of the reader that has refused the value.
func Explain(err error) error {
	invalid, ok := errors.AsType[*pflag.InvalidValueError](err)
	if !ok {
		return err
	}
	value := strconv.Quote(invalid.GetValue())
	if strings.Contains(value, "@") { // perhaps a misplaced address with a password
		value = "the value"
	}
	return fmt.Errorf("--%s: %s %w", invalid.GetFlag().Name, value, invalid.Unwrap())
}

// RefuseLists makes these flags refuse a second, different value, because the user may expect both to count. It ignores
// the names of flags that do not exist.
func RefuseLists(flags *pflag.FlagSet, names ...string) {
	for _, name := range names {
		if flag := flags.Lookup(name); flag != nil {
			flag.Value = singleValue{flag.Value, flag}
		}
	}
}

type singleValue struct {
	pflag.Value
	flag *pflag.Flag
}

func (v singleValue) Set(text string) error {
	before := v.String()
	err := v.Value.Set(text)
	if err == nil && v.flag.Changed && v.String() != before {
		return errors.New("is a second value; run the command once for each")
	}
	return err
}
