package pages_test

import (
	"go/ast"
	"go/doc"
	"go/doc/comment"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// packages are the public ones.
var packages = []string{"broker", "broker/event", "broker/message", "broker/pubsub", "broker/pubsub/disk", "broker/assign",
	"broker/cluster", "broker/cluster/natscluster", "broker/eventbroker"}

// Checks that names in brackets are links: go doc shows a broken one with its brackets.
func TestGoDoc_Links(t *testing.T) {
	links := 0
	for _, folder := range packages {
		shown := documented(t, folder)
		assert.True(t, strings.HasPrefix(shown.Doc, "Package "+shown.Name+" "), "%s says what it is", folder)
		for _, text := range texts(shown) {
			for _, part := range parts(shown.Parser().Parse(text).Content) {
				switch part := part.(type) {
				case *comment.DocLink:
					links++
				case comment.Plain:
					assert.NotRegexp(t, bracketed, string(part), folder)
				}
			}
		}
	}
	assert.NotZero(t, links)
}

// The overview of package event has a whole program, because go doc shows no examples. Shorter overviews have its calls.
func TestGoDoc_FirstProgram(t *testing.T) {
	t.Parallel()
	firstCode := func(folder string) string {
		shown := documented(t, folder)
		for _, block := range shown.Parser().Parse(shown.Doc).Content {
			if code, is := block.(*comment.Code); is {
				return code.Text
			}
		}
		return ""
	}
	calls := firstCode("broker")
	assert.Equal(t, calls, firstCode("broker/eventbroker"))
	text := firstCode("broker/event") + "func _(ctx context.Context) {\n" + calls + "_ = err\n}\n"
	const prints = "billed ann book"
	checkGo(t, []program{{name: "overview", where: "broker/event/doc.go", text: text, prints: prints, stop: prints}})
}

var bracketed = regexp.MustCompile(`\[\*?[A-Za-z]+(\.[A-Za-z]+)*\]`)

// go doc shows neither the fields nor the methods of an alias, so its comment must list exactly these.
func TestGoDoc_AliasesListTheirFieldsAndMethods(t *testing.T) {
	targets := map[string]*doc.Type{}
	for _, target := range documented(t, "broker/event/internal/base").Types {
		targets["base."+target.Name] = target
	}
	aliases := 0
	for _, alias := range documented(t, "broker/event").Types {
		spec := alias.Decl.Specs[0].(*ast.TypeSpec)
		target := targets[types.ExprString(spec.Type)]
		if spec.Assign.IsValid() && target != nil {
			assert.ElementsMatch(t, declaredMembers(target), listedMembers(alias.Doc), alias.Name)
			aliases++
		}
	}
	assert.NotZero(t, aliases)
}

// declaredMembers returns the exported fields and methods of a type, such as "Offset int64" and "Size() int".
func declaredMembers(shown *doc.Type) []string {
	var members []string
	if structure, ok := shown.Decl.Specs[0].(*ast.TypeSpec).Type.(*ast.StructType); ok {
		for _, field := range structure.Fields.List {
			fieldType := types.ExprString(field.Type)
			if len(field.Names) == 0 { // embedded
				members = append(members, fieldType)
			}
			for _, name := range field.Names {
				members = append(members, name.Name+" "+fieldType)
			}
		}
	}
	for _, method := range shown.Methods {
		members = append(members, method.Name+strings.TrimPrefix(types.ExprString(method.Decl.Type), "func"))
	}
	return members
}

// listedMembers returns the indented lines and the items of a comment, without their remarks and their alignment.
func listedMembers(text string) []string {
	var members []string
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "\t") {
			code, _, _ := strings.Cut(line, "//")
			members = append(members, strings.Join(strings.Fields(code), " "))
		} else if item, isItem := strings.CutPrefix(line, "  - "); isItem {
			code, _, _ := strings.Cut(item, ":")
			members = append(members, code)
		}
	}
	return members
}

// documented parses a package as go doc does.
func documented(t *testing.T, folder string) *doc.Package {
	names, err := filepath.Glob(filepath.Join(root(t), folder, "*.go"))
	require.NoError(t, err)
	set := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		if !strings.HasSuffix(name, "_test.go") {
			file, err := parser.ParseFile(set, name, nil, parser.ParseComments)
			require.NoError(t, err)
			files = append(files, file)
		}
	}
	shown, err := doc.NewFromFiles(set, files, "github.com/eventbroker/eventbroker/"+folder)
	require.NoError(t, err)
	return shown
}

// texts returns all documentation of a package.
func texts(shown *doc.Package) []string {
	all := []string{shown.Doc}
	values := func(list []*doc.Value) {
		for _, value := range list {
			all = append(all, value.Doc)
		}
	}
	functions := func(list []*doc.Func) {
		for _, function := range list {
			all = append(all, function.Doc)
		}
	}
	values(shown.Consts)
	values(shown.Vars)
	functions(shown.Funcs)
	for _, shown := range shown.Types {
		all = append(all, shown.Doc)
		values(shown.Consts)
		functions(shown.Funcs)
		functions(shown.Methods)
	}
	return all
}

// parts returns the words and links of paragraphs, headings and lists.
func parts(blocks []comment.Block) []comment.Text {
	var all []comment.Text
	for _, block := range blocks {
		switch block := block.(type) {
		case *comment.Paragraph:
			all = append(all, block.Text...)
		case *comment.Heading:
			all = append(all, block.Text...)
		case *comment.List:
			for _, item := range block.Items {
				all = append(all, parts(item.Content)...)
			}
		}
	}
	return all
}
