package corpus

import (
	"fmt"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/wire"
)

// Format returns a file with one sequential case, for [ReadFile].
func Format(c *Case) string {
	var b strings.Builder
	fmt.Fprintf(&b, "# yaml-language-server: $schema=../case.schema.json\nsystem: %s\ncases:\n", c.System)
	fmt.Fprintf(&b, "  - id: %s\n    spec: [%s]\n    why: %s\n", c.ID, strings.Join(c.Spec, ", "), wire.Literal(c.Why))
	if len(c.Needs) > 0 {
		fmt.Fprintf(&b, "    needs: [%s]\n", strings.Join(c.Needs, ", "))
	}
	fmt.Fprintf(&b, "    new: %s\n", wire.Literal(c.Constructor().Args))
	if c.NewRaises != "" {
		fmt.Fprintf(&b, "    new_raises: %s\n", c.NewRaises)
		return b.String()
	}
	b.WriteString("    steps:\n")
	for _, step := range c.Steps {
		fmt.Fprintf(&b, "      - {call: %s, %s}\n", wire.Literal(step.Call.Value()), formatAnswer(step))
	}
	return b.String()
}

func formatAnswer(step Step) string {
	if step.Raises != "" {
		return "raises: " + step.Raises
	}
	return "returns: " + wire.Literal(step.Returns)
}
