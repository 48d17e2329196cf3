package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNoFlagTakesHalfAValue(t *testing.T) {
	const text = "John Smith"
	values := map[string]string{
		"": "true", "BYTES": "10 GB", "TIME": "1h 30m", "PLACE": "yesterday 2pm", "FILE": "my file",
		"N": "1 000", "P": "1 000", "OFFSET": "1 000", "NUMBER": "1 000", "TOPIC=N": "orders=1 000",
		"HOST:PORT": "127.0.0.1: 0", "ORDER": "by key", "NAME=VALUE": "name=" + text,
		"CURSOR": text, "GROUP": text, "ID": text, "KEY": text, "NAME": text, "TEXT": text,
	}
	f := newFixture(t, 2, "billing")
	f.deadLetters("declined")
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("my file", nil, 0o600))
	names := map[string]string{"BROKER": f.home, "TOPIC": "orders", "GROUP": "billing"}

	for _, cmd := range (&app{}).rootCommand().Commands() {
		if cmd.DisableFlagParsing { // a replica refuses every argument
			continue
		}
		line := []string{cmd.Name(), "--yes"}
		for i := range strings.Count(cmd.Use, " ") {
			line = append(line, cmp.Or(names[argumentName(cmd, i)], "x"))
		}
		cmd.Flags().AddFlagSet(cmd.InheritedFlags())
		cmd.Flags().VisitAll(func(flag *pflag.Flag) {
			name := cmd.Name() + " --" + flag.Name
			word, _ := pflag.UnquoteUsage(flag)
			require.Contains(t, values, word, name)
			value := values[word]
			before := f.status()
			r := run(t, slices.Concat(line, []string{"--" + flag.Name}, strings.Fields(value))...)
			require.Equal(t, exitUsage, r.code, name)
			assert.Equal(t, before, f.status(), name)
			if word != "" {
				assert.Contains(t, r.err, "quotes: --"+flag.Name+" "+shellWord(value), name)
			}
			if word != "" && len(line) > 2 { // the rest takes the place of the last argument
				r = run(t, slices.Concat(line[:len(line)-1], []string{"--" + flag.Name}, strings.Fields(value))...)
				require.Equal(t, exitUsage, r.code, name)
				assert.Equal(t, before, f.status(), name)
			}
		})
	}
}

func TestHalfAValueCreatesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	for flag, value := range map[string]string{
		"--max-bytes": "10 GB", "--max-payload": "64 KiB", "--capacity": "100 000", "--start": "yesterday 2 pm",
		"--id-window": "2 hours",
	} {
		r := run(t, slices.Concat([]string{"create", "new.db", "t", flag}, strings.Fields(value))...)
		assert.Equal(t, exitUsage, r.code, flag)
		assert.Contains(t, r.err, "quotes: "+flag+" "+shellWord(value))
	}
	assert.Equal(t, exitUsage, run(t, "create", "--max-bytes", "10", "GB", "orders", "billing").code)
	assert.Empty(t, filesHere(t))
}

func filesHere(t *testing.T) []string {
	names, err := filepath.Glob("*")
	require.NoError(t, err)
	return names
}

func TestArgumentsMayFollowAValue(t *testing.T) {
	f := newFixture(t, 2)
	for _, line := range []string{
		"--timeout 5s create DB orders 100", "create DB orders --start end -- mail",
		"--timeout 5s status DB", "status --timeout 5s DB", "peek DB orders --limit 1 100",
		"send --key k DB orders a", "send DB orders --wait 1h -- 30m", "forget DB orders -y --timeout 5s -- a",
	} {
		r := run(t, f.words(line)...)
		assert.Zero(t, r.code, r.err)
		assert.NotContains(t, r.err, "warning", line)
	}
	assert.Equal(t, []string{"100", "mail"}, groupNames(f.status()))
	assert.ElementsMatch(t, []string{"a", "30m"}, f.payloads())
}

// words splits a command line, in which DB stands for the broker.
func (f *fixture) words(line string) []string {
	words := strings.Fields(line)
	words[slices.Index(words, "DB")] = f.home
	return words
}

