package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/corpus"
	"github.com/eventbroker/eventbroker/conformance/kit/program"
	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/cobra"
)

const programLong = `Print a case as a program that calls the library directly, without the kit. The
program prints the result of each call beside the expected one, and exits with 1
if they differ. Its first lines say how to build and run it, after ci/conform
has built the library.

CASE is the id of a case, or SYSTEM/ID. Cases with threads, and cases with
arguments that the language cannot express, have no program. For other cases
without a program, such as those with services, the error says why.`

func programCommand() *cobra.Command {
	var language string
	var from sources
	cmd := &cobra.Command{
		Use:   "program CASE --language NAME",
		Short: "print a case as a program that calls the library",
		Long:  programLong,
		Example: `  conform program retry-of-the-delivery-in-flight --language python >retry.py
  conform program mine-1 --language cpp --cases ./my-cases`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			if language == "" {
				return fmt.Errorf("--language is missing: one of %s", strings.Join(program.Languages(), ", "))
			}
			c, err := caseNamed(from, args[0])
			if err != nil {
				return err
			}
			text, err := program.Write(c, language)
			if err != nil {
				return err
			}
			_, err = io.WriteString(cmd.OutOrStdout(), text)
			return err
		},
	}
	cmd.Flags().StringVar(&language, "language", "", "`NAME` of the language: "+strings.Join(program.Languages(), ", "))
	from.add(cmd.Flags())
	return cmd
}

// caseNamed returns the only case that the pattern matches.
func caseNamed(from sources, pattern string) (*corpus.Case, error) {
	selected, err := from.matching([]string{pattern})
	if err == nil && len(selected) != 1 {
		err = errors.New(pattern + " matches several cases: name exactly one")
	}
	if err != nil {
		return nil, err
	}
	return &selected[0], nil
}

// asProgram returns the command that prints the case as a program in the language of the
// surface, or "" if there is none.
func asProgram(surface string, from sources, c *corpus.Case) string {
	if _, err := program.Write(c, languageOf(surface)); err != nil {
		return ""
	}
	return quote(os.Args[0]) + " program --language " + languageOf(surface) + from.flags() + " " + c.ID
}

func languageOf(surface string) string {
	if surface == "python-c" {
		return "python" // programs in Python use the accelerator by default
	}
	return surface
}

// program returns a program that repeats the failure of a sequential case. If the case cannot be
// written in the language of the surface, a shell script sends the calls to the adapter.
func (t *targets) program(name string, o runner.Outcome) string {
	if t.given(name) == "" {
		if text, err := program.Write(o.Case, languageOf(name)); err == nil {
			return text
		}
	}
	c, comments := *o.Case, []string{"Sends the calls to the adapter, which prints its hello and then the results."}
	if wrong := o.WrongStep(); wrong != nil {
		c.Steps = c.Steps[:*wrong+1]
		// Without the answer of the adapter, because an interactive zsh runs comments as commands.
		comments = append(comments, fmt.Sprintf("The calls end with step %d, which goes wrong.", *wrong+1))
	}
	input, err := runner.Request(1, &c).Input()
	if err != nil {
		return ""
	}
	if _, line, given := strings.Cut(t.given(name), "="); given {
		return script(comments, inShell(line), input)
	}
	own := ownSurfaces[slices.Index(namesOf(ownSurfaces), name)]
	return script(append(comments, "Run it at the root of the repository."), ownCommand(&own), input)
}
