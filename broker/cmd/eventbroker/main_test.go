package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/internal/version"
)

type result struct {
	code     int
	out, err string
}

func runWith(ctx context.Context, a *app, args ...string) result {
	var out, err strings.Builder
	a.err = &err
	if a.out == nil {
		a.out = &out
	}
	code := a.execute(ctx, append([]string{}, args...))
	return result{code, out.String(), err.String()}
}

// run runs the program without a terminal and with an empty input.
func run(t *testing.T, args ...string) result {
	return runWith(t.Context(), &app{in: strings.NewReader("")}, args...)
}

// ok returns the output of a run that must succeed.
func ok(t *testing.T, args ...string) string {
	t.Helper()
	r := run(t, args...)
	require.Zero(t, r.code, r.err)
	return r.out
}

// typed runs the program on a terminal. When the program asks, typed calls meanwhile, unless that is nil, and then
// answers.
func typed(t *testing.T, answer string, meanwhile func(), args ...string) result {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	return runWith(ctx, &app{interactive: true, in: readerFunc(func(p []byte) (int, error) {
		defer func() {
			if t.Failed() { // require has perhaps ended this goroutine, so no answer comes
				interrupt()
			}
		}()
		if meanwhile != nil {
			meanwhile()
		}
		return copy(p, answer), io.EOF
	})}, args...)
}

type readerFunc func([]byte) (int, error)

func (f readerFunc) Read(p []byte) (int, error) { return f(p) }

type failingWriter struct{ error }

func (w failingWriter) Write([]byte) (int, error) { return 0, w.error }