func TestLikelySlipsChangeNothing(t *testing.T) {
	f := newFixture(t, 1, "billing")
	ok(t, f.on("create", "--id-window", "0")...)
	f.delay(time.Now().Add(time.Hour), "order", "17")
	before := f.status()
	for line, message := range map[string]string{
		"cancel DB orders order 17 -y":                        "for more than one ID, put -- before the first",
		"end-delay DB orders -y order -- 17":                  "for more than one ID",
		"forget DB orders order 17 -y":                        "for more than one ID",
		"cancel DB orders -y -- order 17 --keep-id":           "--keep-id would be a separate ID",
		"cancel DB -y -- orders order":                        "TOPIC is missing before --",
		"cancel DB orders order --keep-id -y":                 "keeps no id",
		"create DB orders order processing --order key":       "for more than one GROUP",
		"create DB orders -- mail --order=key":                "--order would be a separate GROUP",
		"create DB orders --order key --start 2h ago":         "quotes: --start " + shellWord("2h ago"),
		"create DB orders":                                    "GROUP is missing",
		"create DB orders --id-window 2h --order key":         "--order needs a GROUP",
		"create DB orders --id-window 2h --start end":         "--start needs a GROUP",
		"create DB orders billing --id-window 2h --order key": "is ordered by partition",
		"retain DB orders --for 7d --for 1h":                  "is a second value",
		"seek DB orders billing -y --to oldest --to end":      "is a second value",
		"--timeout 1s status DB --timeout 2s":                 "is a second value",
		"dead-letters DB orders billing --reason=":            "--reason is empty",
		"discard DB orders billing -y --reason timed out":     "quotes: --reason " + shellWord("timed out"),
		"discard DB orders billing -y --reason --":            "--reason needs a value",
	} {
		r := run(t, f.words(line)...)
		assert.Equal(t, exitUsage, r.code, line)
		assert.Contains(t, r.err, message, line)
		assert.Equal(t, before, f.status(), line)
	}
	assert.NotContains(t, run(t, f.words("status --timeout 5s DB order")...).err, "has spaces")
}

func TestASuggestedListOfIDsWorks(t *testing.T) {
	f := newFixture(t, 1)
	f.delay(time.Now().Add(time.Hour), "a", "b")
	hint := run(t, f.on("cancel", "--keep-id", "--yes", "--", "a", "b")...).err
	assert.Equal(t, "Forgot 2 ids.\n", ok(t, append([]string{"--yes"}, paste(t, hint, "forget")...)...))
}

// In quotes, an empty variable is an empty word. Without quotes, it is no word.
func TestAnEmptyVariableWidensNoRepair(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("declined", "late")
	f.send("", "waits")
	before := f.status()
	for _, line := range []string{
		"delete orders --group billing", "delete orders --whole-topic",
		"discard orders billing --number 1", "discard orders billing --reason late", "discard orders billing --all",
		"redeliver orders billing --number 1", "retry orders billing --partition 0 --offset 2",
		"seek orders billing --partition 0 --to end", "reject orders billing --id a", "end-delay orders a",
	} {
		words := slices.Insert(strings.Fields(line+" --yes"), 1, f.home)
		for i, word := range words {
			if i == 0 || strings.HasPrefix(word, "--") {
				continue
			}
			for _, empty := range [][]string{{""}, {}} {
				args := slices.Concat(words[:i], empty, words[i+1:])
				assert.Equal(t, exitUsage, run(t, args...).code, "%q", args)
			}
		}
	}
	assert.Contains(t, run(t, "discard", f.home, "orders", "billing", "--reason", " ", "--yes").err, "is empty")
	assert.Equal(t, before, f.status())
}

func TestRepairsThatNameTheirScope(t *testing.T) {
	f := newFixture(t, 1, "billing", "mail")
	f.deadLetters("a", "b", "c", "d")
	ok(t, "discard", f.home, "orders", "billing", "--number", "1", "--number", "3", "--yes")
	assert.Equal(t, []string{"b", "d"}, f.reasons())
	assert.Contains(t, ok(t, "redeliver", f.home, "orders", "billing", "--all"), "2 dead letters")
	ok(t, "delete", f.home, "orders", "--group", "billing", "--yes")
	assert.Equal(t, []string{"mail"}, groupNames(f.status()))
	ok(t, "delete", f.home, "orders", "--whole-topic", "--yes")
	assert.Contains(t, run(t, "status", f.home, "orders").err, "no topics at all")
}
