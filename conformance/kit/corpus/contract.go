package corpus

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/profile"
)

// ContractFile is in the top folder of a corpus and has the clauses. If it links to the page of an extension, such
// as strict.md, or to ProofsFile, these are part of the contract.
const ContractFile = "CONTRACT.md"

// ProofsFile has lines with a clause, a file and a test.
const ProofsFile = "proofs.txt"

// A Clause is a numbered paragraph of the contract. Its first line begins with the
// number:
//
//	**EB-15†** Every call is linearizable.
//	Proved by: broker/event/linearizable_test.go TestConcurrentCallsAreLinearizable
//
// A clause with a dagger needs tests outside the corpus. Their files and names are in ProofsFile,
// or in the line "Proved by:".
//
// The page of an extension changes an earlier clause with a row of a table:
//
//	| EB-01 | A `max_payload` outside its range is an invalid argument. |
type Clause struct {
	ID      string
	Section string // the heading above the clause
	Text    string // in Markdown, up to the next clause, definition, heading or list of tests
	Changes []Change
	Dagger  bool
	Tests   []Test
	Page    string
	Line    int
}

// A Change is what an extension adds to a clause.
type Change struct {
	Profile profile.Profile
	Text    string
}

// TextIn returns the text of the clause with the changes of these profiles.
func (c Clause) TextIn(profiles profile.Selection) string {
	text := c.Text
	for _, change := range c.Changes {
		if profiles.Has(change.Profile) {
			text += fmt.Sprintf("\n\nWith the profile `%s`: %s", change.Profile, change.Text)
		}
	}
	return text
}

// A Test proves a clause with a dagger.
type Test struct {
	File string
	Name string
	Page string // of the contract
	Line int
}

func (t Test) String() string { return t.File + " " + t.Name }

var clauseLine = regexp.MustCompile(`^[-*#\s]*([A-Z]{2}-[0-9]{2})(†?)(?:[*:.\s]|$)`)

var changeLine = regexp.MustCompile(`^\| ([A-Z]{2}-[0-9]{2}) \| (.*) \|\s*$`)

const provedBy = "Proved by:"

// ReadContract returns the clauses in the order of the pages.
func ReadContract(fsys fs.FS) ([]Clause, error) {
	data, err := readFile(fsys, ContractFile)
	if err != nil {
		return nil, err
	}
	r := &contractReader{seen: map[string]int{}}
	r.readLines(ContractFile, data, r.read)
	readLinked := func(page string, read func(int, string)) {
		if bytes.Contains(data, []byte("]("+page+")")) {
			linked, err := readFile(fsys, page)
			if !errors.Is(err, fs.ErrNotExist) { // a user's contract may have such a link for another reason
				r.problems = append(r.problems, err)
			}
			r.readLines(page, linked, read)
		}
	}
	for _, p := range profile.All()[1:] {
		readLinked(p.String()+".md", r.read)
	}
	readLinked(ProofsFile, r.readProof)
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
	seen     map[string]int // id => index in clauses
	problems []error
	page     string // the current file
	section  string // the last heading
	inClause bool   // the last line belongs to the text of a clause
}

func (r *contractReader) fail(line int, format string, args ...any) {
	r.problems = append(r.problems, &Problem{r.page, line, fmt.Sprintf(format, args...)})
}

func (r *contractReader) readLines(page string, data []byte, read func(line int, text string)) {
	r.page, r.inClause = page, false
	for i, text := range strings.Split(string(data), "\n") {
		read(i+1, text)
	}
}

func (r *contractReader) read(line int, text string) {
	names, proves := strings.CutPrefix(strings.TrimLeft(text, "*_ \t"), provedBy)
	continues := r.inClause
	r.inClause = false
	switch m := clauseLine.FindStringSubmatch(text); {
	case m != nil:
		r.clause(Clause{ID: m[1], Section: r.section, Dagger: m[2] != "", Page: r.page, Line: line})
		r.texts = append(r.texts, []string{strings.TrimLeft(text[len(m[0]):], "*:. ")})
		r.inClause = true
	case proves:
		r.tests(line, names)
	case r.page != ContractFile && changeLine.MatchString(text):
		row := changeLine.FindStringSubmatch(text)
		if i, found := r.find(line, row[1]); found {
			extension, _ := profile.Find(strings.TrimSuffix(r.page, ".md"))
			r.clauses[i].Changes = append(r.clauses[i].Changes, Change{extension, row[2]})
		}
	case strings.HasPrefix(text, "#"):
		r.section = strings.Trim(text, "# ")
	case continues && !strings.HasPrefix(text, "**"):
		r.texts[len(r.texts)-1] = append(r.texts[len(r.texts)-1], text)
		r.inClause = true
	}
}

func (r *contractReader) clause(c Clause) {
	if first, ok := r.seen[c.ID]; ok {
		r.fail(c.Line, "clause %s is already in line %d of %s", c.ID, r.clauses[first].Line, r.clauses[first].Page)
	}
	r.seen[c.ID] = len(r.clauses)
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
		last.Tests = append(last.Tests, Test{words[0], words[1], r.page, line})
	}
}

// readProof reads a line of ProofsFile.
func (r *contractReader) readProof(line int, text string) {
	switch words := strings.Fields(text); {
	case len(words) == 0 || words[0][0] == '#':
	case len(words) != 3:
		r.fail(line, "a clause, a file and a test expected, not %.200q", text)
	default:
		if i, found := r.find(line, words[0]); found {
			r.clauses[i].Tests = append(r.clauses[i].Tests, Test{words[1], words[2], r.page, line})
		}
	}
}

// find returns the index of an earlier clause. A missing clause is a problem.
func (r *contractReader) find(line int, id string) (int, bool) {
	i, found := r.seen[id]
	if !found {
		r.fail(line, "there is no clause %.40s before this line", id)
	}
	return i, found
}
