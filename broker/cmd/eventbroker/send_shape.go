package main

import (
	"encoding/csv"
	"encoding/json"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const arrayAdvice = "for a record of each item, convert the array to lines, for example with jq -c '.[]'"

// warnOfShape warns if the lines that were sent look like a JSON array, or like a table with a title row. first has the
// first two of them.
func (a *app) warnOfShape(in *sendInput, first []string) {
	if !in.hasLines() || in.fromLine > 1 || len(first) == 0 {
		return
	}
	line := strings.TrimSpace(first[0])
	isArray := strings.HasPrefix(line, "[")
	switch {
	case isArray && len(first) == 1 && json.Valid([]byte(line)):
		a.warn("the input is one JSON array, so all its items are in one record; %s", arrayAdvice)
	case isArray && json.Valid([]byte(strings.TrimSuffix(line, ",")+"]")):
		a.warn("the input looks like a JSON array, so the records have its brackets and commas; %s", arrayAdvice)
	case len(first) > 1 && isTitleRow(in.path, first[0], first[1]):
		a.warn("the first line looks like the title row of a table, but was sent as a record; " +
			"--from-line 2 leaves it out")
	}
}

var (
	columnTitle = regexp.MustCompile(`^ *[\pL_][\pL\d_ .()/-]*$`)
	numericCell = regexp.MustCompile(`^ *-?\d`)
)

// isTitleRow reports whether a line has only names, one for each cell of the next line. That also holds for some prose,
// so the next line must have a number, or the file the extension of a table.
func isTitleRow(path, line, next string) bool {
	isTable := slices.Contains([]string{".csv", ".tsv"}, strings.ToLower(filepath.Ext(path)))
	isValue := func(cell string) bool { return !columnTitle.MatchString(cell) }
	for _, separator := range ",;\t" {
		reader := csv.NewReader(strings.NewReader(line + "\n" + next))
		reader.Comma = separator
		rows, err := reader.ReadAll()
		if err != nil || len(rows) != 2 || len(rows[0]) < 2 || slices.ContainsFunc(rows[0], isValue) {
			continue
		}
		return isTable || slices.ContainsFunc(rows[1], numericCell.MatchString)
	}
	return false
}
