package program

import (
	"embed"
	"fmt"
	"slices"
	"strings"
	"text/template"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

//go:embed *.tmpl
var pages embed.FS

// newPage parses a template, with functions for all languages.
func newPage(file string, own template.FuncMap) *template.Template {
	text, err := pages.ReadFile(file)
	if err != nil {
		panic(err)
	}
	return template.Must(template.New(file).Funcs(template.FuncMap{
		"quote":   ascii,
		"comment": comment,
		"join":    strings.Join,
		"number":  func(i int) int { return i + 1 },
	}).Funcs(own).Parse(strings.ReplaceAll(string(text), "\r\n", "\n"))) // Git on Windows may check out CR LF
}

// comment returns a text on one line, for a comment in any language. It cannot end the comment, begin
// another one, or continue it on the next line, also not with the trigraph for a backslash.
func comment(s string) string {
	s = textfile.Printable(strings.Join(strings.Fields(s), " "))
	for _, mark := range []string{"*/", "/*", "?/"} {
		s = strings.ReplaceAll(s, mark, mark[:1]+" "+mark[1:])
	}
	return strings.TrimRight(s, `\ `)
}

// ascii returns a string literal for C, C++, Go and Python. Octal escapes have three
// digits, so later characters cannot belong to them.
func ascii(s string) string {
	return `"` + escape(s, func(b byte) string {
		if b == '"' || b == '\\' {
			return `\` + string(rune(b))
		}
		return fmt.Sprintf(`\%03o`, b)
	}) + `"`
}

// camel returns the Go name for a name in the kit's table.
func camel(name string) string {
	words := strings.Split(name, "_")
	for i, w := range words {
		words[i] = strings.ToUpper(w[:1]) + w[1:]
		if w == "id" {
			words[i] = "ID"
		}
	}
	return strings.Join(words, "")
}

// elements returns the literals of a list.
func elements(v any, of surface.Type, literal func(any, surface.Type) string) []string {
	var list []string
	for _, element := range v.([]any) {
		list = append(list, literal(element, of))
	}
	return list
}

// entries returns the literals of a map, sorted by key.
func entries(v any, of surface.Type, literal func(any, surface.Type) string, form string) []string {
	var list []string
	for key, value := range v.(map[string]any) {
		list = append(list, fmt.Sprintf(form, literal(key, surface.String), literal(value, of)))
	}
	slices.Sort(list)
	return list
}

// named returns the literals of a tuple. Some languages have a struct for it, with
// names.
func named(v any, t *surface.Tuple, literal func(any, surface.Type) string, form func(name, value string) string) []string {
	var list []string
	for i, element := range v.([]any) {
		list = append(list, form(t.Fields[i].Name, literal(element, t.Fields[i].Type)))
	}
	return list
}

// fields returns the literals of a struct, in the order of the kit's table.
func fields(v any, t *surface.Struct, literal func(any, surface.Type) string, form func(name, value string) string) []string {
	var list []string
	for _, f := range t.Fields {
		list = append(list, form(f.Name, literal(v.(map[string]any)[f.Name], f.Type)))
	}
	return list
}

// given returns the literals of the options that are set, in the order of the kit's table.
func given(options map[string]any, known []surface.Param, literal func(any, surface.Type) string, form func(name, value string) string) []string {
	var list []string
	for _, p := range known {
		if v, ok := options[p.Name]; ok && p.Type != surface.Filter {
			list = append(list, form(p.Name, literal(v, p.Type)))
		}
	}
	return list
}

// unnamed is the form of a field without a name.
func unnamed(_, value string) string { return value }

// word returns the index of a choice, or the number of choices for an unknown one,
// which the broker must refuse.
func word(v any, c *surface.Choice) int {
	if i := slices.Index(c.Values, v); i >= 0 {
		return i
	}
	return len(c.Values)
}
