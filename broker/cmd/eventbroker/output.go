package main

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"sync"
	"unicode"
	"unicode/utf16"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// A checkedWriter remembers its first error, and writes nothing after it.
type checkedWriter struct {
	io.Writer
	err error
}

func (w *checkedWriter) Write(p []byte) (n int, err error) {
	if w.err == nil {
		n, w.err = w.Writer.Write(p)
	}
	return n, w.err
}

// report prints the result of a command: the value with --json, and otherwise the text.
func (a *app) report(value any, format string, args ...any) {
	if a.json {
		line, _ := encodeJSON(value) // every result can be encoded
		fmt.Fprint(a.out, address.HideWhole(line, a.given...))
	} else {
		fmt.Fprintln(a.out, printableLines(address.HideWhole(fmt.Sprintf(format, args...), a.given...)))
	}
}

// warnings lets the goroutines of the library warn one at a time.
var warnings sync.Mutex

// warn prints a warning about a command that has succeeded.
func (a *app) warn(format string, args ...any) {
	warnings.Lock()
	defer warnings.Unlock()
	fmt.Fprintln(a.err, "eventbroker: warning:", printableLines(fmt.Sprintf(format, args...)))
}

// printJSON prints the value on one line.
func (a *app) printJSON(value any) error {
	line, err := encodeJSON(value)
	if err == nil {
		_, err = io.WriteString(a.out, line)
	}
	return err
}

// encodeJSON returns the value as one line. It escapes all characters that a terminal would obey.
func encodeJSON(value any) (string, error) {
	var encoded, line strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return "", err
	}
	for _, r := range encoded.String() {
		if r == '\n' || unicode.IsGraphic(r) {
			line.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&line, `\u%04x`, unit)
		}
	}
	return line.String(), nil
}

// printableLines escapes all characters that a terminal would obey, except line feeds.
func printableLines(text string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || admin.IsPrintable(r) {
			return r
		}
		return unicode.ReplacementChar
	}, text)
}

// someOf lists the first names, and counts the others.
func someOf(names []string, shown int) string {
	if len(names) <= shown {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s, and %s more", strings.Join(names[:shown], ", "), figure.Number(len(names)-shown))
}
