package released_test

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/pages/cpp"
)

// overruledOutputs has the programs that print something else today: the released text, and today's.
// They print dead letters, which have the five fields of 377815b. The upgrade step is in doc.go.
var overruledOutputs = map[string][2]string{
	"cb97c13/broker/README.md:248":         {"[{0 a book", "[{orders 0 a book"},
	"cb97c13/bindings/python/README.md:41": {"attempts=1)", "attempts=1, error='')"},
	"cb97c13/bindings/python/README.md:57": {"[Letter(", "[DeadLetter(topic='orders', "},
	"cb97c13/bindings/cpp/README.md:81":    {`"bad", 2)`, `"bad", 2, "")`},
	"cb97c13/bindings/cpp/README.md:107":   {"Letter(", `DeadLetter("orders", `},
}

// The pages of these releases have this many programs. Fewer would mean that pagePrograms misses some.
func TestPrograms_Found(t *testing.T) {
	counts := map[string]map[string]int{
		"cb97c13": {"go": 12, "python": 11, "c": 5, "cpp": 10},
		"a94940a": {"go": 6, "python": 26, "c": 4, "cpp": 4, "java": 7},
	}
	var found []string
	for _, release := range releaseTrees(t) {
		for language, count := range counts[release.name] {
			programs := pagePrograms(t, release, language)
			assert.Len(t, programs, count, "%s in %s", language, release.name)
			for _, p := range programs {
				found = append(found, p.where)
			}
		}
	}
	for where := range overruledOutputs {
		assert.Contains(t, found, where)
	}
}

// everyWay reports whether ci/released has the option --all.
func everyWay() bool { return os.Getenv("EVENTBROKER_RELEASES_ALL") != "" }

// A programRun is the programs in one language on the pages of a release, and the binding that they
// use. The library is always today's. So with the release's own binding, they stand for programs
// that were built before the library was upgraded.
type programRun struct {
	binding  tree
	programs []pageProgram
}

// forEachRun tests the programs of each release with today's binding. If own is positive, it also
// tests the first own programs with their own binding, or with --all every program.
func forEachRun(t *testing.T, language string, own int, test func(*testing.T, programRun)) {
	t.Parallel()
	releases := releaseTrees(t)
	for i, release := range releases {
		programs := pagePrograms(t, release, language)
		if len(programs) == 0 {
			require.Less(t, i, len(releases)-1, "the last release has no programs in this language")
			continue
		}
		runs := []programRun{{todaysTree(t), programs}}
		if own > 0 && everyWay() {
			runs = append(runs, programRun{release, programs})
		} else if own > 0 {
			runs = append(runs, programRun{release, programs[:min(own, len(programs))]})
		}
		for _, r := range runs {
			t.Run("pages="+release.name+",binding="+r.binding.name, func(t *testing.T) {
				t.Parallel()
				test(t, r)
			})
		}
	}
}

// check runs the command that start returns for each program.
func (r programRun) check(t *testing.T, start func(t *testing.T, i int) *exec.Cmd) {
	for i, p := range r.programs {
		t.Run(strings.SplitN(p.where, "/", 2)[1], func(t *testing.T) {
			t.Parallel()
			if change, ok := overruledOutputs[p.where]; ok && r.binding == todaysTree(t) {
				require.Contains(t, p.Prints+p.text, change[0])
				p.Prints, p.text = strings.ReplaceAll(p.Prints, change[0], change[1]), strings.ReplaceAll(p.text, change[0], change[1])
			}
			p.check(t, start(t, i))
		})
	}
}

func TestPrograms_Python(t *testing.T) {
	forEachRun(t, "python", math.MaxInt, func(t *testing.T, r programRun) {
		python := strings.TrimSpace(r.binding.run(t, "python3", "-c", "import sys; print(sys.executable)"))
		if everyWay() && r.binding != todaysTree(t) {
			r.binding.run(t, "bindings/python/accel/build.sh", "bindings/python/src/eventbroker")
		}
		r.check(t, func(t *testing.T, i int) *exec.Cmd {
			return r.binding.command(t, python, "-W", "error", temporaryFile(t, "main.py", r.programs[i].source(t)))
		})
	})
}

