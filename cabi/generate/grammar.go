package main

import (
	"fmt"
	"strings"
)

// grammarHead begins the comment of the header that this file writes.
const grammarHead = `/*
 * The frames that grow. cabi/generate writes this comment from the Go structs; do not edit it.
`

// The columns of that comment.
const (
	grammarDocColumn = 41
	grammarWidth     = 120
)

// grammarTypes are the header's words for the kinds. The comment before the grammar explains them.
var grammarTypes = map[kind]string{
	numberKind: "number", boolKind: "truth", textKind: "string", choiceKind: "string", timeKind: "time",
	durationKind: "duration", orderKind: "order", recordKind: "consumer_record",
}

// withGrammar returns the header, in which the comment that begins with grammarHead describes the results.
func withGrammar(header string, results []result) (string, error) {
	before, rest, _ := strings.Cut(header, grammarHead)
	_, after, found := strings.Cut(rest, " */\n")
	if !found {
		return "", fmt.Errorf("eventbroker.h has no comment that begins with %q", grammarHead)
	}
	var out strings.Builder
	listed := map[string]bool{} // the string types whose values an earlier field lists
	for _, r := range results {
		name := snakeCase(r.name)
		out.WriteString(" *\n")
		writeGrammarLine(&out, " *", len(" * "), strings.Replace(r.doc, r.name, `"`+name+`"`, 1))
		for _, f := range r.fields {
			doc := strings.ReplaceAll(f.doc, "; nil ", "; missing ")
			writeGrammarLine(&out, " *   "+f.grammarType()+" "+snakeCase(f.name), grammarDocColumn, doc)
			if !listed[f.of] {
				for _, c := range f.choices {
					writeGrammarLine(&out, " *       "+c.value, grammarDocColumn+2, c.doc)
				}
				listed[f.of] = true
			}
		}
	}
	return before + grammarHead + out.String() + " */\n" + after, nil
}

func (f field) grammarType() string {
	name := grammarTypes[f.kind]
	if f.kind == resultKind {
		name = snakeCase(f.of)
	}
	switch {
	case f.list:
		return "list of " + name
	case f.optional:
		return "optional " + name
	}
	return name
}

// writeGrammarLine writes the label, and then the text from the column on. The text continues in further lines.
func writeGrammarLine(out *strings.Builder, label string, column int, text string) {
	line := fmt.Sprintf("%-*s", column-1, label)
	for word := range strings.FieldsSeq(text) {
		if len(line)+1+len(word) > grammarWidth {
			out.WriteString(line + "\n")
			line = fmt.Sprintf("%-*s", column-1, " *")
		}
		line += " " + word
	}
	out.WriteString(strings.TrimRight(line, " ") + "\n")
}
