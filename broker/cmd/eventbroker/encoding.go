package main

import (
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
)

const (
	encodingExamples = "windows-1252, windows-1251, macintosh, shift_jis or utf-16le"
	encodingAdvice   = "name the input's encoding, as in --encoding " + encodingExamples
)

// findEncoding reads the value of --encoding. It returns nil for UTF-8, and for UTF-16 without a byte order, because
// only a mark can tell that order.
func findEncoding(text string) (encoding.Encoding, error) {
	found, err := htmlindex.Get(text)
	if err != nil {
		found, _ = ianaindex.IANA.Encoding(text) // has the code pages of DOS
	}
	if found == nil || found == encoding.Replacement {
		return nil, usagef("--encoding %q must be a standard name such as %s; UTF-32 is not supported", text,
			encodingExamples)
	}
	name, _ := htmlindex.Name(found) // empty for a code page of DOS
	if name == "utf-8" || (name == "utf-16le" && !strings.EqualFold(strings.TrimSpace(text), name)) {
		return nil, nil
	}
	return found, nil
}