func TestWrongCommandLines(t *testing.T) {
	f := newFixture(t, 2, "billing")
	f.deadLetters("declined")
	before := f.status()
	t.Setenv("NATS_URL", "")
	for line, message := range map[string]string{
		"":                                            "a command is missing",
		"stats DB":                                    "Did you mean this?\n  status",
		"status":                                      "BROKER is missing",
		"status DB orders billing more":               "too many arguments",
		"status DB.typo":                              "does not exist",
		"status DB order":                             `no topic "order"; its topics are: orders`,
		"status DB --timeout 5":                       "must be a time with its unit",
		"status DB --timeout 0":                       "more than 0",
		"status DB --certificate my.pem":              "--certificate-key",
		"status host:4222/shop":                       "For a cluster, write nats://",
		"status nats://***@/shop":                     "put the login back",
		"help stats":                                  "Did you mean this?",
		"completion bsh":                              "needs a shell",
		"peek DB orders --partition 0,1":              "must be a whole number",
		"create DB orders --binary false":             "write --binary=false",
		"create DB orders --binary no":                "write --binary=no",
		"send DB orders --json true":                  "write --json=true",
		"send DB orders --key --delay 1s":             "--key needs a value",
		"send DB orders billing x":                    "send takes one PAYLOAD",
		"send DB orders @DB":                          "is a file",
		"send DB orders @-":                           "leave out the @-",
		"discard DB orders billing -y --number 1,001": "its own --number",
		"redeliver DB orders billing declined":        "--reason",
		"redeliver DB orders billing":                 "--number N, --reason TEXT or --all",
		"discard DB orders billing -y":                "--number N, --reason TEXT or --all",
		"discard DB orders billing -y 1":              "too many arguments",
		"delete DB orders -y":                         "--group GROUP or --whole-topic",
		"delete DB orders billing -y":                 "too many arguments",
		"backup DB me:secret@host:4222":               `"***@host:4222" looks like an address`,
		"status nats://host/":                         "lacks the name of the cluster",
		"status s3://bucket/orders.db":                "s3:// is not supported",
		"produce DB orders x":                         "Did you mean this?\n  send",
		"send DB orders x -p 1":                       "The flags of send are: --delay",
		"seek DB orders billing latest":               "--to",
		"seek DB orders billing -y --to end --partition 0 --partition 1": "is a second value",
		"discard DB orders billing -y --reason x --reason declined":      "is a second value",
		"send DB orders {id: 1}":                              "put it in quotes",
		"send DB orders x key=k":                              "send takes one PAYLOAD",
		"create DB orders mail":                               "because the group billing is ordered by partition",
		"create DB pay mail --partitions 3":                   "the new group mail needs --order",
		"send DB orders -5":                                   "put -- before it",
		"send DB orders -":                                    "leave out the -",
		"send DB orders DB":                                   "write --file",
		"send DB orders --file - --from-line 2":               "the input has only 0 lines",
		"status http://host/shop":                             "http:// is not supported",
		"status nats://host":                                  "lacks the name of the cluster",
		"status nats:///shop":                                 "NATS_URL is not set",
		"status DB nats://me:secret@host/shop":                "nats://***@host/shop",
		"peek DB orders biling":                               `no group "biling"; its groups are: billing`,
		"peek DB orders --pending":                            "needs a GROUP",
		"peek DB orders --partition 2":                        "only 0 through 1",
		"peek DB orders --limit -1":                           "--limit must be at least 0",
		"dead-letters DB orders":                              "GROUP is missing",
		"discard DB orders billing -y --reason=":              "--reason is empty",
		"discard DB orders billing -y --number 1 --number 99": `no dead letter with the number "99"`,
		"send DB orders x --header a":                         "NAME=VALUE",
		"send DB orders x --whole":                            "exclude a PAYLOAD",
		"send DB orders x --partition 2":                      "partition",
		"seek DB orders billing":                              "--to must be",
		"seek DB orders billing --to 0":                       "needs --partition",
		"seek DB orders billing --partition 1 --to 5":         "allows 0 (earliest) through 0 (end)",
		"create memory: orders":                               "a broker in memory",
		"create memory orders":                                "a broker in memory",
		"create DB.typo a g --partitions 2":                   "the new group g needs --order",
		"create DB.typo a g --retain 0":                       "retain --off",
		"create DB.typo a b/ad":                               "b/ad",
		"backup DB :memory:":                                  "a broker in memory",
		"--json replica --name shop":                          "must be the first word",
		"create DB other":                                     "add --partitions",
		"create DB orders --partitions 3":                     "exists with 2 partitions",
		"create DB orders -- good b/ad":                       "b/ad",
		"create DB orders mail --order time":                  "--order must be",
		"create DB orders --capacity 5":                       "was created with 1000000",
		"create DB.typo orders":                               "name its groups, or add --partitions",
		"create DB.typo orders --id-window 2h":                "does not exist",
		"create DB.typo orders --partitions 0":                "partitions",
		"delayed DB orders --after 17":                        "must look like",
		"delayed DB orders billing":                           "too many arguments",
		"cancel DB orders -y":                                 "ID is missing",
		"send DB orders x --id=":                              "--id is empty",
		"send DB orders x --key-field=":                       "--key-field is empty",
		"send DB orders x --key a --key-field b":              "--key excludes --key-field",
		"send DB orders x --key-field a --key-field b":        "--key-field",
		"send DB orders x --id-field=":                        "--id-field is empty",
		"send DB orders x y --id a":                           "send takes one PAYLOAD",
		"send DB orders --id a":                               "--id names one record",
		"send DB orders x --id a --id b":                      "is a second value",
		"send DB orders x --id a --id-field b":                "--id excludes --id-field",
		"send DB orders x --delay 1h --replace":               "--latest",
		"create DB orders mail --id-window -1s":               "from 0 through 3650d",
		"create DB orders mail --id-window 3651d":             "from 0 through 3650d",
		"create DB orders mail --id-window 1us":               "whole milliseconds",
		"pause DB orders":                                     "GROUP is missing",
		"resume DB orders biling":                             `no group "biling"`,
		"retry DB orders billing --partition 0":               "needs --offset",
		"retry DB orders billing --offset 0":                  "needs --partition",
		"retry DB orders billing --offset 0 --offset 1":       "is a second value",
		"retry DB orders billing --partition 2 --offset 0":    "only 0 through 1",
		"retain DB orders --for 7":                            "with its unit",
		"retain DB orders --for -1h":                          "from 0 through 3650d",
		"retain DB orders --max-bytes -1":                     "at least 0",
		"retain DB orders --for 1h --off":                     "--off excludes",
		"create DB orders billing --retain 0":                 "retain --off",
		"create DB orders --start end":                        "needs a GROUP",
		"create DB orders mail --start 17":                    "must be oldest, end, or a time such as",
		"seek DB orders billing --to 2026-02-30":              "not in the calendar",
		"seek DB orders billing --to 1.000":                   "as an offset",
		"peek DB orders --since 17":                           "must be a time such as",
		"peek DB orders --since 1h --offset 3":                "--since excludes",
		"peek DB orders --until 17":                           "--until: ",
		"peek DB orders --until=":                             "--until is empty",
		"peek DB orders --since 1h --until 2h":                "later than --since",
		"peek DB orders billing --until 1h --pending":         "--until excludes",
		"send DB orders x --latest":                           "--latest needs",
		"find DB orders":                                      "ID is missing",
		"reject DB orders billing -y":                         "name the record",
		"reject DB orders billing -y --partition 0":           "name the record",
		"reject DB orders billing -y --id=":                   "--id is empty",
		"reject DB orders billing -y --offset=":               "--offset is empty",
		"reject DB orders billing -y --offset -1":             "at least 0",
		"reject DB orders billing -y --offset 0":              "needs --partition",
		"reject DB orders billing -y --id a --offset 0":       "--id excludes",
		"reject DB orders billing --offset 0 --offset 1":      "is a second value",
		"reject DB orders billing --partition 2 --offset 0":   "only 0 through 1",
		"seek DB orders billing --to 1798616628":              "as @SECONDS",
		"seek DB orders billing --to latest":                  "must be oldest, end",
		"peek DB orders --since yesterday 2pm":                "quotes: --since " + shellWord("yesterday 2pm"),
		"create DB orders a --start 9am Pacific":              "quotes: --start " + shellWord("9am Pacific"),
		"create DB orders --start yesterday noon":             `"noon" would be a separate GROUP`,
		"create DB orders --retain-bytes 10 G":                "quotes: --retain-bytes " + shellWord("10 G"),
		"discard DB orders billing -y --reason error 500":     "too many arguments",
		"send DB orders --file=":                              "--file is empty",
		"send DB orders --file .":                             "is a folder",
		"send DB orders --file DB.typo":                       "--file: open",
		"send DB orders --file a b":                           "quotes: --file " + shellWord("a b"),
		"send DB orders --file a --file b":                    "is a second value",
		"send DB orders --encoding ansi":                      "such as windows-1252",
		"delete DB orders --group billing -y --whole-topic":   "excludes --group",
		"delete DB orders -y --whole-topic=false":             "--group GROUP or",
		"delete DB orders -y --group a --group billing":       "is a second value",
		"discard DB orders billing -y --all --number 1":       "--all excludes",
		"discard DB orders billing -y --all=false":            "--number N",
		"metrics DB --listen 9464":                            "HOST:PORT",
	} {
		args := strings.Fields(line)
		for i := range args {
			args[i] = strings.Replace(args[i], "DB", f.home, 1)
		}
		r := run(t, args...)
		assert.Equal(t, exitUsage, r.code, line)
		assert.Contains(t, r.err, message, line)
		assert.Empty(t, r.out, line)
	}
	assert.Equal(t, before, f.status())
	assert.NoFileExists(t, f.home+".typo")
}

