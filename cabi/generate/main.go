// Command generate reads cabi/eventbroker.h and writes the files that follow from it: the C functions that check their
// arguments and call Go, the Go functions for plain operations, the list of exported symbols, the signatures and
// constants for Python and Java, and the structs for Python. From the structs of the results that can grow, it writes
// their grammar in the header, their types and readers for each language, and what the kit's adapters for C and C++
// need. Run it with `go generate ./cabi`.
//
// A plain operation takes only a handle, strings and numbers, like the Go method of the same name. A result can grow if
// a later version may add fields to it.
//
// The command writes no function that a handwritten file of cabi already defines.
package main

import (
	"fmt"
	"os"
	"path/filepath"
)

// The folders of the bindings' generated files, relative to cabi.
const (
	pythonFolder = "../bindings/python/src/eventbroker/_native/"
	javaFolder   = "../bindings/java/src/main/java/io/github/eventbroker/"
)

func main() {
	dir := "." // cabi, where `go generate` runs the command
	files, err := generate(dir)
	for name, content := range files {
		if err == nil {
			err = os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "generate:", err)
		os.Exit(1)
	}
}

// generate returns the content of each generated file. Names are relative to dir,
// the folder cabi.
func generate(dir string) (map[string]string, error) {
	header, err := os.ReadFile(filepath.Join(dir, "eventbroker.h"))
	if err != nil {
		return nil, err
	}
	code := comment.ReplaceAllString(string(header), "")
	functions, err := parseFunctions(code)
	if err != nil {
		return nil, fmt.Errorf("eventbroker.h: %w", err)
	}
	constants, err := pythonConstants(code)
	if err != nil {
		return nil, fmt.Errorf("eventbroker.h: %w", err)
	}
	structs, err := pythonStructs(code)
	if err != nil {
		return nil, fmt.Errorf("eventbroker.h: %w", err)
	}
	handwritten, err := definedFunctions(dir)
	if err != nil {
		return nil, err
	}
	exported, err := exportedFunctions(dir)
	if err != nil {
		return nil, err
	}
	plainExports, err := exports(functions, handwritten, exported)
	if err != nil {
		return nil, err
	}
	results, err := readResults(dir)
	if err != nil {
		return nil, err
	}
	newHeader, err := withGrammar(string(header), results)
	if err != nil {
		return nil, err
	}
	files := map[string]string{
		"eventbroker.h":               newHeader,
		adapterLayoutsFile:            adapterLayouts(results),
		exportsFile:                   plainExports,
		"shim_gen.c":                  shims(functions, handwritten),
		"symbols.txt":                 symbols(functions),
		pythonFolder + "constants.py": constants,
		pythonFolder + "structs.py":   structs,
		pythonFolder + "abi.py":       pythonSignatures(functions),
		javaFolder + "Abi.java":       javaClass(code, functions),
	}
	addResultFiles(files, results)
	return files, nil
}
