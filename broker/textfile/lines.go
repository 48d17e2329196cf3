package textfile

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"

	"golang.org/x/text/encoding"
)

// ErrLongLine is the error for a line above the limit. Reading can go on with the next line.
var ErrLongLine = errors.New("the line is too long")

// Lines reads a stream line by line. It never waits for more than the end of the current line.
type Lines struct {
	// Nesting returns how many more brackets a text without CR opens than it closes. A CR inside
	// brackets does not end the line. If Nesting is nil, every CR does.
	Nesting func(text []byte) int

	scanner *bufio.Scanner
	limit   int
	number  int
	end     byte // the CR or LF after the scanner's last token; 0 if the input or the buffer has ended first

	// The scanner offers the start of a line again after each read. These fields let split go on where it was.
	searched int // bytes without the end of the line
	counted  int // bytes that Nesting has seen
	depth    int // open brackets in those bytes
}

// slack is the room beside the longest line: for the LF of the previous line, a byte order mark, and the line's end.
const slack = 1 + len(byteOrderMark) + 1

// NewLines returns a reader for lines of at most limit bytes in UTF-8.
func NewLines(source io.Reader, limit int) *Lines { return NewLinesIn(source, encoding.Nop, limit) }

// NewLinesIn is [NewLines] with the encoding of a text that has no byte order mark; see [Decode].
func NewLinesIn(source io.Reader, unmarked encoding.Encoding, limit int) *Lines {
	l := &Lines{scanner: bufio.NewScanner(Decode(source, unmarked)), limit: limit, end: '\n'}
	// The scanner doubles its buffer. From this size it reaches the limit without one more step for the slack.
	size := limit + slack
	for size > 64<<10 {
		size = (size + 1) / 2
	}
	l.scanner.Buffer(make([]byte, size), limit+slack)
	l.scanner.Split(l.split)
	return l
}

// Number returns the number of the line at which reading has stopped, from 1.
func (l *Lines) Number() int { return l.number }

// Next is [Lines.NextOrBlank], but skips blank lines.
func (l *Lines) Next() (line []byte, err error) {
	for err == nil {
		if line, err = l.NextOrBlank(); len(bytes.TrimSpace(line)) > 0 {
			return line, err
		}
	}
	return nil, err
}

// NextOrBlank returns the next line, without its end. It drops a byte order mark before any line, because files get
// concatenated. With an error, it returns what it has read of the line, which is valid until the next call. So a last
// line without an end comes with [io.EOF].
func (l *Lines) NextOrBlank() ([]byte, error) {
	l.number++
	for isRest := true; isRest; { // skips the rest of a long line
		isRest = l.end == 0
		if !l.scanner.Scan() {
			return nil, cmp.Or(l.scanner.Err(), io.EOF)
		}
	}
	switch line := bytes.TrimPrefix(l.scanner.Bytes(), []byte(byteOrderMark)); {
	case len(line) > l.limit:
		return line, ErrLongLine
	case l.end == 0:
		return line, cmp.Or(l.scanner.Err(), io.EOF)
	default:
		return bytes.Clone(bytes.TrimRight(line, "\r")), nil
	}
}

// split is the [bufio.SplitFunc]. A CR ends its line at once, so the LF of CR LF stands before the next line.
func (l *Lines) split(data []byte, atEOF bool) (advance int, token []byte, _ error) {
	start := 0
	if l.end == '\r' && bytes.HasPrefix(data, []byte("\n")) {
		start = 1
	}
	l.searched = min(max(l.searched, start), len(data)) // after the end, the scanner has dropped the last LF
	switch end := l.findEnd(data); {
	case end >= 0:
		advance, token, l.end = end+1, data[start:end], data[end]
	case (atEOF && len(data) > start) || len(data) >= l.limit+slack:
		advance, token, l.end = len(data), data[start:], 0
	default:
		return 0, nil, nil
	}
	l.searched, l.counted, l.depth = 0, 0, 0
	return advance, token, nil
}

// findEnd returns the index of the CR or LF that ends the line, or -1.
func (l *Lines) findEnd(data []byte) int {
	for {
		line, _, hasLF := bytes.Cut(data[l.searched:], []byte("\n")) // two searches are faster than IndexAny
		line, _, hasCR := bytes.Cut(line, []byte("\r"))
		if !hasLF && !hasCR {
			l.searched = len(data)
			return -1
		}
		end := l.searched + len(line)
		if data[end] == '\n' || l.Nesting == nil {
			return end
		}
		if l.depth += l.Nesting(data[l.counted:end]); l.depth <= 0 {
			return end
		}
		l.searched, l.counted = end+1, end+1
	}
}
