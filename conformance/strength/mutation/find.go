package mutation

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// checkerFile is test code. It is no test file only because the tests of several packages call it.
const checkerFile = coreFolder + "/invariants.go"

// Find returns the mutants of the packages in a folder below root and in its subfolders, in the
// order of the source.
func Find(root, folder string) ([]Mutant, error) {
	var all []Mutant
	err := fs.WalkDir(os.DirFS(root), folder, func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == "testdata":
			return fs.SkipDir
		case entry.IsDir() || !isSource(name):
			return nil
		}
		file := filepath.Join(root, name)
		compiled, err := build.Default.MatchFile(filepath.Split(file))
		if err != nil || !compiled {
			return err
		}
		source, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		found, err := inFile(name, source)
		all = append(all, found...)
		return err
	})
	return all, err
}

// isSource reports whether a file has Go code that is not only for tests.
func isSource(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go") && name != checkerFile
}

func inFile(name string, source []byte) ([]Mutant, error) {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	f := finder{file: set.File(file.Pos()), name: name, source: source}
	for _, d := range file.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil && !isSkipped(fn.Name.Name) && !recovers(fn.Body) {
			f.function = functionName(fn)
			ast.Inspect(fn.Body, f.visit)
		}
	}
	slices.SortStableFunc(f.found, func(a, b Mutant) int { return a.start - b.start })
	return f.found, nil
}

// recovers reports whether a function calls recover outside of function literals. A [program] cannot
// wrap such a function, because recover works only directly in a deferred call.
func recovers(body *ast.BlockStmt) (found bool) {
	ast.Inspect(body, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && callee(call) == "recover" {
			found = true
		}
		_, isLiteral := n.(*ast.FuncLit)
		return !isLiteral
	})
	return found
}

// isSkipped reports whether cases cannot test a function: they do not close brokers, and
// do not compare the texts of errors.
func isSkipped(name string) bool { return strings.EqualFold(name, "close") || name == "String" }

func functionName(fn *ast.FuncDecl) string {
	if fn.Recv == nil {
		return fn.Name.Name
	}
	receiver := fn.Recv.List[0].Type
	if star, ok := receiver.(*ast.StarExpr); ok {
		receiver = star.X
	}
	switch generic := receiver.(type) {
	case *ast.IndexExpr:
		receiver = generic.X
	case *ast.IndexListExpr:
		receiver = generic.X
	}
	return receiver.(*ast.Ident).Name + "." + fn.Name.Name
}

// A finder collects the mutants of a file.
type finder struct {
	file     *token.File
	name     string
	source   []byte
	function string
	found    []Mutant
	inHeader []ast.Stmt // statements in the header of an if, for or switch
}

// swaps has the replacements of each operator.
var swaps = map[token.Token][]token.Token{
	token.LSS: {token.LEQ, token.GEQ}, token.LEQ: {token.LSS, token.GTR},
	token.GTR: {token.GEQ, token.LEQ}, token.GEQ: {token.GTR, token.LSS},
	token.EQL: {token.NEQ}, token.NEQ: {token.EQL},
	token.LAND: {token.LOR}, token.LOR: {token.LAND},
	token.ADD: {token.SUB}, token.SUB: {token.ADD}, token.MUL: {token.QUO}, token.QUO: {token.MUL}, token.REM: {token.MUL},
	token.AND: {token.OR}, token.OR: {token.AND}, token.XOR: {token.AND}, token.AND_NOT: {token.AND},
	token.SHL: {token.SHR}, token.SHR: {token.SHL},
	token.ADD_ASSIGN: {token.SUB_ASSIGN}, token.SUB_ASSIGN: {token.ADD_ASSIGN},
	token.OR_ASSIGN: {token.AND_ASSIGN}, token.AND_ASSIGN: {token.OR_ASSIGN}, token.AND_NOT_ASSIGN: {token.OR_ASSIGN},
	token.INC: {token.DEC}, token.DEC: {token.INC},
	token.BREAK: {token.CONTINUE}, token.CONTINUE: {token.BREAK},
}

// names has the replacements of identifiers.
var names = map[string]string{"true": "false", "false": "true", "min": "max", "max": "min"}

