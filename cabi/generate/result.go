package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
)

// baseFolder has the structs that declare the results, relative to cabi.
const baseFolder = "../broker/event/internal/base"

// resultsOfCalls are the structs that calls return and that can grow. The structs inside them can grow, too.
var resultsOfCalls = []string{"History", "PendingRecord", "TopicStatus", "RecordStatus", "Problem"}

// A result is a struct of package base that can grow.
type result struct {
	name   string // "GroupStatus"
	doc    string // sentences that begin with the name, or with "A" and the name
	root   string // the first of resultsOfCalls that contains it, or its own name
	fields []field
}

// A field is a field of a result.
type field struct {
	name   string // "NextDue"
	doc    string // a phrase such as "the number of records", which further sentences may follow; no full stop ends it
	goType string // "[]GroupStatus"
	later  bool   // it has the tag level, so the result's first release lacks it

	kind     kind     // of the value, or of each element
	list     bool     // it is a slice
	optional bool     // it is a pointer to a result or a record
	of       string   // goType without [] or *
	choices  []choice // the values of a choiceKind
}

// A choice is a constant of a string type.
type choice struct {
	name  string // "StateDeadLetter"
	value string // `"dead_letter"`, with the quotes
	doc   string
}

// A kind says how a frame carries a value.
type kind int

const (
	numberKind kind = iota + 1
	boolKind
	textKind
	choiceKind // a text with known values
	timeKind
	durationKind
	orderKind
	recordKind // a ConsumerRecord
	resultKind
)

var (
	kinds = map[string]kind{
		"int": numberKind, "int64": numberKind, "bool": boolKind, "string": textKind, "time.Time": timeKind,
		"time.Duration": durationKind, "Order": orderKind, "ConsumerRecord": recordKind,
	}

	wordBoundary = regexp.MustCompile(`([a-z])([A-Z])|(ID)([A-Z])`)
	goName       = regexp.MustCompile(`[^.] ([A-Z]\w*)`) // a capital letter inside a sentence
)

// snakeCase returns "id_window" for "IDWindow".
func snakeCase(name string) string {
	return strings.ToLower(wordBoundary.ReplaceAllString(name, "$1${3}_$2$4"))
}

// declarations are the structs and the typed constants of package base, by the name of their type.
type declarations struct {
	structs map[string]*ast.StructType
	docs    map[string]string
	choices map[string][]choice
	results []result // those that add has described
}

// readResults describes resultsOfCalls and the structs inside them. Each comes after the results that it contains.
// dir is the folder cabi.
func readResults(dir string) ([]result, error) {
	names, err := filepath.Glob(filepath.Join(dir, baseFolder, "*.go"))
	if err != nil {
		return nil, err
	}
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	return parseResults(files, resultsOfCalls)
}

func parseResults(files []*ast.File, roots []string) ([]result, error) {
	d := declarations{structs: map[string]*ast.StructType{}, docs: map[string]string{}, choices: map[string][]choice{}}
	for _, file := range files {
		for _, declaration := range file.Decls {
			if group, ok := declaration.(*ast.GenDecl); ok {
				d.collect(group)
			}
		}
	}
	for _, root := range roots {
		if err := d.add(root, root); err != nil {
			return nil, err
		}
	}
	return d.results, nil
}

func (d *declarations) collect(group *ast.GenDecl) {
	for _, spec := range group.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			d.structs[spec.Name.Name], _ = spec.Type.(*ast.StructType)
			d.docs[spec.Name.Name] = oneLine(group.Doc)
		case *ast.ValueSpec:
			if spec.Type == nil || len(spec.Values) != 1 {
				continue
			}
			if value, ok := spec.Values[0].(*ast.BasicLit); ok && value.Kind == token.STRING {
				of := types.ExprString(spec.Type)
				d.choices[of] = append(d.choices[of], choice{spec.Names[0].Name, value.Value, oneLine(spec.Comment)})
			}
		}
	}
}

// add describes the struct with this name, after the structs inside it.
func (d *declarations) add(name, root string) error {
	if slices.ContainsFunc(d.results, func(r result) bool { return r.name == name }) {
		return nil
	}
	if d.structs[name] == nil {
		return fmt.Errorf("package base has no struct %s", name)
	}
	r := result{name: name, doc: d.docs[name], root: root}
	for i, declared := range d.structs[name].Fields.List {
		f, err := d.describe(declared)
		if err == nil && i > 0 && r.fields[i-1].later && !f.later {
			err = fmt.Errorf("%s follows a later field, so it needs the tag level", f.name)
		}
		if err == nil && f.kind == resultKind {
			err = d.add(f.of, root)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		r.fields = append(r.fields, f)
	}
	d.results = append(d.results, r)
	return nil
}

func (d *declarations) describe(declared *ast.Field) (field, error) {
	f := field{goType: types.ExprString(declared.Type)}
	if len(declared.Names) != 1 {
		return f, fmt.Errorf("a field of the type %s needs a line and a name of its own", f.goType)
	}
	f.name = declared.Names[0].Name
	f.later = declared.Tag != nil && reflect.StructTag(strings.Trim(declared.Tag.Value, "`")).Get("level") != ""

	f.of, f.list = strings.CutPrefix(f.goType, "[]")
	f.of, f.optional = strings.CutPrefix(f.of, "*")
	switch {
	case kinds[f.of] != 0:
		f.kind = kinds[f.of]
	case d.structs[f.of] != nil:
		f.kind = resultKind
	case d.choices[f.of] != nil:
		f.kind = choiceKind
		f.choices = d.choices[f.of]
	}
	mayBeOptional := !f.list && (f.kind == resultKind || f.kind == recordKind)
	if f.kind == 0 || (f.optional && !mayBeOptional) {
		return f, fmt.Errorf("%s has the type %s, which a frame cannot carry", f.name, f.goType)
	}

	f.doc = oneLine(declared.Comment)
	if phrase, ok := strings.CutPrefix(oneLine(declared.Doc), f.name+" is "); ok {
		f.doc = strings.TrimSuffix(phrase, ".")
	}
	if f.doc == "" {
		return f, fmt.Errorf(`%s needs a comment beside it, or "%[1]s is ..." above it`, f.name)
	}
	if match := goName.FindStringSubmatch(f.doc); match != nil {
		return f, fmt.Errorf("the comment of %s is for all languages, but only Go has the name %s", f.name, match[1])
	}
	return f, nil
}

func oneLine(comment *ast.CommentGroup) string {
	return strings.Join(strings.Fields(comment.Text()), " ")
}
