package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"time"
	"unicode/utf16"

	"golang.org/x/sys/windows"

	"github.com/eventbroker/eventbroker/broker/admin"
)

// The parts of messages that depend on the system.
const (
	endOfInput  = "Ctrl-Z and Enter"
	moveCommand = "move"
)

const errDenied = windows.ERROR_ACCESS_DENIED

func isClosedPipe(err error) bool {
	return errors.Is(err, windows.ERROR_NO_DATA) || errors.Is(err, windows.ERROR_BROKEN_PIPE) ||
		errors.Is(err, windows.ERROR_PIPE_NOT_CONNECTED)
}

// standardInput returns standard input, with an end that waits a moment for Ctrl-C. Windows ends the read of a console,
// and perhaps the writer of a pipe, before it tells this process. So an interrupted input would seem complete.
func standardInput(ctx context.Context) io.Reader {
	if info, err := os.Stdin.Stat(); err == nil && info.Mode().IsRegular() {
		return os.Stdin
	}
	return io.MultiReader(os.Stdin, delayedEnd{ctx})
}

// A delayedEnd is an empty input that fails if its context ends soon.
type delayedEnd struct{ ctx context.Context }

func (e delayedEnd) Read([]byte) (int, error) {
	select {
	case <-e.ctx.Done():
		return 0, e.ctx.Err()
	case <-time.After(100 * time.Millisecond):
		return 0, io.EOF
	}
}

// plainWord excludes a word such as -a.b, which PowerShell would split.
var plainWord = regexp.MustCompile(`^([A-Za-z0-9_./\\][A-Za-z0-9_./\\:~+-]*|-[A-Za-z0-9_-]*)$`)

// shellWord quotes a word for cmd and PowerShell, if it needs that. The result is safe for a terminal. A character that
// either shell obeys between double quotes becomes an expression of PowerShell, which is harmless text in cmd.
func shellWord(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	var quoted strings.Builder
	for i, r := range word {
		escapesQuote := r == '\\' && i == len(word)-1
		if admin.IsPrintable(r) && !strings.ContainsRune("\"“”„$`%!", r) && !escapesQuote {
			quoted.WriteRune(r)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, r) {
			fmt.Fprintf(&quoted, "$([char]%d)", unit)
		}
	}
	return `"` + quoted.String() + `"`
}
