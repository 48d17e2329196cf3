package mutation

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

// ListFile is the path of the [List] in a checkout.
const ListFile = "conformance/strength/mutation/survivors.yaml"

// coreFolder has the code that decides what happens to a record. Only single functions of it can be in the list.
const coreFolder = "broker/event/internal/core"

// A List has the accepted survivors, by the folder of their package.
type List map[string]listedPackage

type listedPackage struct {
	Package   *exemption           // nil unless the whole package is exempt
	Files     map[string]exemption // by base name
	Functions map[string]entry     // by name, such as Broker.Ack
}

// An exemption says why only samples of the mutants of a package or a file are judged.
type exemption struct {
	Why   string
	Tests []string // the folders of the Go tests that cover it
}

// An entry accepts the survivors of one function.
type entry struct {
	Survivors int // at most
	Why       string
}

// ReadList reads [ListFile] from a checkout, and validates it.
func ReadList(checkout fs.FS) (List, error) {
	text, err := fs.ReadFile(checkout, ListFile)
	if err != nil {
		return nil, err
	}
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	decoder.KnownFields(true)
	var list List
	if err := decoder.Decode(&list); err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("%s: %w", ListFile, err)
	}
	var problems []error
	report := func(what string, err error) {
		if err != nil {
			problems = append(problems, fmt.Errorf("%s: %s: %w", ListFile, what, err))
		}
	}
	for _, folder := range slices.Sorted(maps.Keys(list)) {
		p := list[folder]
		if p.Package != nil {
			report(folder, p.Package.validate(checkout, folder))
		}
		for _, file := range slices.Sorted(maps.Keys(p.Files)) {
			report(folder+"/"+file, p.Files[file].validate(checkout, folder))
		}
		for _, name := range slices.Sorted(maps.Keys(p.Functions)) {
			report(folder+" "+name, p.Functions[name].validate())
		}
	}
	return list, errors.Join(problems...)
}

func (e exemption) validate(checkout fs.FS, folder string) error {
	switch {
	case isIn(folder, coreFolder):
		return errors.New("no whole file or package of the core can be exempt: list its functions")
	case strings.TrimSpace(e.Why) == "":
		return errors.New("why is empty")
	case len(e.Tests) == 0:
		return errors.New("tests is empty: name the folders of the Go tests that cover it")
	}
	for _, tests := range e.Tests {
		if !hasTests(checkout, tests) {
			return fmt.Errorf("tests: %s has no Go tests", tests)
		}
	}
	return nil
}

func (e entry) validate() error {
	switch {
	case e.Survivors < 1:
		return fmt.Errorf("survivors: %d is below 1", e.Survivors)
	case strings.TrimSpace(e.Why) == "":
		return errors.New("why is empty")
	}
	return nil
}

// Apply takes all mutants of a folder and its subfolders, and returns them with their entries or exemptions. It also
// returns the entries for these folders that match no mutant.
func (l List) Apply(folder string, all []Mutant) (mutants []Mutant, missing []string) {
	used := map[string]bool{}
	for _, m := range all {
		p := l[m.Package()]
		switch ofFile, isExempt := p.Files[path.Base(m.File)]; {
		case p.Package != nil:
			used[m.Package()] = true
			m.exemption = p.Package
		case isExempt:
			used[m.File] = true
			m.exemption = &ofFile
		default:
			used[m.Package()+" "+m.Function] = true
			m.Reason = p.Functions[m.Function].Why
			m.Accepted = p.Functions[m.Function].Survivors
		}
		mutants = append(mutants, m)
	}
	return mutants, slices.DeleteFunc(l.entries(folder), func(name string) bool { return used[name] })
}

// ExemptAll exempts the mutants of a folder and its subfolders. The tests of that folder cover each mutant, and so do
// the tests of the mutant's package.
func ExemptAll(checkout fs.FS, folder string, mutants []Mutant) {
	for i := range mutants {
		tests := []string{folder}
		if own := mutants[i].Package(); own != folder && hasTests(checkout, own) {
			tests = append(tests, own)
		}
		mutants[i].exemption = &exemption{Tests: tests}
	}
}

// entries returns the sorted names of the entries for a folder and its subfolders.
func (l List) entries(top string) []string {
	var names []string
	for folder, p := range l {
		if !isIn(folder, top) {
			continue
		}
		if p.Package != nil {
			names = append(names, folder)
		}
		for file := range p.Files {
			names = append(names, folder+"/"+file)
		}
		for name := range p.Functions {
			names = append(names, folder+" "+name)
		}
	}
	slices.Sort(names)
	return names
}

// isIn reports whether folder is top or below it.
func isIn(folder, top string) bool { return strings.HasPrefix(folder+"/", top+"/") }

func hasTests(checkout fs.FS, folder string) bool {
	files, _ := fs.Glob(checkout, folder+"/*_test.go") // a malformed name matches nothing
	return len(files) > 0
}
