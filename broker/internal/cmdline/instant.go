package cmdline

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// InstantLayout writes a time so that [Instant] reads it back.
const InstantLayout = "2006-01-02 15:04:05.999 -07:00"

// InstantExamples shows the forms that [Instant] reads.
const InstantExamples = "a time such as 2h (ago), yesterday, 2026-03-01 or '2026-03-01 14:00'"

// ErrInstant is the error of [Instant] for a text that does not look like a time.
var ErrInstant = errors.New("must be " + InstantExamples)

var (
	// unixTime matches the seconds of the years 2001 to 2032, also as milli-, micro- or nanoseconds. No date begins
	// with these digits.
	unixTime = regexp.MustCompile(`^@?(1[0-8]\d{8}|19[0-6]\d{7})(\.\d+|(?:\d{3}){0,3})$`)
	// markedUnixTime matches any seconds, as the program date takes them, or milliseconds.
	markedUnixTime = regexp.MustCompile(`^@(\d{1,11})(\.\d+|\d{3})?$`)
	// beforeNow matches every text. Its parts are the unit in "an hour", and any other duration.
	beforeNow = regexp.MustCompile(`(?i)^(?:now ?- ?|-)?(?:an? ([a-z]+)|(.*?))(?: ago)?$`)
)

// Instant reads a point in time, to the millisecond:
//
//   - a duration before now, such as 2h, -2h or "90 min ago", or now itself
//   - a Unix time, such as @1772370000
//   - a day, a time of today, or both, such as 2026-03-01, 2pm, "yesterday at 14:00:30" or "1 Mar 2026 14:00"
//
// A zone such as Z, UTC, +01:00 or Europe/Berlin may follow the last form; the default is the zone of now. Instant
// refuses a time that this zone skips or repeats. Its error completes a sentence about the text.
func Instant(text string, now time.Time) (time.Time, error) {
	t, err := readInstant(strings.Join(strings.Fields(strings.Map(plain, text)), " "), now)
	const lastYear = 9999
	switch {
	case err != nil:
		return time.Time{}, err
	case t.Unix() < 0 || t.UTC().Year() > lastYear:
		return time.Time{}, errors.New("must be in the years 1970 through 9999")
	}
	return t.Truncate(time.Millisecond), nil
}

func readInstant(text string, now time.Time) (time.Time, error) {
	if strings.EqualFold(text, "now") {
		return now, nil
	}
	for _, form := range []*regexp.Regexp{unixTime, markedUnixTime} {
		if parts := form.FindStringSubmatch(text); parts != nil {
			seconds, _ := strconv.ParseInt(parts[1], 10, 64)
			fraction, _ := time.ParseDuration("0." + strings.TrimPrefix(parts[2], ".") + "s")
			return time.Unix(seconds, 0).Add(fraction).In(now.Location()), nil
		}
	}
	if t, err := ago(text, now); !errors.Is(err, ErrInstant) {
		return t, err
	}
	if strings.HasPrefix(text, "[") { // as in many logs
		text = strings.TrimSuffix(text[1:], "]")
	}
	return onCalendar(text, now)
}

func ago(text string, now time.Time) (time.Time, error) {
	parts := beforeNow.FindStringSubmatch(text)
	text = parts[2]
	if parts[1] != "" {
		text = "1 " + parts[1]
	}
	d, err := Duration(text)
	switch {
	case errors.Is(err, duration.form), text == "0", d < 0, strings.ContainsAny(text, "+:"): // 2:00:00 is a time of day
		return time.Time{}, ErrInstant
	case err != nil:
		return time.Time{}, err
	case d >= time.Minute:
		return now.Add(-d).Truncate(time.Second), nil
	}
	return now.Add(-d), nil
}

// joinPlace is the [joiner] of a point in time or an offset.
func joinPlace(text string) (bool, error) {
	if _, err := Instant(text, time.Now()); !errors.Is(err, ErrInstant) && !errors.Is(err, errEnding) {
		return true, err
	}
	return count.join(text)
}
