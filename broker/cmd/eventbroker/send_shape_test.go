package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	indentedOrders = "{\n  \"id\": 1,\n  \"to\": \"ann\"\n}\n{\n  \"id\": 2,\n  \"to\": \"Zoë\"\n}\n"
	arrayOfOrders  = `[{"id": 1, "to": "ann"}, {"id": 2, "to": "Zoë"}]`
)

// redirect returns an open file with this content, as the shell's < passes it.
func redirect(t *testing.T, content string) *os.File {
	path := filepath.Join(t.TempDir(), "input")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	file, err := os.Open(path)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, file.Close()) })
	return file
}

func TestSend_TakesIndentedObjectsAndArrays(t *testing.T) {
	flags := []string{"--id-field", "id", "--key-field", "to"}
	for _, content := range []string{indentedOrders, arrayOfOrders} {
		f := newFixture(t, 1)
		r, _ := f.sendFile(content, flags...)
		assert.Equal(t, result{out: "Sent 2 records to orders.\n"}, r)
		for _, in := range []io.Reader{strings.NewReader(content), redirect(t, content)} {
			assert.Equal(t, "Sent 0 records to orders; skipped 2 duplicates.\n", f.pipe(in, flags...).out)
		}
		var sent []string
		for _, record := range f.records(f.on("peek")...) {
			sent = append(sent, record.ID+" "+record.Key+" "+record.Payload)
		}
		assert.Equal(t, []string{`1 ann {"id":1,"to":"ann"}`, `2 Zoë {"id":2,"to":"Zoë"}`}, sent)
	}
}

func TestSend_ContinuesAtAnIndentedObjectOrAnItem(t *testing.T) {
	for _, c := range []struct{ content, advice, from string }{
		{indentedOrders, "nothing from line 5 on.\nTo continue with the same lines, add --from-line 5", "5"},
		{arrayOfOrders, "nothing from item 2 on.\nTo continue with the same items, add --from-line 2", "2"},
	} {
		r, sent := newLimited(t, "--capacity", "1").sendFile(c.content)
		assert.Contains(t, r.err, c.advice)
		assert.Equal(t, []string{`{"id":1,"to":"ann"}`}, sent)
		_, sent = newFixture(t, 1).sendFile(c.content, "--from-line", c.from)
		assert.Equal(t, []string{`{"id":2,"to":"Zoë"}`}, sent)
	}
}

func TestSend_SendsNothingOfAFileWithTheWrongShape(t *testing.T) {
	f := newLimited(t)
	for content, message := range map[string]string{
		indentedOrders + "{\n  \"id\": 3":                "line 9: it is not valid JSON: at line 10, column 10",
		"{\"id\": 1}\n{\"id\"":                           "line 2: it is not valid JSON",
		"[\"a\", \"Zo\xeb\"]":                            "item 2: it is not UTF-8",
		strings.Repeat("1,book\n", 200) + "2,\"a\npen\"": "line 201: the input looks like a table",
	} {
		fromFile, _ := f.sendFile(content)
		for _, r := range []result{fromFile, f.pipe(redirect(t, content))} {
			assert.Equal(t, exitFailed, r.code, message)
			assert.Contains(t, r.err, message)
			assert.True(t, strings.HasSuffix(r.err, "\nNothing was sent.\n"), r.err)
		}
	}
	for _, content := range []string{"Orders\n\nid,item\n1,book\n", strings.TrimSuffix(arrayOfOrders, "]")} {
		r := f.pipe(strings.NewReader(content))
		assert.Equal(t, exitFailed, r.code)
		assert.True(t, strings.HasSuffix(r.err, "\nNothing was sent.\n"), r.err)
	}
	assert.Empty(t, f.payloads())
}

func TestSend_TakesPlainTextThatLooksLikeATable(t *testing.T) {
	r, sent := newFixture(t, 1).sendFile("red,green\nblue,black", "--header", "Content-Type=text/plain")
	assert.Equal(t, []string{"red,green", "blue,black"}, sent, r.err)
}

func TestSend_BeginsWhereAScriptHasStoppedReading(t *testing.T) {
	f, in := newFixture(t, 1), redirect(t, "a\nb\n")
	_, err := in.Read(make([]byte, 2))
	require.NoError(t, err)
	f.pipe(in, "a payload leaves the input alone")
	f.pipe(in)
	assert.Equal(t, []string{"a payload leaves the input alone", "b"}, f.payloads())
}
