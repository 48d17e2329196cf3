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
const InstantExamples = "a time such as 2h (ago), yesterday, 14:00, 2026-03-01, '2026-03-01 14:00 UTC' or @1772370000"

// ErrInstant is the error of [Instant] for a text that does not look like a time.
var ErrInstant = errors.New("must be " + InstantExamples)

// unixTime matches seconds, as the program date takes them.
var unixTime = regexp.MustCompile(`^@(\d{1,11})(\.\d+)?$`)

// Instant reads a point in time, to the millisecond:
//
//   - a duration before now, such as 2h or "90 min ago", or now itself
//   - a Unix time, such as @1772370000
//   - a day, a time of today, or both, such as 2026-03-01, 2pm, "yesterday at 14:00:30" or "1 Mar 2026 14:00"
//
// A zone such as Z, UTC, +01:00 or Europe/Berlin may follow the last form; the default is the zone of now. Instant
// refuses a time that this zone skips or repeats. Its error completes a sentence about the text.
func Instant(text string, now time.Time) (time.Time, error) {
	t, err := readInstant(strings.Join(strings.Fields(text), " "), now)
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
	if parts := unixTime.FindStringSubmatch(text); parts != nil {
		seconds, _ := strconv.ParseInt(parts[1], 10, 64)
		fraction, _ := time.ParseDuration("0" + parts[2] + "s")
		return time.Unix(seconds, 0).Add(fraction).In(now.Location()), nil
	}
	if t, err := ago(strings.TrimSuffix(text, " ago"), now); !errors.Is(err, ErrInstant) {
		return t, err
	}
	if strings.HasPrefix(text, "[") { // as in many logs
		text = strings.TrimSuffix(text[1:], "]")
	}
	return onCalendar(text, now)
}

func ago(text string, now time.Time) (time.Time, error) {
	d, err := Duration(text)
	switch {
	case errors.Is(err, duration.form), text == "0", strings.ContainsAny(text, "+-:"): // 2:00:00 is a time of day
		return time.Time{}, ErrInstant
	case err != nil:
		return time.Time{}, err
	case d >= time.Minute:
		return now.Add(-d).Truncate(time.Second), nil
	}
	return now.Add(-d), nil
}
