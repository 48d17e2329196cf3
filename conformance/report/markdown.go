package report

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/runner"
)

// mostListed limits the cases below each heading, because a comment on a pull request is short.
const mostListed = 10

// Markdown writes a summary for a pull request.
func (d *Document) Markdown(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, "### %s %s\n\n", map[Tone]string{Good: "✅", Warning: "⚠️", Bad: "❌"}[d.Tone], d.Title)
	b.WriteString("| surface | passed | failed | crashed | hung | no result | not applicable |\n| --- | --: | --: | --: | --: | --: | --: |\n")
	for _, s := range d.Surfaces {
		name := s.Name
		if s.Implementation != "" {
			name += ": " + s.Implementation
		}
		fmt.Fprintf(&b, "| %s |", strings.ReplaceAll(code(name), "|", `\|`))
		counts := tallyOf(s).verdicts
		for _, verdict := range runner.Verdicts {
			fmt.Fprintf(&b, " %d |", counts[verdict])
		}
		b.WriteByte('\n')
	}
	for _, s := range only(d.Surfaces, Surface.isBroken) {
		fmt.Fprintf(&b, "\n**Broken adapter** of %s: %s\n", code(s.Name), code(s.Broken))
	}
	for _, entry := range d.Stale[:min(len(d.Stale), mostListed)] {
		fmt.Fprintf(&b, "\n**Stale** in the list of known failures: %s\n", code(entry))
	}
	if d.Clue != "" {
		fmt.Fprintf(&b, "\n%s\n", d.Clue)
	}
	if d.Diff == nil {
		writeList(&b, "Failed", d.failures())
	} else {
		for _, kind := range Kinds {
			writeList(&b, capital(string(kind)), d.Diff.of(kind))
		}
	}
	fmt.Fprintf(&b, "\n%s, %s", code("conform "+d.Version), d.Date.UTC().Format("2006-01-02 15:04 MST"))
	if d.Commit != "" {
		fmt.Fprintf(&b, ", commit %s", code(d.Commit))
	}
	_, err := fmt.Fprintln(w, &b)
	return err
}

// failures returns the failures that are not known, in the order of their ranks.
func (d *Document) failures() (list []Change) {
	for k, r := range d.results() {
		if r.red() {
			list = append(list, Change{r.Name, k.surface, NewlyFailing, r.Sentence})
		}
	}
	d.sortByRank(list)
	return list
}

// writeList writes an item for each case and sentence, with its surfaces.
func writeList(b *strings.Builder, heading string, rest []Change) {
	if len(rest) > 0 {
		fmt.Fprintf(b, "\n**%s**\n\n", heading)
	}
	for n := 0; n < mostListed && len(rest) > 0; n++ {
		first := rest[0]
		alike := func(c Change) bool { return c.Name == first.Name && c.Sentence == first.Sentence }
		var surfaces []string
		for _, c := range only(rest, alike) {
			surfaces = append(surfaces, c.Surface)
		}
		fmt.Fprintf(b, "- %s on %s: %s\n", code(first.String()), code(strings.Join(surfaces, ", ")), code(first.Sentence))
		rest = slices.DeleteFunc(rest, alike)
	}
	if len(rest) > 0 {
		fmt.Fprintf(b, "- and %d more\n", len(rest))
	}
}

// code returns a code span, in which the text of an adapter cannot become a link or a mention.
func code(text string) string {
	return "`" + strings.ReplaceAll(cutOff(Printable(cmp.Or(text, " ")), 300), "`", "'") + "`"
}
