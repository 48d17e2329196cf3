// Command reach checks that the corpus runs each path through a binding.
//
// The package faults shows that the cases notice a bent value. That protects only the code that runs, and a short path
// runs only if an adapter makes the call for it. After ci/conform, in the root of the checkout:
//
//	go run ./conformance/strength/reach python|cpp|java
//
// Each line must run if a case enters its function, or a condition that may call it, or if the function's name contains
// an operation's name, as sendBytes and asend do. That includes private functions and Python's accelerator. Only lines
// that raise or handle an error need no case. For all others that no case runs, exceptions.yaml names a test.
package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"

	"gopkg.in/yaml.v3"
)

//go:embed exceptions.yaml
var exceptionsFile []byte

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "reach:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	var exceptions map[string]map[string][]string // language => test => texts
	if err := yaml.Unmarshal(exceptionsFile, &exceptions); err != nil {
		return err
	}
	if len(args) != 1 || exceptions[args[0]] == nil {
		return errors.New("usage, in the root of the checkout: go run ./conformance/strength/reach python|cpp|java")
	}
	language := args[0]
	ctx := context.Background()
	for test := range exceptions[language] {
		grep := exec.CommandContext(ctx, "git", "grep", "--quiet", "-w", test, "--", "bindings/"+language, "cases")
		if err := grep.Run(); err != nil {
			return fmt.Errorf("exceptions.yaml: cannot find the test %s: %w", test, err)
		}
	}
	cmd := exec.CommandContext(ctx, "conformance/strength/reach/count.sh", language)
	cmd.Stderr = os.Stderr
	counts, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("count.sh: %w", err)
	}
	functions, err := readFunctions(string(counts), os.DirFS("."))
	if err != nil {
		return err
	}
	texts := slices.Concat(slices.Collect(maps.Values(exceptions[language]))...)
	if err := check(findGaps(functions), texts); err != nil {
		return err
	}
	fmt.Printf("%s: each path runs in a case, or has an exception\n", language)
	return nil
}

// check demands an exception for each gap. An exception without a gap is no error, because some lines run by chance.
func check(gaps []gap, exceptions []string) error {
	var problems []error
	needed := map[string]bool{}
	for _, g := range gaps {
		isExempt := false
		for _, text := range exceptions {
			if strings.Contains(g.text, text) {
				needed[text] = true
				isExempt = true
			}
		}
		if !isExempt {
			problems = append(problems, fmt.Errorf("no case runs line %d of %s", g.line, g.text))
		}
	}
	for _, text := range exceptions {
		if !needed[text] {
			fmt.Printf("this run did not need the exception %q\n", text)
		}
	}
	if problems != nil {
		hint := errors.New("let a case and the adapter take each path, or name its test in exceptions.yaml")
		problems = append(problems, hint)
	}
	return errors.Join(problems...)
}
