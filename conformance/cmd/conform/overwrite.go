package main

import (
	"bytes"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
)

//go:embed report_starts.txt
var reportStarts string

// checkOverwrite returns an error if a report would destroy a file that is not blank and is no report of conform.
func checkOverwrite(name string) error {
	info, _ := os.Stat(name) // nil for a new file; if the file cannot be written, the writer reports that
	if info == nil || !info.Mode().IsRegular() || isStream(name) {
		return nil
	}
	file, err := os.Open(name)
	if err != nil {
		return err
	}
	const enough = 4096
	start, err := io.ReadAll(io.LimitReader(file, enough))
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}
	if len(start) < enough && len(bytes.TrimSpace(start)) == 0 {
		return nil
	}
	// This makes the encoding, the line ends and the indentation irrelevant.
	start = slices.DeleteFunc(start, func(b byte) bool { return b <= ' ' || b > '~' })
	if !regexp.MustCompile(strings.Join(strings.FieldsFunc(reportStarts, isLineEnd), "|")).Match(start) {
		return fmt.Errorf("%s exists and is no report of conform: remove it, or name another file", name)
	}
	return nil
}

func isLineEnd(r rune) bool { return r == '\n' || r == '\r' }

var descriptorName = regexp.MustCompile(`^(/dev/std|/dev/fd/|/proc/)`)

// isStream reports whether others write to the file, too, so that a report is appended. That is true for an open file,
// such as a log to which standard error is redirected, and for the summary of a step in GitHub Actions.
func isStream(name string) bool {
	return descriptorName.MatchString(name) || name == os.Getenv("GITHUB_STEP_SUMMARY")
}

// writeReport appends to a stream, and replaces any other file.
func writeReport(name string, data []byte) error {
	if err := checkOverwrite(name); err != nil { // the file may have appeared during the run
		return err
	}
	if !isStream(name) {
		return replaceFile(name, data)
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o666)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Close())
}

// isAmong reports whether any name is a path or a link to the file.
func isAmong(file os.FileInfo, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		other, err := os.Stat(name)
		return err == nil && os.SameFile(file, other)
	})
}

// replaceFile writes a new file and renames it, so that a kill or a full disk leaves no half report.
// It writes in place to a link, a pipe or a device, and if the folder does not allow the new file.
func replaceFile(name string, data []byte) error {
	const mode = 0o666
	old, _ := os.Lstat(name) // nil for a new file
	if old != nil && !old.Mode().IsRegular() {
		return os.WriteFile(name, data, mode)
	}
	file, err := os.OpenFile(fmt.Sprintf("%s.%d.tmp", name, os.Getpid()), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return os.WriteFile(name, data, mode)
	}
	defer func() { _ = os.Remove(file.Name()) }() // it is gone after the rename
	if old != nil {
		_ = file.Chmod(old.Mode()) // some file systems have no modes
	}
	_, err = file.Write(data)
	if err := errors.Join(err, file.Close()); err != nil {
		return err
	}
	if os.Rename(file.Name(), name) != nil { // for example, a container has mounted the file
		return os.WriteFile(name, data, mode)
	}
	return nil
}
