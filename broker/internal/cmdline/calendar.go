package cmdline

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

var (
	errEnding   = errors.New("must end with a time such as 14:00, or with a zone such as UTC, +01:00 or Europe/Berlin")
	errCalendar = errors.New("is not in the calendar; the order is YEAR-MONTH-DAY HOUR:MINUTE:SECOND")
)

const (
	monthName = `jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|` +
		`oct(?:ober)?|nov(?:ember)?|dec(?:ember)?`
	ordinal   = `(?:st|nd|rd|th|\.)?`
	second    = `(?P<second>\d\d(?:[.,]\d+)?)`
	amOrPM    = `(?: ?(?P<half>[ap])(?:m\b|\. ?m\b\.?))`
	utcOffset = `(?:UTC ?|GMT ?)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?`
)

// phrases returns the ways to write a day, a time of day and a zone. A text may have them in any order. They are
// compiled at the first call, because most commands read no time.
var phrases = sync.OnceValue(func() (compiled []*regexp.Regexp) {
	for _, pattern := range []string{
		`(?P<day>today|yesterday|tomorrow)`,
		`(?P<year>\d{4})[-/.年](?P<month>\d\d?|` + monthName + `)[-/.月](?P<day>\d\d?)日?`,
		`(?P<year>\d{4}) (?P<month>` + monthName + `) (?P<day>\d\d?)`,
		`(?P<year>\d{4})(?P<month>\d\d)(?P<day>\d\d)(?:[T_-]?(?P<hour>\d\d)(?P<minute>\d\d)` + second + `?)?`,
		`(?P<day>\d\d?)(?P<swappable>[-/.])(?P<month>\d\d?)[-/.](?P<year>\d{4})`,
		`(?P<day>\d\d?)` + ordinal + `(?:[-/ ]| of )?(?P<month>` + monthName + `)(?:[-/]?(?P<year>\d{4})|\b\.?)`,
		`(?P<month>` + monthName + `)\.? (?P<day>\d\d?)` + ordinal,
		`(?P<year>(?:19|20)\d\d)`,

		`(?:at )?(?P<hour>1[0-2]|0?[1-9])(?:[:.](?P<minute>\d\d)(?::` + second + `)?)?` + amOrPM,
		`(?:at )?(?P<hour>1[3-9]|2[0-3]):(?P<minute>\d\d) ?pm\b`,
		`[T_](?P<hour>\d\d)(?:-(?P<minute>\d\d)-` + second + `|(?P<zone>Z)|$)`,
		`(?:at |@ |[T_:])?(?P<hour>\d\d?):(?P<minute>\d\d)(?::` + second + `)?`,
		`(?:at )?(?:12 )?(?P<hour>noon|midnight)\b`,
		`(?:at )?(?P<hour>(?P<vague>\d{1,4}(?:h\d*|\.\d\d| o'clock)?|morning|afternoon|evening|night))$`,

		// Go, Java and JavaScript name the zone again after its offset.
		`(?P<zone>[+-]\d{4}) (?-i:[A-Z]{3,5}|[+-]\d+)(?: m=[+-][\d.]+)?$`,
		`(?P<zone>Z|` + utcOffset + `)\b(?: \([\pL -]+\)|\[[\w/+-]+\]| [a-z]+/[\w/+-]+)?`,
		`(?P<zone>[a-z]+(?:/[\w+-]+)*)`,
	} {
		compiled = append(compiled, regexp.MustCompile(`(?i)^,? ?`+pattern))
	}
	return compiled
})

var (
	weekday   = regexp.MustCompile(`(?i)^(mon|tue|wed|thu|fri|sat|sun)(?:s|nes|rs|ur)?(?:day)?[.,]? `)
	hourRange = regexp.MustCompile(`(?i)(?:^| )(\d\d?)(?::\d\d)?(?: ?[ap]m)?-(\d\d?)(?::\d\d)?(?: |$)`)
	isoDate   = regexp.MustCompile(`^\d{4}-`)
	twoDigits = regexp.MustCompile(`^\d\d`)
)

// timeFields maps the name of a group in [phrases] to its text.
type timeFields map[string]string

// onCalendar reads a day, a time of day or both, with or without a zone.
func onCalendar(text string, now time.Time) (time.Time, error) {
	f, err := scanTime(text)
	if err != nil {
		return time.Time{}, err
	}
	if f.looksLikePeriod(text) {
		return time.Time{}, errors.New("looks like a period; give one time, or put UTC before an offset, as in UTC-5")
	}
	return f.inZone(now)
}

