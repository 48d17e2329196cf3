package corpus

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
)

// Lint compares cases with their own contract, and with other clauses that they may name. Each clause of their own must
// have a case, or a test if it has a dagger. If tree is not nil, the cases belong to this checkout: tree must contain
// these tests, and the cases for wrong arguments must call every operation.
func Lint(cases []Case, own, others []Clause, tree fs.FS) error {
	isNamed := map[string]bool{} // has a key for each clause
	for _, clause := range slices.Concat(own, others) {
		isNamed[clause.ID] = false
	}
	var problems []error
	for _, c := range cases {
		for _, id := range c.Spec {
			if _, exists := isNamed[id]; !exists {
				problems = append(problems, &Problem{c.File, c.Line, fmt.Sprintf("case %s: the contract has no clause %s", c.ID, id)})
				continue
			}
			isNamed[id] = true
		}
	}
	for _, clause := range own {
		problems = append(problems, clause.checkProof(isNamed[clause.ID], tree))
	}
	if tree != nil { // otherwise a new operation would make the corpora of users invalid
		problems = append(problems, checkOperations(cases))
	}
	return errors.Join(problems...)
}

func (c Clause) checkProof(hasCase bool, tree fs.FS) error {
	var problems []error
	switch {
	case c.Dagger && len(c.Tests) == 0:
		problems = append(problems, c.problem(c.Page, c.Line, "no test is named, in %s or in a line %s", ProofsFile, provedBy))
	case !c.Dagger && !hasCase:
		problems = append(problems, c.problem(c.Page, c.Line, "no case proves it"))
	}
	for _, test := range c.Tests {
		if err := findTest(tree, test); err != nil {
			problems = append(problems, c.problem(test.Page, test.Line, "%s: %s", test, err))
		}
	}
	return errors.Join(problems...)
}

func (c Clause) problem(page string, line int, format string, args ...any) error {
	return &Problem{page, line, "clause " + c.ID + ": " + fmt.Sprintf(format, args...)}
}

// definition has the first line of a test, by the extension of its file.
var definition = map[string]string{
	".go": `(?m)^func %s\(`,
	".py": `(?m)^\s*(?:async )?def %s\(`,
}

func findTest(tree fs.FS, test Test) error {
	form, ok := definition[path.Ext(test.File)]
	if !ok {
		return errors.New("only tests in Go and Python can be checked")
	}
	if tree == nil {
		return nil
	}
	source, err := fs.ReadFile(tree, test.File)
	if err != nil {
		return err
	}
	if !regexp.MustCompile(fmt.Sprintf(form, regexp.QuoteMeta(test.Name))).Match(source) {
		return errors.New("there is no such test")
	}
	return nil
}
