package main

import (
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
)

// A function has the lines of all functions with one name in one file, for example of all overloads.
type function struct {
	file, name string
	source     []string     // the lines of the file
	ran        map[int]bool // the number of each line with code => whether it has run
}

// A gap is a sequence of lines in a function that no case runs.
type gap struct {
	line int    // the first one, or 0 for a method without code of its own
	text string // "FILE FUNCTION: CODE"; the code begins with the line before the gap, which is usually its condition
}

// readFunctions reads the output of count.sh.
func readFunctions(counts string, checkout fs.FS) ([]*function, error) {
	functions := map[string]*function{}
	for text := range strings.Lines(counts) {
		var count, line int
		var file, name string
		if _, err := fmt.Sscan(text, &count, &file, &line, &name); err != nil {
			return nil, fmt.Errorf("count.sh has printed %q: %w", text, err)
		}
		key := file + " " + name
		if functions[key] == nil {
			source, err := fs.ReadFile(checkout, file)
			if err != nil {
				return nil, err
			}
			functions[key] = &function{file, name, strings.Split(string(source), "\n"), map[int]bool{}}
		}
		functions[key].ran[line] = functions[key].ran[line] || count > 0
	}
	return slices.SortedFunc(maps.Values(functions), func(a, b *function) int {
		return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.name, b.name))
	}), nil
}

var (
	call      = regexp.MustCompile(`\b([A-Za-z]\w*|_[a-z]\w*)\(`)
	chooses   = regexp.MustCompile(`\b(else|and|or)\b|\?|&&|\|\||^: `)
	capital   = regexp.MustCompile(`[A-Z]`)
	handles   = regexp.MustCompile(`^(\} )?(except|catch)\b`)
	raises    = regexp.MustCompile(`\b(_?raise(_closed)?|throw|rethrow_\w+|refuse|Py_CLEAR|PyErr_\w+|return NULL)\b`)
	returns   = regexp.MustCompile(`\breturn ([^NP]|Py[^E])`)
	hasNoCode = regexp.MustCompile(`^[\s})\];]*$|: \.\.\.$|\(\) \{\}$|\brecord \w+\(.*\{$`) // or only declares
)

// findGaps returns the gaps that need a case.
func findGaps(functions []*function) (gaps []gap) {
	entered := map[string]bool{}
	called := map[string]bool{} // in a line that has run, but may have left out the call
	for _, f := range functions {
		for line, ran := range f.ran {
			entered[f.name] = entered[f.name] || ran
			if code := f.code(line, line); ran && chooses.MatchString(code) {
				for _, match := range call.FindAllStringSubmatch(code, -1) {
					called[match[1]] = true
				}
			}
		}
	}
	for _, f := range functions {
		isEntered := slices.Contains(slices.Collect(maps.Values(f.ran)), true)
		if isEntered || carriesOperation(f.name) || (called[f.name] && !entered[f.name]) {
			gaps = append(gaps, f.gaps()...)
		}
	}
	return gaps
}

// gaps returns the gaps that are not for errors.
func (f *function) gaps() (gaps []gap) {
	lines := slices.Sorted(maps.Keys(f.ran))
	for i := 0; i < len(lines); i++ {
		if f.ran[lines[i]] {
			continue
		}
		first := lines[i]
		before := first
		if i > 0 {
			before = max(lines[i-1], first-2) // an overload may be far away
		}
		for i+1 < len(lines) && !f.ran[lines[i+1]] {
			i++
		}
		code := f.code(first, lines[i])
		if strings.HasSuffix(f.file, ".c") { // these results mean that a call has failed, or is left to Python
			code = strings.NewReplacer("return 0;", "return NULL;", "return -1;", "return NULL;").Replace(code)
		}
		isHandler := handles.MatchString(code) || handles.MatchString(f.code(first-1, first-1))
		isForError := isHandler || (raises.MatchString(code) && !returns.MatchString(code))
		if first == 0 || (!isForError && !hasNoCode.MatchString(code)) {
			gaps = append(gaps, gap{first, f.file + " " + f.name + ": " + f.code(before, lines[i])})
		}
	}
	return gaps
}

// code returns these lines as one line.
func (f *function) code(first, last int) string {
	lines := f.source[max(first-1, 0):max(last, 0)]
	return strings.Join(strings.Fields(strings.Join(lines, " ")), " ")
}

func carriesOperation(function string) bool {
	name := function[strings.LastIndex(function, ".")+1:]
	name = strings.ToLower(capital.ReplaceAllString(name, "_$0"))
	for _, system := range surface.Systems {
		for _, op := range system.Operations {
			if strings.Contains("_"+name+"_", "_"+op.Name+"_") || strings.HasPrefix(name+"_", "a"+op.Name+"_") {
				return true
			}
		}
	}
	return false
}
