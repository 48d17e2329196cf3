package released_test

import (
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestInterface_Go(t *testing.T) {
	t.Parallel()
	releases := comparedReleases(t)
	today := loadGo(t, todaysTree(t), "./broker/...")
	loaded := map[string]goPackages{}
	for _, release := range releases {
		loaded[release.name] = loadGo(t, release, "./broker/...")
	}
	for _, release := range releases {
		names := loaded[release.name].typeNames()
		var overruling api
		if release.name == overruledRelease {
			overruling = listGo(loaded[overrulingRelease], names)
		}
		reportBreaks(t, release, listGo(loaded[release.name], names).breaks(listGo(today, names), overruling))
	}
}

// loadGo compiles the packages that go list finds with these arguments, except commands, and reads their types.
func loadGo(t *testing.T, tr tree, args ...string) goPackages {
	const format = `{{if and .Export (ne .Name "main")}}{{.ImportPath}} {{.Export}}{{end}}`
	exports := map[string]string{} // import path => file
	for line := range strings.Lines(tr.run(t, "go", append([]string{"list", "-export", "-deps", "-f", format}, args...)...)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[path] = file
	}
	reader := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})
	packages := goPackages{}
	for path := range exports {
		if strings.HasPrefix(path, goModule+"broker") || path == goModule+watermillFolder {
			p, err := reader.Import(path)
			require.NoError(t, err)
			packages[strings.TrimPrefix(path, goModule)] = p
		}
	}
	require.Contains(t, packages, "broker/event", tr.name)
	return packages
}

// The example has its types either in the package event, or behind aliases.
const (
	exampleTypes = `
		const Limit = 10
		type Order string
		const ByKey Order = "key"
		type Record struct {
			Offset int64 "tag"
			Order Order
			position
		}
		type position struct{ Partition int }
		func (Record) Key() string
		func (*Record) Settle(orders ...Order) error
		func (Record) Cause() cause
		type cause struct{ Reason string }
		type Handler interface{ Handle(Record) }
		type Option interface{ apply() }
		func (Order) apply()
		type Filter func(<-chan Record) bool
	`
	exampleAliases = `
		import "` + goModule + `broker/event/internal/base"
		const Limit, ByKey = base.Limit, base.ByKey
		type Order = base.Order
		type Record = base.Record
		type Handler = base.Handler
		type Option = base.Option
		type Filter = base.Filter
	`
	exampleFile = `
		import "` + goModule + `broker/event"
		type Order = event.Order
		var Last map[string]*event.Record
		func Peek[T event.Record | string](order event.Order) []T
	`
)

// Import makes the packages an importer for the type checker.
func (p goPackages) Import(path string) (*types.Package, error) {
	return p[strings.TrimPrefix(path, goModule)], nil
}

// goExample returns the packages of the example, after it has replaced a text in them.
func goExample(t *testing.T, aliases bool, old, replacement string) goPackages {
	sources := [][2]string{{"broker/event", exampleTypes}, {"broker/file", exampleFile}}
	if aliases {
		sources = [][2]string{{"broker/event/internal/base", exampleTypes}, {"broker/event", exampleAliases}, sources[1]}
	}
	packages, files := goPackages{}, token.NewFileSet()
	for _, source := range sources {
		name := source[0][strings.LastIndex(source[0], "/")+1:]
		text := "package " + name + "\n" + strings.ReplaceAll(source[1], old, replacement)
		text = strings.Replace(text, "[]T\n", "[]T { return nil }\n", 1) // a generic function needs a body
		file, err := parser.ParseFile(files, name, text, 0)
		require.NoError(t, err)
		config := types.Config{Importer: packages}
		packages[source[0]], err = config.Check(goModule+source[0], files, []*ast.File{file}, nil)
		require.NoError(t, err)
	}
	return packages
}

// Each change breaks exactly these names, whether the release or today's version has aliases or not.
func TestInterface_GoFindsBreaks(t *testing.T) {
	for name, c := range map[string]struct{ old, replacement, broken string }{
		"no change":              {"", "", ""},
		"another tag":            {`"tag"`, "", ""},
		"a new field":            {"Offset int64", "Size, Offset int64", ""},
		"a new method":           {"func (Order)", "func (Record) Size() int\nfunc (Order)", ""},
		"a new alias":            {"var Last", "type Entry = event.Record\nvar Last", ""},
		"a renamed parameter":    {"orders ...", "all ...", ""},
		"a renamed private type": {"cause", "failure", ""},
		"a value receiver":       {"(*Record)", "(Record)", ""},

		"a removed field":           {`Offset int64 "tag"`, "", "event.Record.Offset"},
		"a changed field":           {"Offset int64", "Offset int", "event.Record.Offset"},
		"a removed promoted field":  {"Partition int", "", "event.Record.Partition"},
		"a field of a private type": {"Reason string", "", "event.Record.Cause>1.Reason"},
		"a removed method":          {"func (Record) Key() string", "", "event.Record.Key"},
		"a pointer receiver":        {"(Record) Key", "(*Record) Key", "event.Record.Key"},
		"a changed result":          {"Key() string", "Key() Order", "event.Record.Key"},
		"a changed parameter":       {"...Order", "[]Order", "event.Record.Settle"},
		"a changed constant":        {"Limit = 10", "Limit = 11", "event.Limit"},
		"a constant with a type":    {"Limit = 10", "Limit int = 10", "event.Limit"},
		"a constant without a type": {"ByKey Order", "ByKey", "event.ByKey"},
		"lost comparability":        {"Offset int64", "parts []int\nOffset int64", "event.Record"},
		"a wider interface":         {"Handle(Record)", "Handle(Record); Close()", "event.Handler"},
		"a sealed interface":        {"Handle(Record)", "Handle(Record); close()", "event.Handler"},
		"a lost implementation":     {"func (Order) apply()", "", "event.Order file.Order"},
		"a changed function type":   {"<-chan", "chan", "event.Filter"},
		"a changed variable":        {"*event.Record", "event.Record", "file.Last"},
		"a narrower constraint":     {" | string", "", "file.Peek"},
		"an alias that is a copy":   {"Order = event.Order", "Order event.Order", "file.Order"},
		"a removed function":        {"func Peek", "func peek", "file.Peek"},
	} {
		for _, aliases := range [][2]bool{{false, false}, {false, true}, {true, true}, {true, false}} {
			release := goExample(t, aliases[0], "", "")
			today := goExample(t, aliases[1], c.old, c.replacement)
			names := release.typeNames()
			breaks := listGo(release, names).breaks(listGo(today, names), nil)
			broken := strings.ReplaceAll(strings.Join(slices.Sorted(maps.Keys(breaks)), " "), "broker/", "")
			assert.Equal(t, c.broken, broken, "%s, with aliases %v: %v", name, aliases, breaks)
		}
	}
}
