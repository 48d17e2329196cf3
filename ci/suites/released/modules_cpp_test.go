package released_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sameLayoutsSince is the first release whose public C++ classes have today's layouts. Modules from this release on
// share a process without hidden visibility. install.md names its version.
const sameLayoutsSince = "de0ffbc"

func releasesWithSameLayouts(t *testing.T) []tree {
	releases := releaseTrees(t)
	return releases[slices.Index(releaseNames(t), sameLayoutsSince):]
}

// compileModule compiles modules.cpp with the tree's headers. Without optimization, each call goes through a symbol.
func compileModule(t *testing.T, tr tree, flags ...string) string {
	today, output := todaysTree(t), filepath.Join(t.TempDir(), "module")
	tr.run(t, "g++", slices.Concat([]string{
		"-std=c++17", "-fPIC", "-pthread", "-Icabi", "-Ibindings/cpp/include", "-o", output,
		today.path("ci/suites/released/testdata/modules/modules.cpp"), today.path("build/lib/libeventbroker.so"), "-ldl",
	}, flags)...)
	return output
}

// cppModules has the paths of a host and a plugin that were built alike.
type cppModules struct{ host, plugin string }

func compileModules(t *testing.T, tr tree, flags ...string) cppModules {
	return cppModules{
		host:   compileModule(t, tr, append([]string{"-DHOST", "-rdynamic"}, flags...)...),
		plugin: compileModule(t, tr, append([]string{"-shared"}, flags...)...),
	}
}

func TestModules_Run(t *testing.T) {
	t.Parallel()
	sameLayouts, today := releasesWithSameLayouts(t), todaysTree(t)
	// Without the second flag, GCC exports some templates, such as the one that destroys the elements of a vector.
	visible, hidden := compileModules(t, today), compileModules(t, today, "-fvisibility=hidden", "-fvisibility-inlines-hidden")
	check := func(t *testing.T, a, b cppModules, scene, want string) {
		t.Helper()
		for _, pair := range []cppModules{{a.host, b.plugin}, {b.host, a.plugin}} {
			output, err := standardOutput(today.command(t, "timeout", "60", pair.host, pair.plugin, scene))
			assert.NoError(t, err, scene)
			assert.Equal(t, want+"\n", output, scene)
		}
	}
	check(t, visible, hidden, "two-loggers", "invalid argument: logger: another Logger exists")

	for _, release := range comparedReleases(t) {
		t.Run(release.name, func(t *testing.T) {
			t.Parallel()
			released := compileModules(t, release)
			for scene, want := range map[string]string{"objects": "ok", "containers": "ok", "error": "closed"} {
				check(t, released, hidden, scene, want)
			}
			if slices.Contains(sameLayouts, release) {
				for scene, want := range map[string]string{"objects": "ok", "two-loggers": "ok", "error": "closed"} {
					check(t, released, visible, scene, want)
				}
			}
		})
	}
}

// Checks the rule of EVENTBROKER_VERSIONED against the symbols that each function refers to.
func TestModules_Symbols(t *testing.T) {
	t.Parallel()
	releaseTrees(t) // skips the test outside ci/released
	today := todaysTree(t)
	number := submatches(`#define EB_VERSION "(.+)"`, today.read(t, "cabi/eventbroker.h"))[0]
	version := "v" + strings.ReplaceAll(number, ".", "_")
	var (
		ours      = regexp.MustCompile(`^_ZZ?N[KRO]*11eventbroker`)
		marked    = regexp.MustCompile(fmt.Sprintf(`B%d%s`, len(version), version))
		ownsState = regexp.MustCompile(`^_ZNK?St\d+_*(shared|unique)_ptr\w*?IK?N11eventbroker\d+detail`)
	)
	object := compileModule(t, today, "-c", "-fkeep-inline-functions", "-include", "eventbroker/message.hpp", "-include", "eventbroker/assign.hpp")
	var unmarked []string
	functions := strings.Split(today.run(t, "readelf", "--relocs", "--wide", object), "\n\n") // each has its own section
	for _, code := range functions {
		names := submatches(`'\.rel.?\.text\.(\w+)`, code)
		if len(names) == 0 || !ours.MatchString(names[0]) || strings.Contains(names[0], version) {
			continue
		}
		needsMark := func(callee string) bool { return marked.MatchString(callee) || ownsState.MatchString(callee) }
		if strings.Contains(names[0], "11eventbroker6detail") || slices.ContainsFunc(submatches(` (_Z\w+)`, code), needsMark) {
			unmarked = append(unmarked, strings.TrimSpace(today.run(t, "c++filt", "--no-params", names[0])))
		}
	}
	require.True(t, slices.ContainsFunc(functions, marked.MatchString), "no symbol has the version %s", version)
	assert.Empty(t, unmarked, "these functions need EVENTBROKER_VERSIONED or EVENTBROKER_DETAIL")
}

// Public classes must keep their layouts, because the symbols of their implicit functions and of std::vector have no version.
func TestModules_Layouts(t *testing.T) {
	t.Parallel()
	releases := releasesWithSameLayouts(t)
	today := cppLayouts(t, todaysTree(t))
	for _, release := range releases {
		for name, layout := range cppLayouts(t, release) {
			if name != "eventbroker::Logger" || release.name != "de0ffbc" { // all its functions have the version
				assert.Equal(t, layout, today[name], "%s differs from %s: raise sameLayoutsSince, and the version in install.md", name, release.name)
			}
		}
	}
}

// cppLayouts maps the name of each public class to its layout.
func cppLayouts(t *testing.T, tr tree) map[string]string {
	l, _ := parseCpp(t, tr)
	layouts := map[string]string{}
	for id, n := range l.nodes {
		if !n.isClass() || n.Name == "" || !n.public() {
			continue
		}
		if name := l.spell(id); strings.HasPrefix(name, "eventbroker::") && !strings.Contains(name, "::detail::") {
			layouts[name] = n.Size + " bits:" + l.fields(id)
		}
	}
	require.NotEmpty(t, layouts)
	return layouts
}

// fields returns the name and offset of each field in one of our classes. It includes inherited and nested fields.
func (l cppLister) fields(id string) (text string) {
	n := l.nodes[id]
	if slices.Contains([]string{"Typedef", "ElaboratedType", "CvQualifiedType"}, n.XMLName.Local) {
		return l.fields(n.Type)
	}
	if !n.isClass() || !strings.HasPrefix(l.spell(id), "eventbroker::") {
		return ""
	}
	for _, base := range n.Children {
		text += l.fields(base.Type)
	}
	for member := range strings.FieldsSeq(n.Members) {
		if field := l.nodes[member]; field.XMLName.Local == "Field" {
			text += " " + field.Name + "@" + field.Offset + "{" + l.fields(field.Type) + "}"
		}
	}
	return text
}

func (n cppNode) isClass() bool { return n.XMLName.Local == "Class" || n.XMLName.Local == "Struct" }
