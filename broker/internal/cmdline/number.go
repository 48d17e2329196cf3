package cmdline

import (
	"errors"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// A quantity says how to read one kind of number.
type quantity struct {
	units map[string]int64 // in lower case
	form  error            // says what to type
}

var (
	count = quantity{
		units: map[string]int64{"": 1, "k": 1e3, "thousand": 1e3, "m": 1e6, "million": 1e6},
		form:  errors.New("must be a whole number such as 12 or 1,000,000"),
	}
	size = quantity{
		units: map[string]int64{
			"": 1, "b": 1, "byte": 1, "bytes": 1,
			"kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12,
			"kib": 1 << 10, "mib": 1 << 20, "gib": 1 << 30, "tib": 1 << 40,
			"ki": 1 << 10, "mi": 1 << 20, "gi": 1 << 30, "ti": 1 << 40,
		},
		form: errors.New("must be a whole number of bytes such as 4096, 64KiB (65,536) or 10MB (10,000,000)"),
	}
)

var (
	errTooLarge  = errors.New("is too large")
	errAmbiguous = errors.New("may have thousands or a fraction, so write it without the dot")
)

// term matches a number with its unit. Its parts are the digits before the dot, the fraction, and the unit.
var term = regexp.MustCompile(`^([1-9]\d{0,2}(?:[,' ]\d{3})+|\d+(?:_\d+)*)(\.\d+)? *([A-Za-z]*) *`)

var (
	otherBase       = regexp.MustCompile(`^[+-]?0[xXoObB][0-9A-Fa-f_]+$`)
	dottedThousands = regexp.MustCompile(`^[1-9]\d{0,2}\.\d{3}$`)
)

// Number reads a whole number such as 12, 010 (ten), 1,000,000 or 10k. Its error completes a sentence about the text.
func Number(text string) (int64, error) { return count.read(text, 1) }

// Size reads a number of bytes such as 4096, 64KiB or 1.5 MB. It refuses 1M, which has two meanings.
func Size(text string) (int64, error) { return size.read(text, 1) }

// read returns the sum of at most maxTerms terms. If the text has any other word, the error is q.form.
func (q quantity) read(text string, maxTerms int) (int64, error) {
	text = strings.TrimSpace(strings.Map(plain, text))
	if _, isPlain := q.units[""]; isPlain && otherBase.MatchString(text) {
		if n, err := strconv.ParseInt(text, 0, 64); err == nil {
			return n, nil
		}
	}
	rest, isNegative := strings.CutPrefix(text, "-")
	if !isNegative {
		rest = strings.TrimPrefix(rest, "+")
	}
	sum := new(big.Rat)
	isAmbiguous := false
	for terms := 0; terms == 0 || rest != ""; terms++ {
		parts := term.FindStringSubmatch(rest)
		if isAmbiguous && strings.HasPrefix(rest, ".") { // 1.000.000
			break
		}
		if parts == nil || terms == maxTerms {
			return 0, q.form
		}
		value, err := q.readTerm(parts[1], parts[2], parts[3])
		if err != nil {
			return 0, err
		}
		sum.Add(sum, value)
		isAmbiguous = isAmbiguous || dottedThousands.MatchString(parts[1]+parts[2])
		rest = rest[len(parts[0]):]
	}
	if isNegative {
		sum.Neg(sum)
	}
	switch {
	case isAmbiguous:
		return 0, errAmbiguous
	case !sum.IsInt():
		return 0, q.form
	case !sum.Num().IsInt64():
		return 0, errTooLarge
	}
	return sum.Num().Int64(), nil
}

func (q quantity) readTerm(whole, fraction, unit string) (*big.Rat, error) {
	factor, isKnown := q.units[strings.ToLower(unit)]
	if !isKnown {
		return nil, q.form
	}
	digits := strings.NewReplacer(",", "", "'", "", " ", "", "_", "").Replace(whole)
	value, isValid := new(big.Rat).SetString(digits + fraction)
	if !isValid {
		return nil, q.form
	}
	return value.Mul(value, big.NewRat(factor, 1)), nil
}

// plain converts other spaces, a typographic apostrophe and full-width digits to ASCII.
func plain(r rune) rune {
	switch {
	case unicode.IsSpace(r):
		return ' '
	case r == '’':
		return '\''
	case '０' <= r && r <= '９':
		return r - '０' + '0'
	}
	return r
}