func TestPrograms_Java(t *testing.T) {
	forEachRun(t, "java", 1, func(t *testing.T, r programRun) {
		r.check(t, func(t *testing.T, i int) *exec.Cmd {
			return r.binding.command(t, "java", "--source", "22", "-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
				"--enable-native-access=ALL-UNNAMED", "--class-path", javaClasses(t, r.binding),
				temporaryFile(t, "Main.java", r.programs[i].source(t)))
		})
	})
}

// compileNative returns the path of the program. Warnings are errors, as they are for many users.
func compileNative(t *testing.T, binding tree, compiler, standard, source string) string {
	library := "build/lib/libeventbroker.so"
	if binding != todaysTree(t) {
		library = stubLibrary(t, binding)
	}
	binding.run(t, compiler, standard, "-Wall", "-Wextra", "-Wpedantic", "-Werror", "-Icabi", "-Ibindings/cpp/include",
		source, library, "-pthread", "-o", source+".out")
	return source + ".out"
}

func TestPrograms_C(t *testing.T) {
	forEachRun(t, "c", math.MaxInt, func(t *testing.T, r programRun) {
		r.check(t, func(t *testing.T, i int) *exec.Cmd {
			return r.binding.command(t, compileNative(t, r.binding, "cc", "-std=c99", temporaryFile(t, "main.c", r.programs[i].source(t))))
		})
	})
}

// checkJoined builds the programs into one, because each build takes seconds. Its argument is the
// number of the program to run. With --all, each program is built alone, exactly as the page has it.
func (r programRun) checkJoined(t *testing.T, build func(t *testing.T, source string) string, join func() string) {
	if everyWay() {
		r.check(t, func(t *testing.T, i int) *exec.Cmd { return r.binding.command(t, build(t, r.programs[i].source(t))) })
		return
	}
	joined := join()
	r.check(t, func(t *testing.T, i int) *exec.Cmd { return r.binding.command(t, joined, fmt.Sprint(i)) })
}

func TestPrograms_Cpp(t *testing.T) {
	forEachRun(t, "cpp", 2, func(t *testing.T, r programRun) {
		build := func(t *testing.T, source string) string {
			return compileNative(t, r.binding, "g++", "-std=c++17", temporaryFile(t, "main.cpp", source))
		}
		r.checkJoined(t, build, func() string { return build(t, joinCpp(t, r.programs)) })
	})
}

func joinCpp(t *testing.T, programs []pageProgram) string {
	var places, texts []string
	for _, p := range programs {
		places, texts = append(places, p.where), append(texts, p.source(t))
	}
	return cpp.Join(places, texts)
}

// A Go program contains the brokers, so a later version matters only when it is built again.
func TestPrograms_Go(t *testing.T) {
	forEachRun(t, "go", 0, func(t *testing.T, r programRun) {
		build := func(t *testing.T, source string, flags ...string) string {
			file := temporaryFile(t, "main.go", source)
			r.binding.run(t, "go", slices.Concat([]string{"build", "-ldflags=-s", "-o", file + ".out"}, flags, []string{file})...)
			return file + ".out"
		}
		r.checkJoined(t, func(t *testing.T, source string) string { return build(t, source) }, func() string {
			source, overlay := joinGo(t, r.programs)
			return build(t, source, "-overlay", overlay)
		})
	})
}

// joinGo makes a package of each program. The overlay shows them to the compiler in folders of
// this module that do not exist.
func joinGo(t *testing.T, programs []pageProgram) (source, overlay string) {
	var imports, mains string
	replace := map[string]string{} // path that the compiler sees => file
	for i, p := range programs {
		folder := fmt.Sprint("ci/suites/released/program", i)
		text := strings.Replace(p.source(t), "package main", "package program", 1)
		replace[todaysTree(t).path(folder+"/main.go")] = temporaryFile(t, "main.txt", "//line "+p.where+":1\n"+text+"\nvar Main = main\n")
		imports += fmt.Sprintf("import p%d %q\n", i, "github.com/eventbroker/eventbroker/"+folder)
		mains += fmt.Sprintf(`"%d": p%[1]d.Main, `, i)
	}
	data, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	source = fmt.Sprintf("package main\nimport \"os\"\n%sfunc main() { map[string]func(){%s}[os.Args[1]]() }\n", imports, mains)
	return source, temporaryFile(t, "overlay.json", string(data))
}
