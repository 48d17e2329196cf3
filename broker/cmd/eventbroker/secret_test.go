package main

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/internal/address/addresstest"
)

// closedPort refuses each connection at once.
const closedPort = "127.0.0.1:1"

// place stands for the address in the lines of linesWithAddress.
const place = "<address>"

// linesWithAddress returns command lines that have an address in each argument and each flag of the command.
func linesWithAddress(cmd *cobra.Command, values map[string]string) (lines [][]string) {
	right := []string{cmd.Name()}
	for _, name := range strings.Fields(cmd.Use)[1:] {
		right = append(right, values[strings.Trim(name, "[].")])
	}
	for i := 1; i <= len(right); i++ { // the last is a stray word
		lines = append(lines, slices.Concat(right[:i], []string{place}, right[min(i+1, len(right)):]))
	}
	cmd.InheritedFlags() // adds them to Flags
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		words := []string{"--" + flag.Name, place}
		if flag.NoOptDefVal != "" {
			words = []string{strings.Join(words, "=")}
		}
		if cmd.Name() == "metrics" && flag.Name != "listen" {
			words = append(words, "--listen", "127.0.0.1:0")
		}
		lines = append(lines, slices.Concat(right, words))
	})
	return lines
}

// isRecordText reports whether the line has the address in the place of an id, a payload, a key or a reason.
func isRecordText(cmd *cobra.Command, line []string) bool {
	i := slices.Index(line, place)
	if i > 0 && strings.HasPrefix(line[i-1], "--") {
		return slices.Contains([]string{"--id", "--key", "--reason"}, line[i-1])
	}
	return i > 0 && slices.Contains([]string{"ID", "PAYLOAD"}, argumentName(cmd, i-1))
}

// assertNoSecret runs the line, and stops a command that serves as soon as it has printed its address.
func assertNoSecret(t *testing.T, line []string, address string) {
	args := slices.Clone(line)
	for i, word := range args {
		args[i] = strings.ReplaceAll(word, place, address)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var out strings.Builder
	r := runWith(ctx, &app{in: strings.NewReader(""), out: writerFunc(func(p []byte) (int, error) {
		if strings.Contains(string(p), "/healthz") {
			stop()
		}
		return out.Write(p)
	})}, args...)
	if printed := out.String() + r.err; addresstest.Secret.MatchString(printed) {
		t.Errorf("%q printed:\n%s", args, printed)
	}
}

func TestNoMessageRepeatsASecret(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("NATS_URL", "")
	forms := addresstest.Forms(closedPort, "shop")
	root := (&app{}).rootCommand()
	addStrictHelp(root)
	turn := 0
	for _, cmd := range root.Commands() {
		t.Run(cmd.Name(), func(t *testing.T) {
			f := newFixture(t, 1, "billing")
			f.deadLetters("declined")
			f.send("", "a pen")
			backup, target := filepath.Join(t.TempDir(), "backup"), filepath.Join(t.TempDir(), "new")
			ok(t, "backup", f.home, backup)
			values := map[string]string{"BROKER": f.home, "TOPIC": "orders", "GROUP": "billing", "ID": "17",
				"PAYLOAD": "a pen", "FILE": target, "TARGET": target, "NEW": target, "command": "status"}
			if cmd.Name() == "restore" {
				values["FILE"] = backup
			}
			for _, line := range linesWithAddress(cmd, values) {
				require.NotContains(t, line, "", "an argument of %q has no value", cmd.Use)
				some := forms
				if os.Getenv("EVENTBROKER_ROUNDS") == "" { // only ci/prove has the time for all pairs
					some = forms[turn%len(forms):][:1]
					turn++
				}
				for _, form := range some {
					mayBeID := !strings.Contains(form, "nats:/") && !strings.Contains(form, "@"+closedPort)
					if mayBeID && isRecordText(cmd, line) { // such as an ordinary URL
						continue
					}
					assertNoSecret(t, line, form)
					assertNoSecret(t, append([]string{"--json"}, line...), form)
				}
			}
		})
	}
}

func TestNoMessageRepeatsASecret_InAnyForm(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("NATS_URL", "")
	f := newFixture(t, 1, "billing")
	for _, line := range []string{
		place, "--" + place, "--server=" + place, "--timeout " + place, "status " + place, "status DB " + place,
		"status nats://" + closedPort + "/shop --credentials " + place,
		"status nats://" + closedPort + "/shop --ca=" + place,
		"status nats://" + closedPort + "/shop --certificate " + place + " --certificate-key " + place,
		"status DB --ca " + place, // for the suggested commands
		"send DB orders a --key k " + place, "backup DB " + place, "restore " + place + " new.db",
	} {
		words := strings.Fields(line)
		if i := slices.Index(words, "DB"); i >= 0 {
			words[i] = f.home
		}
		for _, form := range addresstest.Forms(closedPort, "shop") {
			assertNoSecret(t, words, form)
		}
	}
	for _, form := range slices.Concat(addresstest.Forms(closedPort, ""), addresstest.Forms(closedPort, "shop")) {
		t.Setenv("NATS_URL", form)
		assertNoSecret(t, []string{"status", "nats:///shop"}, "")
		assertNoSecret(t, []string{"copy", f.home, "nats:///shop"}, "")
	}
}

// The results of a command, the suggested commands and the title of the live page name a cluster by its String.
func TestHome_ShowsNoSecret(t *testing.T) {
	for _, form := range addresstest.Forms(closedPort, "shop") {
		if h, err := parseHome(form); err == nil {
			assert.NotRegexp(t, addresstest.Secret, h.String())
		}
	}
}

func TestARecordKeepsAnAddressInItsText(t *testing.T) {
	f := newFixture(t, 1, "billing")
	const text = "postgres://ann:pw@db:5432/shop"
	t.Setenv("NATS_URL", text)
	ok(t, "send", f.home, "orders", text)
	records := f.records("peek", f.home, "orders")
	require.Len(t, records, 1)
	assert.Equal(t, text, records[0].Payload)
}

func TestAnIDThatResemblesAnAddressIsShown(t *testing.T) {
	f := newFixture(t, 1, "billing").withShortHome()
	for _, id := range []string{
		"user:123@eu", "https://example.com/@ann", "https://example.com/?mail=ann@example.com", "nginx:1.2@sha256:9abc",
		"slot:14:00@room1", "ssh://git@example.com/a",
	} {
		ok(t, f.on("send", "about "+id, "--id", id, "--key="+id, "--delay", "1h")...)
		var found admin.RecordStatus
		require.NoError(t, json.Unmarshal([]byte(ok(t, "find", f.home, id, "--json")), &found))
		assert.Equal(t, []string{id, id, "about " + id}, []string{found.ID, found.Record.Key, found.Record.Payload})
		assert.Contains(t, run(t, f.on("send", "again", "--id", id)...).err, id)
		assert.Contains(t, run(t, f.on("cancel", id)...).err, id)
		assert.Contains(t, ok(t, f.on("find", id)...), "eventbroker cancel orders.db orders "+shellWord(id)+"\n")
	}
}
