package main

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const javaReaders = `/**
 * Implements and reads the results that can grow. The records are hidden, because a public record cannot get more
 * components. They have the names of their interfaces, which {@code toString} shows.
 */
final class Results {
    private Results() {}
%s}
`

const javaHiddenRecord = `
    record %s(
            %s)
            implements io.github.eventbroker.%[1]s {}
`

const javaReader = `
    static %[1]s read%[2]s(ResultReader frame) {
        return new %[1]s(
                %[3]s);
    }
`

var (
	javaKinds = map[kind]spelling{
		numberKind:   {"long", "frame.number()", "0"},
		boolKind:     {"boolean", "frame.number() == 1", ""},
		textKind:     {"String", "frame.string()", ""},
		choiceKind:   {"String", "frame.string()", ""},
		timeKind:     {"Instant", "frame.timeOrNull()", "null"},
		durationKind: {"Duration", "Duration.ofMillis(frame.number())", "zero"},
		orderKind:    {"EventBroker.Order", "frame.order()", ""},
		recordKind:   {"ConsumerRecord", "frame.record()", ""},
	}

	javaBoxes   = map[string]string{"long": "Long", "boolean": "Boolean"}
	javaImports = []string{"java.time.Duration", "java.time.Instant", "java.util.List"}
)

// javaSpelling returns the spelling of a field. prefix stands before the name of a result's type.
func javaSpelling(r result, f field, prefix string) spelling {
	s := javaKinds[f.kind]
	switch {
	case f.kind == resultKind:
		s = spelling{prefix + publicName(f.of), "read" + f.of + "(frame.frame())", ""}
	case slices.Contains(javaInts, r.path(f)):
		s = spelling{"int", "(int) " + s.read, s.zero}
	}
	switch {
	case f.list:
		boxed := cmp.Or(javaBoxes[s.typeName], s.typeName)
		return spelling{"List<" + boxed + ">", "frame.list(() -> " + s.read + ")", "empty"}
	case f.optional:
		return spelling{s.typeName, "frame.number() == 0 ? null : " + s.read, "null"}
	}
	return s
}

func javaName(f field) string { return camelCase(snakeCase(f.name)) }

// javaFile returns a file with this code, and the imports that it needs.
func javaFile(code string) string {
	imports := ""
	for _, name := range javaImports {
		if regexp.MustCompile(`\b` + name[strings.LastIndex(name, ".")+1:] + `\b`).MatchString(code) {
			imports += "import " + name + ";\n"
		}
	}
	if imports != "" {
		imports += "\n"
	}
	return "// " + resultsNote + "\npackage io.github.eventbroker;\n\n" + imports + code
}

func javadoc(indent string, paragraphs ...string) string {
	if line := indent + "/** " + paragraphs[0] + " */"; len(paragraphs) == 1 && len(line) <= 120 {
		return line + "\n"
	}
	return indent + "/**\n" + commentLines(indent+" * ", 120, paragraphs...) + indent + " */\n"
}

// javaComment returns the paragraphs for a field. The first begins with start.
func javaComment(r result, f field, start string) []string {
	paragraphs := f.comment(start, javaSpelling(r, f, "").zero, "<li>{@code %s}: %s")
	if len(paragraphs) > 1 {
		paragraphs = append(slices.Insert(paragraphs, 1, "", "<ul>"), "</ul>")
	}
	return paragraphs
}

// javaType returns the file with the public type of a result.
func javaType(r result) string {
	name := publicName(r.name)
	doc := r.comment("{@link EventBroker#$2}")
	doc = javadoc("", doc+" It is an immutable value, like a record, but a later version may add methods.")
	methods := eachField(r.fields, "\n", func(f field) string {
		doc := javadoc("    ", javaComment(r, f, "Returns ")...)
		return fmt.Sprintf("%s    %s %s();\n", doc, javaSpelling(r, f, "").typeName, javaName(f))
	})
	return javaFile(fmt.Sprintf("%spublic sealed interface %s permits Results.%[2]s {\n%s}\n", doc, name, methods))
}

// javaResults returns the class with the hidden records and the readers.
func javaResults(results []result) string {
	const public = "io.github.eventbroker." // inside the class, a simple name means the hidden record
	var out strings.Builder
	for _, r := range results {
		components := eachField(r.fields, ",\n            ", func(f field) string {
			return javaSpelling(r, f, public).typeName + " " + javaName(f)
		})
		fmt.Fprintf(&out, javaHiddenRecord, publicName(r.name), components)
		arguments := eachField(r.fields, ",\n                ", func(f field) string {
			return javaSpelling(r, f, "").read
		})
		fmt.Fprintf(&out, javaReader, publicName(r.name), r.name, arguments)
	}
	return javaFile(fmt.Sprintf(javaReaders, out.String()))
}
