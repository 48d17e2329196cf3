package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// doctor finds no mistake in the adapter of ADAPTERS.md.
func TestPages_AdapterIsWell(t *testing.T) {
	exit, out, _ := conform(t, "doctor", "--adapter", adapterOfThePage(t))
	assert.Equal(t, runner.ExitOK, exit, out)
}

// The broker stores None as a payload. The adapter must declare null_strings, otherwise this case would not run.
func TestPages_AdapterPassesNull(t *testing.T) {
	file := filepath.Join(t.TempDir(), "null.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`
system: event
cases:
  - id: null-payload
    spec: [EB-05]
    why: null is no payload
    new: [1]
    steps:
      - {call: [create, t, 1], returns: true}
      - {call: [publish, t, 0, null], raises: invalid_argument}
`), 0o600))
	exit, out, _ := conform(t, "run", "--cases", file, "--adapter", adapterOfThePage(t),
		"--require", "long_integers,wide_integers")
	assert.Equal(t, runner.ExitFailed, exit, out)
	assert.Contains(t, out, "  expected   error mybroker.Refused\n  actual     0\n")
}

// The example for pub-sub passes the core, also with threads.
func TestPages_PubSubExample(t *testing.T) {
	example := "mine=" + surface.Python + " -B " + quote(filepath.FromSlash("../../adapters/pubsub/adapter.py"))
	exit, out, _ := conform(t, "doctor", "--profile", "core", "--adapter", example)
	assert.Equal(t, runner.ExitOK, exit, out)
	assert.Contains(t, out, "  ok     the gates open at the end of a request\n")
	exit, out, _ = conform(t, "run", "--profile", "core", "--adapter", example, "--rounds", "10",
		"--require", "pubsub_threads,threads")
	assert.Equal(t, runner.ExitOK, exit, out)
}

// adapterOfThePage returns the value of --adapter for the adapter of ADAPTERS.md.
func adapterOfThePage(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../../ADAPTERS.md")
	require.NoError(t, err)
	_, code, found := strings.Cut(string(page), "```python\n")
	require.True(t, found)
	code, _, _ = strings.Cut(code, "```")

	folder := t.TempDir()
	broker, err := os.ReadFile("testdata/mybroker.py")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "mybroker.py"), broker, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(folder, "my_adapter.py"), []byte(code), 0o600))

	return "mine=" + surface.Python + " -B " + quote(filepath.Join(folder, "my_adapter.py"))
}

var update = flag.Bool("update", false, "write the operations into conformance/PROTOCOL.md, and the adapters' lists")

const begin, end = "<!-- go test ./conformance/cmd/conform -update writes this -->\n", "<!-- end -->\n"

// PROTOCOL.md lists the operations in the kit's table.
func TestPages_Operations(t *testing.T) {
	const name = "../../PROTOCOL.md"
	data, err := os.ReadFile(name)
	require.NoError(t, err)
	before, rest, ok := strings.Cut(string(data), begin)
	actual, after, closed := strings.Cut(rest, end)
	require.True(t, ok && closed, "the page lacks %s or %s", begin, end)
	if *update {
		actual = operations()
		require.NoError(t, os.WriteFile(name, []byte(before+begin+actual+end+after), 0o644))
	}
	assert.Equal(t, operations(), actual, "run go test ./conformance/cmd/conform -update")
}

// operations returns a table for each system, and one for the structs.
func operations() string {
	var b strings.Builder
	v := &values{}
	for _, s := range surface.Systems {
		fmt.Fprintf(&b, "\n| `%s` | returns | feature |\n| --- | --- | --- |\n", s.Name)
		fmt.Fprintf(&b, "| `new(%s)` | | |\n", v.parameters(s.New, s.Options))
		for _, o := range s.AllOperations() {
			if o.Clause == "" { // the page explains these steps in its own sections
				continue
			}
			v.add(o.Returns)
			fmt.Fprintf(&b, "| `%s(%s)` | %s | %s |\n", o.Name, v.parameters(o.Params, o.Options), o.Returns, o.Feature)
		}
	}
	fmt.Fprintf(&b, "\n| value | as JSON |\n| --- | --- |\n%s\n", strings.Join(v.rows, ""))
	return strings.ReplaceAll(b.String(), "|  |", "| |")
}

// values has a row for each struct.
type values struct{ rows []string }

func (v *values) parameters(params, options []surface.Param) string {
	list := v.names(params, "")
	if len(options) > 0 {
		list = append(list, "{"+strings.Join(v.names(options, ""), ", ")+"}")
	}
	return strings.Join(list, ", ")
}

func (v *values) names(params []surface.Param, quote string) (names []string) {
	for _, p := range params {
		v.add(p.Type)
		names = append(names, quote+p.Name+quote)
	}
	return names
}

func (v *values) add(t surface.Type) {
	form := ""
	switch t := t.(type) {
	case surface.List:
		v.add(t.Of)
	case surface.Map:
		v.add(t.Of)
	case surface.Optional:
		v.add(t.Of)
	case surface.Extra:
		v.add(t.Of)
	case *surface.Tuple:
		form = "`[" + strings.Join(v.names(t.Fields, ""), ", ") + "]`"
	case *surface.Struct:
		form = "`{" + strings.Join(v.names(t.Fields, `"`), ", ") + "}`"
	case *surface.Options:
		form = "`{" + strings.Join(v.names(t.Fields, `"`), ", ") + "}`, at least one of these"
		if surface.MayBeEmpty(t) {
			form += ", or none"
		}
	case *surface.Choice:
		for i, value := range t.Values {
			if i > 0 {
				form += ", "
			}
			form += fmt.Sprintf("`%#v`", value)
		}
	}
	row := fmt.Sprintf("| %s | %s |\n", t, form)
	if form != "" && !slices.Contains(v.rows, row) {
		v.rows = append(v.rows, row)
	}
}
