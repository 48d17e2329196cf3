package main

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// resultsNote begins each file that follows from the results. Go's tools know this form.
const resultsNote = "Code generated from package base by cabi/generate. DO NOT EDIT."

// What the releases have fixed, and a struct does not show.
var (
	publicNames = map[string]string{"History": "TopicHistory"} // in the bindings

	pythonTuples = []string{"History", "PendingRecord", "GroupStatus", "TopicStatus"}
	pythonNames  = map[string]string{"History.Duration": "seconds"}
	pythonLimits = []string{"History.Duration", "History.MaxBytes"} // they are None instead of 0

	javaInts = []string{ // other numbers are long; the last two are like those of ConsumerRecord
		"TopicStatus.Partitions", "TopicStatus.Full", "RecordStatus.Partition", "GroupRecordStatus.Attempt",
	}
)

var (
	missingWord = regexp.MustCompile(`\b(zero|nil)\b`)
	callName    = regexp.MustCompile(`\b(result of|see) (\w+)`)
)

// addResultFiles adds the types and the readers of the results in each language. Names are relative to cabi.
func addResultFiles(files map[string]string, results []result) {
	files["../broker/event/results.go"] = goResults(results)
	files[pythonFolder+"../_values/results.py"] = pythonResults(results)
	files["../conformance/adapters/native/cpp_results.hpp"] = cppAdapter(results)
	for _, root := range resultsOfCalls {
		files["../bindings/cpp/include/eventbroker/"+snakeCase(root)+".hpp"] = cppHeader(results, root)
	}
	files[javaFolder+"Results.java"] = javaResults(results)
	for _, r := range results {
		files[javaFolder+publicName(r.name)+".java"] = javaType(r)
	}
}

// A spelling says how a language declares and reads a field.
type spelling struct {
	typeName string
	read     string // an expression that reads the value from the reader named frame
	zero     string // the value if it is missing, as code and comments write it
}

// publicName returns the name of a struct in the bindings.
func publicName(name string) string {
	if public, ok := publicNames[name]; ok {
		return public
	}
	return name
}

// path returns a name such as "History.Duration".
func (r result) path(f field) string { return r.name + "." + f.name }

// split returns the fields of the result's first release, and the later ones.
func (r result) split() (first, later []field) {
	if i := slices.IndexFunc(r.fields, func(f field) bool { return f.later }); i >= 0 {
		return r.fields[:i], r.fields[i:]
	}
	return r.fields, nil
}

// comment returns the result's comment for a binding. link is the format for the name of a call.
func (r result) comment(link string) string {
	return callName.ReplaceAllString(strings.Replace(r.doc, r.name, publicName(r.name), 1), "$1 "+link)
}

// comment returns the field's comment with the language's word for a missing value. The first paragraph is start and
// the phrase. Each known value follows in a paragraph of its own, in the format item.
func (f field) comment(start, missing, item string) []string {
	first := start + f.doc + "."
	if f.optional || f.kind == timeKind || f.kind == durationKind || f.kind == numberKind {
		first = missingWord.ReplaceAllString(first, missing)
	}
	if f.choices == nil {
		return []string{capitalize(first)}
	}
	paragraphs := []string{capitalize(first) + " A later version may add to these values:"}
	for _, c := range f.choices {
		paragraphs = append(paragraphs, fmt.Sprintf(item, c.value, c.doc))
	}
	return paragraphs
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// commentLines wraps each paragraph into lines of at most width columns, which begin with the prefix.
func commentLines(prefix string, width int, paragraphs ...string) string {
	lines := ""
	for _, paragraph := range paragraphs {
		lines += wrap(prefix, prefix, width, paragraph)
	}
	return lines
}

// wrap returns the text in lines of at most width columns. The first begins with label, and the others with prefix.
func wrap(label, prefix string, width int, text string) string {
	lines, line := "", label
	for word := range strings.FieldsSeq(text) {
		if len(line+word) > width {
			lines += strings.TrimRight(line, " ") + "\n"
			line = prefix
		}
		line += word + " "
	}
	return lines + strings.TrimRight(line, " ") + "\n"
}

// eachField returns the text for each of the fields, joined by the separator.
func eachField(fields []field, separator string, text func(field) string) string {
	texts := make([]string, len(fields))
	for i, f := range fields {
		texts[i] = text(f)
	}
	return strings.Join(texts, separator)
}
