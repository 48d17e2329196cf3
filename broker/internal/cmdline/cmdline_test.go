package cmdline

import (
	"os"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// check reads each text. A wanted string is a part of the error.
func check[Value any](t *testing.T, read func(string) (Value, error), wanted map[string]any) {
	t.Helper()
	for text, want := range wanted {
		got, err := read(text)
		if message, isError := want.(string); isError {
			assert.ErrorContains(t, err, message, "%q", text)
		} else if assert.NoError(t, err, "%q", text) {
			assert.EqualValues(t, want, got, "%q", text)
		}
	}
}

func TestNumber(t *testing.T) {
	const malformed = "must be a whole number"
	check(t, Number, map[string]any{
		"0": 0, "010": 10, "08": 8, "+7": 7, "-010": -10, " 12\r": 12, "１２": 12, "12.0": 12,
		"0x10": 16, "0o10": 8, "0b10": 2, "1_000": 1000,
		"1,000,000": 1000000, "1 000": 1000, "1\u202f000": 1000, "1’000": 1000, "10k": 10000, "1.5M": 1500000,
		"9223372036854775807": int64(1<<63 - 1), "9223372036854775808": "too large",
		"1.000": "thousands or a fraction", "1.000.000": "thousands or a fraction",
		"": malformed, "-": malformed, "--1": malformed, "1.5": malformed, "1,5": malformed, "0,1": malformed,
		"0,100": malformed, "1,0000": malformed, "1 2": malformed, "0-3": malformed, "1k1": malformed,
		"1e3": malformed, "1MB": malformed,
	})
}

func TestSize(t *testing.T) {
	const malformed = "number of bytes"
	check(t, Size, map[string]any{
		"1,048,576": 1 << 20, "1MiB": 1 << 20, "1 mib": 1 << 20, "512Mi": 1 << 29, "1.5 KiB": 1536, "10MB": 10000000,
		"2,000 bytes": 2000, "0B": 0, "1.024kB": "thousands or a fraction",
		"1M": malformed, "64k": malformed, "0.3KiB": malformed, "MiB": malformed, "99999999TiB": "too large",
	})
}

func TestDuration(t *testing.T) {
	const day = 24 * time.Hour
	const malformed = "with its unit"
	check(t, Duration, map[string]any{
		"0": 0, "1.500s": 1500 * time.Millisecond, "20us": 20 * time.Microsecond, "-1d": -day,
		"7d": 7 * day, "90min": 90 * time.Minute, "2 h": 2 * time.Hour, "2H": 2 * time.Hour, "1.5 days": 36 * time.Hour,
		"1d12h": 36 * time.Hour, "1 hour 30 minutes": 90 * time.Minute, "3,650 days": 3650 * day, "2w": 14 * day,
		"1M": "minutes or months", "1M 30s": "minutes or months", "5MIN": 5 * time.Minute, "999999d": "too large",
		"": malformed, "5": malformed, "1h30": malformed, "1,5h": malformed, "1y": malformed, "1:30": malformed,
		"0x10": malformed, "PT": malformed, "P1M": malformed, "1h and": malformed, "1h team3M": malformed,
		"PT2H": 2 * time.Hour, "P1DT1M": day + time.Minute, "PT1.500S": 1500 * time.Millisecond, "p2w": 14 * day,
		"1H30M":   90 * time.Minute,
		"1:30:00": 90 * time.Minute, "1 day, 2:00:00": 26 * time.Hour, "1 hour and 30 minutes": 90 * time.Minute,
	})
}

func newFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	flags.Int("count", 0, "`N` records")
	flags.Int64("size", 0, "`BYTES` of all")
	flags.Duration("delay", 0, "this `TIME`")
	flags.BoolP("yes", "y", false, "do not ask")
	flags.String("key", "", "the `KEY`")
	flags.String("ca", "", "a `FILE`")
	flags.String("listen", ":1", "a `HOST:PORT`")
	flags.StringArray("name", nil, "a `NAME`")
	return flags
}

func TestUseReaders(t *testing.T) {
	t.Chdir(t.TempDir())
	home, err := os.UserHomeDir()
	if err != nil {
		home = "~"
	}
	flags := newFlags()
	UseReaders(flags)
	assert.Equal(t, strings.Replace(newFlags().FlagUsages(), "[=true|false]", "             ", 1), flags.FlagUsages())
	require.NoError(t, flags.Parse(strings.Fields("--count 010 --size 1KiB --delay 1d --yes=ON --key 010 --ca=~/a")))
	got := map[string]string{}
	flags.Visit(func(flag *pflag.Flag) { got[flag.Name] = flag.Value.String() })
	assert.Equal(t, map[string]string{
		"count": "10", "size": "1024", "delay": "24h0m0s", "yes": "true", "key": "010", "ca": home + "/a",
	}, got)
	require.EqualError(t, Explain(flags.Set("yes", "maybe")), `--yes: "maybe" must be true or false`)
	for _, address := range []string{"9464", "http://host"} {
		require.ErrorContains(t, flags.Set("listen", address), "HOST:PORT")
	}

	require.NoError(t, os.Mkdir("~", 0o700))
	assert.Equal(t, "~/a", Path("~/a"))
}

func TestCheckWords(t *testing.T) {
	for line, message := range map[string]string{
		"a --yes false":     "write --yes=false",
		"-y False":          "write --yes=False",
		"--key --delay 5s":  "write --key=--delay",
		"--key -y":          "--key needs a value",
		"--key -- a":        "--key needs a value",
		"a —delay 5s":       "write --delay",
		"a –-delay=5s":      "write --delay",
		"false --yes":       "",
		"--yes=true false":  "",
		"--yes -- false":    "",
		"--key false --yes": "",
		"--key=--yes false": "",
		"--key --other":     "",
		"--key —delay":      "",
		"—later — -- —key":  "",
	} {
		err := CheckWords(newFlags(), strings.Fields(line), []string{"false"})
		if message == "" {
			assert.NoError(t, err, line)
		} else {
			assert.ErrorContains(t, err, message, line)
		}
	}
}

func TestUseReaders_RefusesEmptyAndSecondValues(t *testing.T) {
	const second = "is a second value"
	for line, message := range map[string]string{
		"--key=":                     "--key is empty",
		"--ca=":                      "--ca is empty",
		"--name=a --name=":           "--name is empty",
		"--key=a --key=b":            second,
		"--count=1 --count=2":        second,
		"--yes --yes=false":          second,
		"--name=a --name=b":          "",
		"--yes -y --key=a --key=a":   "",
		"--delay=1h --delay=60min":   "",
		"--listen=localhost: --yes":  "HOST:PORT",
		"--listen=localhost:0 --yes": "",
	} {
		flags := newFlags()
		UseReaders(flags)
		if err := Explain(flags.Parse(strings.Fields(line))); message == "" {
			assert.NoError(t, err, line)
		} else {
			assert.ErrorContains(t, err, message, line)
		}
	}
}

func TestFlagsBeforeArguments(t *testing.T) {
	flags := newFlags()
	assert.Equal(t, []FlagUse{
		{flags.Lookup("size"), "10", 1, []string{"GB", "b"}}, {flags.Lookup("key"), "k", 4, []string{"d"}},
	}, FlagsBeforeArguments(flags, strings.Fields("a --size 10 GB b --count 1 -y c --key=k d --delay 1h -- e")))
}