func TestAFileThatIsNoBrokerStaysAsItIs(t *testing.T) {
	const text = "These are my notes, and they are not a broker.\n"
	path := filepath.Join(t.TempDir(), "notes.txt")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	r := run(t, "create", path, "orders", "--partitions", "1")
	assert.NotZero(t, r.code)
	assert.Contains(t, r.err, `notes.txt" is not the file of an event broker`)
	assert.NotContains(t, r.err, "damaged")
	assert.Equal(t, fmt.Sprintf("eventbroker: %q is not the file of an event broker\n", path),
		run(t, "status", path).err)
	source := newFixture(t, 1).home
	assert.Contains(t, run(t, "backup", source, path).err, "is not the file of an event broker, so it is not replaced")
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, text, string(content))
}

func TestADamagedFileIsCalledDamaged(t *testing.T) {
	path := filepath.Join(t.TempDir(), "cut.db")
	source := newFixture(t, 1).home
	ok(t, "backup", source, path)
	require.NoError(t, os.Truncate(path, 100))
	assert.Contains(t, run(t, "status", path).err, "eventbroker: damaged: ")
	assert.Contains(t, run(t, "backup", source, path).err,
		"is a damaged file of an event broker, so it is not replaced")
}

func TestAFileOfAnotherUser(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.db")
	ok(t, "create", path, "orders", "--partitions", "1")
	require.NoError(t, os.Chmod(path, 0o400))
	if writable, err := os.OpenFile(path, os.O_RDWR, 0); err == nil {
		require.NoError(t, writable.Close())
		t.Skip("root may write every file")
	}
	assert.Contains(t, run(t, "send", path, "orders", "x").err, "as the user of the workers")
}

