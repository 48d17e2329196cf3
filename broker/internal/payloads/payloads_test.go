package payloads

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"

	"github.com/eventbroker/eventbroker/broker/textfile/textfiletest"
)

// read returns each payload after its number.
func read(source io.Reader, o Options) (got []string, _ Position, _ error) {
	o.Encoding, o.MaxPayload = encoding.Nop, cmp.Or(o.MaxPayload, 150)
	end, err := Read(source, o, func(payload string, at Position) error {
		got = append(got, fmt.Sprint(at.Number, " ", payload))
		return nil
	})
	return got, end, err
}

func TestJSONAsPeopleSaveIt(t *testing.T) {
	const first, second = `{"n":1.50,"to":"Zoë \u00e9 <"}`, `{"n":[2]}`
	const indented = "{\n  \"n\": 1.50,\n\n  \"to\": \"Zoë \\u00e9 <\"\n}"
	for text, want := range map[string][]string{
		"{\"n\": 1} \n\n {\"n\": 2, \"n\": 3}":          {`1 {"n": 1} `, `3  {"n": 2, "n": 3}`},
		"\n" + indented + "\n{\n\t\"n\": [\n2\n]\n}\n":  {"2 " + first, "7 " + second},
		indented + "{\n \"n\": [2]\n}\x1a":              {"1 " + first, "5 " + second},
		"{}\n" + indented:                               {"1 {}", "2 " + first},
		"[\n" + indented + ",\n" + second + "\n]\n\x1a": {"1 " + first, "2 " + second},
		"[" + first + ", " + second + "]\n\n":           {"1 " + first, "2 " + second},
		"[" + first + ",\n" + second + "]":              {"1 " + first, "2 " + second},
		`["a b", 7, null, [1, 2]]`:                      {`1 "a b"`, "2 7", "3 null", "4 [1,2]"},
		"[1, 2]\n\n[3, 4]":                              {"1 [1, 2]", "3 [3, 4]"},
		"[]\n":                                          nil,
	} {
		for name, content := range textfiletest.Copies(text) {
			for _, source := range []io.Reader{
				strings.NewReader(content), iotest.OneByteReader(strings.NewReader(content)),
			} {
				got, _, err := read(source, Options{})
				assert.NoError(t, err, "%q in %s", text, name)
				assert.Equal(t, want, got, "%q in %s", text, name)
			}
		}
	}
}

func TestMalformedJSONIsNoPayload(t *testing.T) {
	for _, c := range []struct {
		name, text   string
		sent, number int
		message      string
	}{
		{"", "{}\n{\"n\": 1", 1, 2, "at line 2, column 8, it ends too early"},
		{"", "{}\n{\"n\": 1\n{}\n", 1, 2, "at line 3, column 1, invalid character '{'"},
		{"", "{\n \"n\": 1,\n}", 0, 1, "at line 3, column 1, JSON allows no trailing comma"},
		{"", "{\n \"n\": 1\n},\n{\n}", 0, 1, "at line 3, column 2, JSON allows no trailing comma"},
		{"", "{\n}\n \"n\": 1\n}", 1, 3, "at line 3, column 5, invalid character ':'"},
		{"", `{"n": NaN}`, 0, 1, "neither NaN"},
		{"", `{“n”: 1}`, 0, 1, "invalid character '“'"},
		{"", `{"n": 1}{"n": 2}`, 0, 1, "at line 1, column 9"},
		{"a.JSONL", "{}\n2 rows\n", 1, 2, "at line 2, column 3"},
		{"a.json", "// orders\n{}", 0, 1, "at line 1, column 1"},
		{"", "[1, 2,]", 0, 3, "in line 1, JSON allows no trailing comma"},
		{"", "[\n 1,\n {\n  \"n\": 2", 0, 2, "in line 4, it ends too early"},
		{"", "[\n 1,\n 2\n", 0, 3, "in line 3, it ends too early"},
		{"", "[\n 1\n 2\n]", 0, 2, "in line 3, invalid character '2'"},
		{"a.json", "[" + strings.Repeat(" ", 62) + "NaN]", 0, 1, "neither NaN"},
		{"", "[{'n': 1}]", 0, 1, "in line 1, invalid character"},
		{"", "[\n 1\n]\n[\n 2\n]", 0, 2, "the array ends in line 3, but more text follows"},
		{"", "```json\n{\"n\": 1}\n```", 0, 1, "text stands before it"},
		{"", "// orders\n{\"n\": 1}", 0, 1, "text stands before it"},
		{"", "Orders of March\n{\"n\": 1}\n{\"n\": 2}\n2 rows", 0, 1, "text stands before it"},
		{"", ":2,\"to\":\"bob\"}\n{\"n\": 3}\n", 0, 1, "text stands before it"},
		{"", "{}\n\"id\":2}\n{}\n", 1, 2, "at line 2, column 5"},
		{"", "{'a': 1,\n 'b': 2}", 0, 1, "at line 1, column 2"},
		{"", "{}\n(1 row)\n", 1, 2, "at line 2, column 1"},
		{"", "Orders:\n\n{\n  \"n\": 1\n}", 0, 3, "text stands before it"},
	} {
		for name, content := range textfiletest.Copies(c.text) {
			got, at, err := read(strings.NewReader(content), Options{Name: c.name})
			assert.ErrorContains(t, err, c.message, "%q in %s", c.text, name)
			assert.Len(t, got, c.sent, "%q in %s", c.text, name)
			assert.Equal(t, c.number, at.Number, "%q in %s", c.text, name)
		}
	}
}

