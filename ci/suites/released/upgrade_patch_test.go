package released_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// An upgradePatch is a file in the folder upgrades. It makes the edits of one upgrade step in the last release's
// manual. Its first line is "Step: " and the first words of that step, and the rest is a unified diff.
type upgradePatch struct {
	name  string
	hunks []hunk
}

// A hunk replaces whole lines of a file. It has no line number, so that patches do not depend on each other.
type hunk struct{ file, before, after string }

// upgradePatches returns the patches for the last release.
func upgradePatches(t *testing.T) (patches []upgradePatch) {
	releases := releaseLines(t)
	steps := upgradeSteps(todaysTree(t).read(t, "CHANGELOG.md"), releases[len(releases)-1][1])
	paths, err := filepath.Glob("upgrades/*")
	require.NoError(t, err)
	for _, path := range paths {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		patch, err := parsePatch(path, string(text), steps)
		require.NoError(t, err, path)
		patches = append(patches, patch)
	}
	return patches
}

var listItem = regexp.MustCompile(`(?m)^- (.*(?:\n  .*)*)`)

// upgradeSteps returns the items of the changelog's section "Upgrade from VERSION", each on one line.
func upgradeSteps(changelog, version string) (steps []string) {
	_, section, _ := strings.Cut(changelog, "\n### Upgrade from "+version+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	section, _, _ = strings.Cut(section, "\n### ")
	for _, item := range listItem.FindAllStringSubmatch(section, -1) {
		steps = append(steps, strings.Join(strings.Fields(item[1]), " "))
	}
	return steps
}

func parsePatch(name, text string, steps []string) (upgradePatch, error) {
	first, diff, _ := strings.Cut(text, "\n")
	words, isStep := strings.CutPrefix(strings.Join(strings.Fields(first), " "), "Step: ")
	if !isStep {
		return upgradePatch{}, errors.New(`the first line must be "Step: " and the first words of an upgrade step`)
	}
	found := 0
	for _, step := range steps {
		if strings.HasPrefix(step, words) {
			found++
		}
	}
	if found != 1 {
		return upgradePatch{}, fmt.Errorf("%d steps of the changelog's upgrade from the last release begin with %q; one must", found, words)
	}
	hunks := parseDiff(diff)
	if len(hunks) == 0 {
		return upgradePatch{}, errors.New("the step must be followed by a diff, as git diff prints it")
	}
	return upgradePatch{name, hunks}, nil
}

func parseDiff(diff string) (hunks []hunk) {
	file, inHunk := "", false
	for line := range strings.Lines(diff) {
		switch {
		case strings.HasPrefix(line, "diff "), strings.HasPrefix(line, "--- a/"):
			inHunk = false
		case strings.HasPrefix(line, "+++ b/"):
			file = strings.TrimSpace(strings.TrimPrefix(line, "+++ b/"))
		case strings.HasPrefix(line, "@@") && file != "":
			hunks, inHunk = append(hunks, hunk{file: file}), true
		case inHunk:
			hunks[len(hunks)-1].add(line)
		}
	}
	return hunks
}

// add adds a line of a diff.
func (h *hunk) add(line string) {
	if line == "\n" { // an editor has removed the space
		line = " \n"
	}
	if line[0] != '+' {
		h.before += line[1:]
	}
	if line[0] != '-' {
		h.after += line[1:]
	}
}

func (h hunk) apply(text string) (string, error) {
	text = "\n" + text
	if count := strings.Count(text, "\n"+h.before); count != 1 {
		return "", fmt.Errorf("%s must have these lines once, but has them %d times:\n%s", h.file, count, h.before)
	}
	return strings.Replace(text, "\n"+h.before, "\n"+h.after, 1)[1:], nil
}

func TestUpgradePatch_NamesItsStep(t *testing.T) {
	const changelog = `
## [3.0.0]

### Upgrade from 2.0.0

- **Go:** write Send
  for Post.
- **Go:** add a reason.

### Other changes

- A new call.

## [2.0.0]

### Upgrade from 1.0.0

- An old step.
`
	const diff = "\ndiff --git a/f b/f\nindex 1..2\n--- a/f\n+++ b/f\n@@ -1,3 +1,3 @@\n a\n\n-b\n+c\n"
	steps := upgradeSteps(changelog, "2.0.0")
	patch, err := parsePatch("p", "Step: **Go:** write Send for Post"+diff, steps)
	require.NoError(t, err)
	assert.Equal(t, []hunk{{"f", "a\n\nb\n", "a\n\nc\n"}}, patch.hunks)
	for text, want := range map[string]string{
		diff:                          "the first line must be",
		"Step: " + diff:               "the first line must be",
		"Step: **C:** rebuild" + diff: "0 steps",
		"Step: A new call." + diff:    "0 steps",
		"Step: An old step." + diff:   "0 steps",
		"Step: **Go:**" + diff:        "2 steps",
		"Step: **Go:** add\n-b\n+c\n": "must be followed by a diff",
	} {
		_, err := parsePatch("p", text, steps)
		assert.ErrorContains(t, err, want, text)
	}
}

func TestUpgradePatch_ReplacesWholeLinesOnce(t *testing.T) {
	h := hunk{"f", "b\n", "c\n"}
	text, err := h.apply("b\nab\n")
	require.NoError(t, err)
	assert.Equal(t, "c\nab\n", text)
	_, err = h.apply("ab\n")
	assert.ErrorContains(t, err, "has them 0 times")
	_, err = h.apply("b\na\nb\n")
	assert.ErrorContains(t, err, "has them 2 times")
}
