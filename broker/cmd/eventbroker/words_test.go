package main

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A flag with a new word for its value fails here, until cmdline knows its kind or this test calls it free text.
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
			isRead := !slices.Contains([]string{"", "HOST:PORT", "ORDER"}, word) && !strings.Contains(value, text) &&
				flag.Value.Type() != "stringArray"
			before := f.status()
			r := run(t, slices.Concat(line, []string{"--" + flag.Name}, strings.Fields(value))...)
			require.Equal(t, exitUsage, r.code, name)
			assert.Equal(t, before, f.status(), name)
			if isRead {
				assert.Contains(t, r.err, "write --"+flag.Name+" "+shellWord(value), name)
			}
			if isRead && name != "send --partition" && len(line) > 2 { // the rest takes the place of the last argument
				r = run(t, slices.Concat(line[:len(line)-1], []string{"--" + flag.Name}, strings.Fields(value))...)
				require.Equal(t, exitUsage, r.code, name)
				assert.Equal(t, before, f.status(), name)
			}
		})
	}
}

func TestHalfAValueCreatesNothing(t *testing.T) {
	path := filepath.Join(t.TempDir(), "new.db")
	for flag, value := range map[string]string{
		"--max-bytes": "10 GB", "--max-payload": "64 KiB", "--capacity": "100 000", "--start": "yesterday 2 pm",
		"--id-window": "2 hours",
	} {
		r := run(t, slices.Concat([]string{"create", path, "t", flag}, strings.Fields(value+" g"))...)
		assert.Equal(t, exitUsage, r.code, flag)
		assert.Contains(t, r.err, "write "+flag+" "+shellWord(value))
		assert.NoFileExists(t, path)
	}
}

func TestArgumentsMayFollowAValue(t *testing.T) {
	f := newFixture(t, 2)
	for _, line := range []string{
		"create --order key --partitions 2 100", "create --start end mail", "peek --limit 1 100",
		"send --partition 1 -- 100",
		"send --partition 1 --wait 1h -- 30m",
	} {
		r := run(t, slices.Insert(strings.Fields(line), 1, f.home, "orders")...)
		assert.Zero(t, r.code, r.err)
		assert.NotContains(t, r.err, "warning", line)
	}
	assert.Equal(t, []string{"100", "mail"}, groupNames(f.status()))
	assert.Equal(t, []string{"100", "30m"}, f.payloads())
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
