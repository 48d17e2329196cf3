package released_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/sigterm"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const (
	pageURL   = "nats://127.0.0.1:4222"
	timeLimit = 5 * time.Minute // of a program
)

// The manual of the last release has this many programs. Fewer would mean that a finder misses some.
func TestPrograms_Found(t *testing.T) {
	t.Parallel()
	counts := map[string]int{}
	for kind, find := range finders() {
		counts[kind] = len(find(t, manual{release: lastRelease(t)}))
	}
	assert.Equal(t, map[string]int{
		"go": 9, "python": 29, "c": 2, "cpp": 8, "java": 4, "examples": 6, "shops": 4, "command lines": 70,
	}, counts)
}

func finders() map[string]finder {
	all := map[string]finder{"examples": examples, "shops": shops, "command lines": commandLines}
	for language := range mainFiles {
		all[language] = pagePrograms(language)
	}
	return all
}

func TestPrograms_EachPatchIsUsed(t *testing.T) {
	t.Parallel()
	assert.Empty(t, unusedPatches(t, lastManual(t), slices.Collect(maps.Values(finders()))...), "these patches change no program")
}

func TestPrograms_Python(t *testing.T) { testPrograms(t, pagePrograms("python"), alone(runPython)) }
func TestPrograms_Java(t *testing.T)   { testPrograms(t, pagePrograms("java"), alone(runJava)) }
func TestPrograms_C(t *testing.T)      { testPrograms(t, pagePrograms("c"), alone(runC)) }
func TestPrograms_Cpp(t *testing.T)    { testPrograms(t, pagePrograms("cpp"), joined(runCpp, joinCpp)) }
func TestPrograms_Go(t *testing.T)     { testPrograms(t, pagePrograms("go"), joined(runGo, joinGo)) }

// source returns the text of a file. A program for a cluster gets a server and a replica of its own.
func (p program) source(t *testing.T, name string) string {
	text := p.files[name]
	if strings.Contains(text, pageURL) {
		url := natstest.New(t, 1, natstest.Options{}).URL()
		natstest.StartReplica(t, url, "orders")
		text = strings.ReplaceAll(text, pageURL, url)
	}
	return text
}

// write writes the files into a new folder, and returns the path of the named file.
func (p program) write(t *testing.T, main string) string {
	files := map[string]string{}
	for name := range p.files {
		files[name] = p.source(t, name)
	}
	return filepath.Join(writeFiles(t, files), main)
}

// run runs a command with today's library in a new folder, because it may create files.
func (p program) run(t *testing.T, name string, args ...string) (string, error) {
	c := todaysTree(t).command(t, name, args...)
	c.Dir = t.TempDir()
	return p.execute(t, c, timeLimit)
}

// execute returns the standard output of the command. If it hangs, the error is no [exec.ExitError].
func (p program) execute(t *testing.T, c *exec.Cmd, limit time.Duration) (string, error) {
	stdout, stderr := stoppingOutput{command: c, stop: p.stop}, bytes.Buffer{}
	c.Stdout, c.Stderr = &stdout, &stderr
	require.NoError(t, c.Start())
	timer := time.AfterFunc(limit, func() { _ = c.Process.Kill() })
	err := c.Wait()
	if !timer.Stop() {
		err = errors.New("it hangs")
	}
	if err != nil {
		err = fmt.Errorf("%w\n%s%s", err, &stdout.text, &stderr)
	}
	return stdout.text.String(), err
}

// A stoppingOutput keeps what a command prints, and sends SIGTERM after the text stop.
type stoppingOutput struct {
	command *exec.Cmd
	stop    string
	text    bytes.Buffer
}

func (o *stoppingOutput) Write(data []byte) (int, error) {
	o.text.Write(data)
	if o.stop == "" || !strings.Contains(o.text.String(), o.stop) {
		return len(data), nil
	}
	o.stop = ""
	sigterm.AwaitHandler(o.command.Process.Pid)
	if err := o.command.Process.Signal(syscall.SIGTERM); !errors.Is(err, os.ErrProcessDone) {
		return len(data), err
	}
	return len(data), nil
}

func runPython(t *testing.T, p program, strict bool) (string, error) {
	warnings := "-Wdefault"
	if strict {
		warnings = "-Werror"
	}
	return p.run(t, venvPython(t), warnings, p.write(t, "main.py"))
}

// javaCommand returns the words that start Java with today's binding, and with these classes.
func javaCommand(t *testing.T, classes ...string) []string {
	return []string{
		"java", "-ea", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED",
		"--class-path", strings.Join(append(classes, todaysTree(t).path("build/adapter-java")), ":"),
	}
}

func runJava(t *testing.T, p program, _ bool) (string, error) {
	main := slices.Collect(maps.Keys(p.files))[0]
	words := append(javaCommand(t), "--source", "25", p.write(t, main))
	return p.run(t, words[0], words[1:]...)
}

