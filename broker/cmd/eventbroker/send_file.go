package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/payloads"
)

// sendFile sends the file of --file.
func (a *app) sendFile(ctx context.Context, t *target, f *sendFlags) error {
	path := f.input.path
	info, err := os.Stat(path)
	switch {
	case err != nil: // Open names the cause
	case info.IsDir():
		return usagef("--file %q is a folder", path)
	case !canBeReadTwice(info):
		stream := openInBackground(path)
		defer stream.Close() //nolint:errcheck // always nil
		return a.send(ctx, t, f, stream)
	}
	file, err := os.Open(path)
	if err != nil {
		return usagef("--file: %w", err)
	}
	defer file.Close() //nolint:errcheck // only read
	return a.checkAndSend(ctx, t, f, file, path)
}

// sendStandardInput sends the PAYLOAD or standard input, which may be a file, too.
func (a *app) sendStandardInput(ctx context.Context, t *target, f *sendFlags) error {
	if file := fileOf(a.in); file != nil && f.input.payload == "" {
		if info, err := file.Stat(); err == nil && canBeReadTwice(info) {
			return a.checkAndSend(ctx, t, f, file, "standard input")
		}
	}
	return a.send(ctx, t, f, a.in)
}

// canBeReadTwice reports false for a pipe, and for a file in /proc, which tells no size.
func canBeReadTwice(info os.FileInfo) bool { return info.Mode().IsRegular() && info.Size() > 0 }

// checkAndSend sends the rest of a file. It first reads it to its end, so that a bad line does not leave it half sent.
func (a *app) checkAndSend(ctx context.Context, t *target, f *sendFlags, file *os.File, name string) error {
	start, err := file.Seek(0, io.SeekCurrent) // a script may have read the first lines
	if err != nil {
		return err
	}
	end, err := file.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	content := func() io.Reader { return io.NewSectionReader(file, start, end-start) }
	if at, err := f.dryRun(ctx, t, content()); err != nil {
		at.Blank = 0
		failure := &sendFailure{cause: err, at: at}
		return fmt.Errorf("%s: %w", name, a.sendFailed(f.newResult(), f, failure, f.input.fromLine))
	}
	return a.send(ctx, t, f, content())
}

// dryRun returns the first line that the target would refuse as invalid. It asks a broker in memory with the same
// limits, which is full after one record, but still validates the others.
func (f *sendFlags) dryRun(ctx context.Context, t *target, source io.Reader) (at payloads.Position, _ error) {
	b, err := event.New(1, f.input.limits)
	if err != nil {
		return at, err
	}
	defer b.Close() //nolint:errcheck // always nil in memory
	if _, err := b.Create(t.topic, t.status.Partitions); err != nil {
		return at, err
	}
	longest := -1
	return f.input.forEach(ctx, source, func(payload string, _ payloads.Position) error {
		// Asking the broker is slow. The text is checked already, so with equal options only a greater length can fail.
		if f.idField == "" && f.keyField == "" && len(payload) <= longest {
			return nil
		}
		longest = len(payload)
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
