package corpus_test

import (
	"errors"
	"io/fs"
	"testing"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/profile"
	"github.com/google/go-cmp/cmp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// contract has two clauses. The cases of fileWith prove EB-01, and tests prove EB-02.
const contract = `# The contract

**EB-01** The capacity. As in EB-02,
it is positive.

EB-02† Every call is linearizable.

Proved by: broker/a_test.go TestA, ` + "`py/test_b.py` `test_b`" + `.
`

var tree = files(
	"broker/a_test.go", "package broker\n\nfunc TestA(t *testing.T) {}\n",
	"py/test_b.py", "class TestB:\n    def test_b(self): pass\n",
)

func TestReadContract(t *testing.T) {
	clauses, err := corpus.ReadContract(files("CONTRACT.md", contract))
	require.NoError(t, err)
	assert.Empty(t, cmp.Diff([]corpus.Clause{
		{ID: "EB-01", Section: "The contract", Text: "The capacity. As in EB-02,\nit is positive.", Page: corpus.ContractFile, Line: 3},
		{ID: "EB-02", Section: "The contract", Text: "Every call is linearizable.", Page: corpus.ContractFile, Line: 6, Dagger: true, Tests: []corpus.Test{
			{File: "broker/a_test.go", Name: "TestA", Page: corpus.ContractFile, Line: 8},
			{File: "py/test_b.py", Name: "test_b", Page: corpus.ContractFile, Line: 8},
		}},
	}, clauses))
}

func TestReadContract_Refused(t *testing.T) {
	for text, problem := range map[string]string{
		"# Nothing\n":                         "CONTRACT.md: there is no clause",
		"EB-01 a\nEB-01 b\n":                  "CONTRACT.md:2: clause EB-01 is already in line 1",
		"Proved by: a_test.go TestA\nEB-01 a": "CONTRACT.md:1: Proved by: behind a clause",
		"EB-01 a\nProved by: TestA\n":         "CONTRACT.md:2: Proved by: behind a clause, a file and a test expected",
		"EB-01 a\nProved by:\n":               "CONTRACT.md:2: Proved by:",
	} {
		_, err := corpus.ReadContract(files("CONTRACT.md", text))
		assert.ErrorContains(t, err, problem)
	}
}

// lint checks a folder with a contract of its own.
func lint(folder, tree fs.FS) error {
	cases, err := corpus.Load(folder)
	if err != nil {
		return err
	}
	own, err := corpus.ReadContract(folder)
	return errors.Join(err, corpus.Lint(cases, own, nil, tree))
}

func TestLint(t *testing.T) {
	assert.NoError(t, lint(files("CONTRACT.md", contract, "a.yaml", fileWith("one", "two")), tree))
}

func TestLint_Refused(t *testing.T) {
	cases := fileWith("one")
	for _, row := range []struct{ problem, contract string }{
		{"a.yaml:3: case one: the contract has no clause EB-01", "EB-02† a\nProved by: broker/a_test.go TestA\n"},
		{"CONTRACT.md:2: clause EB-02: no case proves it", "EB-01 a\nEB-02 b\n"},
		{"CONTRACT.md:2: clause EB-02: no test is named", "EB-01 a\nEB-02† b\n"},
		{"CONTRACT.md:2: clause EB-01: broker/a_test.go Test: there is no such test", "EB-01 a\nProved by: broker/a_test.go Test\n"},
		{"CONTRACT.md:2: clause EB-01: broker/b_test.go TestA: open broker/b_test.go", "EB-01 a\nProved by: broker/b_test.go TestA\n"},
		{"CONTRACT.md:2: clause EB-01: a.sh x: only tests in Go and Python can be checked", "EB-01 a\nProved by: a.sh x\n"},
	} {
		err := lint(files("CONTRACT.md", row.contract, "a.yaml", cases), tree)
		assert.ErrorContains(t, err, row.problem)
	}
}

// A corpus elsewhere need not cover a contract that is not its own.
func TestLint_AgainstAnotherContract(t *testing.T) {
	cases, err := corpus.Load(files("a.yaml", fileWith("one")))
	require.NoError(t, err)
	require.NoError(t, corpus.Lint(cases, nil, []corpus.Clause{{ID: "EB-01"}, {ID: "EB-02"}, {ID: "EB-03", Dagger: true}}, nil))
	err = corpus.Lint(cases, nil, []corpus.Clause{{ID: "EB-02"}}, nil)
	assert.ErrorContains(t, err, "a.yaml:3: case one: the contract has no clause EB-01")
}

// Without a tree, Lint does not check that the tests exist.
func TestLint_WithoutTree(t *testing.T) {
	assert.NoError(t, lint(files("CONTRACT.md", contract, "a.yaml", fileWith("one")), nil))
}

func TestReadContract_WithExtensions(t *testing.T) {
	read := func(strict, proofs string) ([]corpus.Clause, error) {
		return corpus.ReadContract(files(
			"CONTRACT.md", "[a](strict.md) [b](proofs.txt) [missing](admin.md)\nEB-01 a\n",
			"strict.md", strict, "proofs.txt", proofs, "kafka.md", "RA-01 is on a page without a link",
		))
	}
	clauses, err := read("| EB-01 | b |\r\n\r\nOP-01† c\r\n", "# tests\nOP-01 a_test.go TestA\n")
	require.NoError(t, err)
	assert.Empty(t, cmp.Diff([]corpus.Clause{
		{ID: "EB-01", Text: "a", Changes: []corpus.Change{{Profile: profile.Strict, Text: "b"}}, Page: "CONTRACT.md", Line: 2},
		{ID: "OP-01", Text: "c", Page: "strict.md", Line: 3, Dagger: true, Tests: []corpus.Test{{File: "a_test.go", Name: "TestA", Page: "proofs.txt", Line: 2}}},
	}, clauses))

	_, err = read("| EB-02 | b |\nEB-01 again", "EB-03 a_test.go TestA\nEB-01 TestA")
	for _, problem := range []string{
		"strict.md:1: there is no clause EB-02", "strict.md:2: clause EB-01 is already in line 2 of CONTRACT.md",
		"proofs.txt:1: there is no clause EB-03", "proofs.txt:2: a clause, a file and a test expected",
	} {
		assert.ErrorContains(t, err, problem)
	}
}
