package main

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
)

func TestFlagsAsPeopleTypeThem(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("HOME", folder)
	t.Setenv("USERPROFILE", folder)
	ok(t, "create", "~/o.db", "orders", "billing", "--partitions", "012", "--order", "KEY",
		"--capacity", "2,000,000", "--max-payload", "64KiB", "--max-bytes", "1 GB", "--binary=no")
	assert.Contains(t, ok(t, "send", "~/o.db", "orders", "x", "--partition", "010"), "partition 10,")
	assert.Contains(t, ok(t, "send", "~/o.db", "orders", "x", "--delay", "7d"), "delayed by 168h")
	assert.Contains(t, run(t, "create", "~/o.db", "orders", "--order", "key").err, "--order needs a GROUP")

	b, err := file.Open(filepath.Join(folder, "o.db"),
		file.Options{Capacity: 2_000_000, MaxPayload: 64 << 10, MaxBytes: 1e9, Binary: new(false)})
	require.NoError(t, err)
	defer func() { assert.NoError(t, b.Close()) }()
	status, err := b.Inspect("orders")
	require.NoError(t, err)
	assert.Equal(t, 12, status.Partitions)
	assert.Equal(t, event.ByKey, status.Groups[0].Order)
}

func TestParseHome(t *testing.T) {
	t.Chdir(t.TempDir())
	h, err := parseHome(" nats://me:pw@host:4222/shop/\r")
	require.NoError(t, err)
	assert.Equal(t, home{servers: "nats://me:pw@host:4222", name: "shop", shown: "nats://***@host:4222/shop"}, h)

	refused := []string{"-", "127.0.0.1:4222", "a:4222,b:4222", "[::1]:4222", ":4222",
		"host:80/shop", "nats:shop", "user@host:o.backup", "user@10.0.0.7:o.backup", " o.db"}
	if runtime.GOOS != "windows" {
		refused = append(refused, `C:\backups\o.backup`, `.\o.db`, `\\server\share\o.db`, "C:/o.db")
	}
	for _, argument := range refused {
		_, err := parseHome(argument)
		require.ErrorContains(t, err, "./", argument)
		_, err = parseHome("./" + argument)
		require.NoError(t, err, argument)
	}
	for _, argument := range []string{"./me:pw@host:4222", "./o.db\r"} { // these typos also happen after ./
		_, err := parseHome(argument)
		require.ErrorContains(t, err, "first create it as an empty file", argument)
	}
	for _, path := range []string{"o-2026-12-29T10:30:00+01:00", "night-10:30", "orders@2026-12-29T10:30", "a b.db"} {
		h, err := parseHome(path)
		require.NoError(t, err)
		assert.Equal(t, path, h.path)
	}
	if runtime.GOOS != "windows" {
		require.NoError(t, os.WriteFile("host:4222", nil, 0o600))
		_, err = parseHome("host:4222")
		assert.NoError(t, err, "a file that exists")
	}
}

func TestSend_InputAsPeopleSaveIt(t *testing.T) {
	for name, input := range map[string]string{
		"two files with a mark": "\ufeffé\r\n\ufeff{\r\n",
		"UTF-16 LE":             "\xff\xfe\xe9\x00\r\x00\n\x00{\x00\r\x00\n\x00",
		"UTF-16 BE":             "\xfe\xff\x00\xe9\x00\n\x00{",
	} {
		f := newFixture(t, 1)
		assert.Zero(t, f.pipe(strings.NewReader(input)).code, name)
		assert.Equal(t, []string{"é", "{"}, f.payloads(), name)
	}
}

func TestSend_AGroupBeforeRedirectedInput(t *testing.T) {
	f := newFixture(t, 1, "billing")
	send := func(args ...string) int {
		a := &app{in: strings.NewReader("a\n"), redirected: true}
		return runWith(t.Context(), a, append([]string{"send", f.home, "orders"}, args...)...).code
	}
	assert.Equal(t, exitUsage, send("billing"))
	assert.Zero(t, send("--", "billing"))
	assert.Zero(t, send("@ann"), "a loop of the shell may read the input")
	assert.Equal(t, []string{"billing", "@ann"}, f.payloads())
}