// compileNative returns the path of a program in C or C++, which is in the folder of its source.
func compileNative(t *testing.T, compiler, standard, source string, strict bool) (string, error) {
	args := []string{standard, "-Icabi", "-Ibindings/cpp/include", source, "build/lib/libeventbroker.so", "-pthread", "-o", source + ".out"}
	if strict {
		args = append(args, "-Wall", "-Wextra", "-Wpedantic", "-Werror")
	}
	_, err := standardOutput(todaysTree(t).command(t, compiler, args...))
	return source + ".out", err
}

func runC(t *testing.T, p program, strict bool) (string, error) {
	path, err := compileNative(t, "cc", "-std=c99", p.write(t, "main.c"), strict)
	if err != nil {
		return "", err
	}
	return p.run(t, path)
}

func runCpp(t *testing.T, p program, strict bool) (string, error) {
	path, err := compileNative(t, "g++", "-std=c++20", p.write(t, "main.cpp"), strict)
	if err != nil {
		return "", err
	}
	return p.run(t, path)
}

// compileGo builds files or a package with the packages of a module, and returns the path of the program.
func compileGo(t *testing.T, module tree, args ...string) (string, error) {
	path := filepath.Join(t.TempDir(), "program")
	_, err := standardOutput(module.command(t, "go", append([]string{"build", "-buildvcs=false", "-ldflags=-s", "-o", path}, args...)...))
	return path, err
}

func runGo(t *testing.T, p program, _ bool) (string, error) { return runGoIn(t, todaysTree(t), p) }

func runGoIn(t *testing.T, module tree, p program) (string, error) {
	path, err := compileGo(t, module, p.write(t, "main.go"))
	if err != nil {
		return "", err
	}
	return p.run(t, path)
}

// A joiner builds several programs into one, because each build takes seconds. It maps the name of each program to
// the path of its executable, which takes that name as its argument.
type joiner func(*testing.T, []program) (map[string]string, error)

// joined returns a newRunner for [testPrograms] that joins the patched programs. With --all, each program is built
// alone, exactly as the page has it. So it is after a failed build, which then fails only the broken programs.
func joined(run runFunc, join joiner) func(*testing.T, []program) runFunc {
	return func(t *testing.T, patched []program) runFunc {
		if everyWay() {
			return run
		}
		paths, err := join(t, patched)
		if err != nil {
			t.Log(err)
			return run
		}
		return func(t *testing.T, p program, strict bool) (string, error) {
			if strict { // only patched programs run so
				return p.run(t, paths[p.name], p.name)
			}
			return run(t, p, strict)
		}
	}
}

var cppInclude = regexp.MustCompile(`(?m)^#include .*$`)

// joinCpp builds one executable. Each program must end with its function main.
func joinCpp(t *testing.T, programs []program) (map[string]string, error) {
	var includes, bodies, calls string
	for i, p := range programs {
		text := strings.TrimSpace(p.source(t, "main.cpp"))
		includes += strings.Join(cppInclude.FindAllString(text, -1), "\n") + "\n"
		bodies += fmt.Sprintf("namespace program%d {\n#line 1 %q\n%s return 0; } }\n", i, p.name,
			strings.TrimSuffix(cppInclude.ReplaceAllString(text, ""), "}"))
		calls += fmt.Sprintf("if (name == %q) { return program%d::main(); }\n", p.name, i)
	}
	source := includes + "#include <string>\n" + bodies + "int main(int, char **words) {\nstd::string name = words[1];\n" + calls + "return 2; }\n"
	path, err := compileNative(t, "g++", "-std=c++20", temporaryFile(t, "main.cpp", source), true)
	if err != nil {
		return nil, err
	}
	paths := map[string]string{}
	for _, p := range programs {
		paths[p.name] = path
	}
	return paths, nil
}

// joinGo makes a package of each program. An overlay shows them to the compiler in folders of
// this module that do not exist.
func joinGo(t *testing.T, programs []program) (map[string]string, error) {
	var imports, mains string
	replace := map[string]string{} // path that the compiler sees => file
	for i, p := range programs {
		folder := fmt.Sprint("ci/suites/released/program", i)
		text := strings.Replace(p.source(t, "main.go"), "package main", "package program", 1)
		replace[todaysTree(t).path(folder+"/main.go")] = temporaryFile(t, "main.txt", "//line "+p.name+":1\n"+text+"\nvar Main = main\n")
		imports += fmt.Sprintf("import p%d %q\n", i, "github.com/eventbroker/eventbroker/"+folder)
		mains += fmt.Sprintf(`%q: p%d.Main, `, p.name, i)
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	source := fmt.Sprintf("package main\nimport \"os\"\n%sfunc main() { map[string]func(){%s}[os.Args[1]]() }\n", imports, mains)
	path, err := compileGo(t, todaysTree(t), "-overlay", temporaryFile(t, "overlay.json", string(overlay)), temporaryFile(t, "main.go", source))
	paths := map[string]string{}
	for _, p := range programs {
		paths[p.name] = path
	}
	return paths, err
}
