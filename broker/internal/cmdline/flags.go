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

// A readValue passes each text of a flag through a reader.
type readValue struct {
	pflag.Value
	read    reader // nil for free text, or if the command reads the value
	earlier string // the value from the flag's last use
}

var errEmpty = errors.New("is empty; give it a value, or leave it out")

func (v *readValue) Set(text string) (err error) {
	if strings.TrimSpace(text) == "" { // probably a variable of the shell that is not set
		return errEmpty
	}
	if v.read != nil {
		if text, err = v.read(text); err != nil {
			return err
		}
	}
	if v.earlier != "" && v.earlier != text && !isList(v) { // the user may expect both to count
		return errors.New("is a second value, but the flag takes only one")
	}
	v.earlier = text
	if err = v.Value.Set(text); err != nil && v.read != nil {
		return errTooLarge // for an int of 32 bits
	}
	return err
}

// isList reports whether a flag collects its values. Like cobra's completion, it goes by the name of the type.
func isList(value pflag.Value) bool {
	return strings.HasSuffix(value.Type(), "Slice") || strings.HasSuffix(value.Type(), "Array")
}

// UseReaders gives each flag the reader of its kind. Each flag then refuses an empty value, and unless it is a list,
// a second value that differs from the first.
func UseReaders(flags *pflag.FlagSet) {
	flags.VisitAll(func(flag *pflag.Flag) {
		flag.Value = &readValue{Value: flag.Value, read: readerOf(flag)}
		if flag.DefValue == "0s" || flag.DefValue == "[]" { // otherwise the help would show this default
			flag.DefValue = ""
		}
	})
}

// readerOf derives the reader from the flag's type, and from the word for its value in the help. It may return nil.
func readerOf(flag *pflag.Flag) reader {
	word, _ := pflag.UnquoteUsage(flag)
	switch valueType := flag.Value.Type(); {
	case word == "BYTES":
		return spelled(Size)
	case word == "FILE":
		return func(text string) (string, error) { return Path(text), nil }
	case word == "HOST:PORT":
		return listenAddress
	case valueType == "int", valueType == "int64":
		return spelled(Number)
	case valueType == "duration":
		return spelled(Duration)
	case valueType == "bool":
		return spelled(Switch)
	}
	return nil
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

func listenAddress(text string) (string, error) {
	address := strings.TrimSpace(text)
	if _, port, err := net.SplitHostPort(address); err != nil || port == "" || strings.Contains(address, "/") {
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
	if errors.Is(err, errEmpty) {
		return fmt.Errorf("--%s %w", invalid.GetFlag().Name, errEmpty)
	}
	value := strconv.Quote(invalid.GetValue())
	if strings.Contains(value, "@") { // perhaps a misplaced address with a password
		value = "the value"
	}
	return fmt.Errorf("--%s: %s %w", invalid.GetFlag().Name, value, invalid.Unwrap())
}
