package main

import (
	"regexp"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/adapter"
)

// inheritedLibraryPath is what a printed command keeps of the caller's folders for libraries. Programs are
// found there, too.
const inheritedLibraryPath = "%PATH%"

var (
	plainWord = regexp.MustCompile(`^[A-Za-z0-9_./\\=:,@%+-]+$`)
	// Backslashes are escapes only before a quote, which includes the closing one.
	escapes = regexp.MustCompile(`(\\*)("|$)`)
)

// quote quotes a word for cmd, and for a program that splits its command line by the rules of C.
func quote(word string) string {
	if plainWord.MatchString(word) {
		return word
	}
	return `"` + strings.ReplaceAll(escapes.ReplaceAllString(word, "$1$1$2"), `"`, `\"`) + `"`
}

// withVariables returns a line for cmd that runs the command with these variables.
func withVariables(variables, command []string) string {
	var line strings.Builder
	for _, variable := range variables {
		line.WriteString(`set "` + variable + `" && `)
	}
	return line.String() + commandLine(command)
}

// inShell returns the line of an adapter as cmd gets it.
func inShell(line string) string { return adapter.QuoteProgram(line) }

// script returns lines for cmd that run the command with this input. The reader must save the input, because a
// script for cmd cannot contain it.
func script(comments []string, command, input string) string {
	comments = append(comments, "First move the lines after the command into the file calls.txt.")
	return "rem " + strings.Join(comments, "\nrem ") + "\n" + command + " <calls.txt\n" + input
}
