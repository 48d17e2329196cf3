package mutation

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// selector is the environment variable with the number of the active mutant. Without it, no mutant is active.
const selector = "CONFORM_MUTANT"

// noMutant is a number that selects the unchanged source.
const noMutant = -1

// A program is the source of packages with all their mutants, because a build for each of them would take hours.
// Each function that has mutants becomes a switch over copies of its body. The number of a mutant is its index.
type program struct {
	root      string
	mutants   []Mutant
	stillborn map[int]bool // number => it does not compile, and is left out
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
			"package %s\nimport \"os\"\nvar activeMutant = os.Getenv(%q)\n", file.Name, selector)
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
		// recover then has no effect in a named function that is deferred, because its body is one call deeper.
		from, to := offset(fn.Type.Params.Pos()), offset(fn.End())
		parameters, arguments := numbered(fn.Type.Params, "parameter")
		results, _ := numbered(fn.Type.Results, "result")
		call := "return func%s(" + arguments + ")\n"
		if results == "" {
			call = strings.TrimPrefix(call, "return ")
		}
		var cases []byte
		for _, n := range numbers {
			m := p.mutants[n]
			if m.start < from || m.end > to || p.stillborn[n] {
				continue
			}
			mutated := string(source[from:m.start]) + m.After + string(source[m.end:to])
			// The compiler might blame a syntax error on the next mutant.
			if _, err := parser.ParseExpr("func" + mutated); err != nil {
				p.stillborn[n] = true
				continue
			}
			cases = fmt.Appendf(cases, "case \"%d\":\n//line mutant%d.go:1\n"+call, n, n, mutated)
		}
		if cases != nil {
			// The unchanged function is wrapped as well, so that a run without a mutant tests the wrapping.
			fmt.Fprintf(&out, "%s(%s) (%s) {\nswitch activeMutant {\n%s//line unchanged.go:1\ndefault:\n"+call+"}}",
				source[copied:from], parameters, results, cases, source[from:to])
			copied = to
		}
	}
	return append(out.Bytes(), source[copied:]...)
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
