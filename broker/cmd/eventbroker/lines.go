package main

import (
	"bufio"
	"errors"
	"io"
	"iter"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

var errBinary = errors.New("the input is not text: it is compressed, binary, or UTF-16 without a byte order mark; " +
	"unpack it, add --encoding utf-16, or add --whole for a broker with binary payloads")

// lines returns the lines of a text, which may end with LF, CRLF or CR. It drops a byte order mark before any line,
// because files get concatenated. A line of more than limit bytes gives a longLineError. After any other error the
// sequence ends.
func lines(text *bufio.Reader, limit int) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		reader := lineReader{Reader: text}
		for first := true; ; first = false {
			line, err := reader.read(limit + len(byteOrderMark) + 1)
			if errors.Is(err, io.EOF) {
				return
			}
			line = strings.TrimPrefix(line, byteOrderMark)
			if first && strings.Contains(line, "\x00") {
				err = errBinary
			}
			switch {
			case err != nil:
				yield("", err)
				return
			case len(line) > limit:
				if !yield("", longLineError(limit)) {
					return
				}
			case !yield(line, nil):
				return
			}
		}
	}
}

// A lineReader never reads ahead, so it returns a line as soon as its first ending byte has come.
type lineReader struct {
	*bufio.Reader
	afterCR bool // the last line has ended with CR, so an LF belongs to it
	inLine  bool // the last line was cut, and its rest is unread
}

// read returns the next line, cut to limit bytes. If the input fails, the line that it has begun is lost.
func (r *lineReader) read(limit int) (string, error) {
	var line strings.Builder
	for line.Len() < limit {
		c, err := r.ReadByte()
		if errors.Is(err, io.EOF) && line.Len() > 0 {
			return line.String(), nil
		} else if err != nil {
			return "", err
		}
		afterCR := r.afterCR
		ends := c == '\n' || c == '\r'
		r.afterCR = c == '\r'
		switch {
		case afterCR && c == '\n':
		case r.inLine:
			r.inLine = !ends
		case ends:
			return line.String(), nil
		default:
			line.WriteByte(c)
		}
	}
	r.inLine = true
	return line.String(), nil
}

// readWhole returns all of the input as one payload. A text loses its byte order mark.
func readWhole(in io.Reader, limit int, isText bool) (string, error) {
	content, err := io.ReadAll(io.LimitReader(in, int64(limit+len(byteOrderMark))+1))
	payload := string(content)
	if isText {
		payload = strings.TrimPrefix(payload, byteOrderMark)
	}
	if len(payload) > limit {
		return "", longLineError(limit)
	}
	return payload, err
}

// A longLineError has the limit that a payload exceeds.
type longLineError int

func (e longLineError) Error() string {
	return "it is longer than the broker's max_payload of " + figure.Count(int(e), "byte")
}
