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

func (j *job) readArchiveFile() (*archive.Archive, error) {
	f, err := osfile.OpenFile(j.from.Path, os.O_RDONLY, 0)
	if err != nil {
		return nil, err
	}
	defer f.Close() //nolint:errcheck // it was only read
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	a, err := archive.Read(io.TeeReader(f, j.begin(Reading, info.Size()).Writer(io.Discard)), codec.Latest)
	if err != nil {
		return nil, fmt.Errorf("%q: %w", j.from.Path, err)
	}
	return a, nil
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

// writeArchiveFile writes the archive, and gives the file its name only when it is complete.
func writeArchiveFile(path string, a *archive.Archive, written remote.Meter) (err error) {
	given := path
	defer func() { err = explainFile(given, err) }()
	if resolved, err := osfile.RealPath(path); err == nil {
		path = resolved
	}
	f, err := osfile.CreateTemp(path)
	if err != nil {
		return err
	}
	err = a.Write(written.Writer(f), codec.Latest)
	if err == nil {
		err = f.Sync()
	}
	err = errors.Join(err, f.Close())
	if err == nil && os.Link(f.Name(), path) != nil { // a link replaces no file
		err = osfile.Retry(func() error {
			if err := checkArchivePath(path); err != nil {
				return err
			}
			return osfile.Rename(f.Name(), path)
		})
	}
	_ = osfile.Remove(f.Name())
	if err != nil {
		return err
	}
	return osfile.SyncFolder(path)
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
