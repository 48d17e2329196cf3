package cmdline

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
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
	// calendar matches a day, a time of day and the rest, each of which may be missing.
	calendar = regexp.MustCompile(`(?i)^(\d{4}-\d\d?-\d\d?|today|yesterday)?` +
		`(?:(?:^|T|_| +)(\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)?))?(.*)$`)
	amOrPM    = regexp.MustCompile(`(?i)(^| )(1[0-2]|0?[1-9])((?::\d\d){0,2}) ?([ap])m\b`)
	utcOffset = regexp.MustCompile(`(?i)^(?:UTC|GMT)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?$`)
)

// Instant reads a point in time, to the millisecond:
//
//   - a duration before now, such as 2h, -2h or "90 min ago", or now itself
//   - a day, a time of today, or both, such as 2026-03-01, 14:00, 2pm, "yesterday 14:00:30" or RFC 3339
//
// A zone such as Z, UTC, +01:00 or Europe/Berlin may follow the second form; the default is the zone of now. Instant
// refuses a time that this zone skips or repeats. Its error completes a sentence about the text.
func Instant(text string, now time.Time) (t time.Time, err error) {
	text = amOrPM.ReplaceAllStringFunc(strings.TrimSpace(strings.Map(plain, text)), to24Hours)
	parts := calendar.FindStringSubmatch(text)
	switch {
	case strings.EqualFold(text, "now"):
		t = now
	case parts != nil && parts[1]+parts[2] != "":
		t, err = onCalendar(parts[1], parts[2], parts[3], now)
	default:
		t, err = ago(text, now)
	}
	const lastYear = 9999
	switch {
	case err != nil:
		return time.Time{}, err
	case t.Unix() < 0 || t.UTC().Year() > lastYear:
		return time.Time{}, errors.New("must be in the years 1970 through 9999")
	}
	return t.Truncate(time.Millisecond), nil
}

// to24Hours converts a match of amOrPM.
func to24Hours(clock string) string {
	parts := amOrPM.FindStringSubmatch(clock)
	hour, _ := strconv.Atoi(parts[2])
	hour %= 12
	if strings.EqualFold(parts[4], "p") {
		hour += 12
	}
	return parts[1] + strconv.Itoa(hour) + cmp.Or(parts[3], ":00")
}

func ago(text string, now time.Time) (time.Time, error) {
	text = strings.TrimPrefix(strings.TrimSuffix(text, " ago"), "-")
	d, err := Duration(text)
	switch {
	case errors.Is(err, duration.form), text == "0", d < 0, strings.HasPrefix(text, "+"):
		return time.Time{}, ErrInstant
	case err != nil:
		return time.Time{}, err
	case d >= time.Minute:
		return now.Add(-d).Truncate(time.Second), nil
	}
	return now.Add(-d), nil
}

func onCalendar(day, clock, zone string, now time.Time) (time.Time, error) {
	if clock == "" && strings.HasPrefix(zone, "-") { // 2026-03-01-14:00 probably has no offset
		return time.Time{}, ErrInstant
	}
	location, err := readZone(strings.TrimSpace(zone), now.Location())
	if err != nil {
		return time.Time{}, err
	}
	year, month, today := now.In(location).Date()
	switch strings.ToLower(day) {
	case "", "today":
		day = time.Date(year, month, today, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
	case "yesterday":
		day = time.Date(year, month, today-1, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
	}
	clock = cmp.Or(clock, "0:00")
	if strings.Count(clock, ":") == 1 {
		clock += ":00"
	}
	wall, err := time.Parse("2006-1-2 15:04:05", day+" "+clock)
	if err != nil {
		return time.Time{}, errors.New("is not in the calendar; the order is YEAR-MONTH-DAY HOUR:MINUTE:SECOND")
	}
	return inZone(wall, location)
}

func readZone(zone string, local *time.Location) (*time.Location, error) {
	if parts := utcOffset.FindStringSubmatch(zone); parts != nil {
		hours, _ := strconv.Atoi(parts[1] + parts[2])
		minutes, _ := strconv.Atoi(parts[1] + cmp.Or(parts[3], "0"))
		return time.FixedZone("", hours*3600+minutes*60), nil
	}
	switch strings.ToUpper(zone) {
	case "":
		return local, nil
	case "Z", "UTC", "GMT":
		return time.UTC, nil
	}
	if strings.Contains(zone, "/") { // an abbreviation such as CST has several meanings
		if location, err := time.LoadLocation(zone); err == nil {
			return location, nil
		}
	}
	return nil, errors.New("must end with a time such as 14:00, " +
		"or with a zone such as UTC, +01:00 or Europe/Berlin")
}

// inZone returns the one instant at which the clocks of the location show what wall shows in UTC.
func inZone(wall time.Time, location *time.Location) (time.Time, error) {
	var found []time.Time
	for _, days := range []int{-1, 0, 1} {
		_, offset := wall.AddDate(0, 0, days).In(location).Zone()
		t := wall.Add(-time.Duration(offset) * time.Second).In(location)
		if _, actual := t.Zone(); actual == offset && !slices.ContainsFunc(found, t.Equal) {
			found = append(found, t)
		}
	}
	switch len(found) {
	case 0:
		return time.Time{}, errors.New("does not exist, because the clocks skip it; " +
			"choose another time, or add an offset such as +01:00")
	case 1:
		return found[0], nil
	}
	return time.Time{}, fmt.Errorf("occurs twice, because the clocks go back; write '%s' or '%s'",
		found[0].Format(InstantLayout), found[1].Format(InstantLayout))
}
