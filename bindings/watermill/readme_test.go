package ebwatermill_test

import (
	"bufio"
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestReadme(t *testing.T) {
	page, err := os.ReadFile("README.md")
	require.NoError(t, err)
	_, text, _ := strings.Cut(string(page), "```go\n")
	text, _, _ = strings.Cut(text, "```")
	path := filepath.Join(t.TempDir(), "main")
	require.NoError(t, os.WriteFile(path+".go", []byte(text), 0o600))
	output, err := exec.Command("go", "build", "-ldflags=-s", "-o", path, path+".go").CombinedOutput()
	require.NoError(t, err, "%s", output)

	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	program := exec.CommandContext(ctx, path)
	program.Dir = filepath.Dir(path)
	stdout, err := program.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, program.Start())
	line, _ := bufio.NewReader(stdout).ReadString('\n')
	assert.Equal(t, "billed a book\n", line)
	require.NoError(t, program.Process.Signal(os.Interrupt))
	require.NoError(t, program.Wait())

	status, err := open(t, filepath.Join(program.Dir, "orders.db")).Inspect("orders")
	require.NoError(t, err)
	assert.Zero(t, status.Groups[0].Lag)
}
