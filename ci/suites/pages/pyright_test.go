package pages_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
)

// absentImport matches the import of a module that the reader has, but build/venv lacks.
var absentImport = regexp.MustCompile(`(?m)^from (django|shop\.models|mybroker)\b.*`)

// Pyright, which VS Code also uses, accepts the Python programs of all pages with its default settings.
func TestPyright(t *testing.T) {
	pyright := os.Getenv("EVENTBROKER_PYRIGHT")
	if pyright == "" {
		t.Skip("run it with ci/test 'Python: pyright'")
	}
	project := t.TempDir()
	var folders []map[string]string // each is a program, and imports only its own files
	newFolder := func(b block) string {
		folder := filepath.Join(project, fmt.Sprintf("%s-%d", b.page, b.line))
		require.NoError(t, os.MkdirAll(folder, 0o700))
		folders = append(folders, map[string]string{"root": folder})
		return folder
	}
	shop := t.TempDir() // the tutorial's files, as far as its blocks have written them
	for _, b := range allBlocks(t) {
		switch {
		case b.page == tutorialPage && (b.language == "python" || b.language == "diff"):
			shell.Save(t, shop, b.text, b.language == "diff")
			require.NoError(t, os.CopyFS(newFolder(b), os.DirFS(shop)))
		case b.language == "python":
			text := absentImport.ReplaceAllString(wrap(t, b), "$0  # pyright: ignore[reportMissingImports]")
			require.NoError(t, os.WriteFile(filepath.Join(newFolder(b), "main.py"), []byte(text), 0o600))
		}
	}
	config, err := json.Marshal(map[string]any{"executionEnvironments": folders})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(project, "pyrightconfig.json"), config, 0o600))

	c := command(t, pyright, "--warnings", "--pythonpath", installPackage(t))
	c.Dir = project
	c.Env = append(c.Env, "PYTHONPATH=", "PYRIGHT_PYTHON_IGNORE_WARNINGS=1") // otherwise it asks for a newer version
	require.NoError(t, c.quietly())
}

// installPackage returns the interpreter of a new environment that has the package, and sees the libraries of build/venv.
// Pyright is stricter with the names of an installed package than with those of a project. The files are copied as the
// wheel has them, because pip would compile the library.
func installPackage(t *testing.T) string {
	sitePackages := func(python string) string {
		return strings.TrimSpace(command(t, python, "-c", "import sysconfig; print(sysconfig.get_path('purelib'))").prints(t))
	}
	venv := t.TempDir()
	require.NoError(t, command(t, python(), "-m", "venv", "--without-pip", venv).quietly())
	interpreter := filepath.Join(venv, "bin/python")
	site, libraries := sitePackages(interpreter), sitePackages(filepath.Join(root(t), "build/venv/bin/python"))
	require.NoError(t, os.CopyFS(filepath.Join(site, "eventbroker"), os.DirFS(filepath.Join(root(t), "bindings/python/src/eventbroker"))))
	require.NoError(t, os.WriteFile(filepath.Join(site, "libraries.pth"), []byte(libraries), 0o600))
	return interpreter
}
