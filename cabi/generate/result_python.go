package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

const pythonResultsHead = "# " + resultsNote + `
"""The results that can grow, and the readers of their frames."""

# ruff: noqa: D205, D415, RUF100 - a comment is one paragraph, however long
# ruff: noqa: RUF012 - the default of a later field is what an empty frame has
from typing import Any, Generic, NamedTuple

from .consumer_record import ConsumerRecord
from .old_pickles import PickledAsTuple
from .payload import Payload
from .result import Result
from .result_reader import ResultReader
from .rules import Order
`

const pythonReader = `

def read_%s(frame: ResultReader) -> %s:
    """Return the result in the frame."""
    return %s(
%s    )
`

var pythonKinds = map[kind]spelling{
	numberKind:   {"int", "frame.number()", "0"},
	boolKind:     {"bool", "frame.number() == 1", "False"},
	textKind:     {"str", "frame.text()", `""`},
	choiceKind:   {"str", "frame.text()", `""`},
	timeKind:     {"float | None", "frame.number() / 1000 or None", "None"},
	durationKind: {"float", "frame.number() / 1000", "0.0"},
	orderKind:    {"Order", "frame.order()", `"partition"`},
	recordKind:   {"ConsumerRecord[Payload]", "frame.record()", `ResultReader(b"").record()`},
}

// A pythonModule writes results.py.
type pythonModule struct {
	strings.Builder
	withPayload map[string]bool // the results that contain a record, whose payload is str or bytes
}

func pythonResults(results []result) string {
	m := pythonModule{withPayload: map[string]bool{}}
	m.WriteString(pythonResultsHead)
	for _, r := range results {
		m.withPayload[r.name] = slices.ContainsFunc(r.fields, func(f field) bool {
			return f.kind == recordKind || m.withPayload[f.of]
		})
		m.writeClass(r)
		m.writeReader(r)
	}
	return m.String()
}

// forPayload returns the text if the result contains a record.
func (m *pythonModule) forPayload(name, text string) string {
	if m.withPayload[name] {
		return text
	}
	return ""
}

func (m *pythonModule) spell(r result, f field) spelling {
	s := pythonKinds[f.kind]
	if f.kind == resultKind {
		read := "read_" + snakeCase(f.of)
		s = spelling{publicName(f.of) + m.forPayload(f.of, "[Payload]"), read + "(frame.frame())",
			read + `(ResultReader(b""))`}
	}
	switch {
	case f.list:
		return spelling{"list[" + s.typeName + "]", "[" + s.read + " for _ in range(frame.number())]", "[]"}
	case f.optional:
		return spelling{s.typeName + " | None", s.read + " if frame.number() else None", "None"}
	case slices.Contains(pythonLimits, r.path(f)):
		return spelling{s.typeName + " | None", s.read + " or None", "None"}
	}
	return s
}

func (m *pythonModule) writeClass(r result) {
	name := publicName(r.name)
	generic := m.forPayload(r.name, ", Generic[Payload]")
	doc := r.comment("EventBroker.$2")
	if slices.ContainsFunc(r.fields, func(f field) bool { return f.kind == timeKind || f.kind == durationKind }) {
		doc += " Times are like time.time(), and durations are seconds."
	}
	base, note := "Result", "It is immutable and no tuple, so a later version may add attributes."
	switch {
	case isPythonTuple(r):
		base, note = "NamedTuple", "It is a named tuple."
	case slices.Contains(pythonTuples, r.name):
		base = "PickledAsTuple, Result"
	}
	doc = docstring("    ", doc, "", note)
	fmt.Fprintf(m, "\n\nclass %s(%s%s):\n%s\n%s", name, base, generic, doc, m.attributes(r))
}

func (m *pythonModule) attributes(r result) string {
	return eachField(r.fields, "", func(f field) string {
		line := "    " + pythonName(r, f) + ": " + m.spell(r, f).typeName
		if f.later {
			line += " = " + m.spell(r, f).zero
		}
		return line + "\n" + docstring("    ", m.comment(r, f)...)
	})
}

func (m *pythonModule) comment(r result, f field) []string {
	return f.comment("", m.spell(r, f).zero, "- %s: %s")
}

func (m *pythonModule) writeReader(r result) {
	typeName := publicName(r.name) + m.forPayload(r.name, "[Any]")
	arguments := eachField(r.fields, "", func(f field) string {
		return "        " + pythonName(r, f) + "=" + m.spell(r, f).read + ",\n"
	})
	construct := publicName(r.name)
	if !isPythonTuple(r) {
		construct += "._of"
	}
	fmt.Fprintf(m, pythonReader, snakeCase(r.name), typeName, construct, arguments)
}

// isPythonTuple reports whether the result is still a named tuple. A tuple cannot get later fields.
func isPythonTuple(r result) bool {
	_, later := r.split()
	return slices.Contains(pythonTuples, r.name) && later == nil
}

func pythonName(r result, f field) string { return cmp.Or(pythonNames[r.path(f)], snakeCase(f.name)) }

// docstring returns the paragraphs in quotes, and leaves room for the closing quotes in each line.
func docstring(indent string, paragraphs ...string) string {
	paragraphs[0] = `"""` + paragraphs[0]
	text := commentLines(indent, 100-len(`"""`), paragraphs...)
	if strings.Count(text, "\n") == 1 {
		return strings.TrimSuffix(text, "\n") + `"""` + "\n"
	}
	return text + indent + `"""` + "\n"
}