func (f *finder) visit(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.BinaryExpr:
		f.swap(n.OpPos, n.Op)
	case *ast.AssignStmt:
		f.swap(n.TokPos, n.Tok)
		if n.Tok != token.DEFINE {
			f.omit(n)
		}
	case *ast.IncDecStmt:
		f.swap(n.TokPos, n.Tok)
		f.omit(n)
	case *ast.BranchStmt:
		f.swap(n.TokPos, n.Tok)
	case *ast.IfStmt:
		f.inHeader = append(f.inHeader, n.Init)
		f.negate(n.Cond)
	case *ast.ForStmt:
		f.inHeader = append(f.inHeader, n.Init, n.Post)
		f.negate(n.Cond)
	case *ast.SwitchStmt:
		f.inHeader = append(f.inHeader, n.Init)
	case *ast.UnaryExpr:
		f.unary(n)
	case *ast.BasicLit:
		f.literal(n)
	case *ast.Ident:
		if other := names[n.Name]; other != "" {
			f.add(n.Pos(), n.End(), other)
		}
	case *ast.ReturnStmt:
		if returnsError(n) { // callers ignore the results before an error
			ast.Inspect(n.Results[len(n.Results)-1], f.visit)
			return false
		}
		f.result(n)
	case *ast.BlockStmt:
		if endsWithFail(n) { // callers ignore the results after a call of fail
			for _, s := range n.List[:len(n.List)-1] {
				ast.Inspect(s, f.visit)
			}
			return false
		}
	case *ast.ExprStmt:
		if !slices.Contains(keptCalls, callee(n.X)) {
			f.omit(n)
		}
	}
	return true
}

func (f *finder) swap(pos token.Pos, op token.Token) {
	for _, other := range swaps[op] {
		f.add(pos, pos+token.Pos(len(op.String())), other.String())
	}
}

// omit removes a statement. The variables in it still count as used.
func (f *finder) omit(n ast.Stmt) {
	after := "if false { " + f.text(n) + " }"
	if slices.Contains(f.inHeader, n) { // where an if is a syntax error
		after = "func() { " + after + " }()"
	}
	f.add(n.Pos(), n.End(), after)
}

func (f *finder) negate(cond ast.Expr) {
	if cond != nil {
		f.add(cond.Pos(), cond.End(), "!("+f.text(cond)+")")
	}
}

func (f *finder) unary(n *ast.UnaryExpr) {
	if n.Op == token.NOT || n.Op == token.SUB {
		f.add(n.OpPos, n.X.Pos(), "")
	}
}

func (f *finder) literal(n *ast.BasicLit) {
	if v, err := strconv.ParseInt(n.Value, 0, 64); n.Kind == token.INT && err == nil {
		f.add(n.Pos(), n.End(), strconv.FormatInt(v+1, 10))
	}
}

// result removes a return without results, and negates comparisons and calls in others.
// Calls that are not boolean do not compile then.
func (f *finder) result(n *ast.ReturnStmt) {
	if len(n.Results) == 0 {
		f.omit(n)
		return
	}
	for _, r := range n.Results {
		switch r := r.(type) {
		case *ast.BinaryExpr, *ast.CallExpr:
			f.add(r.Pos(), r.End(), "!("+f.text(r)+")")
		}
	}
}

// returnsError reports whether a return has an error after other results.
func returnsError(n *ast.ReturnStmt) bool {
	if len(n.Results) < 2 {
		return false
	}
	switch last := n.Results[len(n.Results)-1].(type) {
	case *ast.Ident:
		return last.Name == "err"
	case *ast.SelectorExpr:
		return strings.HasPrefix(last.Sel.Name, "Err")
	case *ast.UnaryExpr:
		return last.Op == token.AND // &Error{…}
	case *ast.CallExpr:
		return callee(last) == "Errorf" || callee(last) == "Invalid"
	}
	return false
}

// endsWithFail reports whether a block ends with a call of fail and a return.
func endsWithFail(block *ast.BlockStmt) bool {
	n := len(block.List)
	if n < 2 {
		return false
	}
	call, calls := block.List[n-2].(*ast.ExprStmt)
	_, returns := block.List[n-1].(*ast.ReturnStmt)
	return calls && returns && callee(call.X) == "fail"
}

// callee returns the name of the function in a call, or "".
func callee(x ast.Expr) string {
	call, ok := x.(*ast.CallExpr)
	if !ok {
		return ""
	}
	switch f := call.Fun.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

// keptCalls are calls that are not removed.
var keptCalls = []string{"Lock", "Unlock", "RLock", "RUnlock", "panic"}

func (f *finder) text(n ast.Node) string {
	return string(f.source[f.file.Offset(n.Pos()):f.file.Offset(n.End())])
}

func (f *finder) add(from, to token.Pos, after string) {
	m := Mutant{File: f.name, Function: f.function, Line: f.file.Line(from), After: after,
		start: f.file.Offset(from), end: f.file.Offset(to)}
	m.Before = string(f.source[m.start:m.end])
	f.found = append(f.found, m)
}