// looksLikePeriod reports whether the minus of an offset may also mean "until". After a date of ISO 8601, that
// standard decides.
func (f timeFields) looksLikePeriod(text string) bool {
	parts := hourRange.FindStringSubmatch(text)
	if parts == nil || isoDate.MatchString(text) {
		return false
	}
	from, _ := strconv.Atoi(parts[1])
	until, _ := strconv.Atoi(parts[2])
	return f["day"] == "" || from <= until
}

// scanTime divides the whole text into phrases.
func scanTime(text string) (timeFields, error) {
	f := timeFields{}
	if parts := weekday.FindStringSubmatch(text); parts != nil {
		f["weekday"] = parts[1]
		text = text[len(parts[0]):]
	}
	for text != "" {
		if strings.HasPrefix(text, "-") && f["hour"] == "" { // 2026-03-01-14:00 probably has no offset
			return nil, ErrInstant
		}
		length := f.addPhrase(text)
		switch {
		case f["day"] == "" && (f["hour"] == "" || f["vague"] != ""):
			return nil, ErrInstant
		case length == 0:
			return nil, errEnding
		}
		text = text[length:]
	}
	if len(f) == 0 || (f["year"]+f["weekday"] != "" && f["month"] == "") {
		return nil, ErrInstant
	}
	return f, nil
}

// addPhrase adds the fields of the phrase at the start of the text, and returns its length or 0. A phrase must neither
// repeat a field nor end inside a number.
func (f timeFields) addPhrase(text string) int {
	for _, phrase := range phrases() {
		parts := phrase.FindStringSubmatch(text)
		if parts == nil || twoDigits.MatchString(text[len(parts[0])-1:]) {
			continue
		}
		found := timeFields{}
		repeats := false
		for i, name := range phrase.SubexpNames() {
			if name != "" && parts[i] != "" {
				found[name] = parts[i]
				repeats = repeats || f[name] != ""
			}
		}
		if !repeats {
			maps.Copy(f, found)
			return len(parts[0])
		}
	}
	return 0
}

// wall returns what the calendar and the clock show, as a time in UTC. now is in the zone of the text.
func (f timeFields) wall(now time.Time) (time.Time, error) {
	day, err := f.date(time.Date(now.Year(), now.Month(), now.Day(), 0, 0, 0, 0, time.UTC))
	if err != nil {
		return time.Time{}, err
	}
	if name := day.Weekday().String(); f["weekday"] != "" && !strings.EqualFold(f["weekday"], name[:3]) {
		return time.Time{}, fmt.Errorf("has the wrong weekday, because %s is a %s", day.Format(time.DateOnly), name)
	}
	hour, _ := strconv.Atoi(f["hour"]) // 0 for a word
	switch word := strings.ToLower(f["hour"]); {
	case f["vague"] != "", word == "midnight" && f["day"] != "": // a day has two midnights
		return time.Time{}, errors.New("must end with an exact time such as 14:00, and a year needs four digits")
	case word == "noon", strings.EqualFold(f["half"], "p"):
		hour = hour%12 + 12
	case f["half"] != "":
		hour %= 12
	}
	clock := fmt.Sprintf(" %d:%s:%s", hour, cmp.Or(f["minute"], "00"), cmp.Or(f["second"], "00"))
	wall, err := time.Parse(time.DateTime, day.Format(time.DateOnly)+clock)
	if err != nil {
		return time.Time{}, errCalendar
	}
	return wall, nil
}

// date returns the start of the day in UTC.
func (f timeFields) date(today time.Time) (time.Time, error) {
	switch strings.ToLower(f["day"]) {
	case "", "today":
		return today, nil
	case "yesterday":
		return today.AddDate(0, 0, -1), nil
	case "tomorrow":
		return today.AddDate(0, 0, 1), nil
	}
	day, err := parseDate(cmp.Or(f["year"], strconv.Itoa(today.Year())), f["month"], f["day"])
	if f["year"] == "" && day.After(today) {
		return day, errors.New("may be in this year or the last, so add the year")
	}
	if f["swappable"] == "" {
		return day, err
	}
	switch swapped, notSwapped := parseDate(f["year"], f["day"], f["month"]); {
	case err != nil:
		return swapped, notSwapped
	case notSwapped == nil && !swapped.Equal(day):
		return day, fmt.Errorf("may begin with the day or the month; write %s or %s", day.Format(time.DateOnly),
			swapped.Format(time.DateOnly))
	}
	return day, nil
}

// parseDate takes the month as a number or a name.
func parseDate(year, month, day string) (time.Time, error) {
	for _, layout := range []string{"2006 1 2", "2006 Jan 2"} {
		if t, err := time.Parse(layout, fmt.Sprintf("%s %.3s %s", year, month, day)); err == nil {
			return t, nil
		}
	}
	return time.Time{}, errCalendar
}
