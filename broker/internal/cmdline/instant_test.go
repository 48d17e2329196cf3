package cmdline

import (
	"testing"
	"time"
	_ "time/tzdata" // for machines without zones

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
		"-2h":                               "2026-03-29 22:30:00 +02:00",
		" 2 hours ago ":                     "2026-03-29 22:30:00 +02:00",
		"1h30m":                             "2026-03-29 23:00:00 +02:00",
		"3d":                                "2026-03-26 23:30:00 +01:00",
		"today":                             "2026-03-30 00:00:00 +02:00",
		"today UTC":                         "2026-03-29 00:00:00 +00:00",
		"Yesterday":                         "2026-03-29 00:00:00 +01:00",
		"yesterday 9:15":                    "2026-03-29 09:15:00 +02:00",
		"yesterday 2PM":                     "2026-03-29 14:00:00 +02:00",
		"12:10 am":                          "2026-03-30 00:10:00 +02:00",
		"12:10:05pm America/Lima":           "2026-03-29 12:10:05 -05:00",
		"2026-03-01 2:00 America/Lima":      "2026-03-01 02:00:00 -05:00",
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

func TestInstant_Refuses(t *testing.T) {
	now := afterTheChange(t)
	for message, texts := range map[string][]string{
		"must be a time such as": {
			"", "0", "17", "1772370000", "+2h", "--2h", "in 2h", "03/01/2026", "1.3.2026", "2026-03-01-14:00", "UTC",
		},
		"minutes or months":   {"1M"},
		"is too large":        {"999999999d"},
		"not in the calendar": {"2026-02-30", "2026-13-01", "2026-03-01 24:00", "12:60"},
		"1970 through 9999":   {"1969-12-31", "1970-01-01", "9999-12-31 23:00 -05:00", "3000w"},
		"the clocks skip it":  {"2026-03-29 02:30", "yesterday 2:00"},
		"must end with": {
			"2026-03-01 14", "2026-03-011", "14:00 pm", "14:00 EST", "14:00-15:00", "14:00 Mars/Base",
		},
		"write '2026-10-25 02:30:00 +02:00' or '2026-10-25 02:30:00 +01:00'": {"2026-10-25 02:30"},
	} {
		for _, text := range texts {
			_, err := Instant(text, now)
			assert.ErrorContains(t, err, message, text)
		}
	}
}
