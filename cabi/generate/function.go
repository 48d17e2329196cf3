package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// A function is a public function as the header declares it.
type function struct {
	result string // "int64_t"
	name   string // "eb_event_ack"
	params []param
}

type param struct {
	ctype string // "const char *"
	name  string // "topic"
}

func (p param) isPointer() bool { return strings.HasSuffix(p.ctype, "*") }

var (
	comment     = regexp.MustCompile(`(?s)/\*.*?\*/`)
	declaration = regexp.MustCompile(`(?m)^(\w[\w ]*\*?) ?\b(eb_\w+)\(([^)]*)\);`)
	parameter   = regexp.MustCompile(`^(.*?)(\w+)$`)
	definition  = regexp.MustCompile(`(?m)^\w[\w *]*\b(eb_\w+)\([^)]*\) \{`)
)

// parseFunctions returns the functions of a header without comments, in their order.
func parseFunctions(code string) ([]function, error) {
	var functions []function
	for _, match := range declaration.FindAllStringSubmatch(code, -1) {
		f := function{result: strings.TrimSpace(match[1]), name: match[2]}
		for text := range strings.SplitSeq(match[3], ",") {
			text = strings.TrimSpace(text)
			if text != "void" {
				parts := parameter.FindStringSubmatch(text)
				f.params = append(f.params, param{strings.TrimSpace(parts[1]), parts[2]})
			}
		}
		functions = append(functions, f)
	}
	for _, f := range functions {
		for _, p := range append(f.params, param{f.result, "the result"}) {
			if !p.isPointer() && p.ctype != "int64_t" && p.ctype != "uint64_t" {
				return nil, fmt.Errorf("%s: %s has the type %s, but only int64_t, uint64_t and pointers are allowed",
					f.name, p.name, p.ctype)
			}
		}
	}
	if all := strings.Count(code, ");"); all != len(functions) {
		return nil, fmt.Errorf("%d of %d declarations have a form that this command knows", len(functions), all)
	}
	return functions, nil
}

// definedFunctions returns the public functions that handwritten C files define.
func definedFunctions(dir string) (map[string]bool, error) {
	defined := map[string]bool{}
	files, err := filepath.Glob(filepath.Join(dir, "shim*.c"))
	for _, file := range files {
		if filepath.Base(file) == "shim_gen.c" {
			continue
		}
		content, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		for _, match := range definition.FindAllStringSubmatch(string(content), -1) {
			defined[match[1]] = true
		}
	}
	return defined, err
}
