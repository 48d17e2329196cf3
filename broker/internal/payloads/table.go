package payloads

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// separators maps the separators of cells to their names in Miller.
var separators = map[rune]string{',': "comma", ';': "semicolon", '\t': "tab"}

var (
	separatorLine = regexp.MustCompile(`^"?sep=(.)"?[,;\t]*$`) // tells Excel the separator
	cellBorder    = regexp.MustCompile(`[,;]\S|\S\t`)          // in prose, a space follows
	openCell      = regexp.MustCompile(`(^|[,;\t])"([^"]|"")*$`)
	numberCell    = regexp.MustCompile(`^\s*[-+]?\d[\d.,:/-]*\s*$`)
	yearCell      = regexp.MustCompile(`^(19|20)\d\d(-\d\d){0,2}$`)
	// notTitle matches a value, a setting, a mail address, a time, JSON or a sentence.
	notTitle = regexp.MustCompile(`^[-+]?\d[\d.,:/-]*(\s|$)|[=@]|\d:\d|[{}]|(\S+\s+){8}`)

	// lateJSON matches an indented value, an array of objects, and JSON Lines after a title, a comment or half a line.
	lateJSON = regexp.MustCompile(`(?m)^(\{\n\s+"|\[\n\s*[{"]|\[\{")|\A\s*(.+\n+){1,3}\{".*(\n\{"|\n\x60{3}|\n*\z)`)
)

// checkText refuses the first lines of an input if they are no records. It returns the line that shows the cause.
func (o Options) checkText(lines []string) (line int, _ error) {
	if found := separatorLine.FindStringSubmatch(lines[0]); found != nil {
		return 1, tableError("it begins with "+lines[0], rune(found[1][0]))
	}
	for _, separator := range "\t;," { // the cells of the first two often have commas
		if line, cause := findTable(lines, separator); cause != "" {
			return line, tableError(cause, separator)
		}
	}
	if o.hasExtension(".csv", ".tsv") {
		return 1, tableError("its name ends with "+filepath.Ext(o.Name), 0)
	}
	sample := strings.Join(lines, "\n")
	if found := lateJSON.FindStringIndex(sample); found != nil {
		return 1 + strings.Count(sample[:found[0]], "\n"),
			fmt.Errorf("the input has JSON, but text stands before it; delete that text\n%s", plainAdvice)
	}
	return 0, nil
}

// tableError returns the refusal of a table. The separator is 0 if it is unknown.
func tableError(cause string, separator rune) error {
	name, isKnown := separators[separator]
	if !isKnown {
		name = "comma"
	}
	return fmt.Errorf("the input looks like a table, because %s\n"+
		"Make the column titles its first line, and convert it to JSON, for example with Miller: "+
		"mlr -S --icsv --ifs %s --ojsonl cat FILE\n%s", cause, name, plainAdvice)
}

// findTable returns the line and the cause if the sample has a title row, or a cell with a line break.
func findTable(sample []string, separator rune) (line int, cause string) {
	const mostCaptions = 10 // rows above the title row
	reader := csv.NewReader(strings.NewReader(strings.Join(sample, "\n")))
	reader.Comma, reader.FieldsPerRecord, reader.LazyQuotes = separator, -1, true
	var table [][]string
	var lines []int // of each row
	for row, err := reader.Read(); err == nil; row, err = reader.Read() {
		if strings.TrimSpace(strings.Join(row, "")) != "" {
			line, _ := reader.FieldPos(0)
			table, lines = append(table, row), append(lines, line)
		}
	}
	for i, row := range table {
		// An export without rows has only its title row, and so has a pipe whose rows come later.
		mayBeTitle := i <= mostCaptions && (i == 0 || i < len(table)-1)
		switch {
		case mayBeTitle && isTitleRow(row, table[i+1:]):
			return lines[i], "this line has the titles of its columns"
		case len(row) > 1 && !isSpaced(row) && endsInsideCell([]byte(sample[lines[i]-1])):
			return lines[i], "this row has a line break in a cell"
		}
	}
	return 0, ""
}

// isTitleRow reports whether a row has names for the columns of the rows below.
func isTitleRow(row []string, below [][]string) bool {
	names, years := 0, 0
	for i, cell := range row {
		switch cell = strings.TrimSpace(cell); {
		case i > 0 && yearCell.MatchString(cell):
			years++
		case notTitle.MatchString(cell):
			return false
		case cell != "":
			names++
		}
	}
	if names+years < 2 {
		return false
	}
	fitting := 0
	for _, other := range below {
		if row[0] != "" && other[0] == row[0] && !slices.Equal(other, row) { // a value, such as INFO in a log
			return false
		}
		if len(other) == len(row) {
			fitting++
		}
	}
	hasNumber := len(below) > 0 && slices.ContainsFunc(below[0], numberCell.MatchString)
	return 2*fitting >= len(below) && (hasNumber || !isSpaced(row))
}

// isSpaced reports whether a space follows each separator, as in prose.
func isSpaced(row []string) bool {
	return !slices.ContainsFunc(row[1:], func(cell string) bool { return cell != "" && cell[0] != ' ' })
}

// endsInsideCell reports whether a row goes on in the next line.
func endsInsideCell(line []byte) bool {
	return bytes.Count(line, []byte(`"`))%2 == 1 && openCell.Match(line)
}
