package cmdline

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"sync"
	"time"
)

var (
	errEnding   = errors.New("must end with a time such as 14:00, or with a zone such as UTC, +01:00 or Europe/Berlin")
	errCalendar = errors.New("is not in the calendar; the order is YEAR-MONTH-DAY HOUR:MINUTE:SECOND")
	errPeriod   = errors.New("looks like a period; give one time, or put UTC before an offset, as in UTC-5")
)

// layouts returns the ways to write a day, a time of day or both, in lower case. Seconds may have a fraction.
var layouts = sync.OnceValue(func() []string {
	all := []string{
		"2006-1-2t15:04:05", "2006-1-2t15:04", // RFC 3339
		"Jan 2 15:04:05 2006", "Jan 2 3:04:05 pm 2006", // date
		"Jan 2 15:04:05",      // syslog
		"2/Jan/2006:15:04:05", // web servers
	}
	days := []string{
		"today", "yesterday", "2006-1-2", "2006/1/2", "2 Jan 2006", "2 January 2006", "Jan 2 2006", "Jan 2, 2006",
	}
	for _, clock := range []string{"15:04", "15:04:05", "3pm", "3 pm", "3:04pm", "3:04 pm", "3:04:05 pm"} {
		all = append(all, clock)
		for _, day := range days {
			all = append(all, day+" "+clock, day+" at "+clock)
		}
	}
	return append(all, days...)
})

const utcOffset = `(?:UTC ?|GMT ?)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?`

var (
	weekday = regexp.MustCompile(`(?i)^(mon|tue|wed|thu|fri|sat|sun),? `)
	// zoneAtEnd matches an offset or a name. Go's logs repeat the zone after an offset, and date puts the year there.
	zoneAtEnd = regexp.MustCompile(`(?i)(?P<zone> ?(?:Z|` + utcOffset + `)| [a-z]+(?:/[\w+-]+)*)(?P<year> \d{4})?$|` +
		`(?P<offset> [+-]\d{4}) (?-i:[A-Z]{3,5})$`)
	digit = regexp.MustCompile(`\d`)
)

// A wallTime is what a calendar and a clock show, as far as the text tells.
type wallTime struct {
	layout     string
	parsed     time.Time // in UTC
	inCalendar bool      // false for February 30 or 24:00
	weekday    string
	zone       string
}

// onCalendar reads a day, a time of day or both, with or without a zone.
func onCalendar(text string, now time.Time) (time.Time, error) {
	var w wallTime
	if parts := weekday.FindStringSubmatch(text); parts != nil {
		w.weekday, text = parts[1], text[len(parts[0]):]
	}
	if w.parse(text) {
		return w.inZone(now)
	}
	match := zoneAtEnd.FindStringSubmatchIndex(text)
	if match == nil || !w.parse(text[:match[0]]+string(zoneAtEnd.ExpandString(nil, "$year", text, match))) {
		return time.Time{}, ErrInstant
	}
	w.zone = string(zoneAtEnd.ExpandString(nil, "$zone$offset", text, match))
	// A minus without a blank before it may also mean "until". After a date of ISO 8601, that standard decides.
	switch hasMinus := strings.HasPrefix(w.zone, "-"); {
	case hasMinus && !w.hasClock():
		return time.Time{}, ErrInstant
	case hasMinus && !strings.HasPrefix(w.layout, "2006-"):
		return time.Time{}, errPeriod
	}
	w.zone = strings.TrimSpace(w.zone)
	return w.inZone(now)
}

// parse reports whether the text has one of the layouts.
func (w *wallTime) parse(text string) bool {
	text = strings.ToLower(text)
	// Ones are valid in every field, so the second text shows whether only a number is out of range.
	for _, candidate := range []string{text, digit.ReplaceAllString(text, "1")} {
		for _, layout := range layouts() {
			if t, err := time.ParseInLocation(layout, candidate, time.UTC); err == nil {
				w.layout, w.parsed, w.inCalendar = layout, t, candidate == text
				return true
			}
		}
	}
	return false
}

func (w *wallTime) hasClock() bool {
	return strings.Contains(w.layout, ":") || strings.Contains(w.layout, "pm")
}

// complete returns the whole date and time, as a time in UTC. It takes what is missing from now, which is in the zone
// of the text.
func (w *wallTime) complete(now time.Time) (time.Time, error) {
	t := w.parsed
	switch {
	case !w.inCalendar:
		return t, errCalendar
	case strings.Contains(w.layout, "2006"):
	case strings.Contains(w.layout, "Jan"):
		t = t.AddDate(now.Year(), 0, 0)
		if t.YearDay() > now.YearDay() || t.Day() != w.parsed.Day() { // the day changes for February 29
			return t, errors.New("may be in this year or an earlier one, so add the year")
		}
	case w.weekday != "":
		return t, ErrInstant
	default:
		t = t.AddDate(now.Year(), int(now.Month())-1, now.Day()-1)
		if strings.HasPrefix(w.layout, "yesterday") {
			t = t.AddDate(0, 0, -1)
		}
	}
	if w.weekday != "" && !strings.EqualFold(w.weekday, t.Format("Mon")) {
		return t, fmt.Errorf("has the wrong weekday, because %s is a %s", t.Format(time.DateOnly), t.Weekday())
	}
	return t, nil
}
