package main

import (
	"bufio"
	"cmp"
	"io"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
)

const (
	byteOrderMark    = "\ufeff"
	encodingExamples = "windows-1252, windows-1251, macintosh or shift_jis"
	encodingAdvice   = "name the input's encoding, as in --encoding " + encodingExamples
)

// encodingAliases has common names that the standards lack.
var encodingAliases = map[string]string{
	"utf-16-le": "utf-16le", "utf-16-be": "utf-16be", "latin-1": "latin1",
	"macroman": "macintosh", "mac-roman": "macintosh",
	"cp932": "shift_jis", "cp936": "gbk", "cp949": "euc-kr", "cp950": "big5",
}

// unicodeName matches the encodings that textfile recognizes by itself, with their byte order.
var unicodeName = regexp.MustCompile(`^(utf-?(8|8-sig|8-?bom|16|32(-?[lb]e)?)|ucs-2|unicode|cp65001)$`)

// findEncoding reads the value of --encoding. It returns nil for a [unicodeName].
func findEncoding(text string) (encoding.Encoding, error) {
	name := strings.ReplaceAll(strings.ToLower(strings.TrimSpace(text)), "_", "-")
	if _, err := strconv.Atoi(name); err == nil {
		name = "cp" + name
	}
	if unicodeName.MatchString(name) {
		return nil, nil
	}
	found, err := htmlindex.Get(cmp.Or(encodingAliases[name], name))
	if err != nil {
		found, _ = ianaindex.IANA.Encoding(name) // has the code pages of DOS
	}
	if found == nil || found == encoding.Replacement {
		return nil, usagef("--encoding %q must be a name such as %s", text, encodingExamples)
	}
	return found, nil
}

// isUnmarkedUTF8 reports whether the text is UTF-8 with more than ASCII, and without a byte order mark. Text in another
// encoding passes this test by chance only if it is very short.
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
