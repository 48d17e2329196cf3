package main

import (
	"fmt"
	"strings"
)

// grammarHead begins the comment of the header that this file writes.
const grammarHead = `/*
 * The frames that grow. cabi/generate writes this comment from the Go structs; do not edit it.
`

// grammarDocColumn is the column of that comment at which the text for a field begins.
const grammarDocColumn = 41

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
		out.WriteString(commentLines(" * ", 120, "", strings.Replace(r.doc, r.name, `"`+name+`"`, 1)))
		for _, f := range r.fields {
			doc := strings.ReplaceAll(f.doc, "; nil ", "; missing ")
			out.WriteString(grammarLines(" *   "+f.grammarType()+" "+snakeCase(f.name), grammarDocColumn, doc))
			if !listed[f.of] {
				for _, c := range f.choices {
					out.WriteString(grammarLines(" *       "+c.value, grammarDocColumn+2, c.doc))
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

// grammarLines returns the label, and then the text from the column on.
func grammarLines(label string, column int, text string) string {
	return wrap(fmt.Sprintf("%-*s ", column-1, label), fmt.Sprintf("%-*s", column, " *"), 120, text)
}
