// Package payloads splits the input of eventbroker send into the payloads of records. The beginning of the input
// decides its shape:
//
//   - In text, each line is a payload.
//   - JSON values follow each other. A value on one line keeps its bytes, and a value on several lines is compacted.
//   - One JSON array has a compacted payload for each item.
//   - A table with a title row, or with a line break in a cell, is refused.
//
// A payload is passed on as soon as it is complete. Only an input that begins with an array is held back, until its
// shape is certain.
package payloads

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/text/encoding"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
	"github.com/eventbroker/eventbroker/broker/textfile"
)

// ErrBinary is the error for an input whose first line has zero bytes.
var ErrBinary = errors.New("the input is not text: it is compressed, binary, UTF-32, or UTF-16 without a byte order " +
	"mark; unpack it, save it as UTF-8, or add --encoding utf-16le or utf-16be. " +
	"A binary payload needs --whole, and a broker with the option binary")

// A LengthError has the limit that a payload exceeds.
type LengthError int

func (e LengthError) Error() string {
	return "it is longer than the broker's max_payload of " + figure.Count(int(e), "byte")
}

const (
	plainFlag   = "--header content-type=text/plain"
	plainAdvice = "To send each line as it is, add " + plainFlag
)

// Options describe an input.
type Options struct {
	Name       string            // of the file, whose extension can tell the shape; may be empty
	Encoding   encoding.Encoding // of an input without a byte order mark; see [textfile.Decode]
	MaxPayload int
	From       int  // payloads with a lower [Position.Number] are skipped
	IsText     bool // whether a Ctrl-Z at the end of a line is no data
	IsPlain    bool // whether each line is a payload, whatever the input looks like
}

// A Position is the place of a payload.
type Position struct {
	Number int  // of the payload's first line, from 1
	IsItem bool // whether Number counts the items of an array instead, because they may share a line
	Blank  int  // the blank lines that were skipped so far
}

// Read calls use for each payload, and stops at the first error. It returns the position of that error, or of the last
// line or item. After an error or its end, the source must repeat that result.
func Read(source io.Reader, o Options, use func(string, Position) error) (Position, error) {
	h := &head{source: source}
	found, at, err := o.findShape(h)
	if err != nil {
		return at, err
	}
	source = io.MultiReader(bytes.NewReader(h.data), source)
	if found == array {
		return o.readArray(source, use)
	}
	r := &lineReader{Options: o, shape: found, lines: textfile.NewLinesIn(source, o.Encoding, o.maxIndented())}
	return r.read(use)
}

// maxIndented returns the most bytes of a JSON value before it is compacted.
func (o Options) maxIndented() int { return 16*o.MaxPayload + chunkBytes }

func (o Options) hasExtension(extensions ...string) bool {
	return slices.Contains(extensions, strings.ToLower(filepath.Ext(o.Name)))
}

type shape int

const (
	text   shape = iota
	rows         // text that may be a table without a title row
	values       // JSON values
	array
)

const (
	blanks     = " \t\r\n"
	ctrlZ      = "\x1a" // Windows' copy appends it when it joins files
	chunkBytes = 64 << 10
)

// findShape reads as little of the input as it can. It fails if the beginning shows that the input cannot be sent.
func (o Options) findShape(h *head) (shape, Position, error) {
	lines := textfile.NewLinesIn(bufio.NewReaderSize(h, chunkBytes), o.Encoding, o.MaxPayload+chunkBytes)
	first, _ := lines.Next() // the reader of the shape meets the same error
	at := Position{Number: lines.Number()}
	first = bytes.Trim(first, blanks+ctrlZ)
	isNamedJSON := o.hasExtension(".json", ".jsonl", ".ndjson")
	switch {
	case bytes.IndexByte(first, 0) >= 0:
		return text, at, ErrBinary
	case o.IsPlain || len(first) == 0:
		return text, at, nil
	case first[0] == '[' && (isNamedJSON || beginsArray(first)):
		if isJSON(first) {
			if next, _ := lines.Next(); len(bytes.Trim(next, ctrlZ)) > 0 {
				return values, at, nil
			}
		}
		// A pipe has no dry run, so this one finds a cut or a second array before the first item is sent.
		at, err := o.readArray(io.MultiReader(bytes.NewReader(h.data), h), func(string, Position) error { return nil })
		if errors.Is(err, errEndOfHead) {
			err = nil
		}
		return array, at, err
	case isNamedJSON || objectStart.Match(first):
		return values, at, nil
	}
	if line, err := o.checkText(o.firstLines(h)); err != nil {
		return text, Position{Number: line}, err
	}
	if cellBorder.Match(first) {
		return rows, at, nil
	}
	return text, at, nil
}

// firstLines returns the first lines that have arrived. It does not wait, because the next line of a log may take
// hours.
func (o Options) firstLines(h *head) (first []string) {
	const most = 100
	lines := textfile.NewLinesIn(bytes.NewReader(h.data), o.Encoding, len(h.data)+chunkBytes)
	for len(first) < most {
		line, err := lines.NextOrBlank()
		first = append(first, string(line))
		if err != nil {
			break
		}
	}
	return first
}

// maxHead is more than two of the longest payloads in UTF-16.
const maxHead = 5 << 20

var errEndOfHead = errors.New("end of the head")

// A head keeps what is read of the beginning of its source, so that it can be read again.
type head struct {
	source io.Reader
	data   []byte
}

func (h *head) Read(p []byte) (int, error) {
	if len(h.data) >= maxHead {
		return 0, errEndOfHead
	}
	n, err := h.source.Read(p)
	h.data = append(h.data, p[:n]...)
	return n, err
}