func TestFrom(t *testing.T) {
	const nested = "{\n\"a\": [\n  {\n  }\n]\n}\n{\n}\n"
	for _, c := range []struct {
		text string
		from int
		want []string
	}{
		{nested, 7, []string{"7 {}"}},
		{nested, 3, []string{"7 {}"}},
		{"{}\n{\"cut\": \n{}\n", 3, []string{"3 {}"}},
		{"{}\r\n{\"cut\":\r\n", 3, nil},
		{"{}\n{\"cut\n{}\n", 3, []string{"3 {}"}},
		{`["` + strings.Repeat("x", 200) + `", 2, 3]`, 2, []string{"2 2", "3 3"}},
	} {
		got, _, err := read(strings.NewReader(c.text), Options{From: c.from})
		assert.NoError(t, err, c.text)
		assert.Equal(t, c.want, got, c.text)
	}
	_, _, err := read(strings.NewReader("{\"cut\": \n\n{}\n{}\n"), Options{From: 2})
	assert.ErrorContains(t, err, "at line 4", "the skipped value has taken a line that is to be sent")
}

func TestTablesAreRefused(t *testing.T) {
	for text, message := range map[string]string{
		"id,item\n1,book\n":                              "titles of its columns",
		"customer,item\nann,book":                        "--ifs comma",
		"id,item\n":                                      "titles",
		"id, item\n1, book\n":                            "titles",
		"id,item\n1,book\nid,item\n2,pen":                "titles",
		"\"order id\";Price, net (€)\n1;12,5":            "--ifs semicolon",
		"#\titem\n1\tbook":                               "--ifs tab",
		",id,item\n0,1,book":                             "titles",
		"country,2025,2026\nPeru,1,2":                    "titles",
		"Orders of May\n\nid,item\n1,book\n2,pen\nTotal": "titles",
		"Orders of May;;\n;;\nid;item;\n1;book;\n2;pen;": "titles",
		"sep=;\nid\n1":                                   "it begins with sep=;",
		"1,book\n2,\"a\npen\"":                           "a line break in a cell",
		"\"a\npen\";2":                                   "a line break in a cell",
	} {
		for name, content := range textfiletest.Copies(text) {
			got, _, err := read(strings.NewReader(content), Options{})
			assert.ErrorContains(t, err, message, "%q in %s", text, name)
			assert.Empty(t, got, "%q in %s", text, name)
		}
	}
	_, _, err := read(strings.NewReader("email\nann@example.com"), Options{Name: "a.CSV"})
	assert.ErrorContains(t, err, "its name ends with .CSV")

	got, at, err := read(strings.NewReader(strings.Repeat("1,book\n", 500)+"2,\"a \"\"red\"\"\npen\""), Options{})
	assert.ErrorContains(t, err, "a line break in a cell")
	assert.Len(t, got, 500)
	assert.Equal(t, 501, at.Number)
}

