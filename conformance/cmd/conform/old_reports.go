package main

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// emptyOldReports empties the reports that the command is to replace, so that no end of the program leaves an earlier
// run's results there, not even a kill. Emptying keeps their links and modes for the new reports. It returns the files.
func emptyOldReports(root *cobra.Command, args []string) (emptied []string) {
	cmd, args := cutCommand(root, args)
	if slices.ContainsFunc(args, helpFlag.MatchString) {
		return nil
	}
	reports, inputs := filesNamed(cmd, args)
	for _, name := range reports {
		info, err := os.Stat(name)
		hasContent := err == nil && info.Mode().IsRegular() && info.Size() > 0
		isReport := hasContent && !isStream(name) && checkOverwrite(name) == nil
		if !isReport || isAmong(info, inputs) {
			continue
		}
		// If the flag lacks its value, it has taken another flag, or an input of diff.
		if strings.HasPrefix(name, "-") || (cmd.Name() == "diff" && mayBeInputOfDiff(name, len(inputs))) {
			continue
		}
		// A file that must not be written stays. For that file, prepare reports the error.
		if _, err := touch(name); err == nil && replaceFile(name, nil) == nil {
			emptied = append(emptied, name)
		}
	}
	return emptied
}

// removeEmpty removes the files that have got no report. It keeps links.
func removeEmpty(names []string) {
	for _, name := range names {
		if info, err := os.Lstat(name); err == nil && info.Mode().IsRegular() && info.Size() == 0 {
			_ = os.Remove(name) // an empty file is no report
		}
	}
}

var helpFlag = regexp.MustCompile(`^(--help(=.*)?|-v?hv?)$`)

// cutCommand returns the first command that an argument names, and the other arguments. If the command is misspelt or
// missing, it returns a similar one or else run, because a job may go on with the old report.
func cutCommand(root *cobra.Command, args []string) (*cobra.Command, []string) {
	root.InitDefaultHelpCmd() // because "help run" is no run
	named := func(word string) *cobra.Command {
		cmd, _, _ := root.Find([]string{word}) // the root for any other word
		return cmd
	}
	for i, word := range args {
		if cmd := named(word); cmd != root {
			return cmd, slices.Concat(args[:i], args[i+1:])
		}
	}
	root.SuggestionsMinimumDistance = 2
	if len(args) > 0 && args[0] != "" {
		for _, name := range root.SuggestionsFor(args[0]) {
			if name[0] == args[0][0] {
				return named(name), args[1:]
			}
		}
	}
	return named("run"), args
}

// filesNamed returns the file of each flag that asks for a report, and all that may be an input. It does not use the
// parser of flags, because that stops at the first mistake.
func filesNamed(cmd *cobra.Command, args []string) (reports, inputs []string) {
	flag, hasFlags := "", true
	for _, word := range args {
		hasFlags = hasFlags && word != "--"
		if name, isFlag := strings.CutPrefix(word, "--"); isFlag && hasFlags {
			var hasValue bool
			if flag, word, hasValue = strings.Cut(name, "="); !hasValue {
				continue
			}
		}
		if hasFlags && writesReport(cmd, flag) {
			reports = append(reports, word)
		} else {
			inputs = append(inputs, word)
		}
		flag = ""
	}
	return reports, inputs
}

func writesReport(cmd *cobra.Command, name string) bool {
	flag := cmd.Flags().Lookup(name)
	if flag == nil {
		return false
	}
	_, found := flag.Annotations[reportAnnotation]
	return found
}

// mayBeInputOfDiff reports whether a file has JSON, even damaged JSON. A report of diff counts only if the command
// has fewer than two inputs.
func mayBeInputOfDiff(name string, inputs int) bool {
	data, err := readInput(name, io.Discard)
	if err != nil {
		return true
	}
	var head struct{ Diff any }
	_ = json.Unmarshal(data, &head) // after an error, Diff is nil
	return (head.Diff == nil || inputs < 2) && bytes.HasPrefix(bytes.TrimSpace(data), []byte("{"))
}
