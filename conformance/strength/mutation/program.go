package mutation

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// selector is the environment variable with the number of the active mutant. Without it, no mutant is active.
const selector = "CONFORM_MUTANT"

// marksVariable is the environment variable with the path of a file that has a byte for each mutant. The program
// maps the file, and sets a byte when it reaches that site. Its child processes do the same.
const marksVariable = "CONFORM_MARKS"

// switchSource is the file that a program adds to each package.
const switchSource = `package %s

import (
	"os"
	"strconv"
	"syscall"
)

var activeMutant = func() int {
	n, err := strconv.Atoi(os.Getenv(%q))
	if err != nil {
		return -1
	}
	return n
}()

var reachedMutants = func(path string, size int) []byte {
	if path == "" {
		return make([]byte, size)
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		panic(err)
	}
	defer file.Close()
	marks, err := syscall.Mmap(int(file.Fd()), 0, size, syscall.PROT_READ|syscall.PROT_WRITE, syscall.MAP_SHARED)
	if err != nil {
		panic(err)
	}
	return marks
}(os.Getenv(%q), %d)
`

// noMutant is a number that selects the unchanged source.
const noMutant = -1

// A program is the source of packages with all their mutants, because a build for each of them would take hours.
// Each function that has mutants becomes a switch over copies of its body. The number of a mutant is its index.
type program struct {
	root      string
	mutants   []Mutant
	stillborn map[int]bool // number => it does not compile, and is left out

	// sites has the site of each mutant: the number of the first mutant of the same statement.
	sites []int
}

func newProgram(root string, mutants []Mutant) *program {
	return &program{root: root, mutants: mutants, stillborn: map[int]bool{}, sites: make([]int, len(mutants))}
}

// sources returns the changed and added files by their paths.
func (p *program) sources() (map[string][]byte, error) {
	byFile := map[string][]int{}
	for n, m := range p.mutants {
		path := filepath.Join(p.root, filepath.FromSlash(m.File))
		byFile[path] = append(byFile[path], n)
	}
	sources := map[string][]byte{}
	for path, numbers := range byFile {
		source, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		sources[path] = p.rewrite(file, source, numbers)
		sources[filepath.Join(filepath.Dir(path), "active_mutant.go")] = fmt.Appendf(nil,
			switchSource, file.Name, selector, marksVariable, len(p.mutants))
	}
	return sources, nil
}

// rewrite returns the source of a file with the mutants that have these numbers.
func (p *program) rewrite(file *ast.File, source []byte, numbers []int) []byte {
	offset := func(pos token.Pos) int { return int(pos - file.FileStart) }
	var out bytes.Buffer
	copied := 0
	for _, d := range file.Decls {
		fn, ok := d.(*ast.FuncDecl)
		if !ok || fn.Body == nil {
			continue
		}
		// Each copy is a function literal, so that it has its own labels, results and deferred calls.
		from, to := offset(fn.Type.Params.Pos()), offset(fn.End())
		parameters, arguments := numbered(fn.Type.Params, "parameter")
		results, _ := numbered(fn.Type.Results, "result")
		call := "return func%s(" + arguments + ")\n"
		if results == "" {
			call = strings.TrimPrefix(call, "return ")
		}
		var cases []byte
		sites := map[int]int{} // offset of a statement => its site
		for _, n := range numbers {
			m := p.mutants[n]
			if m.start < from || m.end > to || p.stillborn[n] {
				continue
			}
			at := statementOf(fn.Body, file.FileStart+token.Pos(m.start), file.FileStart+token.Pos(m.end))
			if _, known := sites[offset(at)]; !known {
				sites[offset(at)] = n
			}
			p.sites[n] = sites[offset(at)]
			mutated := string(source[from:m.start]) + m.After + string(source[m.end:to])
			// The compiler might blame a syntax error on the next mutant.
			if _, err := parser.ParseExpr("func" + mutated); err != nil {
				p.stillborn[n] = true
				continue
			}
			cases = fmt.Appendf(cases, "case %d:\n//line mutant%d.go:1\n"+call, n, n, mutated)
		}
		if cases != nil {
			// The unchanged function is wrapped as well, so that a run without a mutant tests the wrapping.
			fmt.Fprintf(&out, "%s(%s) (%s) {\nswitch activeMutant {\n%s//line unchanged.go:1\ndefault:\n"+call+"}}",
				source[copied:from], parameters, results, cases, marked(source, from, to, sites))
			copied = to
		}
	}
	return append(out.Bytes(), source[copied:]...)
}

// statementOf returns the beginning of the innermost statement that contains a range and that another statement can
// precede. Without such a statement, it returns the position after the body's opening brace.
func statementOf(body *ast.BlockStmt, from, to token.Pos) token.Pos {
	at := body.Lbrace + 1
	ast.Inspect(body, func(n ast.Node) bool {
		var list []ast.Stmt
		switch n := n.(type) {
		case *ast.BlockStmt:
			list = n.List
		case *ast.CaseClause:
			list = n.Body
		case *ast.CommClause:
			list = n.Body
		}
		for _, s := range list {
			switch s.(type) {
			case *ast.CaseClause, *ast.CommClause:
				continue
			}
			if s.Pos() <= from && to <= s.End() {
				at = s.Pos()
			}
		}
		return n != nil && n.Pos() <= from && to <= n.End()
	})
	return at
}

// marked returns a part of the source in which each site first sets its mark.
func marked(source []byte, from, to int, sites map[int]int) []byte {
	var out []byte
	for _, at := range slices.Sorted(maps.Keys(sites)) {
		out = fmt.Appendf(out, "%sreachedMutants[%d] = 1; ", source[from:at], sites[at])
		from = at
	}
	return append(out, source[from:to]...)
}

// numbered returns the declaration of parameters or results with new names, and the arguments that pass them on.
// The old names could hide a type from the function literals.
func numbered(fields *ast.FieldList, prefix string) (declaration, arguments string) {
	if fields == nil {
		return "", ""
	}
	n := 0
	for _, field := range fields.List {
		for range max(1, len(field.Names)) {
			n++
			declaration += fmt.Sprintf("%s%d %s,", prefix, n, types.ExprString(field.Type))
			arguments += fmt.Sprintf("%s%d", prefix, n)
			if _, variadic := field.Type.(*ast.Ellipsis); variadic {
				arguments += "..."
			}
			arguments += ","
		}
	}
	return declaration, arguments
}

var blamed = regexp.MustCompile(`\bmutant(\d+)\.go:\d`)

// leaveOut marks the mutants that the output of the compiler names, and reports whether to compile again.
// An error in an unchanged function is no fault of its mutants.
func (p *program) leaveOut(output []byte) bool {
	before := len(p.stillborn)
	for _, match := range blamed.FindAllSubmatch(output, -1) {
		n, _ := strconv.Atoi(string(match[1]))
		p.stillborn[n] = true
	}
	return len(p.stillborn) > before && !bytes.Contains(output, []byte("unchanged.go:"))
}
