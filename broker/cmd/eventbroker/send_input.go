package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"strings"
	"unicode/utf8"

	"github.com/spf13/pflag"
	"golang.org/x/text/encoding"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/textfile"
)

var errBinary = errors.New("the input is not text: it is compressed, binary, UTF-32, or UTF-16 without a byte order " +
	"mark; unpack it, save it as UTF-8, or add --encoding utf-16le or utf-16be. " +
	"A binary payload needs --whole, and a broker with the option binary")

var errNoInput = usagef("PAYLOAD is missing, and standard input is neither a pipe nor a file; is a variable empty?\n" +
	"Write the PAYLOAD after TOPIC, or add --file FILE")

var errIndented = errors.New("the input looks like indented JSON, but send makes a record of each line; " +
	"to send it as one record, add --whole")

var errIndentedArray = errors.New("the input looks like an indented JSON array; " + arrayAdvice +
	"; for one record with all items, add --whole")

// A sendInput says where the payloads of send are, and how they are written.
type sendInput struct {
	payload      string // the argument; empty if there is none
	path         string // empty or "-" for standard input
	encodingName string
	fromLine     int
	whole        bool

	encoding     encoding.Encoding // of a text without a byte order mark; nil for UTF-8
	limits       broker.Options
	isRedirected bool // whether standard input is a pipe or a file
}

func (in *sendInput) addFlags(flags *pflag.FlagSet) {
	flags.StringVar(&in.path, "file", "", "read this `FILE` instead of standard input")
	flags.StringVar(&in.encodingName, "encoding", "", "the `NAME` of the input's encoding, such as windows-1252")
	flags.IntVar(&in.fromLine, "from-line", 1, "begin at line `N` of the input")
	flags.BoolVar(&in.whole, "whole", false, "send all of the input as one record, with its line ends")
}

// checkFlags validates the flags, and finds the encoding.
func (in *sendInput) checkFlags(given func(flag string) bool) (err error) {
	hasInputFlag := in.whole || in.fromLine > 1 || given("encoding")
	switch {
	case in.fromLine < 1:
		return usagef("--from-line must be at least 1")
	case given("file") && in.path == "":
		return usagef("--file is empty; leave it out to read standard input")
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
func (in *sendInput) unit() string {
	if in.hasLines() {
		return "line"
	}
	return "payload"
}

// isText reports whether the input must be text. Otherwise its bytes may be meant as they are.
func (in *sendInput) isText() bool {
	isTextFile := in.path != "" && (!in.whole || !in.limits.Binary)
	return in.encodingName != "" || isTextFile
}

// An inputPosition is the place of a line or payload.
type inputPosition struct {
	number int // from 1
	blank  int // the blank lines that were skipped so far
}

// forEach calls use for each payload, and stops at the first error. It returns the position of the last line or payload
// that it has read.
func (in *sendInput) forEach(
	ctx context.Context, source io.Reader, use func(string, inputPosition) error,
) (at inputPosition, _ error) {
	for payload, err := range in.payloads(source) {
		at.number++
		err = cmp.Or(ctx.Err(), err)
		if in.hasLines() && in.isText() {
			payload = strings.TrimSuffix(payload, "\x1a") // Windows' copy appends Ctrl-Z when it joins files
		}
		switch {
		case at.number < in.fromLine && (err == nil || errors.As(err, new(longLineError))):
			continue
		case err != nil:
			return at, err
		case in.hasLines() && strings.Trim(payload, " \t") == "":
			at.blank++
			continue
		}
		if err := in.checkPayload(payload, at.number == at.blank+1); err != nil {
			return at, err
		}
		if err := use(payload, at); err != nil {
			return at, err
		}
	}
	if at.number == 0 && in.lacksSource() {
		return at, errNoInput
	}
	return at, nil
}

// lacksSource reports whether standard input is a device, such as /dev/null under cron. An empty pipe or file is an
// export without records, but an empty device means that the PAYLOAD is missing.
func (in *sendInput) lacksSource() bool { return in.path == "" && !in.isRedirected }

// payloads returns the argument, the lines of the source, or the whole source. Only the sequence reads the source.
func (in *sendInput) payloads(source io.Reader) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		switch {
		case in.hasLines():
			in.readLines(source, yield)
		case in.whole:
			yield(in.readWhole(source))
		default:
			yield(in.payload, nil)
		}
	}
}

// readLines yields each line, also a blank one. It goes on after a longLineError, and ends after any other error. If
// the source fails, the line that it has begun is lost.
func (in *sendInput) readLines(source io.Reader, yield func(string, error) bool) {
	lines := textfile.NewLinesIn(source, cmp.Or(in.encoding, encoding.Nop), in.limits.MaxPayload)
	for isFirst, goesOn := true, true; goesOn; {
		line, err := lines.NextOrBlank()
		switch isLast := errors.Is(err, io.EOF); {
		case isFirst && bytes.IndexByte(line, 0) >= 0:
			yield("", errBinary)
			return
		case errors.Is(err, textfile.ErrLongLine):
			goesOn = yield("", longLineError(in.limits.MaxPayload))
		case isLast && len(line) == 0:
			return
		case err != nil && !isLast:
			yield("", err)
			return
		default:
			goesOn = yield(string(line), nil)
		}
		isFirst = isFirst && len(line) == 0
	}
}

// readWhole returns all of the source as one payload.
func (in *sendInput) readWhole(source io.Reader) (string, error) {
	if in.isText() {
		source = textfile.Decode(source, cmp.Or(in.encoding, encoding.Nop))
	}
	payload, err := io.ReadAll(io.LimitReader(source, int64(in.limits.MaxPayload)+1))
	if len(payload) > in.limits.MaxPayload {
		return "", longLineError(in.limits.MaxPayload)
	}
	return string(payload), err
}

// A longLineError has the limit that a payload exceeds.
type longLineError int

func (e longLineError) Error() string {
	return "it is longer than the broker's max_payload of " + figure.Count(int(e), "byte")
}

// checkPayload refuses a part of the input that would become a broken record.
func (in *sendInput) checkPayload(payload string, isFirst bool) error {
	if in.payload != "" {
		return nil
	}
	hasZeros := in.isText() && strings.Contains(payload, "\x00")
	switch {
	case in.hasLines() && isFirst && strings.Trim(payload, "[{ \t") == "":
		if strings.HasPrefix(strings.TrimSpace(payload), "[") {
			return errIndentedArray
		}
		return errIndented
	case payload == "" && in.lacksSource():
		return errNoInput
	case payload == "" && in.hasFile():
		return errors.New("the file is empty")
	case hasZeros && in.whole:
		return errBinary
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
