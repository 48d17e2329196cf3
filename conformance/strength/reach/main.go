// Command reach checks that the corpus runs each public method of a binding that carries a modelled operation.
//
// The package faults shows that the cases notice a bent value. That protects only the methods that an
// adapter calls. After ci/conform, in the root of the checkout:
//
//	go run ./conformance/strength/reach python|cpp|java
//
// A method carries an operation if its name contains the operation's name, as sendBytes and asend do.
// exceptions.yaml names a test of the binding for each method that no adapter calls.
package main

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/surface"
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
	var exceptions map[string]map[string]string // language => beginning of a method => test
	if err := yaml.Unmarshal(exceptionsFile, &exceptions); err != nil {
		return err
	}
	if len(args) != 1 || exceptions[args[0]] == nil {
		return errors.New("usage, in the root of the checkout: go run ./conformance/strength/reach python|cpp|java")
	}
	language := args[0]
	ctx := context.Background()
	for _, test := range exceptions[language] {
		if err := exec.CommandContext(ctx, "git", "grep", "--quiet", "--word-regexp", test, "--", "bindings/"+language).Run(); err != nil {
			return fmt.Errorf("exceptions.yaml: cannot find the test %s in the binding: %w", test, err)
		}
	}
	cmd := exec.CommandContext(ctx, "conformance/strength/reach/count.sh", language)
	cmd.Stderr = os.Stderr
	counts, err := cmd.Output()
	if err != nil {
		return fmt.Errorf("count.sh: %w", err)
	}
	ran := readCounts(string(counts))
	if err := check(ran, exceptions[language]); err != nil {
		return err
	}
	fmt.Printf("%s: each of %d methods runs in a case, or has an exception\n", language, len(ran))
	return nil
}

// readCounts reports for each method that carries an operation whether it has run.
func readCounts(counts string) map[string]bool {
	ran := map[string]bool{}
	for line := range strings.Lines(counts) {
		calls, method, _ := strings.Cut(strings.TrimSpace(line), " ")
		if carriesOperation(method) {
			ran[method] = ran[method] || calls != "0"
		}
	}
	return ran
}

var (
	methodName = regexp.MustCompile(`^(?:(\w+)\.)?(\w+)\(`)
	capital    = regexp.MustCompile(`[A-Z]`)
)

func carriesOperation(method string) bool {
	parts := methodName.FindStringSubmatch(method)
	if parts == nil { // a constructor or a lambda
		return false
	}
	class := strings.ToLower(parts[1])
	name := strings.ToLower(capital.ReplaceAllString(parts[2], "_$0"))
	for _, system := range surface.Systems {
		for _, op := range system.Operations {
			isInName := strings.Contains("_"+name+"_", "_"+op.Name+"_") || strings.HasPrefix(name+"_", "a"+op.Name+"_")
			if isInName || op.Name == name+"_"+class { // as in Subscription.decode
				return true
			}
		}
	}
	return false
}

// check demands an exception for each method that has not run, and such a method for each exception.
func check(ran map[string]bool, exceptions map[string]string) error {
	var problems []error
	needed := map[string]bool{}
	for _, method := range slices.Sorted(maps.Keys(ran)) {
		isExempt := false
		for beginning := range exceptions {
			if !ran[method] && strings.HasPrefix(method, beginning) {
				needed[beginning] = true
				isExempt = true
			}
		}
		if !ran[method] && !isExempt {
			problems = append(problems, fmt.Errorf("no case runs %s; let the adapter call it, or name its test in exceptions.yaml", method))
		}
	}
	for _, beginning := range slices.Sorted(maps.Keys(exceptions)) {
		if !needed[beginning] {
			problems = append(problems, fmt.Errorf("the cases run %s, or it is gone; remove it from exceptions.yaml", beginning))
		}
	}
	return errors.Join(problems...)
}
