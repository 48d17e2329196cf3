package cmdline

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// afterTheChange returns a time in Berlin, shortly after the day on which the clocks have gone forward.
func afterTheChange(t *testing.T) time.Time {
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	return time.Date(2026, 3, 30, 0, 30, 0, 250_900_000, berlin)
}

func TestInstant(t *testing.T) {
	now := afterTheChange(t)
	for text, want := range map[string]string{
		"now":                               "2026-03-30 00:30:00.25 +02:00",
		"5s":                                "2026-03-30 00:29:55.25 +02:00",
		"2h":                                "2026-03-29 22:30:00 +02:00",
		" 2 hours ago ":                     "2026-03-29 22:30:00 +02:00",
		"1h30m":                             "2026-03-29 23:00:00 +02:00",
		"3d":                                "2026-03-26 23:30:00 +01:00",
		"today":                             "2026-03-30 00:00:00 +02:00",
		"today UTC":                         "2026-03-29 00:00:00 +00:00",
		"Yesterday":                         "2026-03-29 00:00:00 +01:00",
		"yesterday 9:15":                    "2026-03-29 09:15:00 +02:00",
		"yesterday 2PM":                     "2026-03-29 14:00:00 +02:00",
		"12:10 am":                          "2026-03-30 00:10:00 +02:00",
		"2026-03-01 2:00 America/Lima":      "2026-03-01 02:00:00 -05:00",
		"12:10:05 pm America/Lima":          "2026-03-29 12:10:05 -05:00",
		"yesterday at 2pm":                  "2026-03-29 14:00:00 +02:00",
		"1 Mar 2026":                        "2026-03-01 00:00:00 +01:00",
		"1 March 2026 UTC":                  "2026-03-01 00:00:00 +00:00",
		"00:10":                             "2026-03-30 00:10:00 +02:00",
		"2026-03-01":                        "2026-03-01 00:00:00 +01:00",
		"2026-3-1\u00a014:00":               "2026-03-01 14:00:00 +01:00",
		"2026-07-01T14:00:30":               "2026-07-01 14:00:30 +02:00",
		"2026-03-01t14:00:30.1239z":         "2026-03-01 14:00:30.123 +00:00",
		"2026-03-01T14:00:30-03:30":         "2026-03-01 14:00:30 -03:30",
		"2026-03-01 14:00 +0530":            "2026-03-01 14:00:00 +05:30",
		"2026-03-01 14:00 UTC-5":            "2026-03-01 14:00:00 -05:00",
		"2026-03-01 14:00 America/New_York": "2026-03-01 14:00:00 -05:00",
		"2026-03-29 03:00":                  "2026-03-29 03:00:00 +02:00",
		"2026-10-25 02:30 +01:00":           "2026-10-25 02:30:00 +01:00",
		"PT2H":                              "2026-03-29 22:30:00 +02:00",
		"02:00:00":                          "2026-03-30 02:00:00 +02:00",
		"yesterday at 14:00":                "2026-03-29 14:00:00 +02:00",
		"09:00+10:00":                       "2026-03-30 09:00:00 +10:00",
		"09:00 -10:00":                      "2026-03-29 09:00:00 -10:00",
		"2026/12/30":                        "2026-12-30 00:00:00 +01:00",
		"Mar  1 14:00:30":                   "2026-03-01 14:00:30 +01:00",
		"2026-10-25 02:30 CEST":             "2026-10-25 02:30:00 +02:00",
		"2026-03-01 00:00-05:00":            "2026-03-01 00:00:00 -05:00",
		"2024-09-08 America/Santiago":       "2024-09-08 01:00:00 -03:00",
		"2024-11-03 America/Havana":         "2024-11-03 00:00:00 -04:00",
		"@0":                                "1970-01-01 01:00:00 +01:00",
		"@1772370000.5":                     "2026-03-01 14:00:00.5 +01:00",
		"1970-01-01 UTC":                    "1970-01-01 00:00:00 +00:00",
	} {
		got, err := Instant(text, now)
		require.NoError(t, err, text)
		assert.Equal(t, want, got.Format(InstantLayout), text)
		again, err := Instant(want, now)
		require.NoError(t, err, want)
		assert.True(t, again.Equal(got), want)
	}
}

