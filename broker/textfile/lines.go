package textfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
)

// ErrLongLine is the error for a line above the limit.
var ErrLongLine = errors.New("the line is too long")

// Lines reads a stream line by line. It never waits for more than the end of the current line.
type Lines struct {
	// Nesting returns how many more brackets a text without CR opens than it closes. A CR inside
	// brackets does not end the line. If Nesting is nil, every CR does.
	Nesting func(text []byte) int

	source  *bufio.Reader
	text    *bufio.Reader // source in UTF-8; nil before the first read
	limit   int
	number  int
	afterCR bool // an LF would belong to the previous line
}

// NewLines returns a reader for lines of at most limit bytes in UTF-8.
func NewLines(source io.Reader, limit int) *Lines {
	return &Lines{source: bufio.NewReaderSize(source, 64<<10), limit: limit}
}

// Number returns the number of the line at which Next has stopped, from 1.
func (l *Lines) Number() int { return l.number }

// Next returns the next line that is not blank, without its end. It drops a byte order mark before any
// line, because files get concatenated. With an error, it returns what it has read of the line. So a last
// line without an end comes with [io.EOF].
func (l *Lines) Next() (line []byte, err error) {
	for err == nil {
		l.number++
		line, err = l.read()
		if line = withoutMark(line); len(bytes.TrimSpace(line)) > 0 {
			return line, err
		}
	}
	return nil, err
}

func (l *Lines) read() (line []byte, err error) {
	if l.text == nil {
		if l.text, _, err = decode(l.source); err != nil {
			return nil, err
		}
	}
	depth, counted := 0, 0 // open brackets in line[:counted]
	for {
		if _, err := l.text.Peek(1); err != nil {
			return line, err
		}
		part, _ := l.text.Peek(l.text.Buffered()) // buffered bytes cannot fail
		end := bytes.IndexAny(part, "\r\n")
		if end < 0 {
			end = len(part)
		}
		if len(line)+end > l.limit {
			return line, ErrLongLine
		}
		line = append(grow(line, end), part[:end]...)
		var last byte // 0 if the part has no line end
		if end < len(part) {
			last = part[end]
		}
		_, _ = l.text.Discard(min(end+1, len(part)))
		paired := l.afterCR && end == 0
		l.afterCR = false
		if last == '\r' && l.Nesting != nil {
			depth += l.Nesting(line[counted:])
			counted = len(line) + 1
		}
		switch {
		case last == '\n' && !paired:
			return bytes.TrimRight(line, "\r"), nil
		case last == '\r' && depth <= 0:
			l.afterCR = true
			return line, nil
		case last == '\r':
			line = append(line, last)
		}
	}
}

// grow doubles the capacity if necessary. append alone would allocate five times the length of a long line.
func grow(line []byte, more int) []byte {
	if len(line)+more <= cap(line) {
		return line
	}
	return append(make([]byte, 0, max(2*cap(line), len(line)+more)), line...)
}
