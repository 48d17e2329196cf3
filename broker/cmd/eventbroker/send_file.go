package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
)

// sendFile sends the file of --file. It first reads a regular file to its end, so that a bad line does not leave the
// file half sent.
func (a *app) sendFile(ctx context.Context, t *target, f *sendFlags) error {
	path := f.input.path
	info, err := os.Stat(path)
	switch {
	case err != nil: // Open names the cause
	case info.IsDir():
		return usagef("--file %q is a folder", path)
	case !info.Mode().IsRegular() || info.Size() == 0: // a pipe can be read only once, and /proc tells no sizes
		stream := openInBackground(path)
		defer stream.Close() //nolint:errcheck // always nil
		return a.send(ctx, t, f, stream)
	}
	file, err := os.Open(path)
	if err != nil {
		return usagef("--file: %w", err)
	}
	defer file.Close() //nolint:errcheck // only read
	size, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	content := func() io.Reader { return io.NewSectionReader(file, 0, size) }
	if n, err := f.dryRun(ctx, t, content()); err != nil {
		failure := &sendFailure{cause: err, at: inputPosition{number: n}}
		return fmt.Errorf("%s: %w", path, a.sendFailed(f.newResult(), f, failure, f.input.fromLine))
	}
	return a.send(ctx, t, f, content())
}

// dryRun returns the first line that the target would refuse as invalid. It asks a broker in memory with the same
// limits, which is full after one record, but still validates the others.
func (f *sendFlags) dryRun(ctx context.Context, t *target, source io.Reader) (line int, _ error) {
	b, err := event.New(1, f.input.limits)
	if err != nil {
		return 0, err
	}
	defer b.Close() //nolint:errcheck // always nil in memory
	if _, err := b.Create(t.topic, t.status.Partitions); err != nil {
		return 0, err
	}
	at, err := f.input.forEach(ctx, source, func(payload string, _ inputPosition) error {
		options, err := f.optionsFor(payload)
		if err != nil {
			return err
		}
		options.Timeout = 0
		if _, err := b.Send(ctx, t.topic, payload, options); !errors.Is(err, broker.ErrFull) {
			return err
		}
		return nil
	})
	return at.number, err
}

// openInBackground returns the content of a file. Opening a named pipe waits for its writer, and must not hold up
// Ctrl-C.
func openInBackground(path string) io.ReadCloser {
	reader, writer := io.Pipe()
	go func() {
		file, err := os.Open(path)
		if err == nil {
			_, err = io.Copy(writer, file)
			_ = file.Close() // only read
		}
		writer.CloseWithError(err)
	}()
	return reader
}
