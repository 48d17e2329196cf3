package corpus

import (
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
)

// A Proof is a clause with its cases.
type Proof struct {
	Clause Clause
	Cases  []Case
}

// Lint loads a corpus and compares it with its contract. All clauses of the cases must
// exist, and each clause must have a case, or a test if it has a dagger. If tree is not
// nil, the corpus belongs to this checkout: tree must contain these tests, and the cases for wrong
// arguments must call every operation. A corpus without a contract of its own is compared with
// the parameter contract, and need not have cases for all of its clauses.
func Lint(fsys, contract, tree fs.FS) ([]Proof, error) {
	cases, err := Load(fsys)
	if err != nil {
		return nil, err
	}
	_, err = fs.Stat(fsys, ContractFile)
	own := err == nil
	if own {
		contract = fsys
	}
	clauses, err := ReadContract(contract)
	if err != nil {
		return nil, err
	}
	proofs, err := prove(clauses, cases)
	if own {
		err = errors.Join(err, checkProofs(proofs, tree))
	}
	if own && tree != nil { // otherwise a new operation would make the corpora of users invalid
		err = errors.Join(err, checkOperations(cases))
	}
	return proofs, err
}

// prove returns each clause with its cases, and an error for cases with unknown clauses.
func prove(clauses []Clause, cases []Case) ([]Proof, error) {
	proofs := make([]Proof, len(clauses))
	index := map[string]int{} // id of a clause => its proof
	for i, clause := range clauses {
		proofs[i].Clause, index[clause.ID] = clause, i
	}
	var problems []error
	for _, c := range cases {
		for _, id := range c.Spec {
			i, exists := index[id]
			if !exists {
				problems = append(problems, &Problem{c.File, c.Line, fmt.Sprintf("case %s: the contract has no clause %s", c.ID, id)})
				continue
			}
			proofs[i].Cases = append(proofs[i].Cases, c)
		}
	}
	return proofs, errors.Join(problems...)
}

func checkProofs(proofs []Proof, tree fs.FS) error {
	var problems []error
	for _, p := range proofs {
		switch {
		case p.Clause.Dagger && len(p.Clause.Tests) == 0:
			problems = append(problems, p.problem(p.Clause.Page, p.Clause.Line, "no test is named, in %s or in a line %s", ProofsFile, provedBy))
		case !p.Clause.Dagger && len(p.Cases) == 0:
			problems = append(problems, p.problem(p.Clause.Page, p.Clause.Line, "no case proves it"))
		}
		for _, test := range p.Clause.Tests {
			if err := findTest(tree, test); err != nil {
				problems = append(problems, p.problem(test.Page, test.Line, "%s: %s", test, err))
			}
		}
	}
	return errors.Join(problems...)
}

func (p Proof) problem(page string, line int, format string, args ...any) error {
	return &Problem{page, line, "clause " + p.Clause.ID + ": " + fmt.Sprintf(format, args...)}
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
