package released_test

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

const tutorialPage = "broker/docs/tutorial.md"

// shopSources maps a language to the files of its shop. The shop in Python is on the page itself.
var shopSources = map[string]string{
	"python": "",
	"go":     "broker/docs/shop/*.go",
	"cpp":    "bindings/cpp/examples/shop/*pp",
	"java":   "bindings/java/examples/shop/src/main/java/shop/*.java",
}

var (
	shopEffect = regexp.MustCompile(`(?m)^(billed|mailed) .*`)
	// awaitedText matches the shop's own words in a line of output, because the command's wording may change.
	awaitedText = regexp.MustCompile(`^(\$ |billed |mailed |accepted|duplicate|\d+ passed).*|the bank does not answer|yacht|ready`)
)

// shops finds the tutorial in each language. Its blocks are files with names such as "07.console".
func shops(t *testing.T, m manual) (programs []program) {
	effects := strings.Join(shopEffect.FindAllString(m.read(t, tutorialPage), -1), "\n")
	for _, language := range slices.Sorted(maps.Keys(shopSources)) {
		files := map[string]string{}
		for i, b := range m.blocks(t, tutorialPage) {
			isSource := b.language == "python" || b.language == "diff"
			if b.language == "console" || (isSource && language == "python") {
				files[fmt.Sprintf("tutorial/%02d.%s", i, b.language)] = b.text
			}
		}
		for _, name := range m.glob(t, shopSources[language]) {
			if !strings.Contains(name, "_test.") {
				files[path.Base(name)] = m.read(t, name)
			}
		}
		programs = append(programs, program{name: language, files: files, check: prints(effects)})
	}
	return programs
}

func TestPrograms_Shops(t *testing.T) { testPrograms(t, shops, alone(runShop)) }

// runShop follows the tutorial from its first block to its last, and returns what was billed and mailed.
func runShop(t *testing.T, p program, strict bool) (string, error) {
	start, err := buildShop(t, p, strict)
	if err != nil {
		return "", err
	}
	url := natstest.New(t, 1, natstest.Options{}).URL() // on a free port, in place of the page's server
	pairs := []string{pageURL, url, "$ nats-server ", "$ true "}
	if start != "" {
		pairs = append(pairs, "python shop.py", start, "python worker.py", start+" work", "$ pytest -q\n2 passed in …\n", "")
	}
	if p.name == "java" { // a JVM always catches SIGTERM, so only the log tells that run has taken the signal
		pairs = append(pairs, "$ kill ", `$ ((++runs)); until (($(grep -c 'serving: topic=orders' worker.log) == runs)); do sleep 0.02; done; kill `)
	}
	today := todaysTree(t)
	bash := today.command(t, "bash")
	bash.Env = append(bash.Env, "PATH="+filepath.Dir(today.build(t, commandFolder))+":"+filepath.Dir(venvPython(t))+":"+os.Getenv("PATH"))
	s := shell.Start(t, bash)
	follow := func(terminal string) error {
		return s.Follow(awaitedLines(strings.NewReplacer(pairs...).Replace(terminal)))
	}
	for _, name := range slices.Sorted(maps.Keys(p.files)) {
		switch path.Ext(name) {
		case ".python", ".diff":
			shell.Save(t, s.Folder, p.files[name], path.Ext(name) == ".diff")
		case ".console":
			err = follow(p.files[name])
		}
		if err != nil {
			log, _ := os.ReadFile(filepath.Join(s.Folder, "worker.log"))
			return "", errors.Join(err, fmt.Errorf("worker.log:\n%s", log))
		}
	}
	err = follow("$ kill $! && wait $!")
	return strings.Join(shopEffect.FindAllString(s.Output(), -1), "\n"), err
}

// awaitedLines returns the commands of a terminal, and the output for which a reader waits.
func awaitedLines(terminal string) (lines string) {
	for line := range strings.Lines(terminal) {
		if text := awaitedText.FindString(line); text != "" {
			lines += text + "\n"
		}
	}
	return lines
}

// buildShop returns the command that starts a compiled shop, or "" for Python.
func buildShop(t *testing.T, p program, strict bool) (string, error) {
	folder := writeFiles(t, p.files)
	sources, err := filepath.Glob(filepath.Join(folder, "*."+p.name))
	require.NoError(t, err)
	switch p.name {
	case "go":
		return compileGo(t, todaysTree(t), sources...)
	case "cpp":
		return compileNative(t, "g++", "-std=c++20", filepath.Join(folder, "main.cpp"), strict)
	case "java":
		gson := os.Getenv("GSON_JAR")
		_, err := standardOutput(todaysTree(t).command(t, "javac", append([]string{
			"-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "--release=25", "-d", folder, "--class-path", "build/adapter-java:" + gson,
		}, sources...)...))
		return "'" + strings.Join(javaCommand(t, folder, gson), "' '") + "' shop.Shop", err
	}
	return "", nil
}
