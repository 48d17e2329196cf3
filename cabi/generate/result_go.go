package main

import (
	"fmt"
	"strings"
)

const goResultsHead = "// " + resultsNote + `

package event

import "github.com/eventbroker/eventbroker/broker/event/internal/base"
`

// goResults returns the public aliases of the results. Their comments list the fields, because the documentation of an
// alias does not show them.
func goResults(results []result) string {
	var out strings.Builder
	out.WriteString(goResultsHead)
	declared := map[string]bool{}
	for _, r := range results {
		doc := callName.ReplaceAllStringFunc(r.doc, func(words string) string {
			match := callName.FindStringSubmatch(words)
			return match[1] + " [Broker." + capitalize(camelCase(match[2])) + "]"
		})
		out.WriteString("\n" + commentLines("// ", 120, doc+" A later version may add to its fields:", ""))
		for _, f := range r.fields {
			out.WriteString(wrap("//   - ", "//     ", 120, fmt.Sprintf("%s %s: %s.", f.name, f.goType, f.doc)))
		}
		fmt.Fprintf(&out, "type %s = base.%[1]s\n", r.name)
		for _, f := range r.fields {
			if f.kind == choiceKind && !declared[f.of] {
				declared[f.of] = true
				out.WriteString(goChoices(r, f))
			}
		}
	}
	return out.String()
}

func goChoices(r result, f field) string {
	var out strings.Builder
	fmt.Fprintf(&out, "\n// A %s is a string for the field %s of a [%s].\n", f.of, f.name, r.name)
	fmt.Fprintf(&out, "type %s = base.%[1]s\n\n", f.of)
	fmt.Fprintf(&out, "// The values of a [%s]. A later version may add some.\nconst (\n", f.of)
	for _, c := range f.choices {
		fmt.Fprintf(&out, "\t// %s is %s: %s.\n\t%[1]s %[4]s = base.%[1]s\n", c.name, c.value, c.doc, f.of)
	}
	return out.String() + ")\n"
}
