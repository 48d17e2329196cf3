//go:build !windows

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"syscall"
	"unicode/utf8"
)

// The parts of messages that depend on the system.
const (
	endOfInput  = "Ctrl-D"
	moveCommand = "mv"
)

const errDenied = syscall.EACCES

func isClosedPipe(err error) bool { return errors.Is(err, syscall.EPIPE) }

func standardInput(context.Context) io.Reader { return os.Stdin }

var plainWord = regexp.MustCompile(`^[A-Za-z0-9_./:,@+-]+$`)

// shellWord quotes a word for a POSIX shell, if it needs that. The result is safe for a terminal.
func shellWord(word string) string {
	switch {
	case plainWord.MatchString(word):
		return word
	case utf8.ValidString(word) && printableLines(word) == word && !strings.Contains(word, "\n"):
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	quoted := "$'"
	for _, b := range []byte(word) {
		if b < ' ' || b > '~' || b == '\'' || b == '\\' {
			quoted += fmt.Sprintf(`\%03o`, b)
		} else {
			quoted += string(rune(b))
		}
	}
	return quoted + "'"
}
