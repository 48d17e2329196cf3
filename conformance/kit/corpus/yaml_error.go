package corpus

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const (
	anchorAdvice   = "the name after & or * can have only ASCII letters, digits, - and _: rename the anchor, or quote this string"
	questionAdvice = "a string with ? needs quotes inside [ ] or { }: quote this string"

	// unquoted matches a line up to any place outside quotes and comments.
	unquoted = `^([^"'#]|\w["'#]|"([^"\\]|\\.)*"|'[^']*')*`
)

// yamlHints explain errors of yaml.v3, many of which are about valid YAML. The first row that fits is used.
// The patterns are compiled only after an error. $1 stands for the first group of the pattern for the error.
var yamlHints = []struct{ err, line, advice string }{
	{`a tab character|cannot start any token`, `^[ ?:-]*\t`, `a tab indents this line: use spaces, or write \t in double quotes`},
	{`cannot start any token`, "^ *```", "this line is the fence of a Markdown block: remove it"},
	{`incompatible YAML document|unknown directive`, `^%`, "the kit cannot read this directive: remove the line"},

	{`invalid Unicode character escape`, `(?i)\\ud[89ab]..\\ud[c-f]`,
		`the kit reads a surrogate pair such as \ud83c\udf89 only in JSON: name the file *.json, or write the character or \U0001F389`},
	{`unknown escape character`, `(^|[^\\])(\\\\)*\\/`, `the kit reads \/ only in JSON: name the file *.json, or write /`},

	{`unknown anchor '([\w-]{1,100})`, unquoted + `\*${1}([^\w-]|\z)`, "*${1} has no anchor: write &${1} before its first use, or quote this string"},
	{`alphabetic or numeric`, unquoted + `[&*]([\w-]+[^\w\s,:\]}-]|[^\w-]|\z)`, anchorAdvice},
	{`cannot start any token`, unquoted + "&[\\w-]+[@%`]", anchorAdvice},

	{`expected ',' or`, unquoted + `\?.*[,\]}]|^[^:"'#]*\?`, questionAdvice},
	{`expected node content`, unquoted + `[\[{,]\s*:`, "a string that begins with : needs quotes inside [ ] or { }: quote this string"},
	{`expected ',' or '}'`, `^\s*:`, "the colon is not on the line of its key: join the lines"},
	{`mapping values|expected ':'|expected ',' or '}'`, `(^|[,{])[^:,{]{1000}[^:,{]{24,}:`,
		`a key has more than 1024 characters: write "? key", and ": value" on the next line`},
}

var (
	yamlLine = regexp.MustCompile(`^line (\d+): `)

	// The parser of yaml.v3 counts lines from 0, but its scanner counts from 1.
	yamlParser = regexp.MustCompile(`^did not find expected (node|'-'|key|<|',' or)`)

	oddSpace = regexp.MustCompile(`^[ -]*(\w+:)?\x{a0}`)
)

// failYAML reports an error of yaml.v3. The error names at most the line where the enclosing value begins, so the
// cause is between that line and the end of what yaml.v3 has consumed.
func (r *reader) failYAML(err error, consumed []byte) {
	text, line := strings.TrimPrefix(err.Error(), "yaml: "), 0
	if m := yamlLine.FindStringSubmatch(text); m != nil {
		line, _ = strconv.Atoi(m[1])
		text = text[len(m[0]):]
	}
	if line == 0 || yamlParser.MatchString(text) {
		line++
	}
	lines := bytes.Split(consumed, []byte("\n"))
	first := min(line, len(lines)) - 1
	if i, advice := findHint(text, lines[first:]); i >= 0 {
		r.fail(first+i+1, "%s", advice)
		return
	}
	if i := slices.IndexFunc(lines[:first+1], oddSpace.Match); i >= 0 {
		text += fmt.Sprintf("; line %d has a no-break space in place of a space", i+1)
	}
	r.fail(line, "not YAML: %.200s", text)
}

// findHint returns the index of the line that has caused the error, and the advice. It returns -1 if no hint fits.
func findHint(text string, lines [][]byte) (int, string) {
	for _, hint := range yamlHints {
		cause := regexp.MustCompile(hint.err)
		groups := cause.FindStringSubmatchIndex(text)
		if groups == nil {
			continue
		}
		fillIn := func(template string) string { return string(cause.ExpandString(nil, template, text, groups)) }
		if i := slices.IndexFunc(lines, regexp.MustCompile(fillIn(hint.line)).Match); i >= 0 {
			return i, fillIn(hint.advice)
		}
	}
	return -1, ""
}

// A lineReader returns at most one line for each call, so its offset shows how far a parser has come.
type lineReader struct {
	data   []byte
	offset int
}

func (l *lineReader) Read(p []byte) (int, error) {
	if l.offset == len(l.data) {
		return 0, io.EOF
	}
	n := copy(p, l.data[l.offset:])
	if i := bytes.IndexByte(p[:n], '\n'); i >= 0 {
		n = i + 1
	}
	l.offset += n
	return n, nil
}
