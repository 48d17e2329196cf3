package released_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A cHeader has the names that eventbroker.h declares.
type cHeader struct {
	functions, constants, types []string
	members                     map[string][]string // struct => its members, in order
}

func readCHeader(t *testing.T, tr tree) cHeader {
	code := tr.run(t, "cc", "-E", "-P", "-dD", "cabi/eventbroker.h") // with the macros, without comments
	h := cHeader{
		functions: submatches(`\b(eb_\w+) *\(`, code),
		constants: slices.DeleteFunc(submatches(`\b(EB_\w+)`, code), func(name string) bool {
			return name == "EB_VERSION" || name == "EB_ABI_MINOR"
		}),
		types:   submatches(`\b((?:struct|enum) eb_\w+)`, code),
		members: map[string][]string{},
	}
	for _, match := range regexp.MustCompile(`\{([^{}]*)\} (eb_\w+);`).FindAllStringSubmatch(code, -1) {
		h.types = append(h.types, match[2])
		h.members[match[2]] = submatches(`(\w+)(?:\[[^]]*\])? *[,;]`, match[1])
	}
	require.True(t, len(h.functions) > 0 && len(h.constants) > 0 && len(h.members) > 0, tr.name)
	return h
}

// submatches returns what the pattern's group matches in the text, without repetitions.
func submatches(pattern, text string) (found []string) {
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		if !slices.Contains(found, match[1]) {
			found = append(found, match[1])
		}
	}
	return found
}

func (h cHeader) names() []string {
	names := slices.Concat(h.functions, h.constants, h.types)
	for name, members := range h.members {
		for _, member := range members {
			names = append(names, name+"."+member)
		}
	}
	return names
}

// growing returns the structs that may get new members at the end, because they begin with their size.
func (h cHeader) growing() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(h.members)), func(name string) bool { return h.members[name][0] != "size" })
}

// probe returns a program that uses every name. It has a variable for each function and member, so
// that abidiff can compare them, and it prints the constants and the layout of the structs.
func (h cHeader) probe() string {
	var variables, prints strings.Builder
	for _, name := range h.functions {
		fmt.Fprintf(&variables, "__typeof__(%s) *function_%[1]s = %[1]s;\n", name)
	}
	for _, name := range h.types {
		fmt.Fprintf(&variables, "_Static_assert(sizeof(%s), \"\");\n", name)
	}
	for _, name := range h.constants {
		fmt.Fprintf(&prints, `printf("%s\tvalue %%lld\n", (long long)%[1]s);`+"\n", name)
	}
	for name, members := range h.members {
		if !slices.Contains(h.growing(), name) {
			fmt.Fprintf(&prints, `printf("%s\t%%zu bytes\n", sizeof(%[1]s));`+"\n", name)
		}
		for _, member := range members {
			fmt.Fprintf(&variables, "__typeof__(((%s *)0)->%s) member_%[1]s_%[2]s;\n", name, member)
			fmt.Fprintf(&prints, `printf("%s.%s\toffset %%zu\n", offsetof(%[1]s, %[2]s));`+"\n", name, member)
		}
	}
	return "#include <eventbroker.h>\n#include <stddef.h>\n#include <stdio.h>\n" +
		variables.String() + "int main(void) {\n" + prints.String() + "}\n"
}

// stubLibrary returns a library with the name, the symbols and the symbol versions of the release's
// library, and with no code. A program that is linked with it runs with today's library.
func stubLibrary(t *testing.T, release tree) string {
	functions := readCHeader(t, release).functions
	source := temporaryFile(t, "stub.c", "void "+strings.Join(functions, "(void) {}\nvoid ")+"(void) {}\n")
	release.run(t, "cc", "-shared", "-fPIC", source, "-o", source+".so",
		"-Wl,-soname,libeventbroker.so.1,--version-script=cabi/eventbroker.map")
	return source + ".so"
}

// Compiles the probe of each release with its own header and with today's header. The compiler
// reports names that are gone, the loader symbols that are gone, and abidiff changed types.
func TestInterface_C(t *testing.T) {
	t.Parallel()
	for _, release := range releaseTrees(t) {
		t.Run(release.name, func(t *testing.T) {
			today, header, stub := todaysTree(t), readCHeader(t, release), stubLibrary(t, release)
			source := temporaryFile(t, "probe.c", header.probe())
			before, now := source+".released", source+".today"
			flags := []string{"-g", "-rdynamic", "-fno-diagnostics-show-caret", "-Icabi", source, stub, "-o"}
			release.run(t, "cc", append(flags, before)...)
			today.run(t, "cc", append(flags, now)...)
			reportBreaks(t, release, parseAPI(today.run(t, before)).breaks(parseAPI(today.run(t, now)), nil))

			allowed := temporaryFile(t, "allowed", "[suppress_type]\nname_regexp = ^("+strings.Join(header.growing(), "|")+
				")$\nhas_data_member_inserted_at = end\n")
			today.run(t, "abidiff", "--no-default-suppression", "--suppressions", allowed, "--fail-no-debug-info", before, now)
		})
	}
}

// A program can ask eb_abi_version whether the library has a new name.
func TestInterface_CVersion(t *testing.T) {
	t.Parallel()
	releases, today := releaseTrees(t), todaysTree(t)
	last := releases[len(releases)-1]
	minor := func(tr tree) int {
		found := submatches(`#define EB_ABI_MINOR (\d+)`, tr.read(t, "cabi/eventbroker.h"))
		require.Len(t, found, 1)
		number, err := strconv.Atoi(found[0])
		require.NoError(t, err)
		return number
	}
	released := readCHeader(t, last).names()
	added := slices.DeleteFunc(readCHeader(t, today).names(), func(name string) bool { return slices.Contains(released, name) })
	assert.GreaterOrEqual(t, minor(today), minor(last)+min(len(added), 1),
		"raise EB_ABI_MINOR, because the release %s lacks %v", last.name, added)
}
