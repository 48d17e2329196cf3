package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
)

// sendFile sends a file with this content, and returns the payloads that have arrived.
func (f *fixture) sendFile(content string, flags ...string) (result, []string) {
	path := filepath.Join(f.t.TempDir(), "my orders.txt")
	require.NoError(f.t, os.WriteFile(path, []byte(content), 0o600))
	earlier := len(f.payloads("--limit", "0"))
	r := run(f.t, append([]string{"send", f.home, "orders", "--file", path}, flags...)...)
	return r, f.payloads("--limit", "0")[earlier:]
}

func TestSendFile_AsPeopleSaveIt(t *testing.T) {
	f := newFixture(t, 1)
	for name, content := range textfiletest.Copies("Zoë\n\n注文 😀\n\x1a") {
		r, sent := f.sendFile(content)
		assert.Equal(t, []string{"Zoë", "注文 😀"}, sent, name)
		assert.Empty(t, r.err, name)
	}
	for _, c := range []struct{ encoding, content, want string }{
		{"Windows-1252", "Zo\xeb \x80\r\n", "Zoë €"},
		{"cp850", "Zo\x89\r\n", "Zoë"},
		{"macintosh", "Zo\x91\r", "Zoë"},
		{"shift_jis", "\x92\x8d\x95\xb6", "注文"},
		{"utf-16le", "\xe8\x6c\x87\x65\n\x00", "注文"},
		{"utf-16", "\xfe\xff\x00a\x00b\x00\n", "ab"},
		{"UTF-16BE", "\x00a\x00b\x00\n", "ab"},
		{"Shift_JIS", "\x92\x8d\x1a", "注"},
		{"utf-8", "Zoë\ufffd", "Zoë\ufffd"},
		{"latin1", "\ufeffZoë", "Zoë"},
	} {
		r, sent := f.sendFile(c.content, "--encoding", c.encoding)
		assert.Equal(t, []string{c.want}, sent, "%s: %s", c.encoding, r.err)
	}
	f.pipe(strings.NewReader("caf\xe9"), "--encoding", "cp1252")
	assert.Contains(t, f.payloads("--limit", "0"), "café")
}

// Read as UTF-8, the bytes of the last line are a word, a tab and a final LF.
func TestSendFile_BigEndianUTF16ThatResemblesUTF8(t *testing.T) {
	const content = "\xfe\xff\x7b\x2c\x4e\x00\x88\x4c\x00\n\x51\x77\x67\x09\x4e\x09\x5e\x74\x4e\xe5\x4e\x0a"
	r, sent := newFixture(t, 1).sendFile(content)
	assert.Equal(t, []string{"第一行", "具有三年以上"}, sent, r.err)
}

func TestSend_NamesTheEncodingsThatItCannotRead(t *testing.T) {
	f := newFixture(t, 1)
	for _, text := range []string{"Zoë\nb\n", "\nZoë"} {
		for name, content := range textfiletest.Unreadable(text) {
			fromFile, _ := f.sendFile(content)
			for _, r := range []result{fromFile, f.pipe(strings.NewReader(content))} {
				assert.Equal(t, exitFailed, r.code, name)
				assert.Contains(t, r.err, "UTF-32, or UTF-16 without a byte order mark", name)
			}
		}
	}
	assert.Zero(t, f.status().Sent)
}

func TestSendFile_SendsNothingIfALineIsBad(t *testing.T) {
	f := newFixture(t, 1)
	for _, c := range []struct{ content, flags, message string }{
		{"a\nZo\xeb\n", "", "line 2: it is not UTF-8; name the input's encoding"},
		{"a\nb\x00\n\x00", "", "line 2: it has zero bytes"},
		{"a\n\x92\n", "--encoding shift_jis", "line 2: it is not valid in --encoding shift_jis"},
		{"\x00a\x00b\x00\n", "--encoding utf-16", "add --encoding utf-16le or utf-16be"},
		{"a\x00\x00\x00", "--encoding utf-32", "UTF-32 is not supported"},
		{"\x1f\x8b\x08\x00", "", "compressed, binary"},
		{"{\"id\": 1}\n{}\n", "--id-field id", "line 2: it lacks the field"},
		{"{\"k\": 1}\n{}\n", "--key-field k", `line 2: it lacks the field "k" for --key-field`},
		{"{\"k\": 1}\n{\"k\": null}\n", "--key-field k", `line 2: its field "k" must be a number, or a string`},
		{"ann\nbob\n", "--key-field k", `not a JSON object, so it has no field "k" for --key-field`},
		{"{\"k\": 1}\n", "--key-field k --id-field id", `line 1: it lacks the field "id" for --id-field`},
		{"a\nb\n" + strings.Repeat("x", 1<<20), "--key k --wait 1h", "line 3: invalid argument"},
		{"\xff\xfea\x00\n\x00b", "", "line 2: the text begins as UTF-16, but is damaged"},
		{"", "--whole", "the input is empty"},
		{"a\n" + strings.Repeat("x", 1<<20+1), "", "line 2: it is longer"},
	} {
		r, sent := f.sendFile(c.content, strings.Fields(c.flags)...)
		assert.NotZero(t, r.code, c.message)
		assert.Contains(t, r.err, c.message)
		assert.NotContains(t, r.err, "--from-line", "that would skip the good lines")
		assert.Empty(t, sent, c.message)
	}
	_, sent := f.sendFile("\xeb\n"+strings.Repeat("x", 3<<20)+"\nb\n", "--from-line", "3")
	assert.Equal(t, []string{"b"}, sent)
}

func TestSendFile_TakesKeysFromAField(t *testing.T) {
	f := newFixture(t, 1)
	const content = `{"id": 1, "customer": "Zoë"}
{"id": 2, "customer": 12345678901234567890}
{"id": 3, "customer": "Zoë"}
`
	r, _ := f.sendFile(content, "--key-field", "customer", "--id-field", "id")
	assert.Zero(t, r.code, r.err)
	var sent []string
	for _, record := range f.records("peek", f.home, "orders") {
		sent = append(sent, record.ID+" "+record.Key)
	}
	assert.Equal(t, []string{"1 Zoë", "2 12345678901234567890", "3 Zoë"}, sent)
}

func TestSendFile_Whole(t *testing.T) {
	const content = "\xff\xfe{\x00\r\x00\n\x00}\x00"
	binary := newFixture(t, 1, "billing")
	binary.sendFile(content, "--whole")
	assert.Equal(t, content, binary.take("billing").Payload)

	text := &fixture{t: t, home: filepath.Join(t.TempDir(), "text.db")}
	ok(t, "create", text.home, "orders", "--partitions", "1", "--max-payload", "4")
	r, sent := text.sendFile(content, "--whole")
	assert.Equal(t, []string{"{\r\n}"}, sent, r.err)
}
