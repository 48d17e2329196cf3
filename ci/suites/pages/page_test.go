package pages_test

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A block is the text between two fences (```) of a page.
type block struct {
	page     string // from the root of the checkout
	line     int    // of the first fence
	language string // named by the fence
	text     string
	entry    entry // in the folder blocks, if any
}

func (b block) where() string { return fmt.Sprintf("%s:%d", b.page, b.line) }

var fenced = regexp.MustCompile("(?ms)^```(\\w*)\n(.*?)^```$")

// root returns the root of the checkout.
func root(t *testing.T) string {
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	return root
}

// read returns a file of the checkout.
func read(t *testing.T, name string) string {
	data, err := os.ReadFile(filepath.Join(root(t), name))
	require.NoError(t, err)
	return string(data)
}

// pages returns the names of all pages, from the root. It opens every folder, so go
// test notices new pages and does not use a cached result.
func pages(t *testing.T) []string {
	var names []string
	require.NoError(t, fs.WalkDir(os.DirFS(root(t)), ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && name != "." && name != ".github" && (d.Name() == "build" || d.Name()[0] == '.') {
			return fs.SkipDir // build results and tool caches
		}
		if strings.HasSuffix(name, ".md") {
			names = append(names, name)
		}
		return err
	}))
	return names
}

// blocks returns the blocks of a page in order.
func blocks(t *testing.T, page string) []block {
	text := read(t, page)
	var found []block
	for _, at := range fenced.FindAllStringSubmatchIndex(text, -1) {
		line := 1 + strings.Count(text[:at[0]], "\n")
		found = append(found, block{page: page, line: line, language: text[at[2]:at[3]], text: text[at[4]:at[5]]})
	}
	require.Equal(t, strings.Count(text, "```"), 2*len(found), "%s has a fence that is not at the beginning of its line", page)
	return found
}
