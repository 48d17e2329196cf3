// Package textfile reads text as people and their tools save it: in UTF-8, or in UTF-16 with a byte order mark, and
// with LF, CR LF or CR at the end of a line. The commands read all of their input through it.
package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ErrEncoding is the error for text that is invalid in its encoding.
var ErrEncoding = errors.New("save it as UTF-8")

// ErrZeroBytes is the error for a line with zero bytes.
var ErrZeroBytes = fmt.Errorf("has zero bytes, so it is binary, UTF-32, or UTF-16 without a byte order mark, "+
	"as >> appends it in PowerShell 5: %w", ErrEncoding)

var errDamaged = fmt.Errorf("the text begins as UTF-16, but is damaged or has the replacement character U+FFFD: %w",
	ErrEncoding)

const byteOrderMark = "\uFEFF"

// Decode returns the text in UTF-8, without its byte order mark. unmarked is the encoding of a text that has no mark.
// With [encoding.Nop], the bytes of such a text pass unchanged, also if they are not UTF-8.
func Decode(source io.Reader, unmarked encoding.Encoding) io.Reader {
	plain := unmarked.NewDecoder()
	return transform.NewReader(source, &decoder{Transformer: unicode.BOMOverride(plain), plain: plain})
}

// A decoder adds two things to [unicode.BOMOverride]. It fails at damaged UTF-16, which would silently become U+FFFD.
// And it does not wait for the three bytes of a mark that cannot come, because a pipe's first line may be shorter.
type decoder struct {
	transform.Transformer
	plain             transform.Transformer // for a text without a mark
	hasBegun, isUTF16 bool
}

func (d *decoder) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	if !d.hasBegun && len(src) > 0 {
		d.isUTF16 = bytes.HasPrefix(src, []byte("\xff\xfe")) || bytes.HasPrefix(src, []byte("\xfe\xff"))
		if src[0] < utf8.RuneSelf {
			d.Transformer = d.plain
		}
	}
	written, read, err = d.Transformer.Transform(dst, src, atEOF)
	d.hasBegun = d.hasBegun || read > 0
	if d.isUTF16 {
		if i := bytes.Index(dst[:written], []byte("\uFFFD")); i >= 0 {
			return i, read, errDamaged
		}
	}
	return written, read, err
}

// CheckUTF8 returns an error with the first line that is not UTF-8. Such a text has one of many legacy encodings, and
// nothing tells which.
func CheckUTF8(text []byte) error {
	number := 0
	for line := range bytes.Lines(text) {
		if number++; !utf8.Valid(line) {
			return fmt.Errorf("line %d is not UTF-8: %w", number, ErrEncoding)
		}
	}
	return nil
}
