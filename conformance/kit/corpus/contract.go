package corpus

import (
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// ContractFile is in the top folder of a corpus and has the clauses.
const ContractFile = "CONTRACT.md"

// A Clause is a numbered paragraph of the contract. Its first line begins with the
// number:
//
//	**EB-15†** Every call is linearizable.
//	Proved by: broker/event/linearizable_test.go TestConcurrentCallsAreLinearizable
//
// A clause with a dagger needs tests outside the corpus. The line "Proved by:" has their
// files and names.
type Clause struct {
	ID      string
	Section string // the heading above the clause
	Text    string // in Markdown, up to the next clause, definition, heading or list of tests
	Dagger  bool
	Tests   []Test
	Line    int
}

// A Test proves a clause with a dagger.
type Test struct {
	File string
	Name string
	Line int // in the contract
}

func (t Test) String() string { return t.File + " " + t.Name }

var clauseLine = regexp.MustCompile(`^[-*#\s]*([A-Z]{2}-[0-9]{2})(†?)(?:[*:.\s]|$)`)

const provedBy = "Proved by:"

// ReadContract returns the clauses in the order of the file.
func ReadContract(fsys fs.FS) ([]Clause, error) {
	data, err := readFile(fsys, ContractFile)
	if err != nil {
		return nil, err
	}
	r := &contractReader{seen: map[string]int{}}
	for i, text := range strings.Split(string(data), "\n") {
		r.read(i+1, text)
	}
	for i, lines := range r.texts {
		r.clauses[i].Text = strings.TrimSpace(strings.Join(lines, "\n"))
	}
	if len(r.clauses) == 0 {
		r.fail(0, "there is no clause: a line that begins with a number like EB-07")
	}
	return r.clauses, errors.Join(r.problems...)
}

type contractReader struct {
	clauses  []Clause
	texts    [][]string     // the lines of each clause
	seen     map[string]int // id => line
	problems []error
	section  string // the last heading
	inClause bool   // the last line belongs to the text of a clause
}

func (r *contractReader) fail(line int, format string, args ...any) {
	r.problems = append(r.problems, &Problem{ContractFile, line, fmt.Sprintf(format, args...)})
}

func (r *contractReader) read(line int, text string) {
	names, proves := strings.CutPrefix(strings.TrimLeft(text, "*_ \t"), provedBy)
	continues := r.inClause
	r.inClause = false
	switch m := clauseLine.FindStringSubmatch(text); {
	case m != nil:
		r.clause(Clause{ID: m[1], Section: r.section, Dagger: m[2] != "", Line: line})
		r.texts = append(r.texts, []string{strings.TrimLeft(text[len(m[0]):], "*:. ")})
		r.inClause = true
	case proves:
		r.tests(line, names)
	case strings.HasPrefix(text, "#"):
		r.section = strings.Trim(text, "# ")
	case continues && !strings.HasPrefix(text, "**"):
		r.texts[len(r.texts)-1] = append(r.texts[len(r.texts)-1], text)
		r.inClause = true
	}
}

func (r *contractReader) clause(c Clause) {
	if first, ok := r.seen[c.ID]; ok {
		r.fail(c.Line, "clause %s is already in line %d", c.ID, first)
	}
	r.seen[c.ID] = c.Line
	r.clauses = append(r.clauses, c)
}

func (r *contractReader) tests(line int, names string) {
	names = strings.NewReplacer("`", "", "*", "").Replace(names)
	names = strings.TrimSuffix(strings.TrimSpace(names), ".")
	for _, name := range strings.Split(names, ",") {
		words := strings.Fields(name)
		if len(words) != 2 || len(r.clauses) == 0 {
			r.fail(line, "%s behind a clause, a file and a test expected, several with commas between, not %q", provedBy, name)
			continue
		}
		last := &r.clauses[len(r.clauses)-1]
		last.Tests = append(last.Tests, Test{words[0], words[1], line})
	}
}
