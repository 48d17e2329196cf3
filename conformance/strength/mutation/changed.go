package mutation

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
)

// Changes has the functions that are new or different in a working tree.
type Changes map[function]bool

// Has reports whether the mutant is in a changed function.
func (c Changes) Has(m Mutant) bool { return c[m.function()] }

// ChangesSince compares the functions of a folder and its subfolders with those of a commit. Files that Git does not
// track count, too. A function has not changed if it has only moved within its package, or has other comments.
func ChangesSince(ctx context.Context, root, folder, commit string) (Changes, error) {
	hash, err := git(ctx, root, "rev-parse", "--verify", "--end-of-options", commit+"^{commit}")
	if err != nil {
		return nil, fmt.Errorf("cannot find the commit %q: %w", commit, err)
	}
	hash = strings.TrimSpace(hash)
	diff := []string{"diff", "-z", "--name-only", "--no-renames", "--relative"}
	oldFiles, err1 := git(ctx, root, append(diff, "--diff-filter=a", hash, "--", folder)...) // all but the added files
	newFiles, err2 := git(ctx, root, append(diff, hash, "--", folder)...)
	untracked, err3 := git(ctx, root, "ls-files", "-z", "--others", "--", folder)
	if err := errors.Join(err1, err2, err3); err != nil {
		return nil, err
	}
	old := map[definition]bool{}
	for _, name := range sourceFiles(oldFiles) {
		source, err := git(ctx, root, "cat-file", "blob", hash+":./"+name)
		if err != nil {
			return nil, err
		}
		for _, d := range definitions(name, []byte(source)) {
			old[d] = true
		}
	}
	changes := Changes{}
	for _, name := range sourceFiles(newFiles + untracked) {
		source, err := os.ReadFile(filepath.Join(root, name))
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // a deleted file has no functions
			return nil, err
		}
		for _, d := range definitions(name, source) {
			if !old[d] {
				changes[d.function] = true
			}
		}
	}
	return changes, nil
}

// git returns the output of a command.
func git(ctx context.Context, root string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = root
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}

// sourceFiles returns the Go files in a listing of Git, without tests.
func sourceFiles(listing string) (files []string) {
	for name := range strings.SplitSeq(listing, "\x00") {
		if isSource(name) {
			files = append(files, name)
		}
	}
	return files
}

// A definition is the source of a function, without comments and layout.
type definition struct {
	function
	tokens string
}

// definitions returns nothing for a file with a syntax error. [Find] reports such a file of the working tree.
func definitions(name string, source []byte) (all []definition) {
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil
	}
	for _, d := range file.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok {
			text := source[fn.Pos()-file.FileStart : fn.End()-file.FileStart]
			all = append(all, definition{function{path.Dir(name), functionName(fn)}, tokensOf(text)})
		}
	}
	return all
}

func tokensOf(source []byte) string {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)
	var tokens strings.Builder
	for {
		_, kind, text := s.Scan()
		if kind == token.EOF {
			return tokens.String()
		}
		fmt.Fprintf(&tokens, "%s %q\n", kind, text)
	}
}
