// Package textfile reads text as people and their tools save it: in UTF-8, UTF-16 or UTF-32, with or
// without a byte order mark, and with LF, CR LF or CR at the end of a line. The commands read all of
// their input through it.
package textfile

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"regexp"
	"unicode/utf16"
	"unicode/utf8"
)

// ErrEncoding is the error for text that is invalid in its encoding.
var ErrEncoding = errors.New("save it as UTF-8")

// ErrZeroBytes is the error for a line with zero bytes in a text that begins as UTF-8.
var ErrZeroBytes = fmt.Errorf("has zero bytes, so it is probably UTF-16, which >> appends in PowerShell 5: %w",
	ErrEncoding)

const byteOrderMark = '\uFEFF'

func withoutMark(text []byte) []byte { return bytes.TrimPrefix(text, []byte(string(byteOrderMark))) }

// CheckUTF8 returns an error with the first line that has zero bytes or is not UTF-8. In the second
// case, the text has one of many legacy encodings, and nothing tells which.
func CheckUTF8(text []byte) error {
	number := 0
	for line := range bytes.Lines(text) {
		switch number++; {
		case bytes.IndexByte(line, 0) >= 0:
			return fmt.Errorf("line %d %w", number, ErrZeroBytes)
		case !utf8.Valid(line):
			return fmt.Errorf("line %d is not UTF-8: %w", number, ErrEncoding)
		}
	}
	return nil
}

// An encoding is UTF-16 or UTF-32.
type encoding struct {
	width int // bytes of a code unit
	order binary.ByteOrder
}

// UTF-32 comes first, because its little-endian form begins like little-endian UTF-16.
var wideEncodings = []encoding{
	{4, binary.LittleEndian}, {4, binary.BigEndian}, {2, binary.LittleEndian}, {2, binary.BigEndian},
}

func (e encoding) unit(data []byte) rune {
	if e.width == 2 {
		return rune(e.order.Uint16(data))
	}
	return rune(e.order.Uint32(data))
}

// DecodeMarked returns the text in UTF-8 if it begins with a byte order mark of UTF-16, and keeps the mark. Otherwise
// it returns the source, which may be binary.
func DecodeMarked(source *bufio.Reader) (*bufio.Reader, error) {
	first, err := source.Peek(1)
	switch {
	case err != nil && !errors.Is(err, io.EOF):
		return nil, err
	case len(first) == 0 || first[0] < 0xFE:
		return source, nil
	}
	return Decode(source)
}

// Decode returns the text in UTF-8, and keeps a byte order mark. It passes on invalid UTF-8.
func Decode(source *bufio.Reader) (*bufio.Reader, error) {
	text, _, err := decode(source)
	return text, err
}

// decode returns the text in UTF-8, and the bytes of a code unit in the source. As in YAML, a wide
// encoding must begin with a byte order mark or an ASCII character.
func decode(source *bufio.Reader) (text *bufio.Reader, width int, err error) {
	head, err := source.Peek(2) // no more than necessary, because a pipe may not have more yet
	mayBeWide := func() bool { return head[0] == 0 || head[1] == 0 || head[0] >= 0xFE }
	if err == nil && mayBeWide() {
		head, err = source.Peek(4)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, 0, err
	}
	for _, e := range wideEncodings {
		if len(head) < e.width {
			continue
		}
		if first := e.unit(head); first == byteOrderMark || (0 < first && first < utf8.RuneSelf) {
			return bufio.NewReader(&wideReader{encoding: e, source: source}), e.width, nil
		}
	}
	return source, 1, nil
}

// A wideReader converts to UTF-8. Unlike golang.org/x/text, it fails instead of replacing invalid text.
type wideReader struct {
	encoding
	source *bufio.Reader
	ready  bytes.Buffer
	err    error  // follows the text in ready
	tail   []byte // the source after its last ASCII character
}

// appendedUTF8 matches a tail that has a word, a blank and a final LF when it is read as UTF-8. Such
// bytes are also valid UTF-16, mostly Chinese characters, which a comment would hide. Real Chinese has
// the bytes of a word and a blank now and then, so the LF is necessary. With CR LF, as cmd appends it, two
// characters are enough.
var appendedUTF8 = regexp.MustCompile(`(?s)[[:alpha:]]{3}:?[ \t].*\n$|[ -~]{2}\r\n$`)

// Read waits for the source only until it has one character.
func (w *wideReader) Read(p []byte) (int, error) {
	canAddAtOnce := func() bool { return w.ready.Len() < len(p) && w.source.Buffered() >= w.width }
	for w.err == nil && (w.ready.Len() == 0 || canAddAtOnce()) {
		var r rune
		if r, w.err = w.nextRune(); w.err == nil {
			w.ready.WriteRune(r)
		}
	}
	if w.ready.Len() == 0 {
		return 0, w.err
	}
	return w.ready.Read(p)
}

func (w *wideReader) nextRune() (rune, error) {
	r, err := w.nextUnit()
	if err == nil && w.width == 2 && utf16.IsSurrogate(r) {
		var low rune
		if low, err = w.nextUnit(); err != nil && !errors.Is(err, io.EOF) {
			return 0, err
		}
		if r = utf16.DecodeRune(r, low); r == utf8.RuneError {
			return 0, w.invalid()
		}
	}
	if err == nil && !utf8.ValidRune(r) {
		return 0, w.invalid()
	}
	return r, err
}

func (w *wideReader) nextUnit() (rune, error) {
	data, err := w.source.Peek(w.width)
	switch {
	case errors.Is(err, io.EOF) && (len(data) > 0 || appendedUTF8.Match(w.tail)):
		return 0, w.invalid()
	case err != nil:
		return 0, err
	}
	r := w.unit(data)
	if w.tail = append(w.tail, data...); r < utf8.RuneSelf {
		w.tail = w.tail[:0]
	}
	_, err = w.source.Discard(w.width)
	return r, err
}

func (w *wideReader) invalid() error {
	return fmt.Errorf("the text begins as UTF-%d, but is damaged or goes on in another encoding: %w",
		8*w.width, ErrEncoding)
}
