package transfer

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// isArchive reports whether the path has the backup of a cluster. It fails only with [broker.ErrInUse]: if the
// path cannot be read for another reason, package file tells why.
func isArchive(path string) (bool, error) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return false, nil //nolint:nilerr // see above
	}
	f, err := osfile.OpenFile(path, os.O_RDONLY, 0)
	if osfile.InUse(err) {
		return false, explainFile(path, err)
	}
	if err != nil {
		return false, nil //nolint:nilerr // see above
	}
	defer f.Close() //nolint:errcheck // it was only read
	first, _ := io.ReadAll(io.LimitReader(f, int64(len(archive.Magic))))
	return string(first) == archive.Magic, nil
}

// checkArchivePath returns an error unless the path is free, or has an empty file or an earlier backup of a cluster.
func checkArchivePath(path string) error {
	if exists, err := osfile.CheckPath(path); err != nil || !exists {
		return err
	}
	if info, err := os.Stat(path); err != nil || info.Size() == 0 {
		return err
	}
	if isEarlier, err := isArchive(path); isEarlier || err != nil {
		return err
	}
	return osfile.InvalidPath(path, "exists, and a backup of a cluster replaces only an earlier one")
}

// An archiveFile is a new file for an archive. It gets its name only when it is complete.
type archiveFile struct {
	*os.File
	path, resolved string // where it goes, with and without links
}

// createArchiveFile creates a file beside the path. The caller must call discard.
func createArchiveFile(path string) (*archiveFile, error) {
	resolved, err := osfile.RealPath(path)
	if err != nil {
		resolved = path
	}
	f, err := osfile.CreateTemp(resolved)
	if err != nil {
		return nil, explainFile(path, err)
	}
	return &archiveFile{f, path, resolved}, nil
}

// finish puts the file at its path.
func (f *archiveFile) finish() error {
	osfile.TakeAccess(f.File, f.resolved)
	err := errors.Join(f.Sync(), f.Close())
	if err == nil && os.Link(f.Name(), f.resolved) != nil { // a link replaces no file
		err = osfile.Retry(func() error {
			if err := checkArchivePath(f.resolved); err != nil {
				return err
			}
			return osfile.Rename(f.Name(), f.resolved)
		})
	}
	f.discard()
	if err == nil {
		err = osfile.SyncFolder(f.resolved)
	}
	return explainFile(f.path, err)
}

// discard removes the temporary name. It may be repeated.
func (f *archiveFile) discard() {
	_ = f.Close()
	_ = osfile.Remove(f.Name())
}

// writeArchiveFile writes an archive to the path.
func writeArchiveFile(path string, a *archive.Archive, written remote.Meter) error {
	f, err := createArchiveFile(path)
	if err != nil {
		return err
	}
	defer f.discard()
	if err := a.Write(written.Writer(f), codec.Latest); err != nil {
		return explainFile(path, err)
	}
	return f.finish()
}

// explainFile gives a full disk and an open file the errors that they have for a broker's file.
func explainFile(path string, err error) error {
	if osfile.InUse(err) {
		return fmt.Errorf("%w: %q is open in another program", broker.ErrInUse, path)
	}
	if cause := osfile.NoRoom(err); cause != nil {
		return fmt.Errorf("%w: %q: %w", broker.ErrDiskFull, path, cause)
	}
	return err
}
