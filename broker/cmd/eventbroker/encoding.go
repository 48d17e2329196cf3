package main

import (
	"bufio"
	"cmp"
	"io"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
)

const (
	byteOrderMark    = "\ufeff"
	encodingExamples = "windows-1252, windows-1251, macintosh or shift_jis"
	encodingAdvice   = "name the input's encoding, as in --encoding " + encodingExamples
)

// encodingAliases has the names of Python and Windows that the standards lack.
var encodingAliases = map[string]string{
	"utf-8-sig": "utf-8", "latin-1": "latin1", "macroman": "macintosh", "mac-roman": "macintosh",
	"cp932": "shift_jis", "cp936": "gbk", "cp949": "euc-kr", "cp950": "big5",
}

// findEncoding reads the value of --encoding. It returns nil for UTF-8.
func findEncoding(text string) (encoding.Encoding, error) {
	name := strings.ToLower(strings.TrimSpace(text))
	found, err := htmlindex.Get(cmp.Or(encodingAliases[name], name))
	if err != nil {
		found, _ = ianaindex.IANA.Encoding(name) // has the code pages of DOS
	}
	switch found {
	case nil, encoding.Replacement:
		return nil, usagef("--encoding %q must be a name such as %s; leave it out for UTF-8, UTF-16 and UTF-32", text,
			encodingExamples)
	case unicode.UTF8:
		return nil, nil
	}
	return found, nil
}

// isUnmarkedUTF8 reports whether the text is UTF-8 with more than ASCII, and without a byte order mark. Text in another
// encoding is hardly ever that by chance.
func isUnmarkedUTF8(text io.Reader) bool {
	reader := bufio.NewReader(text)
	if head, _ := reader.Peek(len(byteOrderMark)); string(head) == byteOrderMark {
		return false
	}
	exceedsASCII := false
	for {
		r, size, err := reader.ReadRune()
		switch {
		case err != nil:
			return exceedsASCII
		case r == 0, r == utf8.RuneError && size == 1:
			return false
		case size > 1:
			exceedsASCII = true
		}
	}
}