func TestAFailedOutputIsAFailure(t *testing.T) {
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	require.NoError(t, reader.Close())
	assert.Equal(t, result{code: exitClosedPipe}, runWith(t.Context(), &app{out: writer}, "version"))
	require.NoError(t, writer.Close())
	r := runWith(t.Context(), &app{out: failingWriter{syscall.ENOSPC}}, "version")
	assert.Equal(t, exitFailed, r.code)
	assert.Contains(t, r.err, syscall.ENOSPC.Error())
}

func TestVersion(t *testing.T) {
	assert.Equal(t, ok(t, "--version"), ok(t, "version"))
	assert.JSONEq(t, `{"version": "`+version.Number+`"}`, ok(t, "version", "--json"))
}

func TestExamplesUseFlagsThatExist(t *testing.T) {
	root := (&app{}).rootCommand()
	for _, cmd := range root.Commands() {
		hasOwnHelp := cmd.Name() == "replica"
		assert.True(t, cmd.GroupID == "" || cmd.Example != "" || hasOwnHelp, "%s has no example", cmd.Name())
		for line := range strings.Lines(cmd.Example) {
			if !strings.Contains(line, "eventbroker "+cmd.Name()) {
				continue
			}
			for word := range strings.FieldsSeq(line) {
				if name, isFlag := strings.CutPrefix(word, "--"); isFlag && name != "" {
					name, _, _ = strings.Cut(name, "=")
					assert.NotNil(t, cmd.Flag(name), line)
				}
			}
		}
	}
}

func TestCompletion(t *testing.T) {
	f := newFixture(t, 1, "billing", "mail")
	assert.Contains(t, ok(t, "completion", "bash"), "__complete")
	assert.Equal(t, "orders\n:4\n", ok(t, "__complete", "peek", f.home, ""))
	assert.Equal(t, "mail\n:4\n", ok(t, "__complete", "peek", f.home, "orders", "m"))
	assert.Equal(t, "mail\n:4\n", ok(t, "__complete", "pause", f.home, "orders", "m"))
	assert.Equal(t, "mail\n:4\n", ok(t, "__complete", "delete", f.home, "orders", "--group", "m"))
	assert.Contains(t, ok(t, "__complete", "create", f.home, "orders", "--start", ""), "oldest\n")
	assert.Equal(t, ":4\n", ok(t, "__complete", "cancel", f.home, "orders", ""))
	assert.Equal(t, ":4\n", ok(t, "__complete", "send", f.home, "orders", ""))
	assert.Equal(t, ":4\n", ok(t, "__complete", "peek", f.home+".typo", ""))
}
