package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// badge has these arguments: the width, the title, and the fields.
const badge = `<svg xmlns="http://www.w3.org/2000/svg" width="%[1]d" height="20" role="img">
  <title>conformance: %[2]s</title>
  <clipPath id="round"><rect width="%[1]d" height="20" rx="3"/></clipPath>
  <g clip-path="url(#round)" fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="11">
%[3]s  </g>
</svg>
`

var (
	toneColours = map[Tone]string{Good: "#1a7f37", Warning: "#9a6700", Bad: "#cf222e"}

	// A passed profile is blue, because green says that nothing in the whole run has failed or is missing.
	profileColours = map[ProfileVerdict]string{
		ProfilePassed: "#0969da", ProfileSerial: "#0969da", ProfilePartial: "#6e7781",
		ProfileIncomplete: toneColours[Warning], ProfileFailed: toneColours[Bad],
	}
)

// Badge writes an SVG image with the number of cases that passed, and the verdicts of the profiles that apply. For a
// diff, it shows the new run.
func (d *Document) Badge(w io.Writer) error {
	var fields strings.Builder
	width := 0
	add := func(text, colour string) {
		length := len(text) * 25 / 4
		fmt.Fprintf(&fields, `    <rect x="%d" width="%d" height="20" fill="%s"/><text x="%d" y="14" textLength="%d">%s</text>`+"\n",
			width, length+12, colour, width+6, length, text)
		width += length + 12
	}
	text, tone := d.score()
	add("conformance", "#555")
	add(text, toneColours[tone])
	names := map[ProfileVerdict][]string{}
	for _, sum := range sumProfiles(d.Surfaces) {
		names[sum.Verdict] = append(names[sum.Verdict], sum.Name)
	}
	for _, verdict := range slices.Backward(ProfileVerdicts) {
		if verdict != ProfileAbsent && names[verdict] != nil {
			add(fmt.Sprintf("%s: %s", strings.Join(names[verdict], ", "), verdict), profileColours[verdict])
		}
	}
	_, err := fmt.Fprintf(w, badge, width, text, &fields)
	return err
}

// score counts the cases that passed.
func (d *Document) score() (string, Tone) {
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
	return text, tone
}
