package textfile

import (
	"fmt"
	"strings"
	"unicode"
)

const mostPrinted = 10_000 // bytes of one text

// Printable escapes control characters, so that a text from a file or an adapter cannot
// control the terminal or forge a line, and cuts off long texts.
func Printable(s string) string {
	var b strings.Builder
	for i, r := range s {
		if i >= mostPrinted {
			fmt.Fprintf(&b, "… (%d bytes)", len(s))
			break
		}
		if r == '\t' || unicode.IsPrint(r) {
			b.WriteRune(r)
			continue
		}
		fmt.Fprintf(&b, `\u{%x}`, r)
	}
	return b.String()
}
