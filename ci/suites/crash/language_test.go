//go:build linux || darwin || windows

package crash

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A language has a program that publishes or works; see TestMain.
type language struct {
	name    string
	command []string
	share   int // of the processes; small if they take long to start
}

var (
	golang = language{"go", []string{os.Args[0], "program"}, 20}
	python = language{"python", []string{surface.Python, "testdata/program.py"}, 9} // needs useKit
)

// useKit lets the processes find the library that ci/lib/kit.sh has built. It returns the folders of the source and of
// the kit.
func useKit(t *testing.T) (root, build string) {
	if testing.Short() {
		t.Skip("slow")
	}
	build = os.Getenv("EVENTBROKER_BUILD")
	if build == "" {
		t.Skip("it needs the built kit: ci/test 'Event file: kills'")
	}
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	build, err = filepath.Abs(build)
	require.NoError(t, err)
	lib := filepath.Join(build, "lib")
	t.Setenv("EVENTBROKER_LIBRARY", filepath.Join(lib, surface.LibraryFile))
	t.Setenv("PATH", lib+string(filepath.ListSeparator)+os.Getenv("PATH")) // Windows finds a linked library there
	t.Setenv("PYTHONPATH", filepath.Join(root, "bindings", "python", "src"))
	return root, build
}

// allLanguages compiles the programs in testdata for the library and the classes that ci/lib/kit.sh has built.
func allLanguages(t *testing.T) []language {
	root, build := useKit(t)
	var compilers sync.WaitGroup
	defer compilers.Wait()
	compile := func(command ...string) {
		compilers.Go(func() {
			output, err := exec.Command(command[0], command[1:]...).CombinedOutput()
			assert.NoError(t, err, "%s", output)
		})
	}
	folder := t.TempDir()
	all := []language{
		golang,
		{"cpp", []string{cppProgram(compile, root, build, folder)}, 20},
		python,
	}

	if _, err := os.Stat(filepath.Join(build, "bin", surface.JavaAdapterFile)); err != nil {
		require.Zero(t, rounds(t), "the long form needs JDK 25 or later")
		t.Log("Java is left out, because it needs JDK 25 or later")
		return all
	}
	classes := filepath.Join(build, "adapter-java") + string(filepath.ListSeparator) + folder
	compile("javac", "-J-XX:TieredStopAtLevel=1", "-Xlint:all", "-Werror", "-cp", classes, "-d", folder, "testdata/Program.java")
	// Without -UsePerfData, each killed JVM leaves a file in /tmp. The ledger would complain of a warning.
	return append(all, language{"java", []string{"java", "--enable-native-access=ALL-UNNAMED", "-Xlog:disable",
		"-XX:-PrintWarnings", "-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
		"-cp", classes, "Program"}, 1})
}
