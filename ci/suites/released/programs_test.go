package released_test

import (
	"encoding/json"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/cpp"
)

// overruledOutputs has the programs that print something else today: the released text, and today's.
// They print dead letters, which have the five fields of 377815b, or a reason, which has its place.
// The upgrade steps are in doc.go.
var overruledOutputs = map[string][2]string{
	"cb97c13/broker/README.md:248":         {"[{0 a book", "[{orders 0 a book"},
	"cb97c13/bindings/python/README.md:41": {"attempts=1)", "attempts=1, error='')"},
	"cb97c13/bindings/python/README.md:57": {"[Letter(", "[DeadLetter(topic='orders', "},
	"cb97c13/bindings/cpp/README.md:81":    {`"bad", 2)`, `"bad", 2, "")`},
	"cb97c13/bindings/cpp/README.md:107":   {"Letter(", `DeadLetter("orders", `},
	"a94940a/bindings/java/README.md:23":   {"Exception: no credit", "Exception: no credit; at Main.java:7 in bill"},
	"b75652c/bindings/java/README.md:23":   {"Exception: no credit", "Exception: no credit; at Main.java:7 in bill"},
}

// The pages of these releases have this many programs. Fewer would mean that pagePrograms misses some.
func TestPrograms_Found(t *testing.T) {
	counts := map[string]map[string]int{
		"cb97c13": {"go": 12, "python": 11, "c": 5, "cpp": 10},
		"a94940a": {"go": 6, "python": 26, "c": 4, "cpp": 4, "java": 7},
		"b75652c": {"go": 6, "python": 30, "c": 3, "cpp": 4, "java": 5},
		"d0a6287": {"go": 4, "python": 25, "c": 2, "cpp": 2, "java": 4},
		"de0ffbc": {"go": 4, "python": 26, "c": 2, "cpp": 3, "java": 4},
		"87d3b2d": {"go": 8, "python": 28, "c": 2, "cpp": 7, "java": 4},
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

// A programRun is programs in one language from the pages of releases, and the binding that they
// use. The library is always today's. So with the release's own binding, they stand for programs
// that were built before the library was upgraded.
type programRun struct {
	binding  tree
	programs []pageProgram
}

// forEachRun tests the programs of all releases with today's binding, and only once if several releases have the
// same. It also tests the first own programs of each release with their own binding. If own is positive, --all
// tests every program that way.
func forEachRun(t *testing.T, language string, own int, test func(*testing.T, programRun)) {
	t.Parallel()
	if own > 0 && everyWay() {
		own = math.MaxInt
	}
	releases := releaseTrees(t)
	today := programRun{binding: todaysTree(t)}
	var runs []programRun
	for i, release := range releases {
		programs := pagePrograms(t, release, language)
		require.True(t, len(programs) > 0 || i < len(releases)-1, "the last release has no programs in this language")
		programs = append(programs, storedPrograms(t, release, language)...)
		for _, p := range programs {
			if p = overrule(t, p); !slices.ContainsFunc(today.programs, p.isSame) {
				today.programs = append(today.programs, p)
			}
		}
		if count := min(own, len(programs)); count > 0 && runsOwnCode(t, release) {
			runs = append(runs, programRun{release, programs[:count]})
		}
	}
	for _, r := range append(runs, today) {
		t.Run("binding="+r.binding.name, func(t *testing.T) {
			t.Parallel()
			test(t, r)
		})
	}
}

// storedPrograms returns the programs among the samples of a release. They use what neither the pages nor the listing
// of the interface cover, such as templates.
func storedPrograms(t *testing.T, release tree, language string) (programs []pageProgram) {
	paths, err := filepath.Glob(filepath.Join("testdata", release.name, "programs", "*."+language))
	require.NoError(t, err)
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		programs = append(programs, pageProgram{where: path + ":1", language: language, text: string(text), Prints: "ok"})
	}
	return programs
}

// overrule returns the program with the output that today's binding gives it.
func overrule(t *testing.T, p pageProgram) pageProgram {
	if change, ok := overruledOutputs[p.where]; ok {
		require.Contains(t, p.Prints+p.text, change[0])
		p.Prints = strings.ReplaceAll(p.Prints, change[0], change[1])
		p.text = strings.ReplaceAll(p.text, change[0], change[1])
	}
	return p
}

// check runs the command that start returns for each program.
func (r programRun) check(t *testing.T, start func(t *testing.T, i int) *exec.Cmd) {
	for i, p := range r.programs {
		t.Run(p.where, func(t *testing.T) {
			t.Parallel()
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

// designatedInitializer marks the programs that need C++20. All others must build as C++17.
var designatedInitializer = regexp.MustCompile(`\{\.\w+ = `)

func TestPrograms_Cpp(t *testing.T) {
	forEachRun(t, "cpp", 2, func(t *testing.T, r programRun) {
		byStandard := map[string][]pageProgram{}
		for _, p := range r.programs {
			standard := "-std=c++17"
			if designatedInitializer.MatchString(p.text) {
				standard = "-std=c++20"
			}
			byStandard[standard] = append(byStandard[standard], p)
		}
		for standard, programs := range byStandard {
			build := func(t *testing.T, source string) string {
				return compileNative(t, r.binding, "g++", standard, temporaryFile(t, "main.cpp", source))
			}
			programRun{r.binding, programs}.checkJoined(t, build, func() string { return build(t, joinCpp(t, programs)) })
		}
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
			return r.binding.buildAlone(t, temporaryFile(t, "main.go", source), flags...)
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
