package released_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	// commandInBlock and commandInText match a command line. They leave out a comment, an & and an alternative.
	commandInBlock = regexp.MustCompile(`(?m)^(?:\$ )?(?:build/bin/)?((?:eventbroker|conform) .*?)(?: +(?:#|&|\|\|).*)?$`)
	commandInText  = regexp.MustCompile("`((?:eventbroker|conform) [^`\n]+)`")

	notForUsers = regexp.MustCompile(`^(CHANGELOG\.md|\.github/|ci/|cases/)`)
	placeholder = regexp.MustCompile(`…| [A-Z]+( |$)`)
	namesAFile  = regexp.MustCompile(`^eventbroker .* (orders|tasks)\.db\b`)
	makesFile   = regexp.MustCompile(`^eventbroker (create|restore) `)
	needsMore   = regexp.MustCompile(`^eventbroker (web|metrics) |nats://`) // a port or a cluster

	timeInJSON = regexp.MustCompile(`"\d{4}-\d\d-\d\dT[^"]+"`)
	duplicates = regexp.MustCompile(`,"duplicates":\d+`)
)

// levelOfDuplicates is the first level at which a topic counts its duplicates (EX-63).
const levelOfDuplicates = 9

// commandLines finds the command lines on the pages for users, except those of the tutorial, which run with the shops.
func commandLines(t *testing.T, m manual) (programs []program) {
	for _, page := range m.pages(t) {
		if page == tutorialPage || notForUsers.MatchString(page) {
			continue
		}
		var found [][]string
		for _, b := range m.blocks(t, page) {
			if b.language == "sh" || b.language == "console" {
				found = append(found, commandInBlock.FindAllStringSubmatch(b.text, -1)...)
			}
		}
		for _, match := range append(found, commandInText.FindAllStringSubmatch(fencedBlock.ReplaceAllString(m.read(t, page), ""), -1)...) {
			if !placeholder.MatchString(match[1]) {
				programs = append(programs, commandLine(m.release, page, match[1]))
			}
		}
	}
	return programs
}

// commandLine returns a program whose output is the effect of the line. Only the JSON of a command is for scripts,
// and [TestInterface_Outputs] compares that.
func commandLine(release tree, page, line string) program {
	name := page + ": " + line
	if !runsOnFiles(line) {
		name += " (only its flags)"
	}
	return program{name: name, files: map[string]string{"line": line}, check: func(t *testing.T, effect string) error {
		released, err := effectOf(t, release, line)
		require.NoError(t, err, "with its own release")
		return prints(released)(t, effect)
	}}
}

func runsOnFiles(line string) bool {
	return namesAFile.MatchString(line) && !needsMore.MatchString(line)
}

func TestPrograms_CommandLines(t *testing.T) {
	testPrograms(t, commandLines, alone(func(t *testing.T, p program, _ bool) (string, error) {
		return effectOf(t, todaysTree(t), p.files["line"])
	}))
}

// effectOf runs a line with the commands of a tree, and describes the files that it names. A line that needs more
// than the files of testdata/orders gets --help, so the command only parses its flags.
func effectOf(t *testing.T, tr tree, line string) (string, error) {
	folder, flags := t.TempDir(), `"$@" --help`
	if runsOnFiles(line) {
		flags = `--yes --timeout=2m "$@"`
		copyOrders(t, folder)
		if makesFile.MatchString(line) {
			require.NoError(t, os.Remove(filepath.Join(folder, "orders.db")))
		}
	}
	line = strings.ReplaceAll(line, "/backups/", "")
	name, _, _ := strings.Cut(line, " ")
	path := tr.build(t, map[string]string{"eventbroker": commandFolder, "conform": conformFolder}[name])
	c := tr.command(t, "bash", "-o", "pipefail", "-c", fmt.Sprintf(`%s() { "$0" %s; }; %s`, name, flags, line), path)
	c.Dir, c.Env = folder, append(c.Env, "GITHUB_STEP_SUMMARY=summary.md")
	if _, err := (program{}).execute(t, c, timeLimit); err != nil {
		return "", err
	}
	var effect strings.Builder
	for _, word := range slices.Compact(slices.Sorted(strings.FieldsSeq(line))) {
		if (tree{root: folder}).has(word) {
			fmt.Fprintln(&effect, word, describeFile(t, filepath.Join(folder, word)))
		}
	}
	return effect.String(), nil
}

// copyOrders fills the folder with the files that testdata/orders writes with the last release.
func copyOrders(t *testing.T, folder string) {
	files := buildOnce(t, "orders", func(path string) error {
		program, err := compileGo(t, lastRelease(t), todaysTree(t).path("ci/suites/released/testdata/orders/main.go"))
		if err != nil {
			return err
		}
		if err := os.MkdirAll(path, 0o700); err != nil {
			return err
		}
		c := todaysTree(t).command(t, program)
		c.Dir = path
		_, err = standardOutput(c)
		return err
	})
	require.NoError(t, os.CopyFS(folder, os.DirFS(files)))
}

// describeFile returns the limit and the topics of a broker's file, without times and without a counter that the last
// release does not have.
func describeFile(t *testing.T, path string) string {
	if !strings.Contains(filepath.Base(path), ".db") {
		return "exists"
	}
	var status struct {
		MaxBytes int64           `json:"max_bytes"`
		Topics   json.RawMessage `json:"topics"`
	}
	today := todaysTree(t)
	require.NoError(t, json.Unmarshal([]byte(today.run(t, today.build(t, commandFolder), "status", path, "--all", "--json", "--timeout=2m")), &status))
	require.NotEmpty(t, status.Topics)
	topics := timeInJSON.ReplaceAllString(string(status.Topics), "TIME")
	if levelOf(t, lastRelease(t)) < levelOfDuplicates {
		topics = duplicates.ReplaceAllString(topics, "")
	}
	return fmt.Sprint(status.MaxBytes, " ", topics)
}
