package pages_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// unpublished matches a link or a command that needs the project to be published. The Go module's name alone is fine.
var unpublished = regexp.MustCompile(strings.Join([]string{
	`[/@]github\.com[/:]eventbroker`,
	`https?://\S*\.(com|dev|io|org)/(\w+/)?eventbroker`,
	`github\.com/eventbroker/[\w/-]+@`,
	`\bgo (get|install) (-\S+ )*github\.com/eventbroker`,
	`\b(pip[3x]? install|uv add|uvx) (-\S+ )*["']?eventbroker($|[^-/])`,
	`uses: eventbroker/`,
}, "|"))

// Somebody else may own that address or the name in a registry, so a user would run a stranger's code.
func TestUnpublished_NothingLeadsThere(t *testing.T) {
	t.Parallel()
	generated := regexp.MustCompile(`^(build|target|__pycache__|\.git|\.gradle|\.?venv|\.\w+_cache)$`)
	var checked []string
	require.NoError(t, fs.WalkDir(os.DirFS(root(t)), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && generated.MatchString(d.Name()):
			return fs.SkipDir
		case !d.Type().IsRegular() || d.Name() == "unpublished_test.go":
			return nil
		}
		checked = append(checked, name)
		for i, line := range strings.Split(read(t, name), "\n") {
			if strings.Contains(line, "eventbroker") && unpublished.MatchString(line) {
				t.Errorf("%s:%d needs a published project; use the checkout in $EVENTBROKER:\n%.200s", name, i+1, line)
			}
		}
		return nil
	}))
	assert.Subset(t, checked, []string{"README.md", "bindings/java/pom.xml", ".github/CONTRIBUTING.md"})
}
