package main

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"maps"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/replica"
)

var (
	// exampleLine matches a command where a line, a prompt, a pipe, a label or a piece of code begins. It ends before a
	// comment, a redirection or two spaces.
	exampleLine = regexp.MustCompile("(?m)(?:^ *|[$|] |:  +|`)eventbroker((?: " + exampleWord.String() + ")+)")
	exampleWord = regexp.MustCompile("(?:'[^']*'|\"[^\"]*\"|[^\\s`|>&#]+)")
)

// examples returns the words of each command line in the manual and in the help.
func examples(t *testing.T) map[string][]string {
	pages, err := filepath.Glob("../../docs/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, pages)
	root := (&app{}).rootCommand()
	texts := []string{root.Example}
	for _, cmd := range root.Commands() {
		texts = append(texts, cmd.Example)
	}
	for _, page := range append(pages, "../../../README.md") {
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	found := map[string][]string{}
	for _, match := range exampleLine.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		words := exampleWord.FindAllString(match[1], -1)
		for i, word := range words {
			words[i] = strings.Trim(word, `'"`)
		}
		cmd, _, _ := root.Find(words)
		if cmd != root && slices.ContainsFunc(words[1:], isValue) && !slices.Contains(words, "…") {
			found[strings.TrimSpace(match[1])] = words
		}
	}
	return found
}

func isValue(word string) bool { return !strings.HasPrefix(word, "--") }

// A slip is the line that a shell makes of an example if one value is written wrongly.
type slip struct {
	index int      // of the value among the example's words
	with  []string // the words that take its place
}

// slipsOf returns an empty variable with and without quotes, and values with a space but without quotes.
func slipsOf(words []string) (slips []slip) {
	for i, word := range words {
		if i == 0 || !isValue(word) {
			continue
		}
		slips = append(slips, slip{i, nil}, slip{i, []string{""}}, slip{i, []string{"my", word}},
			slip{i, []string{word, "2"}})
		if strings.Contains(word, " ") {
			slips = append(slips, slip{i, strings.Fields(word)})
		}
	}
	return slips
}

func (s slip) applyTo(words []string) []string {
	return slices.Concat(words[:s.index], s.with, words[s.index+1:])
}

// An example is a parsed command line that uses only the current folder, and ports that are free.
type example struct {
	cmd   *cobra.Command
	words []string
	named map[string][]string // the arguments by their names, such as TOPIC
}

// localFiles maps the name of an argument to the file that replaces its path or address.
var localFiles = map[string]string{"BROKER": "orders.db", "FILE": "orders.backup", "TARGET": "new.db", "NEW": "new.db"}

func newExample(t *testing.T, words []string) *example {
	cmd, rest, err := (&app{}).rootCommand().Find(words)
	require.NoError(t, err)
	require.NoError(t, cmd.ParseFlags(rest))
	e := &example{cmd: cmd, words: slices.Clone(words), named: map[string][]string{}}
	for i, arg := range cmd.Flags().Args() {
		name := argumentName(cmd, i)
		if cmd.Name() == "find" && i == cmd.Flags().NArg()-1 { // its TOPIC is optional
			name = "ID"
		}
		e.named[name] = append(e.named[name], arg)
		if local, isPlace := localFiles[name]; isPlace && arg != "-" {
			e.words[slices.Index(e.words, arg)] = local
		}
	}
	for i, word := range words {
		if strings.HasSuffix(word, "-listen") {
			e.words[i+1] = "127.0.0.1:0"
		}
	}
	if cmd.Flag("listen") != nil && !cmd.Flag("listen").Changed {
		e.words = append(e.words, "--listen", "127.0.0.1:0")
	}
	return e
}

// flag returns the flag's value, or "" if the example does not give it.
func (e *example) flag(name string) string {
	if flag := e.cmd.Flag(name); flag != nil && flag.Changed {
		return flag.Value.String()
	}
	return ""
}

// isAnotherLine reports whether the slip gives a line that users also write on purpose, so that no rule can refuse it.
func (e *example) isAnotherLine(s slip) bool {
	isGroup := slices.Contains(e.named["GROUP"], e.words[s.index])
	dash := slices.Index(e.words, "--")
	switch {
	case dash >= 0 && s.index > dash:
		return !slices.Contains(s.with, "") // a list after -- has another length
	case len(s.with) == 0 && isGroup:
		// status and peek show the whole topic, and change nothing.
		return e.cmd.Name() == "status" || (e.cmd.Name() == "peek" && e.flag("pending") == "")
	}
	// The line changes only the topic, but with one more word, it has a GROUP.
	return e.cmd.Name() == "create" && e.named["GROUP"] == nil && len(s.with) > 1 && s.index <= 2
}

// prepare fills a new current folder with all that the example names.
func (e *example) prepare(t *testing.T) {
	t.Chdir(t.TempDir())
	b, err := file.Open("orders.db", file.Options{NoSync: true})
	require.NoError(t, err)
	defer func() { require.NoError(t, b.Close()) }()
	check := func(_ any, err error) { require.NoError(t, err) }

	topic, group := "orders", cmp.Or(e.flag("group"), "billing")
	if e.cmd.Name() != "create" {
		topic = append(e.named["TOPIC"], topic)[0]
		group = append(e.named["GROUP"], group)[0]
	}
	check(b.Create(topic, 3))
	rules := event.Rules{Order: event.ByKey, MaxAttempts: 3, Backoff: time.Hour, MaxBackoff: time.Hour}
	check(b.JoinWith(topic, group, "worker", rules))
	check(b.Retain(topic, event.Retention{Duration: time.Hour, MaxBytes: 1 << 20}))
	settle := func(o event.SendOptions, outcome event.Outcome) {
		check(b.Send(t.Context(), topic, "a book", o))
		taken, err := b.NextAt(topic, group, "worker", nil, 1, time.Now())
		require.NoError(t, err)
		check(b.SettleWith(topic, group, "worker", taken.Records[0].Settle(outcome), e.flag("reason"), time.Now()))
	}
	// The examples name the dead letters 17 and 23, and failing records at offset 17 of partition 2 and at the start.
	for offset := range 23 {
		if offset == 17 {
			settle(event.SendOptions{Partition: new(2), ID: e.flag("id")}, event.Fail)
		} else {
			settle(event.SendOptions{Partition: new(2)}, event.Reject)
		}
	}
	settle(event.SendOptions{Partition: new(0)}, event.Fail)
	for _, id := range e.named["ID"] {
		o := event.SendOptions{ID: id}
		if e.cmd.Name() != "forget" {
			o.Delay = time.Hour
		}
		check(b.Send(t.Context(), topic, "a pen", o))
	}
	if name := e.flag("file"); name != "" {
		field := cmp.Or(e.flag("id-field"), e.flag("key-field"))
		require.NoError(t, os.WriteFile(name, []byte(`{"`+field+`": 1}`), 0o600))
	}
	if e.cmd.Name() == "restore" {
		require.NoError(t, b.Backup("orders.backup"))
	}
}

// run runs the line with --yes, so that no question stops it. A server ends when it has printed its address.
func (e *example) run(t *testing.T, words []string) result {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	backup, _ := os.ReadFile("orders.backup") // only restore has an input
	a := &app{in: bytes.NewReader(backup)}
	if e.cmd.Flag("listen") != nil {
		a.out = cancellingWriter(cancel)
	}
	return runWith(ctx, a, append([]string{"--yes"}, words...)...)
}

type cancellingWriter context.CancelFunc

func (cancel cancellingWriter) Write(p []byte) (int, error) {
	cancel()
	return len(p), nil
}

func TestASlipInAnExampleChangesNothing(t *testing.T) {
	all := examples(t)
	for _, line := range slices.Sorted(maps.Keys(all)) {
		t.Run(line, func(t *testing.T) {
			if all[line][0] == "replica" {
				checkSlipsOfReplica(t, all[line])
			} else {
				checkSlips(t, newExample(t, all[line]))
			}
		})
	}
}

func checkSlips(t *testing.T, e *example) {
	e.prepare(t)
	state := func() []any {
		b, err := file.View("orders.db", file.Options{})
		require.NoError(t, err)
		topics, err := b.InspectAll()
		require.NoError(t, cmp.Or(err, b.Close()))
		return []any{topics, filesHere(t)}
	}
	before := state()
	for _, s := range slices.DeleteFunc(slipsOf(e.words), e.isAnotherLine) {
		lines := [][]string{s.applyTo(e.words)}
		if s.index == len(e.words)-1 { // a flag without its value could take a later flag
			lines = append(lines, append(s.applyTo(e.words), "--yes"))
		}
		for _, line := range lines {
			r := e.run(t, line)
			if e.cmd.Name() == "find" && len(s.with) == 0 && slices.Contains(e.named["TOPIC"], e.words[s.index]) {
				require.Contains(t, r.out, "a pen", "the search in all topics has the intended result")
			} else {
				require.Contains(t, []int{exitFailed, exitUsage}, r.code, "%q\n%s", line, r.out)
			}
			require.Equal(t, before, state(), "%q", line)
		}
	}
	r := e.run(t, e.words)
	assert.Contains(t, []int{0, exitProblem}, r.code, "the example itself must work\n%s", r.err)
}

// checkSlipsOfReplica demands an error about the words. The server is no NATS server, so other errors prove nothing.
func checkSlipsOfReplica(t *testing.T, words []string) {
	server := httptest.NewServer(nil)
	defer server.Close()
	address := "nats://" + server.Listener.Addr().String()
	t.Setenv("NATS_URL", address)
	if i := slices.Index(words, "--server"); i >= 0 {
		words[i+1] = address
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // otherwise a replica that accepts its line would wait for the server
	for _, s := range slipsOf(words) {
		line := s.applyTo(words)
		err := replica.Run(ctx, replicaProgram, line[1:], io.Discard)
		require.Error(t, err, "%q", line)
		assert.Regexp(t, `needs a value|needs an argument|is empty|must belong to an option|"my" must`, err, "%q", line)
	}
}
