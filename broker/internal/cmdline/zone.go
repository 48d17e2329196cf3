package cmdline

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // Windows and small containers have no zones that Go can read
)

// abbreviations maps a common abbreviation to a zone that uses it, or to "" if the database of zones gives it no
// single meaning.
var abbreviations = map[string]string{
	"WET": "Europe/Lisbon", "WEST": "Europe/Lisbon", "CET": "Europe/Berlin", "CEST": "Europe/Berlin",
	"EET": "Europe/Athens", "EEST": "Europe/Athens", "MSK": "Europe/Moscow",
	"HKT": "Asia/Hong_Kong", "JST": "Asia/Tokyo", "KST": "Asia/Seoul",
	"AEST": "Australia/Brisbane", "AEDT": "Australia/Sydney", "NZST": "Pacific/Auckland", "NZDT": "Pacific/Auckland",
	"EDT": "America/New_York", "MDT": "America/Denver", "PDT": "America/Los_Angeles",
	"AST": "", "BST": "", "CDT": "", "CST": "", "EST": "", "IST": "", "MST": "", "PST": "",
	"ET": "", "CT": "", "MT": "", "PT": "", "GST": "", "SGT": "", "BRT": "",
}

var onlyOffset = regexp.MustCompile(`(?i)^` + utcOffset + `$`)

// posixRule matches the names and offsets of a rule as POSIX allows them. Go allows more, and would read GMT+0100 as
// 100 hours. It does validate the dates after the comma.
var posixRule = func() *regexp.Regexp {
	const name = `(?:[A-Za-z]{3,}|<[A-Za-z\d+-]{3,}>)`
	const offset = `(?:[+-]?(?:2[0-4]|[01]?\d)(?::[0-5]?\d){0,2})`
	return regexp.MustCompile(`^` + name + offset + `(?:` + name + offset + `?(?:,.*)?)?$`)
}()

// LocalZone returns [time.Local], or the zone that TZ describes with a rule of POSIX, such as CST-8. Go reads such a
// rule only at the end of a zone's file (RFC 9636), so LocalZone puts an empty file before it.
func LocalZone() *time.Location {
	// A header that counts one type of time and one byte of names, and then these seven bytes. A file has it twice.
	block := "TZif2" + strings.Repeat("\x00", 31) + "\x00\x00\x00\x01\x00\x00\x00\x01" + strings.Repeat("\x00", 7)
	rule := posixRule.FindString(ignoredZone())
	if zone, err := time.LoadLocationFromTZData(rule, []byte(block+block+"\n"+rule+"\n")); err == nil {
		if name, _ := time.Now().In(zone).Zone(); name != "" { // Go skips an invalid rule
			return zone
		}
	}
	return time.Local
}

// CheckZone returns an error if TZ is neither a zone nor a rule.
func CheckZone() error {
	if tz := ignoredZone(); tz != "" && LocalZone() == time.Local {
		return fmt.Errorf("TZ has the unknown zone %q; set it to a name such as Europe/Berlin or UTC, or unset it", tz)
	}
	return nil
}

// ignoredZone returns the value of TZ if [time.Local] has fallen back to UTC, and otherwise "".
func ignoredZone() string {
	if tz := strings.TrimPrefix(os.Getenv("TZ"), ":"); time.Local.String() == "UTC" && !strings.EqualFold(tz, "UTC") {
		return tz
	}
	return ""
}

// inZone returns the only instant at which the clocks of the zone show this time.
func (w *wallTime) inZone(now time.Time) (time.Time, error) {
	location, err := readZone(w.zone, now.Location())
	if errors.Is(err, errEnding) {
		return w.inAbbreviatedZone(now)
	}
	if err != nil {
		return time.Time{}, err
	}
	found, err := w.instants(now.In(location))
	switch {
	case err != nil:
		return time.Time{}, err
	case len(found) == 0 && !w.hasClock(): // some zones skip midnight, so that day begins later
		w.layout, w.parsed = w.layout+" 15:04", w.parsed.Add(time.Hour)
		return w.inZone(now)
	case len(found) == 0:
		return time.Time{}, errors.New("does not exist, because the clocks skip it; " +
			"choose another time, or add an offset such as +01:00")
	case len(found) > 1 && w.hasClock():
		return time.Time{}, fmt.Errorf("occurs twice, because the clocks go back; write '%s' or '%s'",
			found[0].Format(InstantLayout), found[1].Format(InstantLayout))
	}
	return found[0], nil
}

// readZone reads an offset or a full name. For another word, it returns errEnding.
func readZone(zone string, local *time.Location) (*time.Location, error) {
	if parts := onlyOffset.FindStringSubmatch(zone); parts != nil {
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
	if !strings.Contains(zone, "/") {
		return nil, errEnding
	}
	location, err := time.LoadLocation(zone)
	if err != nil {
		return nil, fmt.Errorf("has the unknown zone %s; check its spelling and capitals, "+
			"or write an offset such as +01:00", zone)
	}
	return location, nil
}

// inAbbreviatedZone accepts an abbreviation only while it is in force, because people also write CET in summer. The
// local zone comes first, so that the output of this machine's tools is always read.
func (w *wallTime) inAbbreviatedZone(now time.Time) (time.Time, error) {
	word := w.zone
	name, isKnown := abbreviations[strings.ToUpper(word)]
	isAmbiguous := !w.hasClock() || len(word) == 2 || word == "west"
	if word == strings.ToLower(word) && isAmbiguous {
		return time.Time{}, errEnding // more likely the name of a group
	}
	usual, err := time.LoadLocation(name) // UTC without a name
	if err != nil {
		return time.Time{}, err
	}
	for _, location := range []*time.Location{now.Location(), usual} {
		found, err := w.instants(now.In(location))
		if err != nil && isKnown {
			return time.Time{}, err
		}
		for _, t := range found {
			if inForce, _ := t.Zone(); strings.EqualFold(inForce, word) {
				return t, nil
			}
		}
	}
	switch {
	case !isKnown:
		return time.Time{}, errEnding
	case name == "":
		return time.Time{}, fmt.Errorf("has the zone %s, which is not this machine's at that time, and may have "+
			"several meanings; write an offset, or a zone such as America/New_York", word)
	}
	return time.Time{}, fmt.Errorf("has the zone %s, which is not in force then; write %s or an offset", word, name)
}

// instants returns when the clocks in the zone of now show this time: never, once or twice.
func (w *wallTime) instants(now time.Time) (found []time.Time, _ error) {
	wall, err := w.complete(now)
	if err != nil {
		return nil, err
	}
	for _, days := range []int{-1, 0, 1} {
		_, offset := wall.AddDate(0, 0, days).In(now.Location()).Zone()
		t := wall.Add(-time.Duration(offset) * time.Second).In(now.Location())
		if _, actual := t.Zone(); actual == offset && !slices.ContainsFunc(found, t.Equal) {
			found = append(found, t)
		}
	}
	return found, nil
}
