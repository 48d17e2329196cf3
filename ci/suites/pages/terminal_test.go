package pages_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Runs the commands of terminals that the folder blocks lists, and compares the output if
// the page shows it.
func TestTerminal(t *testing.T) {
	t.Parallel()
	for _, b := range allBlocks(t) {
		for _, line := range b.entry.Run {
			text, prints := findCommand(b.text, line)
			require.NotEmpty(t, text, "%s has no command %s", b.where(), line)
			libraryFolder(t)
			printed := command(t, "bash", "-c", strings.ReplaceAll(text, "build/bin/", kitFolder(t))).prints(t)
			require.NotEmpty(t, printed, line)
			if prints != "" {
				assert.Equal(t, strings.TrimSpace(prints), strings.TrimSpace(printed), line)
			}
		}
	}
}

var remark = regexp.MustCompile(` +# .*`)

// findCommand finds the command with this first line. It returns the command with its
// here-document, and the output that the page shows.
func findCommand(terminal, command string) (text, prints string) {
	for _, part := range strings.Split("\n"+terminal, "\n$ ")[1:] {
		line, rest, _ := strings.Cut(part, "\n")
		if remark.ReplaceAllString(line, "") != command {
			continue
		}
		if _, end, ok := strings.Cut(command, " <<"); ok {
			input, prints, _ := strings.Cut(rest, end+"\n")
			return command + "\n" + input + end, prints
		}
		return command, rest
	}
	return "", ""
}
