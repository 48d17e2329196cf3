package pages_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A program is a block to run, made whole by the file that its entry names.
type program struct {
	name     string // of its file, without an extension
	where    string // page and line
	text     string
	prints   string
	comments bool // what it prints stands in its comments
	stop     string
}

// programs returns all programs in a language that need no cluster.
func programs(t *testing.T, language string) []program { return findPrograms(t, language, false) }

func findPrograms(t *testing.T, language string, cluster bool) []program {
	var found []program
	all := allBlocks(t)
	for i, b := range all {
		isPlainYAML := language == "yaml" && b.entry.Wrap == ""
		if b.language != language || b.entry.Skip != "" || isPlainYAML {
			continue
		}
		p := program{name: fmt.Sprint(language, len(found)), where: b.where(), text: wrap(t, b), prints: b.entry.Prints, stop: b.entry.Stop}
		if i+1 < len(all) && all[i+1].isOutputOf(b) {
			p.prints = all[i+1].text
		}
		p.comments = p.prints == ""
		if strings.Contains(p.text, pageURL) == cluster {
			found = append(found, p)
		}
	}
	require.NotEmpty(t, found)
	return found
}

var place = regexp.MustCompile(`(?m)^([ \t]*)(?://|#) BLOCK\n`)

// wrap puts a block into the program that its entry names, in place of the comment
// BLOCK, with the same indentation.
func wrap(t *testing.T, b block) string {
	if b.entry.Wrap == "" {
		return b.text
	}
	text := read(t, "ci/suites/pages/testdata/"+b.entry.Wrap)
	require.Len(t, place.FindAllString(text, -1), 1, b.entry.Wrap)
	return place.ReplaceAllStringFunc(text, func(line string) string {
		indent := place.FindStringSubmatch(line)[1]
		return indent + strings.ReplaceAll(strings.TrimSuffix(b.text, "\n"), "\n", "\n"+indent) + "\n"
	})
}

// check runs the program in a new folder, because it may create files.
func (p program) check(t *testing.T, c call) {
	c.Dir, c.stop = t.TempDir(), p.stop
	printed := strings.TrimSpace(c.prints(t))
	if !p.comments {
		assert.Equal(t, strings.TrimSpace(p.prints), printed, p.where)
		return
	}
	for line := range strings.Lines(printed) {
		assert.Regexp(t, `(#|//) `+regexp.QuoteMeta(strings.TrimSpace(line)), p.text, p.where)
	}
}

// compile returns the path of the program.
func compile(t *testing.T, p program, compiler, standard string) string {
	folder, source := libraryFolder(t), filepath.Join(t.TempDir(), "main."+strings.TrimRight(p.name, "0123456789"))
	require.NoError(t, os.WriteFile(source, []byte(p.text), 0o600))
	c := command(t, compiler, standard, source, "-o", source+".out", "-Icabi", "-Ibindings/cpp/include",
		"-L"+folder, "-leventbroker", "-Wl,-rpath,"+folder, "-pthread", "-Wall", "-Wextra", "-Wpedantic", "-Werror")
	require.NoError(t, c.quietly(), p.where)
	return source + ".out"
}

// checkCompiled compiles and runs the programs.
func checkCompiled(t *testing.T, programs []program, compiler, standard string) {
	for _, p := range programs {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			p.check(t, command(t, compile(t, p, compiler, standard)))
		})
	}
}

func TestPrograms_C(t *testing.T) {
	t.Parallel()
	checkCompiled(t, programs(t, "c"), "cc", "-std=c23")
}

func TestPrograms_Cpp(t *testing.T) {
	t.Parallel()
	checkCpp(t, programs(t, "cpp"))
}

func checkCpp(t *testing.T, all []program) { checkCompiled(t, all, "c++", "-std=c++23") }

func TestPrograms_Python(t *testing.T) {
	t.Parallel()
	checkPython(t, programs(t, "python"))
}

func checkPython(t *testing.T, all []program) {
	libraryFolder(t)
	for _, p := range all {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			c := command(t, python(), "-W", "error", "-")
			c.Stdin = strings.NewReader(p.text)
			p.check(t, c)
		})
	}
}

func TestPrograms_Java(t *testing.T) {
	t.Parallel()
	checkJava(t, programs(t, "java"))
}

// checkJava compiles the binding, and runs each program as a source file.
func checkJava(t *testing.T, all []program) {
	const module = "io.github.eventbroker"
	if command(t, "javac", "--release=25", "--version").quietly() != nil {
		t.Skip("needs JDK 25 or later on the PATH")
	}
	libraryFolder(t)
	classes := t.TempDir()
	require.NoError(t, command(t, "javac", "--release=25", "-d", classes, "--module", module,
		"--module-source-path", module+"=bindings/java/src/main/java").quietly())
	for _, p := range all {
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			source := filepath.Join(t.TempDir(), "Main.java")
			require.NoError(t, os.WriteFile(source, []byte(p.text), 0o600))
			p.check(t, command(t, "java", "--source", "25", "-ea", "-XX:TieredStopAtLevel=1",
				"--enable-native-access=ALL-UNNAMED", "--class-path", filepath.Join(classes, module), source))
		})
	}
}

func TestPrograms_Go(t *testing.T) {
	t.Parallel()
	checkGo(t, programs(t, "go"))
}

// checkGo builds all programs at once. An overlay makes the compiler see them in folders
// of this module that do not exist.
func checkGo(t *testing.T, all []program) {
	folder := t.TempDir()
	replace := map[string]string{} // path that the compiler sees => file
	for _, p := range all {
		file := filepath.Join(folder, p.name+".txt")
		require.NoError(t, os.WriteFile(file, []byte(p.text), 0o600))
		replace[filepath.Join(root(t), "ci/suites/pages/programs", p.name, "main.go")] = file
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(folder+"/overlay.json", overlay, 0o600))
	require.NoError(t, command(t, "go", "build", "-ldflags=-s", "-overlay", folder+"/overlay.json", "-o", folder+"/",
		"./ci/suites/pages/programs/...").quietly())
	for _, p := range all {
		p.check(t, command(t, filepath.Join(folder, p.name)))
	}
}
