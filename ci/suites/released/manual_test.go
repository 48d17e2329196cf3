package released_test

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"
)

// A manual is the pages and examples of a release, as they are after some upgrade patches.
type manual struct {
	release tree
	patches []upgradePatch
}

func lastManual(t *testing.T) manual { return manual{lastRelease(t), upgradePatches(t)} }

func (m manual) read(t *testing.T, name string) string {
	text := m.release.read(t, name)
	for _, patch := range m.patches {
		for _, h := range patch.hunks {
			if h.file == name {
				var err error
				text, err = h.apply(text)
				require.NoError(t, err, patch.name)
			}
		}
	}
	return text
}

func (m manual) glob(t *testing.T, pattern string) []string {
	names, err := fs.Glob(os.DirFS(m.release.root), pattern)
	require.NoError(t, err)
	return names
}

func (m manual) pages(t *testing.T) (pages []string) {
	require.NoError(t, fs.WalkDir(os.DirFS(m.release.root), ".", func(name string, _ fs.DirEntry, err error) error {
		if strings.HasSuffix(name, ".md") {
			pages = append(pages, name)
		}
		return err
	}))
	return pages
}

// A block is a fenced block on a page. The fields with capitals come from its entry in the release's suite pages,
// which explains them.
type block struct {
	Starts, Wrap, Prints, Stop string
	Skip, Fails, Source        string // the block is no program of its own if one of them is set

	where, language, text string
}

var (
	fencedBlock  = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")
	blockMarker  = regexp.MustCompile(`(?m)^([ \t]*)(?://|#) BLOCK\n`)
	printComment = regexp.MustCompile(`(?i)print.*\);? +(?:#|//) (.*)`)
)

// blocks returns the blocks of a page, each with its entry if it has one.
func (m manual) blocks(t *testing.T, page string, entries ...block) (blocks []block) {
	// A patch may change the start of a block and its line, so both come from the released page.
	text := m.release.read(t, page)
	released, patched := fencedBlock.FindAllStringSubmatchIndex(text, -1), fencedBlock.FindAllStringSubmatch(m.read(t, page), -1)
	require.Len(t, patched, len(released), "a patch must not add or remove blocks of %s", page)
	for i, at := range released {
		var b block
		if len(entries) > 0 && strings.HasPrefix(text[at[4]:at[5]], entries[0].Starts) {
			b, entries = entries[0], entries[1:]
		}
		b.where = fmt.Sprintf("%s:%d", page, 1+strings.Count(text[:at[0]], "\n"))
		b.language, b.text = patched[i][1], patched[i][2]
		blocks = append(blocks, b)
	}
	require.Empty(t, entries, "%s lacks the blocks of these entries", page)
	return blocks
}

func (m manual) firstBlock(t *testing.T, page, language string) block {
	blocks := m.blocks(t, page)
	i := slices.IndexFunc(blocks, func(b block) bool { return b.language == language })
	require.GreaterOrEqual(t, i, 0, "%s has no block in %s", page, language)
	return blocks[i]
}

// mainFiles maps a language to the name of a program's only file.
var mainFiles = map[string]string{"go": "main.go", "python": "main.py", "c": "main.c", "cpp": "main.cpp", "java": "Main.java"}

// pagePrograms finds the programs in a language that the release's suite pages has tested.
func pagePrograms(language string) finder {
	return func(t *testing.T, m manual) (programs []program) {
		var entries map[string][]block // page => entries
		for _, file := range m.glob(t, "ci/suites/pages/blocks/*.yaml") {
			require.NoError(t, yaml.Unmarshal([]byte(m.release.read(t, file)), &entries))
		}
		for _, page := range m.pages(t) {
			blocks := m.blocks(t, page, entries[page]...)
			for i, b := range blocks {
				if b.language != language || b.Skip+b.Fails+b.Source != "" {
					continue
				}
				if i+1 < len(blocks) && blocks[i+1].language == "text" && blocks[i+1].Starts == "" {
					b.Prints = blocks[i+1].text
				}
				if b.Wrap != "" {
					b.text = wrapBlock(m.frame(t, b.Wrap), b.text)
				}
				programs = append(programs, b.program())
			}
		}
		return programs
	}
}

// frame returns the program around a block, which is a part of the tests and not of the manual.
func (m manual) frame(t *testing.T, name string) string {
	path := "ci/suites/pages/testdata/" + name
	// That frame opens another kind of broker than its page does, and waits for three attempts, a corrected default.
	if m.release.name == "a5c96e7" && name == "loop.java" {
		return todaysTree(t).read(t, path)
	}
	return m.read(t, path)
}

// wrapBlock replaces the comment BLOCK with the block, and keeps the indentation.
func wrapBlock(frame, block string) string {
	return blockMarker.ReplaceAllStringFunc(frame, func(line string) string {
		indent := blockMarker.FindStringSubmatch(line)[1]
		return indent + strings.ReplaceAll(strings.TrimSuffix(block, "\n"), "\n", "\n"+indent) + "\n"
	})
}

// program returns a program that must print what the page shows after the block, or in comments after its calls.
func (b block) program() program {
	if b.Prints == "" {
		for _, comment := range printComment.FindAllStringSubmatch(b.text, -1) {
			b.Prints += comment[1] + "\n"
		}
	}
	return program{name: b.where, files: map[string]string{mainFiles[b.language]: b.text}, stop: b.Stop, check: prints(b.Prints)}
}

// prints returns a check for [program] that demands this text.
func prints(want string) func(*testing.T, string) error {
	return func(_ *testing.T, printed string) error {
		if strings.TrimSpace(printed) != strings.TrimSpace(want) {
			return fmt.Errorf("it printed\n%s\ninstead of\n%s", printed, want)
		}
		return nil
	}
}
