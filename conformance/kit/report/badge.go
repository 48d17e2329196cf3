package report

import (
	"fmt"
	"io"
	"slices"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// badge has these arguments: the text, its width, its colour, and the width of the badge.
const badge = `<svg xmlns="http://www.w3.org/2000/svg" width="%[4]d" height="20" role="img">
  <title>conformance: %[1]s</title>
  <rect width="%[4]d" height="20" rx="3" fill="%[3]s"/>
  <path d="M3 0h81v20H3a3 3 0 0 1-3-3V3a3 3 0 0 1 3-3" fill="#555"/>
  <g fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="11">
    <text x="6" y="14" textLength="72">conformance</text>
    <text x="90" y="14" textLength="%[2]d">%[1]s</text>
  </g>
</svg>
`

// Badge writes an SVG image with the number of cases that passed. For a diff, it shows the new run.
func (d *Document) Badge(w io.Writer) error {
	t := tallyOf(d.Surfaces...)
	text := fmt.Sprintf("%d/%d passed", t.verdicts[runner.Pass], t.judged+t.verdicts[runner.Incomplete])
	if n := t.verdicts[runner.NotApplicable]; n > 0 {
		text += fmt.Sprintf(", %d n/a", n)
	}
	if slices.ContainsFunc(d.Surfaces, Surface.isBroken) {
		text = "broken adapter"
	}
	_, tone := d.title()
	if d.Diff != nil && len(d.Diff.of(Gone)) > 0 && tone == Good {
		text, tone = fmt.Sprintf("%s, %d gone", text, len(d.Diff.of(Gone))), Warning
	}
	width := len(text) * 25 / 4
	_, err := fmt.Fprintf(w, badge, text, width, map[Tone]string{Good: "#1a7f37", Warning: "#9a6700", Bad: "#cf222e"}[tone], 96+width)
	return err
}
