package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/term"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/admin/transfer"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A backup in a pipe passes through a temporary file, because the backup of a file is neither written nor read in
// order. Besides, a slow pipe then holds up no broker.

func isStandardInput(argument string) bool {
	return slices.Contains([]string{"-", "/dev/stdin", "/dev/fd/0", "/proc/self/fd/0"}, argument)
}

func isStandardOutput(argument string) bool {
	return slices.Contains([]string{"-", "/dev/stdout", "/dev/fd/1", "/proc/self/fd/1"}, argument)
}

// fileOf returns the file of a standard stream, or nil.
func fileOf(stream any) *os.File {
	if checked, ok := stream.(*checkedWriter); ok {
		stream = checked.Writer
	}
	if hiding, ok := stream.(address.HidingWriter); ok {
		stream = hiding.Writer
	}
	f, _ := stream.(*os.File)
	return f
}

func isTerminal(stream any) bool {
	f := fileOf(stream)
	return f != nil && term.IsTerminal(int(f.Fd()))
}

// backupToOutput writes a backup to standard output. After that, results go to standard error.
func (a *app) backupToOutput(ctx context.Context, from home) (s transfer.Summary, err error) {
	if isTerminal(a.out) {
		return s, usagef("standard output is a terminal; send the backup to a pipe or a file, for example with " +
			"| gzip > orders.backup.gz")
	}
	out := a.out
	info, err := fileOf(out).Stat()
	isFile := err == nil && info.Mode().IsRegular()
	if isFile && info.Size() > 0 { // restore would take the earlier content for the backup
		return s, usagef("standard output is a file that is not empty; write a backup with >, not with >>")
	}
	other, _ := fileOf(a.err).Stat()
	// Windows cannot tell two pipes apart.
	isKnownPipe := err == nil && info.Mode()&os.ModeNamedPipe != 0 && runtime.GOOS != "windows"
	if os.SameFile(info, other) && (isFile || isKnownPipe) {
		return s, usagef("standard error goes to the same place as the backup, and would damage it; leave out 2>&1")
	}
	a.out = a.err
	err = withTemporaryFile(func(temporary home) error {
		if s, err = a.backup(ctx, from, temporary); err != nil {
			return err
		}
		f, err := osfile.OpenFile(temporary.path, os.O_RDONLY, 0)
		if err != nil {
			return err
		}
		defer f.Close() //nolint:errcheck // it was only read
		if err := copyUntil(ctx, out, f); err != nil {
			return fmt.Errorf("the backup on standard output is incomplete: %w", err)
		}
		if isFile {
			return syncWithFolder(fileOf(out))
		}
		return nil
	})
	return s, err
}

// syncWithFolder syncs a file that the shell has created, and its folder if the system tells its path, as Linux does.
func syncWithFolder(f *os.File) error {
	err := osfile.Sync(f)
	if path, unknown := osfile.RealPath(fmt.Sprint("/proc/self/fd/", f.Fd())); err == nil && unknown == nil {
		err = osfile.SyncFolder(path)
	}
	return err
}

// restoreFromInput restores the backup that comes from standard input.
func (a *app) restoreFromInput(ctx context.Context, to home, changes transfer.Changes) (s transfer.Summary, err error) {
	if a.interactive || isTerminal(a.in) {
		return s, usagef("standard input is a terminal; give the backup as a path, or with < or a pipe")
	}
	err = withTemporaryFile(func(temporary home) error {
		f, err := osfile.OpenFile(temporary.path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		if err != nil {
			return err
		}
		if err := cmp.Or(receiveBackup(ctx, f, a.in), f.Close()); err != nil {
			return fmt.Errorf("%w; the target is unchanged", err)
		}
		if c := findCompression(temporary.path); c != nil {
			return usagef("standard input is compressed with %s; run: %s FILE %s", c.name, c.unpack, restorePipe(to))
		}
		s, err = a.copy(ctx, temporary, to, changes)
		if err != nil {
			return reworded{err, strings.ReplaceAll(err.Error(), strconv.Quote(temporary.path), "standard input")}
		}
		return nil
	})
	return s, err
}

// receiveBackup copies the input. If that does not begin like a backup, it copies only the beginning, because the
// input may be endless. The restore then says what the beginning is.
func receiveBackup(ctx context.Context, to io.Writer, from io.Reader) error {
	var first bytes.Buffer
	if err := copyUntil(ctx, io.MultiWriter(to, &first), io.LimitReader(from, wal.HeaderAreaSize)); err != nil {
		return err
	}
	if !wal.HasMagic(first.Bytes(), wal.EventMagic) && !bytes.HasPrefix(first.Bytes(), []byte(archive.Magic)) {
		return nil
	}
	return copyUntil(ctx, to, from)
}

// withTemporaryFile calls use with a free path in a folder that only this user can read, and then removes that folder.
func withTemporaryFile(use func(home) error) error {
	const advice = "%w\nA backup in a pipe needs a temporary file; set TMPDIR (on Windows, TMP) to a folder with room"
	folder, err := os.MkdirTemp("", "eventbroker-")
	if err != nil {
		return fmt.Errorf(advice, err)
	}
	defer osfile.Retry(func() error { return os.RemoveAll(folder) }) //nolint:errcheck // the work does not depend on it
	path := filepath.Join(folder, "backup")
	err = use(home{path: path, shown: path})
	isFull := osfile.NoRoom(err) != nil || errors.Is(err, broker.ErrDiskFull)
	if isFull && strings.Contains(err.Error(), filepath.Base(folder)) { // otherwise another disk is full
		return fmt.Errorf(advice, err)
	}
	return err
}

// copyUntil is [io.Copy], but returns when ctx ends, even if a pipe blocks. It also fails if ctx has ended together
// with the input, because Ctrl-C may have ended the writer.
func copyUntil(ctx context.Context, to io.Writer, from io.Reader) error {
	done := make(chan error, 1)
	go func() {
		// Without ReadFrom and WriteTo, a file is not locked while the pipe blocks, so the caller can close it.
		_, err := io.Copy(struct{ io.Writer }{to}, struct{ io.Reader }{from})
		done <- err
	}()
	select {
	case err := <-done:
		return cmp.Or(ctx.Err(), err)
	case <-ctx.Done():
		return ctx.Err()
	}
}
