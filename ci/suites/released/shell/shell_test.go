package shell_test

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/ci/suites/released/shell"
)

func TestFollow(t *testing.T) {
	if testing.Short() {
		t.Skip("runs bash")
	}
	for terminal, status := range map[string]string{
		"$ true &\n$ echo one, two\none…two\n": "",
		"$ (exit 3)\n$ true\n":                 "3",
		"$ (exit 4) &\nnever printed\n":        "4",
	} {
		bash := exec.CommandContext(t.Context(), "bash")
		bash.Env = os.Environ()
		err := shell.Start(t, bash).Follow(terminal)
		if status == "" {
			assert.NoError(t, err, terminal)
			continue
		}
		var exit *shell.ExitError
		require.ErrorAs(t, err, &exit, terminal)
		assert.Equal(t, status, exit.Status, terminal)
	}
}
