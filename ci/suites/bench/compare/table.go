package main

import (
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"text/tabwriter"
)

// Units with a format of their own. Without a unit, a figure is a time in nanoseconds.
const (
	perSecond = "/s" // shows such a time as a rate
	count     = "count"
)

// cells returns the lines of a table, of which the first has the titles. It leaves out empty columns.
func (r results) cells(t table) [][]string {
	if t.Columns != nil {
		lines := [][]string{{""}}
		for _, c := range t.Columns {
			lines[0] = append(lines[0], c.Title)
		}
		for _, row := range t.Rows {
			line := []string{row.What}
			for _, c := range t.Columns {
				line = append(line, amount(r.Figures[c.of(row)], c.Unit))
			}
			lines = append(lines, line)
		}
		return lines
	}
	lines := [][]string{{"", "result", "compared with", "its result", "ratio", "target"}}
	for _, row := range t.Rows {
		peer, ratio, target := "", "", row.target()
		if row.Peer != "" {
			peer, ratio = amount(r.Figures[row.Peer], row.Unit), r.figure(row).String()
		}
		if !r.met(row) {
			target += ", MISSED"
		}
		lines = append(lines, []string{row.What, amount(r.Figures[row.Ours], row.Unit), row.Against, peer, ratio, target})
	}
	for c := len(lines[0]) - 1; c > 1; c-- {
		if !slices.ContainsFunc(lines[1:], func(line []string) bool { return line[c] != "" }) {
			for i := range lines {
				lines[i] = slices.Delete(lines[i], c, c+1)
			}
		}
	}
	return lines
}

// amount formats the median of the figures with their unit.
func amount(figures []float64, unit string) string {
	v := spreadOf(figures).Median
	switch {
	case unit == perSecond:
		return rounded(1e9/v) + perSecond
	case unit == count:
		return short(v)
	case unit != "":
		return short(v) + " " + unit
	case v >= 1e9:
		return short(v/1e9) + " s"
	case v >= 1e6:
		return short(v/1e6) + " ms"
	case v >= 1e3:
		return short(v/1e3) + " µs"
	}
	return short(v) + " ns"
}

// rounded formats a whole number with three significant digits, and with commas.
func rounded(v float64) string {
	step := max(1, math.Pow(10, math.Floor(math.Log10(v))-2))
	digits := fmt.Sprintf("%.0f", math.Round(v/step)*step)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// reasons returns a list with the reasons for missed targets, after an empty line.
func (r results) reasons(t table) (list string) {
	for _, row := range t.Rows {
		if row.Reason != "" && !r.met(row) {
			list += fmt.Sprintf("\n- %s: %s", row.What, row.Reason)
		}
	}
	if list != "" {
		list += "\n"
	}
	return list
}

// about says how, when and where the benchmarks ran.
func (r results) about() string {
	rounds := "1 round"
	if r.Rounds > 1 {
		rounds = fmt.Sprint(r.Rounds, " rounds")
	}
	return fmt.Sprintf("Measured with `%s` in %s on %s. Machine: %s.", r.Command, rounds, r.Date, r.Machine)
}

func (r results) markdown(t table) string {
	var b strings.Builder
	for i, line := range r.cells(t) {
		b.WriteString(strings.ReplaceAll("| "+strings.Join(line, " | ")+" |\n", "|  ", "| "))
		if i == 0 {
			b.WriteString(strings.Repeat("| --- ", len(line)) + "|\n")
		}
	}
	return b.String()
}

// writeText writes the tables for a terminal.
func (r results) writeText(w io.Writer, tables []table) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, t := range tables {
		lines := r.cells(t)
		lines[0][0] = strings.ToUpper(t.Name)
		for _, line := range lines {
			fmt.Fprintln(out, strings.Join(line, "\t"))
		}
		fmt.Fprintln(out, r.reasons(t))
	}
	fmt.Fprintln(out, r.about())
	return out.Flush()
}
