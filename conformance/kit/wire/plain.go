package wire

import (
	"errors"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Errors of [ParsePlain].
var (
	ErrBlank   = errors.New(`a blank is not a value: write null or ""`)
	ErrNumeral = errors.New("integer expected in plain digits")
	ErrBoolean = errors.New("YAML 1.1 reads it as true or false")
	ErrWord    = errors.New("some YAML readers take it for something other than a string")
)

// maxDigits is the maximum length of an integer. Cases only need integers up to a
// little more than 64 bits.
const maxDigits = 100

var (
	integer = regexp.MustCompile(`^-?(0|[1-9][0-9]*)$`)

	// numeral matches everything that a YAML parser may read as a number or a date:
	// 010, 0x10, 1_000, +8, 1:30, 1e3, 1.0, .5, .inf, 2001-01-01.
	numeral = regexp.MustCompile(`^[-+]?(\.?[0-9][0-9a-fA-FxXoO_.,:+-]*|\.(?i:inf|nan))$`)
)

// Strings that a YAML parser may read as something else, in upper or lower case.
var (
	booleans = []string{"y", "n", "yes", "no", "on", "off", "true", "false"}
	words    = []string{"null", "~", "=", "<<"}
)

// ParsePlain parses a value without quotes: null, true, false, an integer or a
// string. Each value has only one spelling.
func ParsePlain(s string) (any, error) {
	switch lower := strings.ToLower(s); {
	case s == "":
		return nil, ErrBlank
	case s == "null":
		return nil, nil
	case s == "true" || s == "false":
		return s == "true", nil
	case slices.Contains(booleans, lower):
		return nil, ErrBoolean
	case slices.Contains(words, lower):
		return nil, ErrWord
	case isNumeral(s):
		return parseInteger(s)
	}
	return s, nil
}

// isNumeral decides the usual words and numbers without the cost of the pattern. The string must not be empty.
func isNumeral(s string) bool {
	const digits = "0123456789"
	if !strings.ContainsAny(s[:1], digits+"-+.") {
		return false
	}
	return strings.TrimLeft(s, digits) == "" || numeral.MatchString(s)
}

// parseInteger returns an int64, or a *big.Int if the integer does not fit.
func parseInteger(s string) (any, error) {
	if n, err := strconv.ParseInt(s, 10, 64); err == nil && strconv.FormatInt(n, 10) == s {
		return n, nil // the usual case, without the cost of the pattern
	}
	if !integer.MatchString(s) || s == "-0" || len(s) > maxDigits {
		return nil, ErrNumeral
	}
	n, _ := new(big.Int).SetString(s, 10)
	return n, nil
}
