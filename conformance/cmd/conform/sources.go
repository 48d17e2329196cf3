package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/cases"
	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/spf13/pflag"
)

// builtIn is the name of the cases that conform contains.
const builtIn = "built-in"

// sources are the values of --cases: folders, files and [builtIn]. Without any, the built-in cases are used.
type sources []string

func (s *sources) add(flags *pflag.FlagSet) {
	flags.StringArrayVar((*[]string)(s), "cases", nil,
		"use only the cases in this `FOLDER` or file; may be repeated, and --cases "+builtIn+" adds the built-in ones")
}

// flags returns the flags for a command line, each preceded by a space.
func (s sources) flags() (text string) {
	for _, name := range s {
		text += " --cases " + quote(name)
	}
	return text
}

func (s sources) hasBuiltIn() bool { return len(s) == 0 || slices.Contains(s, builtIn) }

// load returns the cases of all sources, and the cases of each.
func (s sources) load() (all []corpus.Case, each []input, err error) {
	if len(s) == 0 {
		all, err = builtInCases()
		return slices.Clone(all), nil, err
	}
	for _, name := range s {
		found, problem := readSource(name)
		all, each, err = append(all, found...), append(each, input{name, found}), errors.Join(err, problem)
	}
	if err == nil {
		err = corpus.CheckIDs(all)
	}
	return all, each, err
}

// matching returns the cases that match a pattern.
func (s sources) matching(patterns []string) ([]corpus.Case, error) {
	if len(s) == 0 && len(patterns) > 0 {
		selected, err := corpus.LoadSelected(cases.FS, patterns)
		addFolder(selected, "cases")
		return selected, err
	}
	all, _, err := s.load()
	if err != nil {
		return nil, err
	}
	return corpus.Select(all, patterns)
}

// contract returns the clauses of the contracts in the folders and beside the files, and the other built-in clauses.
// Mistakes in a contract are left to lint.
func (s sources) contract() (clauses []corpus.Clause) {
	for _, name := range append(slices.Clone(s), builtIn) {
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			name = filepath.Dir(name)
		}
		more, _ := contractOf(name)
		for _, c := range more {
			if !slices.ContainsFunc(clauses, func(other corpus.Clause) bool { return other.ID == c.ID }) {
				clauses = append(clauses, c)
			}
		}
	}
	return clauses
}

// contractOf returns nil if the source is a file, or a folder in which it finds no contract.
func contractOf(name string) ([]corpus.Clause, error) {
	fsys := fs.FS(cases.FS)
	if name != builtIn {
		fsys = os.DirFS(name)
	}
	if _, err := fs.Stat(fsys, corpus.ContractFile); err != nil {
		return nil, nil //nolint:nilerr // reading the cases reports a folder that cannot be read
	}
	return corpus.ReadContract(fsys)
}

// builtInCases reads them only once, because that takes a second, and tests run many commands.
var builtInCases = sync.OnceValues(func() ([]corpus.Case, error) {
	all, err := corpus.Load(cases.FS)
	addFolder(all, "cases")
	return all, err
})

func readSource(name string) ([]corpus.Case, error) {
	info, err := os.Stat(name)
	switch {
	case name == builtIn && err == nil:
		return nil, fmt.Errorf("%s may mean the built-in cases or a file: write ./%[1]s for the file, or rename it", builtIn)
	case name == builtIn:
		return builtInCases()
	case err != nil:
		return nil, err
	case info.IsDir():
		return readFolder(os.DirFS(name), name)
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%q is a pipe or a device: save the cases in a file", name)
	case !corpus.IsCaseFile(info.Name()):
		return nil, fmt.Errorf("%q is not read as cases: their files end in .yaml, .yml or .json, and are not hidden", name)
	}
	folder := filepath.Dir(name)
	if _, err := corpus.ReadFile(os.DirFS(folder), info.Name()); err != nil { // Load would pass over some JSON
		return nil, inFolder(err, folder)
	}
	return readFolder(oneFile{os.DirFS(folder), info}, folder)
}

func readFolder(fsys fs.FS, folder string) ([]corpus.Case, error) {
	all, err := corpus.Load(fsys)
	addFolder(all, folder)
	return all, inFolder(err, folder)
}

// addFolder completes the paths of the cases, so that an editor can open them.
func addFolder(list []corpus.Case, folder string) {
	for i := range list {
		list[i].File = pathIn(folder, list[i].File)
	}
}

// inFolder completes the paths in the errors of a corpus, or names the folder.
func inFolder(err error, folder string) error {
	if joined, is := err.(interface{ Unwrap() []error }); is {
		var all []error
		for _, err := range joined.Unwrap() {
			all = append(all, inFolder(err, folder))
		}
		return errors.Join(all...)
	}
	if problem, is := errors.AsType[*corpus.Problem](err); is {
		return &corpus.Problem{File: pathIn(folder, problem.File), Line: problem.Line, Text: problem.Text}
	}
	if err != nil {
		return fmt.Errorf("%s: %w", folder, err)
	}
	return nil
}

// pathIn uses slashes, so that reports are the same on all systems.
func pathIn(folder, file string) string { return filepath.ToSlash(filepath.Join(folder, file)) }
