package payloads

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"unicode/utf8"
)

var (
	// These patterns match the start of JSON, even if it is malformed. They must not match text such as {name} or
	// [12:00].
	objectStart = regexp.MustCompile(`^\{(\s*["“}]|[^}]*$)`)
	arrayStart  = regexp.MustCompile(`^\[\s*(\{|"[^"]*"\s*,|-?[\d.]+,\s|\[\s*[-\d"{])`)

	// lenient leaves repeated names to the record's reader, and invalid UTF-8 to the caller, who can name the cause.
	lenient = []jsontext.Options{jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true)}
)

func newDecoder(source io.Reader) *jsontext.Decoder { return jsontext.NewDecoder(source, lenient...) }

func isJSON(line []byte) bool { return jsontext.Value(line).IsValid(lenient...) }

// beginsArray reports whether a line that begins with a bracket is an array, or its first part.
func beginsArray(line []byte) bool {
	_, err := newDecoder(bytes.NewReader(line)).ReadValue()
	return errors.Is(err, io.ErrUnexpectedEOF) || isJSON(line) || arrayStart.Match(line)
}

// brokenObject matches the beginning of an object, also if a shell has removed the quotes of its first name.
var brokenObject = regexp.MustCompile(`^\s*\{\s*(["“]|\w+\s*:)`)

// CheckOne refuses a single payload that is meant as a JSON object, but is malformed.
func CheckOne(payload string) error {
	if !brokenObject.MatchString(payload) || isJSON([]byte(payload)) {
		return nil
	}
	m := FindMistake(payload)
	return fmt.Errorf("PAYLOAD is not valid JSON: at line %d, column %d, %s\n"+
		"Is a variable empty, or has the shell removed quotes? To send it as it is, add %s", m.Line, m.Column, m.Cause,
		plainFlag)
}

// A Mistake is the first place at which a text is not JSON.
type Mistake struct {
	Line, Column int // from 1
	Cause        string
}

// FindMistake explains a text that is not one JSON value.
func FindMistake(text string) Mistake {
	// With a space at the end, an error in the last byte differs from an early end.
	padded := []byte(text + " ")
	syntax, isMalformed := errors.AsType[*json.SyntaxError](json.Unmarshal(padded, new(json.RawMessage)))
	if !isMalformed {
		return Mistake{1, 1, "the decoder refuses it"}
	}
	_, size := utf8.DecodeLastRune(padded[:syntax.Offset]) // the offset is behind the wrong character
	before := text[:int(syntax.Offset)-size]
	return Mistake{
		Line:   1 + strings.Count(before, "\n"),
		Column: 1 + utf8.RuneCountInString(before[strings.LastIndex(before, "\n")+1:]),
		Cause:  syntaxCause(before, text[len(before):], syntax),
	}
}

// syntaxCause names the mistake between the valid beginning of a JSON text and its rest.
func syntaxCause(before, rest string, syntax *json.SyntaxError) string {
	next, _ := utf8.DecodeRuneInString(rest)
	switch {
	case rest == "":
		return "it ends too early"
	case strings.HasPrefix(rest, "NaN") || strings.HasPrefix(rest, "Infinity"):
		return "JSON allows neither NaN nor Infinity; write null or a string"
	case strings.TrimSpace(rest) == ",",
		strings.HasSuffix(strings.TrimSpace(before), ",") && strings.ContainsRune("}]", next):
		return "JSON allows no trailing comma"
	}
	return syntax.Error()
}