func TestAReasonIsFoundAsItIsShown(t *testing.T) {
	f := newFixture(t, 1, "billing")
	f.deadLetters("line1\nline2", "12\u202f000 €")
	assert.Equal(t, "        1  12\u202f000 €\n        1  line1\\nline2\n",
		ok(t, "dead-letters", f.home, "orders", "billing", "--count"))
	assert.Empty(t, f.reasons("--reason", "nline2"))
	assert.Equal(t, []string{"line1\nline2"}, f.reasons("--reason", `line1\nline2`))
	assert.Contains(t, ok(t, f.on("redeliver", "billing", "--number=1", "--reason", `1\nl`)...), "1 dead letter ")
}

func TestASuggestedCommandKeepsWideSpaces(t *testing.T) {
	path := filepath.Join(t.TempDir(), "a\u00a0\u3000\u200db.db")
	ok(t, "create", path, "orders", "billing", "--partitions", "1", "--order", "partition")
	ok(t, "send", path, "orders", "x")
	assert.Contains(t, shellWord(path), filepath.Base(path))
	assert.Contains(t, ok(t, "status", path), "eventbroker peek "+shellWord(path))
}

func TestSend_RefusesLikelyMistakes(t *testing.T) {
	f := newFixture(t, 1)
	const quotes, onePayload = "put the whole value in quotes", "send takes one PAYLOAD"
	for _, c := range []struct {
		args    []string
		message string
	}{
		{[]string{"--key", "John", "Smith"}, quotes},
		{[]string{"--header", "from=John", "Smith"}, quotes},
		{[]string{"--id", "order", "17"}, quotes},
		{[]string{"--header", "from=John", "Smith", "a pen"}, onePayload},
		{[]string{"a pen", "--key", "John", "Smith"}, onePayload},
		{[]string{"call", "back"}, onePayload},
		{[]string{"--", "call", "back"}, onePayload},
		{[]string{""}, "PAYLOAD is empty"},
		{[]string{"--", ""}, "PAYLOAD is empty"},
		{[]string{"x", "--key", ""}, "is empty"},
		{[]string{"x", "--id", " "}, "is empty"},
		{[]string{"x", "--key", "--id", "a"}, "--key needs a value, but --id follows"},
		{[]string{"{id:7}"}, "PAYLOAD is not valid JSON: at line 1, column 2"},
		{[]string{"--", `{"id": }`}, "PAYLOAD is not valid JSON: at line 1, column 8"},
		{[]string{"x", "--header", "from="}, "neither part may be empty"},
		{[]string{"x", "--header", "a=1,b=2"}, "repeat --header"},
	} {
		piped := runWith(t.Context(), &app{in: asInput("a", "b"), redirected: true}, f.on("send", c.args...)...)
		for _, r := range []result{piped, run(t, f.on("send", c.args...)...)} {
			assert.Equal(t, exitUsage, r.code, c.args)
			assert.Contains(t, r.err, c.message, c.args)
		}
	}
	for _, args := range [][]string{{}, {"--key", "a pen"}, {"--whole"}, {"--json"}} {
		r := run(t, f.on("send", args...)...)
		assert.Equal(t, exitUsage, r.code, args)
		assert.Contains(t, r.err, "PAYLOAD is missing", args)
		assert.Empty(t, r.out, args)
	}
	failedProducer := &app{in: strings.NewReader(""), redirected: true}
	assert.Contains(t, runWith(t.Context(), failedProducer, f.on("send", "--whole")...).err, "input is empty")
	table := &app{in: asInput("id,item", "1,pen"), redirected: true}
	assert.NotContains(t, runWith(t.Context(), table, f.on("send", "--from-line", "2")...).err, "add --from-line")
	assert.Zero(t, f.status().Sent)
}

func TestSend_TakesWhatResemblesAMistake(t *testing.T) {
	f := newFixture(t, 1)
	for _, args := range [][]string{
		{}, // an export without records
		{"{name} has ordered"},
		{"{id:7}", "--header", "content-type=text/plain"},
		{"--key", "John", "--", "Smith"},
		{"a", "--header", "accept=a,b"},
		{"b", "--header", "dn=cn=ann,dc=shop"},
		{"c", "--header", "cache=public,max-age=60", "--header", "v=1"},
	} {
		r := runWith(t.Context(), &app{in: strings.NewReader(""), redirected: true}, f.on("send", args...)...)
		assert.Zero(t, r.code, args)
		assert.Empty(t, r.err, args)
	}
	assert.Equal(t, []string{"{name} has ordered", "{id:7}", "Smith", "a", "b", "c"}, f.payloads("--limit", "0"))
}
