package pages_test

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"
)

// An entry in the folder blocks says how to test a block. Without an entry, a block of C,
// C++, Go, Java or Python is a program that must succeed. What it prints is the text block
// after it, or stands in its comments.
type entry struct {
	Starts string   // the beginning of the block
	Wrap   string   // the file in testdata that makes a program, or a file of cases, of the block
	Prints string   // what the program prints, if the page does not say so
	Stop   string   // the program gets SIGTERM when it has printed this text
	Run    []string // the commands of a terminal to run
	Fails  string   // a script that fails with the quoted text
	Also   []string // further scripts like Fails, if the block quotes several messages
	Source string   // the files that contain the quoted text, with spaces between them
	Reads  string   // who reads the block: known, protocol
	Skip   string   // why nothing tests the block
}

// readEntries reads the folder blocks: page => entries, in the order of their blocks.
func readEntries(t *testing.T) map[string][]entry {
	files, err := fs.Glob(os.DirFS(root(t)), "ci/suites/pages/blocks/*.yaml")
	require.NoError(t, err)
	text := "" // one document, so that a page in two files is an error
	for _, file := range files {
		text += read(t, file)
	}
	decoder := yaml.NewDecoder(strings.NewReader(text))
	decoder.KnownFields(true)
	var all map[string][]entry
	require.NoError(t, decoder.Decode(&all))
	return all
}

// allBlocks returns the blocks of all pages with their entries.
func allBlocks(t *testing.T) []block {
	var all []block
	entries := readEntries(t)
	for _, page := range pages(t) {
		found := blocks(t, page)
		next := 0
		for _, e := range entries[page] {
			i := slices.IndexFunc(found[next:], func(b block) bool { return strings.HasPrefix(b.text, e.Starts) })
			if i < 0 {
				t.Errorf("blocks: %s has no further block that begins with %q", page, e.Starts)
				continue
			}
			found[next+i].entry = e
			next += i + 1
		}
		all = append(all, found...)
		delete(entries, page)
	}
	assert.Empty(t, entries, "the folder blocks has pages that do not exist")
	return all
}

// isOutputOf reports whether the block shows what the block before it prints.
func (b block) isOutputOf(before block) bool {
	return b.language == "text" && b.entry.Starts == "" && b.page == before.page &&
		slices.Contains([]string{"c", "cpp", "go", "java", "python"}, before.language)
}

// A quotation needs an entry, or nobody would notice that it is out of date.
func TestQuotations(t *testing.T) {
	for i, all := 0, allBlocks(t); i < len(all); i++ {
		b := all[i]
		if b.language == "text" && b.entry.Starts == "" && (i == 0 || !b.isOutputOf(all[i-1])) {
			t.Errorf("%s: an entry in the folder blocks must say how to test this text:\n%s", b.where(), b.text)
		}
		if b.entry.Source != "" {
			checkSource(t, b)
		}
	}
}

// checkSource checks that the source contains each line of the block, where …
// stands for any text.
func checkSource(t *testing.T, b block) {
	source := ""
	for name := range strings.FieldsSeq(b.entry.Source) {
		source += read(t, name)
	}
	for part := range strings.FieldsFuncSeq(b.text, func(r rune) bool { return r == '…' || r == '\n' }) {
		if !strings.Contains(source, strings.TrimSpace(part)) { // assert would print the whole file
			t.Errorf("%s: %s does not contain %q", b.where(), b.entry.Source, part)
		}
	}
}
