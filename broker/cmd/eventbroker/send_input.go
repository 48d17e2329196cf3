package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"golang.org/x/text/encoding"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/payloads"
	"github.com/eventbroker/eventbroker/broker/textfile"
)

var errNoInput = usagef("PAYLOAD is missing, and standard input is neither a pipe nor a file; is a variable empty?\n" +
	"Write the PAYLOAD after TOPIC, or add --file FILE")

// A sendInput says where the payloads of send are, and how they are written.
type sendInput struct {
	payload      string // the argument PAYLOAD, or empty
	path         string // empty or "-" for standard input
	encodingName string
	fromLine     int
	whole        bool

	encoding     encoding.Encoding // of a text without a byte order mark; nil for UTF-8
	limits       broker.Options
	isPlain      bool // whether a header says that the lines are plain text
	isRedirected bool // whether standard input is a pipe or a file
}

func (in *sendInput) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&in.path, "file", "", "read this `FILE` instead of standard input")
	flags.StringVar(&in.encodingName, "encoding", "", "the `NAME` of the input's encoding, such as windows-1252")
	flags.IntVar(&in.fromLine, "from-line", 1, "begin at line `N` of the input; in an array, at item N")
	flags.BoolVar(&in.whole, "whole", false, "send all of the input as one record, with its line ends")
}

// checkFlags validates the flags, and finds the encoding.
func (in *sendInput) checkFlags(given func(flag string) bool) (err error) {
	hasInputFlag := in.whole || in.fromLine > 1 || given("encoding")
	switch {
	case in.fromLine < 1:
		return usagef("--from-line must be at least 1")
	case in.payload != "" && given("file"):
		return usagef("--file takes one file and no PAYLOAD, but %q is left over; put a value with spaces in quotes",
			in.payload)
	case in.payload != "" && hasInputFlag:
		return usagef("--whole, --from-line and --encoding are for --file or standard input, so they exclude a PAYLOAD")
	case in.whole && in.fromLine > 1:
		return usagef("--whole excludes --from-line")
	case given("encoding"):
		in.encoding, err = findEncoding(in.encodingName)
	}
	return err
}

func (in *sendInput) hasFile() bool { return in.path != "" && in.path != "-" }

func (in *sendInput) hasLines() bool { return in.payload == "" && !in.whole }

// unit returns the word for a payload in messages.
func (in *sendInput) unit(at payloads.Position) string {
	switch {
	case at.IsItem:
		return "item"
	case in.hasLines():
		return "line"
	}
	return "payload"
}

// isText reports whether the input must be text. Otherwise its bytes may be meant as they are.
func (in *sendInput) isText() bool {
	isTextFile := in.path != "" && (!in.whole || !in.limits.Binary)
	return in.encodingName != "" || isTextFile
}

// forEach calls use for each payload, and stops at the first error. It returns the position of that error, or of the
// input's end.
func (in *sendInput) forEach(
	ctx context.Context, source io.Reader, use func(string, payloads.Position) error,
) (payloads.Position, error) {
	checkAndUse := func(payload string, at payloads.Position) error {
		if err := cmp.Or(ctx.Err(), in.checkText(payload)); err != nil {
			return err
		}
		return use(payload, at)
	}
	first := payloads.Position{Number: 1}
	switch {
	case in.payload != "":
		if err := ctx.Err(); err != nil {
			return first, err
		}
		return first, use(in.payload, first)
	case in.whole:
		payload, err := in.readWhole(source)
		if err != nil {
			return first, err
		}
		return first, checkAndUse(payload, first)
	}
	end, err := payloads.Read(source, payloads.Options{
		Name: in.path, Encoding: cmp.Or(in.encoding, encoding.Nop), MaxPayload: in.limits.MaxPayload,
		From: in.fromLine, IsText: in.isText(), IsPlain: in.isPlain,
	}, checkAndUse)
	if err == nil && end == (payloads.Position{}) && in.lacksSource() {
		err = errNoInput
	}
	return end, err
}

// lacksSource reports whether standard input is a device, such as /dev/null under cron. An empty pipe or file is an
// export without records, but an empty device means that the PAYLOAD is missing.
func (in *sendInput) lacksSource() bool { return in.path == "" && !in.isRedirected }

// readWhole returns all of the source as one payload.
func (in *sendInput) readWhole(source io.Reader) (string, error) {
	if in.isText() {
		source = textfile.Decode(source, cmp.Or(in.encoding, encoding.Nop))
	}
	payload, err := io.ReadAll(io.LimitReader(source, int64(in.limits.MaxPayload)+1))
	switch {
	case len(payload) > in.limits.MaxPayload:
		return "", payloads.LengthError(in.limits.MaxPayload)
	case err != nil || len(payload) > 0:
		return string(payload), err
	case in.lacksSource():
		return "", errNoInput
	}
	return "", errors.New("the input is empty") // perhaps its producer has failed
}

// checkText refuses a part of the input that would become a record with broken characters.
func (in *sendInput) checkText(payload string) error {
	hasZeros := in.isText() && strings.Contains(payload, "\x00")
	switch {
	case hasZeros && in.whole:
		return payloads.ErrBinary
	case hasZeros:
		return fmt.Errorf("it %w", textfile.ErrZeroBytes)
	case in.encoding != nil && strings.ContainsRune(payload, utf8.RuneError): // the decoder replaces invalid bytes
		return fmt.Errorf("it is not valid in --encoding %s", in.encodingName)
	case in.isText() && !utf8.ValidString(payload):
		return errors.New("it is not UTF-8; " + encodingAdvice)
	case !in.isText() && !in.limits.Binary && !utf8.ValidString(payload):
		return errors.New("it is not UTF-8, and the broker lacks the option binary; " + encodingAdvice)
	}
	return nil
}
