package main

import (
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// sections returns the groups, and the curves as another group.
func (r results) sections() []groupResult {
	if r.Growth == nil {
		return r.Groups
	}
	growth := groupResult{Title: "W with plain calls, as a number grows"}
	for _, c := range r.Growth {
		growth.Rows = append(growth.Rows, c.asRow())
	}
	return append(r.Groups[:len(r.Groups):len(r.Groups)], growth)
}

// writeText writes all results for a terminal.
func (r results) writeText(w io.Writer) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "WHAT\tOURS\tCOMPARED WITH\tTHEIRS\tRATIO\tTARGET\tMET")
	for _, g := range r.sections() {
		fmt.Fprintf(table, "%s\t\t\t\t\t\t\n", strings.ToUpper(g.Title))
		for _, row := range g.Rows {
			fmt.Fprintf(table, "  %s\n", strings.Join(row.cells(), "\t"))
		}
	}
	if err := table.Flush(); err != nil {
		return err
	}
	_, err := fmt.Fprintf(w, "\n%s", strings.Join(append(r.notes(), r.about(), ""), "\n"))
	return err
}

// cells returns the columns of a table.
func (r rowResult) cells() []string {
	ours, peer := r.amount(r.Ours), ""
	if r.Peer != nil {
		peer = r.amount(r.Peer)
	}
	return []string{r.What, ours, r.Against, peer, r.figure().String(), r.target(), r.verdict()}
}

func (r rowResult) verdict() string {
	switch {
	case !r.hasTarget():
		return ""
	case r.met():
		return "yes"
	}
	return "no"
}

// amount formats the median of one side with its unit.
func (r rowResult) amount(figures []float64) string {
	v := spreadOf(figures).Median
	switch {
	case r.Rate != "":
		return fmt.Sprintf("%.0f %s/s", 1e9/v, r.Rate)
	case r.Unit != "ns":
		return short(v) + " " + r.Unit
	case v >= 1e6:
		return short(v/1e6) + " ms"
	case v >= 1e3:
		return short(v/1e3) + " µs"
	}
	return short(v) + " ns"
}

// notes returns the reasons for missed targets.
func (r results) notes() []string {
	var notes []string
	for _, g := range r.Groups {
		for _, row := range g.Rows {
			if row.hasTarget() && !row.met() {
				note := fmt.Sprintf("%s, %s: %s instead of %s. %s", g.Title, row.What, short(row.figure().Median), row.target(), row.Reason)
				notes = append(notes, strings.TrimSpace(note))
			}
		}
	}
	return notes
}

// about says when and where the benchmarks ran.
func (r results) about() string {
	if r.Rounds == 1 {
		return fmt.Sprintf("One round on %s. Machine: %s.", r.Date, r.Machine)
	}
	return fmt.Sprintf("Medians of %d rounds on %s, with the smallest and the largest ratio. Machine: %s.", r.Rounds, r.Date, r.Machine)
}

// readme returns the README's table, which leaves out targets.
func (r results) readme() string {
	var b strings.Builder
	b.WriteString("| | ours | compared with | theirs | ours / theirs |\n| --- | --- | --- | --- | --- |\n")
	for _, g := range r.Groups {
		for _, row := range g.Rows {
			if row.Readme != "" {
				fmt.Fprintf(&b, "| %s | %s |\n", row.Readme, strings.Join(row.cells()[1:5], " | "))
			}
		}
	}
	return b.String()
}

// markdown returns a table of all results, and the reasons for missed targets.
func (r results) markdown() string {
	var b strings.Builder
	b.WriteString("| | ours | compared with | theirs | ratio | target | met |\n| --- | --- | --- | --- | --- | --- | --- |\n")
	for _, g := range r.sections() {
		fmt.Fprintf(&b, "| **%s** | | | | | | |\n", g.Title)
		for _, row := range g.Rows {
			fmt.Fprintf(&b, "| %s |\n", strings.Join(row.cells(), " | "))
		}
	}
	b.WriteString("\n")
	for _, note := range r.notes() {
		b.WriteString("- " + note + "\n")
	}
	return strings.TrimRight(b.String(), "\n") + "\n\n" + r.about() + "\n"
}
