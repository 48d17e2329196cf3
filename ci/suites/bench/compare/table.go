package main

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
)

// Units with a format of their own. Without a unit, a figure is a time in nanoseconds.
const (
	perSecond = "/s" // shows such a time as a rate
	count     = "count"
)

// The significant digits of a figure. Runs differ too much for a third digit, but a target such as 2.01 needs it.
const (
	figureDigits = 2
	targetDigits = 3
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
				line = append(line, amount(r.Figures[c.of(row)], c.Unit, figureDigits))
			}
			lines = append(lines, line)
		}
		return lines
	}
	lines := [][]string{{"", "result", "compared with", "its result", "ratio", "target"}}
	digits := targetDigits
	if t.Page != "" {
		digits = figureDigits
	}
	for _, row := range t.Rows {
		peer, ratio, target := "", "", row.target()
		if row.Peer != "" {
			peer, ratio = amount(r.Figures[row.Peer], row.Unit, digits), r.figure(row).String()
		}
		if !r.met(row) {
			target += ", MISSED"
		}
		ours := amount(r.Figures[row.Ours], row.Unit, digits)
		lines = append(lines, []string{row.What, ours, row.Against, peer, ratio, target})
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
func amount(figures []float64, unit string, digits int) string {
	v := spreadOf(figures).Median
	switch {
	case unit == perSecond:
		return significant(1e9/v, digits) + perSecond
	case unit == count:
		return significant(v, digits)
	case unit != "":
		return significant(v, digits) + " " + unit
	}
	v, _ = roundTo(v, digits) // before the choice of the unit, so that 999 µs become 1.0 ms
	switch {
	case v >= 1e9:
		return significant(v/1e9, digits) + " s"
	case v >= 1e6:
		return significant(v/1e6, digits) + " ms"
	case v >= 1e3:
		return significant(v/1e3, digits) + " µs"
	}
	return significant(v, digits) + " ns"
}

// significant formats a number with this many significant digits, and with commas between the thousands.
func significant(v float64, digits int) string {
	v, exponent := roundTo(v, digits)
	text := strconv.FormatFloat(v, 'f', max(0, digits-1-exponent), 64)
	for i := len(text) - 3; exponent >= 3; i -= 3 {
		text = text[:i] + "," + text[i:]
		exponent -= 3
	}
	return text
}

// roundTo rounds to this many significant digits. It also returns the power of ten of the first digit.
func roundTo(v float64, digits int) (rounded float64, exponent int) {
	text := strconv.FormatFloat(v, 'e', digits-1, 64)
	rounded, _ = strconv.ParseFloat(text, 64)
	_, power, _ := strings.Cut(text, "e")
	exponent, _ = strconv.Atoi(power)
	return rounded, exponent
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
	return fmt.Sprintf("Measured with `%s` at commit %s, in %s on %s. Machine: %s.",
		r.Command, r.Commit, rounds, r.Date, r.Machine)
}

// markdown returns the table for a page, which shows no targets.
func (r results) markdown(t table) string {
	t.Rows = slices.Clone(t.Rows)
	for i := range t.Rows {
		t.Rows[i].AtMost, t.Rows[i].AtLeast = 0, 0
	}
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
