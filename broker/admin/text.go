package admin

import (
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker/internal/figure"
)

// IsPrintable reports whether a terminal may get the character. Spaces of all widths, joiners and soft hyphens are
// printable, because ordinary writing has them.
func IsPrintable(r rune) bool {
	const joiners = "\u00ad\u200c\u200d\u2060"
	return unicode.IsGraphic(r) || strings.ContainsRune(joiners, r)
}

// Printable returns the text as one line that a terminal shows and does not obey. Control characters, marks that change
// the direction of writing, other invisible characters and bytes that are not UTF-8 become escapes such as \n and \x1b.
func Printable(text string) string {
	var printed strings.Builder
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		if IsPrintable(r) && (r != utf8.RuneError || size > 1) {
			printed.WriteRune(r)
		} else {
			quoted := strconv.Quote(text[:size])
			printed.WriteString(quoted[1 : len(quoted)-1])
		}
		text = text[size:]
	}
	return printed.String()
}

// Age returns a duration in the largest unit of which it has at least two, such as "90 s" or "3 min". A negative
// duration is "0 s"; it can occur because clocks differ.
func Age(d time.Duration) string { return figure.Age(d) }
