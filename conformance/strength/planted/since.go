package main

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// changedSince returns the faults whose file or whose entry differs between a commit and the working tree.
func changedSince(ctx context.Context, commit, language string, all []fault) ([]fault, error) {
	names, err := git(ctx, "diff", "-z", "--name-only", "--no-renames", "--end-of-options", commit, "--")
	if err != nil {
		return nil, err
	}
	changedFiles := strings.Split(names, "\x00")
	old, err := listAt(ctx, commit, language)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(all), func(f fault) bool {
		return !slices.Contains(changedFiles, f.file) && slices.ContainsFunc(old, f.isSame)
	}), nil
}

// listAt returns the faults that a commit has for a language. Release 0.2.0 has the lists in another folder.
func listAt(ctx context.Context, commit, language string) ([]fault, error) {
	found, err := git(ctx, "ls-tree", "--name-only", commit, "--", listOf(language), "conformance/planted/"+language+".yaml")
	if err != nil || found == "" {
		return nil, err
	}
	text, err := git(ctx, "cat-file", "blob", commit+":"+strings.TrimSpace(found))
	if err != nil {
		return nil, err
	}
	return parseList([]byte(text), language)
}

// isSame ignores the numbers, because each new entry shifts those after it.
func (f fault) isSame(other fault) bool {
	other.number = f.number
	return f == other
}

// git returns the output of a command.
func git(ctx context.Context, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, strings.TrimSpace(stderr.String()))
	}
	return string(output), nil
}
