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

// abiVersion returns the number of EB_ABI_MAJOR or EB_ABI_MINOR.
func abiVersion(t *testing.T, tr tree, part string) int {
	found := submatches(`#define EB_ABI_`+part+` (\d+)`, tr.read(t, "cabi/eventbroker.h"))
	require.Len(t, found, 1)
	number, err := strconv.Atoi(found[0])
	require.NoError(t, err)
	return number
}

// stubLibrary returns a library with the name, the symbols and the symbol versions of the release's
// library, and with no code. A program that is linked with it runs with today's library.
func stubLibrary(t *testing.T, release tree) string {
	functions := readCHeader(t, release).functions
	source := temporaryFile(t, "stub.c", "void "+strings.Join(functions, "(void) {}\nvoid ")+"(void) {}\n")
	release.run(t, "cc", "-shared", "-fPIC", source, "-o", source+".so",
		fmt.Sprintf("-Wl,-soname,libeventbroker.so.%d,--version-script=cabi/eventbroker.map", abiVersion(t, release, "MAJOR")))
	return source + ".so"
}

// checkCHeader returns an error if the header has changed more than its version says.
func checkCHeader(t *testing.T, release, today tree) error {
	if abiVersion(t, today, "MAJOR") > abiVersion(t, release, "MAJOR") {
		return nil // the loader refuses the programs of the release
	}
	header := readCHeader(t, release)
	if err := compareProbes(t, header, release, today); err != nil {
		return fmt.Errorf("undo this change, or raise EB_ABI_MAJOR: %w", err)
	}
	// A program can ask eb_abi_version whether the library has a new name.
	released := header.names()
	added := slices.DeleteFunc(readCHeader(t, today).names(), func(name string) bool { return slices.Contains(released, name) })
	if abiVersion(t, today, "MINOR") < abiVersion(t, release, "MINOR")+min(len(added), 1) {
		return fmt.Errorf("raise EB_ABI_MINOR, because the release %s lacks %v", release.name, added)
	}
	return nil
}

// compareProbes compiles the release's probe with its own header and with today's header. The compiler
// reports names that are gone, the loader symbols that are gone, and abidiff changed types.
func compareProbes(t *testing.T, header cHeader, release, today tree) error {
	source := temporaryFile(t, "probe.c", header.probe())
	before, now := source+".released", source+".today"
	flags := []string{"-g", "-rdynamic", "-fno-diagnostics-show-caret", "-Icabi", source, stubLibrary(t, release), "-o"}
	release.run(t, "cc", append(flags, before)...)
	if _, err := standardOutput(today.command(t, "cc", append(flags, now)...)); err != nil {
		return err
	}
	if err := parseAPI(today.run(t, before)).keptIn(parseAPI(today.run(t, now))); err != nil {
		return err
	}
	allowed := temporaryFile(t, "allowed", "[suppress_type]\nname_regexp = ^("+strings.Join(header.growing(), "|")+
		")$\nhas_data_member_inserted_at = end\n")
	_, err := standardOutput(today.command(t, "abidiff", "--no-default-suppression", "--suppressions", allowed, "--fail-no-debug-info", before, now))
	return err
}

func TestInterface_C(t *testing.T) {
	t.Parallel()
	if err := checkCHeader(t, lastRelease(t), todaysTree(t)); err != nil {
		t.Error(err)
	}
}

// Compares made-up headers. They declare only a function that each library has.
func TestInterface_CFindsBreaks(t *testing.T) {
	t.Parallel()
	releaseTrees(t)
	today := todaysTree(t)
	major := abiVersion(t, today, "MAJOR")
	headerTree := func(major, minor int, declarations string) tree {
		return tree{"made-up", writeFiles(t, map[string]string{
			"cabi/eventbroker.map": today.read(t, "cabi/eventbroker.map"),
			"cabi/eventbroker.h":   fmt.Sprintf("#define EB_ABI_MAJOR %d\n#define EB_ABI_MINOR %d\n%s", major, minor, declarations),
		})}
	}
	const released = "long eb_abi_version(void);\nenum { EB_FULL = 3 };\ntypedef struct { long first, last; } eb_range;\n"
	release := headerTree(major, 0, released)
	for name, change := range map[string][2]string{
		"a removed function": {"eb_abi_version", "eb_version"},
		"a changed function": {"(void)", "(int)"},
		"a changed constant": {"= 3", "= 4"},
		"a changed struct":   {"first, last", "last, first"},
	} {
		changed := strings.Replace(released, change[0], change[1], 1)
		assert.ErrorContains(t, checkCHeader(t, release, headerTree(major, 1, changed)), "raise EB_ABI_MAJOR", name)
		assert.NoError(t, checkCHeader(t, release, headerTree(major+1, 0, changed)), name)
	}
	const added = released + "void eb_new(void);\n"
	assert.ErrorContains(t, checkCHeader(t, release, headerTree(major, 0, added)), "raise EB_ABI_MINOR")
	assert.NoError(t, checkCHeader(t, release, headerTree(major, 1, added)))
}
