package report

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/eventbroker/eventbroker/broker/textfile"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
)

// mostListed limits the cases below each heading, because a comment on a pull request is short.
const mostListed = 10

// Markdown writes a summary for a pull request.
func (d *Document) Markdown(w io.Writer) error {
	var b strings.Builder
	fmt.Fprintf(&b, "### %s %s\n\n", map[Tone]string{Good: "✅", Warning: "⚠️", Bad: "❌"}[d.Tone], d.Title)
	if d.Diff != nil {
		fmt.Fprintf(&b, "Now: %s.\n\n", d.Diff.Title)
	}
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
	var profiles []string
	for _, sum := range sumProfiles(d.Surfaces) {
		profiles = append(profiles, fmt.Sprintf("%s: %s", sum.Name, code(sum.verdicts())))
	}
	writeList(&b, "Profiles", profiles)
	for _, s := range only(d.Surfaces, Surface.isBroken) {
		fmt.Fprintf(&b, "\n**Broken adapter** of %s: %s\n", code(s.Name), code(s.Broken))
	}
	var stale []string
	for _, entry := range d.Stale {
		stale = append(stale, code(entry))
	}
	writeList(&b, "Stale entries in the list of known failures", stale)
	if text := d.firstRule(); text != "" {
		fmt.Fprintf(&b, "\n%s\n", code(strings.Join(strings.Fields(text), " ")))
	}
	if d.Clue != "" {
		fmt.Fprintf(&b, "\n%s\n", d.Clue)
	}
	if d.Diff == nil {
		writeList(&b, "Failed", d.items(d.failures()))
	} else {
		var worse []string
		for _, p := range d.Diff.Worse {
			worse = append(worse, code(p.String()))
		}
		writeList(&b, "Worse profiles", worse)
		for _, kind := range Kinds {
			writeList(&b, capital(string(kind)), d.items(d.Diff.of(kind)))
		}
	}
	fmt.Fprintf(&b, "\n%s", code("conform "+d.Version))
	if !d.Date.IsZero() { // an unnumbered report has no date
		fmt.Fprintf(&b, ", %s", d.Date.UTC().Format("2006-01-02 15:04 MST"))
	}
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

// items returns an item for each case and sentence, with its surfaces and the reason of the case.
func (d *Document) items(changes []Change) (items []string) {
	var order []Change // without surfaces
	surfaces := map[Change][]string{}
	for _, c := range changes {
		alike := Change{Name: c.Name, Sentence: c.Sentence}
		if surfaces[alike] == nil {
			order = append(order, alike)
		}
		surfaces[alike] = append(surfaces[alike], c.Surface)
	}
	cases := d.casesByName()
	for _, c := range order {
		item := fmt.Sprintf("%s on %s: %s", code(c.String()), code(strings.Join(surfaces[c], ", ")), code(c.Sentence))
		if about := cases[c.Name]; about != nil {
			item += "<br>" + code(strings.Join(about.Spec, " ")+": "+about.Why)
		}
		items = append(items, item)
	}
	return items
}

// writeList writes the first items below a heading, and nothing if there are no items.
func writeList(b *strings.Builder, heading string, items []string) {
	if len(items) > mostListed {
		items = append(items[:mostListed], fmt.Sprintf("and %d more", len(items)-mostListed))
	}
	if len(items) > 0 {
		fmt.Fprintf(b, "\n**%s**\n\n- %s\n", heading, strings.Join(items, "\n- "))
	}
}

// code returns a code span, in which the text of an adapter cannot become a link or a mention.
func code(text string) string {
	return "`" + strings.ReplaceAll(cutOff(textfile.Printable(cmp.Or(text, " ")), 300), "`", "'") + "`"
}