func TestTextIsSentLineByLine(t *testing.T) {
	check := func(text string, o Options) {
		var want []string
		for i, line := range strings.Split(text, "\n") {
			want = append(want, fmt.Sprint(i+1, " ", line))
		}
		got, _, err := read(strings.NewReader(text), o)
		assert.NoError(t, err, text)
		assert.Equal(t, want, got)
	}
	for _, text := range []string{
		"Hello, Ann\nGoodbye, Bob",
		"Dear Ann,\nthanks; see you soon, I hope.\n\"Call me,\nplease\", she said.",
		"[INFO] started\n[WARN] slow",
		"[    0.000000] Linux\n[1] done",
		"[2026-01-02 10:00:00] started",
		"{name} has ordered\n{'n': 1}",
		"2026-01-02 10:00:00,123 INFO started\n2026-01-02 10:00:01,456 WARN slow",
		"got an order\n" + `{"n":1,"to":"ann"}` + "\nbilled it",
		"ann@example.com,bob@example.com\ncy@example.com,di@example.com",
		`INFO got {"n":1,"to":"ann"}` + "\n" + `WARN lost {"n":2,"to":"bob"}`,
		`10.0.0.7 - - [02/Jan/2026:10:00:00 +0000] "GET /?a=1,2" 200 "Mozilla/5.0 (X11; Linux) (KHTML, like)"`,
		"INFO\tstarted\nINFO\tready",
		"cpu,host=a load=1\nmemory,host=a used=2",
		"1,book\n2,\"a, b\"\n3,5\" nail",
		"red,green\nand more\nand more",
	} {
		check(text, Options{})
	}
	for _, text := range []string{"id,item\n1,\"a\nb\"", "[1, 2]", "{\n\"n\": NaN"} {
		check(text, Options{Name: "a.csv", IsPlain: true})
	}
}

// endless repeats a text, and counts the bytes.
type endless struct {
	text  string
	count int
}

func (e *endless) Read(p []byte) (int, error) {
	for i := range p {
		p[i] = e.text[e.count%len(e.text)]
		e.count++
	}
	return len(p), nil
}

func TestAnEndlessValueIsRefusedEarly(t *testing.T) {
	for start, text := range map[string]string{
		"": "x", `{"a": "`: "x", "{\n": "\n", "{\"a\": [\n": "1,\n", `["`: "x", "[1, [": "1,\n", "[\n": " ",
	} {
		rest := &endless{text: text}
		_, _, err := read(io.MultiReader(strings.NewReader(start), io.LimitReader(rest, 4<<20)), Options{})
		assert.ErrorIs(t, err, LengthError(150), start)
		assert.Less(t, rest.count, 1<<20, start)
	}
}

func TestTheLimitIsForTheCompactedValue(t *testing.T) {
	const value = "{\n          \"n\": 1\n}"
	for _, text := range []string{value, "[" + value + "]"} {
		got, _, err := read(strings.NewReader(text), Options{MaxPayload: 7})
		require.NoError(t, err)
		assert.Equal(t, []string{`1 {"n":1}`}, got)
		_, _, err = read(strings.NewReader(text), Options{MaxPayload: 6})
		assert.ErrorIs(t, err, LengthError(6))
	}
}

func TestAHugeArrayIsStreamed(t *testing.T) {
	rest := &endless{text: `"` + strings.Repeat("x", 997) + `",`}
	source := io.MultiReader(strings.NewReader("["), io.LimitReader(rest, 3*maxHead))
	_, err := Read(source, Options{Encoding: encoding.Nop, MaxPayload: 1000}, func(_ string, at Position) error {
		require.Less(t, rest.count, max(maxHead, at.Number*1000)+2*chunkBytes)
		if at.Number*1000 > maxHead+4*chunkBytes {
			return io.ErrClosedPipe
		}
		return nil
	})
	assert.ErrorIs(t, err, io.ErrClosedPipe)
}

func TestAPayloadDoesNotWaitForTheNextLine(t *testing.T) {
	for _, text := range []string{"a\n", "Hello, Ann\n", "1,book\n", "[INFO] a\n", "{}\n", "{\n}\n", "[1]\n[2]\n"} {
		next := &endless{text: "\n"}
		source := io.MultiReader(strings.NewReader(text), next)
		_, err := Read(source, Options{Encoding: encoding.Nop, MaxPayload: 100}, func(string, Position) error {
			return io.ErrClosedPipe
		})
		assert.ErrorIs(t, err, io.ErrClosedPipe, text)
		assert.Zero(t, next.count, text)
	}
}
