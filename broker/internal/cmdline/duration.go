package cmdline

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"
)

var duration = quantity{
	units: withNames(map[time.Duration]string{
		time.Nanosecond:    "ns",
		time.Microsecond:   "us",
		time.Millisecond:   "ms msec millisecond milliseconds",
		time.Second:        "s sec secs second seconds",
		time.Minute:        "m min mins minute minutes",
		time.Hour:          "h hr hrs hour hours",
		24 * time.Hour:     "d day days",
		7 * 24 * time.Hour: "w week weeks",
	}),
	form: errors.New("must be a time with its unit, such as 500ms, 90s, 5min, 1h30m or 7d"),
}

func withNames(names map[time.Duration]string) map[string]int64 {
	units := map[string]int64{}
	for unit, list := range names {
		for name := range strings.FieldsSeq(list) {
			units[name] = int64(unit)
		}
	}
	return units
}

var (
	// isoDuration leaves out months and years, because their length varies.
	isoDuration   = regexp.MustCompile(`^P([\d.]+W)?([\d.]+D)?(?:T([\d.]+H)?([\d.]+M)?(?:([\d.]+)S)?)?$`)
	clockDuration = regexp.MustCompile(`^(\d+ days?,? )?(\d+):([0-5]\d):([0-5]\d(?:\.\d+)?)$`)
	conjunction   = regexp.MustCompile(`([a-z])(?:,? and|,) (\d)`)
	capitalM      = regexp.MustCompile(`^[^Hh]*\d\s*M([^A-Za-z]|$)`) // months would come before the hours
)

// Duration reads what [time.ParseDuration] reads, and times such as 7d, 90min, "1 hour 30 minutes", 1:30:00 or PT2H.
func Duration(text string) (time.Duration, error) {
	text = strings.TrimSpace(text)
	if d, err := time.ParseDuration(text); err == nil {
		return d, nil
	}
	text = asTerms(text)
	d, err := duration.read(text, len(duration.units))
	if err == nil && capitalM.MatchString(text) {
		return 0, errors.New("may be minutes or months, so write min or days")
	}
	return time.Duration(d), err
}

// asTerms rewrites the other forms of a duration as numbers with units. A zero before the seconds shows that their dot
// does not mark thousands.
func asTerms(text string) string {
	if parts := isoDuration.FindStringSubmatch(strings.ToUpper(text)); parts != nil && cmp.Or(parts[1:]...) != "" {
		return fmt.Sprintf("%s0%ss", strings.ToLower(strings.Join(parts[1:5], "")), parts[5])
	}
	text = clockDuration.ReplaceAllString(text, "${1}${2}h${3}m0${4}s")
	return conjunction.ReplaceAllString(text, "$1 $2")
}
