package pages_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

var (
	link      = regexp.MustCompile(`(?m)(?:\]\(|^\[[^\]]+\]: )([^)\s]+)`) // in place, or the definition of a reference
	reference = regexp.MustCompile(`\]\[([^\]]+)\]`)
	heading   = regexp.MustCompile(`(?m)^#+ (.*)$`)
	mark      = regexp.MustCompile(`[^\w\- ]`)
)

// Checks links to files of the checkout, and to headings in them.
func TestLinks(t *testing.T) {
	links := 0
	for _, page := range pages(t) {
		text := fenced.ReplaceAllString(read(t, page), "")
		for _, found := range reference.FindAllStringSubmatch(text, -1) {
			if !strings.Contains(text, "\n["+found[1]+"]: ") { // assert would print the whole page
				t.Errorf("%s does not define [%s]", page, found[1])
			}
		}
		for _, found := range link.FindAllStringSubmatch(text, -1) {
			links++
			checkLink(t, page, found[1])
		}
	}
	assert.NotZero(t, links)
}

func checkLink(t *testing.T, page, address string) {
	target, anchor, _ := strings.Cut(address, "#")
	switch {
	case strings.Contains(target, "://"):
		return
	case target == "":
		target = page
	default:
		target = filepath.Join(filepath.Dir(page), target)
	}
	if _, err := os.Stat(filepath.Join(root(t), target)); err != nil {
		t.Errorf("%s refers to %s: %v", page, address, err)
	} else if anchor != "" {
		assert.Contains(t, anchors(read(t, target)), anchor, "%s refers to %s", page, address)
	}
}

// anchors returns the anchors that GitHub gives to the headings of a page.
func anchors(text string) []string {
	var all []string
	for _, found := range heading.FindAllStringSubmatch(fenced.ReplaceAllString(text, ""), -1) {
		all = append(all, strings.ReplaceAll(mark.ReplaceAllString(strings.ToLower(found[1]), ""), " ", "-"))
	}
	return all
}