func TestInstant_AsPeopleAndToolsWriteIt(t *testing.T) {
	now := afterTheChange(t)
	for _, text := range []string{
		"2026-12-30 23:00 AEST", "@1798635600", "2026-12-30T13:00:00Z", "Dec 30, 2026 2:00:00 PM",
		"Wed Dec 30 02:00:00 PM CET 2026", // date
		"Wed Dec 30 16:00:00 +03 2026",    // date
		"2026-12-30 13:00:00 +0000 UTC",   // Go
		"2026/12/30 14:00:00",             // Go's log
		"2026-12-30 14:00:00,000",         // Python's logging
		"2026-12-30 08:00:00-05",          // PostgreSQL
		"Wed Dec 30 14:00:00 CET 2026",    // date
		"Wed 30 Dec 2026 10:00:00 PM JST", // date
		"Wed 2026-12-30 13:00:00 UTC",     // systemd
		"Wed Dec 30 08:00:00 2026 -0500",  // Git
		"Wed, 30 Dec 2026 13:00:00 GMT",   // HTTP
		"[30/Dec/2026:13:00:00 +0000]",    // nginx
	} {
		got, err := Instant(text, now)
		assert.NoError(t, err, text)
		assert.Equal(t, time.Date(2026, 12, 30, 13, 0, 0, 0, time.UTC), got.UTC(), text)
	}
	got, err := Instant("2026-12-30 21:00 CST", now.In(time.FixedZone("CST", 8*3600)))
	require.NoError(t, err, "the local abbreviation")
	assert.Equal(t, 13, got.UTC().Hour())
}

func TestInstant_Refuses(t *testing.T) {
	now := afterTheChange(t)
	for message, texts := range map[string][]string{
		"must be a time such as": {
			"", "0", "17", "2026", "+2h", "--2h", "in 2h", "2026-03-01-14:00", "2026-03-011", "UTC", "Mon 14:00",
			"a 100 ms ago", "-2h", "now-2h", "noon", "tomorrow", "Dec 30", "03/01/2026", "1.3.2026",
			"1798635600", "@1798635600000", "2026-03-01 14", "14:00-15:00", "14:00 UTC UTC",
		},
		"minutes or months":      {"1M"},
		"is too large":           {"999999999d"},
		"not in the calendar":    {"2026-02-30", "2026-13-01", "2026-03-01 24:00 UTC", "12:60", "14:00 am"},
		"1970 through 9999":      {"1969-12-31", "1970-01-01", "9999-12-31 23:00 -05:00", "3000w"},
		"the clocks skip it":     {"2026-03-29 02:30", "yesterday 2:00"},
		"must end with":          {"yesterday midnight", "today yesterday", "yesterday noon"},
		"add the year":           {"Dec 30 14:00:00", "Feb 29 14:00:00"},
		"looks like a period":    {"09:00-10:00", "yesterday 9:00-10", "9am-10", "1 Mar 2026 09:00-10:00"},
		"unknown zone Mars/Base": {"14:00 Mars/Base"},
		"several meanings":       {"2026-01-01 14:00 EST", "14:00 IST"},
		"not in force":           {"2026-07-01 14:00 CET"},
		"is a Wednesday":         {"Thu, 30 Dec 2026"},
		"write '2026-10-25 02:30:00 +02:00' or '2026-10-25 02:30:00 +01:00'": {"2026-10-25 02:30"},
	} {
		for _, text := range texts {
			_, err := Instant(text, now)
			assert.ErrorContains(t, err, message, text)
		}
	}
}
