package main

import (
	"context"
	"fmt"
	"io"
	"os"
)

// sendFile sends the file of --file. It first reads a regular file to its end, so that a bad line does not leave the
// file half sent.
func (a *app) sendFile(ctx context.Context, t *target, f *sendFlags) error {
	file, err := os.Open(f.input.path)
	if err != nil {
		return usagef("--file: %w", err)
	}
	defer file.Close() //nolint:errcheck // only read
	info, err := file.Stat()
	switch {
	case err != nil:
		return err
	case info.IsDir():
		return usagef("--file %q is a folder", f.input.path)
	case !info.Mode().IsRegular() || info.Size() == 0: // a pipe can be read only once, and /proc tells no sizes
		return a.send(ctx, t, f, file)
	}
	content := func() io.Reader { return io.NewSectionReader(file, 0, info.Size()) }
	if f.input.encoding != nil && isUnmarkedUTF8(content()) {
		return usagef("%q is UTF-8, so leave out --encoding; nothing was sent", f.input.path)
	}
	n, _, err := f.input.forEach(ctx, content(), func(payload string) error {
		_, err := f.optionsFor(payload)
		return err
	})
	if err != nil {
		return fmt.Errorf("%s: %w", f.input.path, a.sendFailed(f.newResult(), f, n, f.input.fromLine, err))
	}
	return a.send(ctx, t, f, content())
}
