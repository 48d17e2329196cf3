//go:build linux

package crash

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// A language has a program that publishes or works; see TestMain.
type language struct {
	name    string
	command []string
	share   int // of the processes; small if they take long to start
}

var golang = language{"go", []string{os.Args[0], "program"}, 20}

// allLanguages compiles the programs in testdata for the library and the classes that ci/kit.sh has built.
func allLanguages(t *testing.T) []language {
	build := os.Getenv("EVENTBROKER_BUILD")
	if build == "" {
		t.Skip("it needs the built kit: ci/test 'Event file: kills'")
	}
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	var compilers sync.WaitGroup
	defer compilers.Wait()
	compile := func(command ...string) {
		compilers.Go(func() {
			output, err := exec.Command(command[0], command[1:]...).CombinedOutput()
			assert.NoError(t, err, "%s", output)
		})
	}
	folder, lib := t.TempDir(), build+"/lib"
	t.Setenv("EVENTBROKER_LIBRARY", lib+"/libeventbroker.so.1")
	t.Setenv("PYTHONPATH", root+"/bindings/python/src")
	compile("c++", "-std=c++17", "-Wall", "-Wextra", "-Werror", "-pthread", "-I"+root+"/cabi", "-I"+root+"/bindings/cpp/include",
		"testdata/program.cpp", "-o", folder+"/program", "-L"+lib, "-leventbroker", "-Wl,-rpath,"+lib)
	all := []language{golang, {"cpp", []string{folder + "/program"}, 20}, {"python", []string{"python3", "testdata/program.py"}, 9}}

	if _, err := os.Stat(build + "/bin/adapter-java"); err != nil {
		require.Zero(t, rounds(t), "the long form needs JDK 22 or later")
		t.Log("Java is left out, because it needs JDK 22 or later")
		return all
	}
	classes := build + "/adapter-java:" + folder
	compile("javac", "-J-XX:TieredStopAtLevel=1", "-Xlint:all", "-Werror", "-cp", classes, "-d", folder, "testdata/Program.java")
	// Without -UsePerfData, each killed JVM leaves a file in /tmp.
	return append(all, language{"java", []string{"java", "--enable-native-access=ALL-UNNAMED", "-Xlog:disable",
		"-XX:-UsePerfData", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classes, "Program"}, 1})
}
