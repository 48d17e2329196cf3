package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/conformance/kit/runner"
	"github.com/spf13/pflag"
)

// knownFlags are the flags for the list of known failures.
type knownFlags struct {
	given   []string
	written string
}

func (f *knownFlags) add(flags *pflag.FlagSet) {
	flags.StringArrayVar(&f.given, "known-failing", nil, "`FILE` with a list of known failures; may be repeated")
	flags.StringVar(&f.written, "write-known-failing", "", "write or update the list of known failures in this `FILE`")
}

func (f *knownFlags) files() []string {
	if f.written != "" {
		return []string{f.written}
	}
	return f.given
}

// read returns the entries of all lists. If a list is to be written, it first checks that this is possible.
func (f *knownFlags) read(warnings io.Writer) (all []runner.Known, _ error) {
	if f.written != "" {
		if err := f.checkWritten(); err != nil {
			return nil, fmt.Errorf("--write-known-failing: %w", err)
		}
	}
	for _, name := range f.files() {
		_, list, err := f.load(name, warnings)
		if err != nil {
			return nil, err
		}
		for _, entry := range list {
			if len(f.given) > 1 {
				entry.File = name
			}
			all = append(all, entry)
		}
	}
	return all, nil
}

func (f *knownFlags) checkWritten() error {
	info, err := os.Stat(f.written)
	switch {
	case strings.HasPrefix(f.written, "-"), isStream(f.written), err == nil && !info.Mode().IsRegular():
		return fmt.Errorf("expected the name of a file, not %s", f.written)
	case slices.ContainsFunc(f.given, func(name string) bool { return filepath.Clean(name) != filepath.Clean(f.written) }):
		return errors.New("the run uses the list that it writes, so leave out --known-failing")
	}
	if _, err := os.Lstat(f.written); errors.Is(err, os.ErrNotExist) {
		defer func() { _ = os.Remove(f.written) }() // touch creates it
	}
	_, err = touch(f.written)
	return err
}

// load returns the text and the entries of a list. A list that is to be written may be missing.
func (f *knownFlags) load(name string, warnings io.Writer) (string, []runner.Known, error) {
	data, err := readInput(name, warnings)
	if err != nil && (f.written == "" || !errors.Is(err, os.ErrNotExist)) {
		return "", nil, err
	}
	list, err := runner.ParseKnown(string(data))
	switch {
	case err != nil && f.written != "":
		return "", nil, fmt.Errorf("%s exists and is no list of known failures: %w", f.written, err)
	case err != nil:
		return "", nil, fmt.Errorf("%s: %w", name, err)
	}
	return string(data), list, nil
}

// write finds the flaky cases of the reports, updates the file, and returns its list. If an adapter is broken or
// breaks now, its report says so, and the file stays as it is.
func (f *knownFlags) write(
	ctx context.Context, p plan, reports []runner.Report, notices io.Writer,
) ([]runner.Known, error) {
	isBroken := func(r runner.Report) bool { return r.Broken != nil }
	findings := slices.Clone(reports)
	for i, s := range p.surfaces {
		if !slices.ContainsFunc(reports, isBroken) {
			fmt.Fprintf(notices, "repeating the cases on %s, to find flaky cases\n", s.Name)
			findings[i] = runner.FindFlaky(ctx, s, reports[i])
			reports[i].Broken, reports[i].Stderr = findings[i].Broken, findings[i].Stderr
		}
	}
	old, list, err := f.load(f.written, io.Discard) // again, because the user may have edited it during the run
	if err := cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	if slices.ContainsFunc(reports, isBroken) {
		fmt.Fprintf(notices, "%s is not written, because an adapter is broken\n", f.written)
		return list, nil
	}
	text, err := runner.RewriteKnown(old, findings, p.all)
	if err == nil && text != old {
		err = replaceFile(f.written, []byte(text))
	}
	if err != nil {
		return nil, err
	}
	list, err = runner.ParseKnown(text)
	fmt.Fprintf(notices, "entries in %s: %d\n", f.written, len(list))
	return list, err
}
