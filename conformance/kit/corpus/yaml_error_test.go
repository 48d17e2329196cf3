package corpus_test

import (
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/stretchr/testify/assert"
)

func TestReadFile_ExplainsWhatTheParserCannotRead(t *testing.T) {
	const (
		question = "a string with ? needs quotes"
		anchor   = "the name after & or * can have only ASCII letters"
		tab      = "a tab indents this line: use spaces"
		longKey  = "a key has more than 1024 characters"
	)
	long := strings.Repeat("k", 1025)
	for file, problem := range map[string]string{
		"a: [publish, t, 0, why?]":             "1: " + question,
		"a: {b: http://c/d?e=1}":               "1: " + question,
		"a: 1\nb: [\"c?\", # d?,\n e,\n f?\n]": "4: " + question,
		"a: [it's, why?]":                      "1: " + question,
		"a: [?b]":                              "1: " + question,
		"a: [b, :c]":                           "1: a string that begins with : needs quotes",
		"a: 1\nb: {\"c\"\n  : 1}":              "3: the colon is not on the line of its key",

		`a: "\ud83c\udf89"`:             `1: the kit reads a surrogate pair such as \ud83c\udf89 only in JSON: name the file *.json, or write the character or \U`,
		`a: "b\/c"`:                     `1: the kit reads \/ only in JSON: name the file *.json, or write /`,
		"a: 1\nb: \"\\\\/\n  \\/\"":     `3: the kit reads \/ only in JSON`,
		"%YAML 1.2\n---\na: 1":          "1: the kit cannot read this directive: remove the line",
		"# a\n%YAML 1.2\n---\na: 1":     "2: the kit cannot read this directive",
		"%OTHER a\n---\na: 1":           "1: the kit cannot read this directive",
		"```yaml\nsystem: event\n```\n": "1: this line is the fence of a Markdown block: remove it",
		"a: b\nc: []\n```\n":            "3: this line is the fence of a Markdown block: remove it",

		"a: &b.c 1":        "1: " + anchor,
		"a: 1\nb: &café 1": "2: " + anchor,
		"a: &b@c 1":        "1: " + anchor,
		"a: &b:c 1":        "1: " + anchor,
		"a: &b 1\nc: *b.d": "2: " + anchor,
		"a: [*.txt]":       "1: " + anchor,
		"a: *b":            "1: *b has no anchor: write &b before its first use",
		"# *b\na: &bc \"*b\"\nc: *bc\nd: *b\ne: &b 1": "4: *b has no anchor",

		"cases:\n\t- id: a\n":           "2: " + tab,
		"cases:\n  - id: a\n\twhy: b\n": "3: " + tab,
		"a:\n  -\tb":                    "2: " + tab,
		"a: [1]\n\t# b\nc: 1":           "2: " + tab,
		"a: 1\n\t\nb: 1":                "2: " + tab,
		"a: |\n \tb\n":                  "2: " + tab,

		"a: 1\nb: c\u2028d": `2: a line separator of Unicode: remove it, or write \u2028 in double quotes`,
		"a: b\u0085":        `1: a line separator of Unicode: remove it, or write \u0085`,
		"a: 1\nb: \x01":     `2: a control character: remove it, or write \u0001 in double quotes`,
		"a: \"\x7f\"":       `1: a control character: remove it, or write \u007f`,
		"a: \"\uffff\"":     `1: a control character: remove it, or write \uffff`,

		long + ": 1":            "1: " + longKey,
		"a: 1\n" + long + ": 1": "2: " + longKey,
		"a: {" + long + ": 1}":  "1: " + longKey,
	} {
		refuses(t, file, problem)
	}
}

func TestReadFile_GivesNoHintForAnotherMistake(t *testing.T) {
	for file, problem := range map[string]string{
		"a: b: c":                       "1: not YAML: mapping values",
		`a: "\\/\q"`:                    "1: not YAML: found unknown escape character",
		"a: 1\nb: [c\nwhy: is it so?\n": "2: not YAML: did not find expected ',' or ']'",
		"a: 1\nb: [c}\nd: 1\ne: 1\nf: 1\ng: [h?]": "2: not YAML: did not find expected ',' or ']'",
	} {
		refuses(t, file, problem)
	}
}

func TestReadFile_AcceptsTheAdviceForALongKey(t *testing.T) {
	_, err := corpus.ReadFile(files("x.yaml", validFiles["event"]+"? x-"+strings.Repeat("k", 1025)+"\n: 1\n"), "x.yaml")
	assert.NoError(t, err)
}
