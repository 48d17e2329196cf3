package eventbroker

import (
	"io"
	"os"
	"strconv"
	"sync"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/address"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// A backupWriter is a [remote.BackupWriter].
type backupWriter struct {
	mu sync.Mutex // one backup at a time, so that an older state never replaces a newer one
}

func (*backupWriter) CheckPath(path string) error { return address.CheckFile(path) }

func (w *backupWriter) WriteSnapshot(path string, take func() (remote.Settings, remote.Streamed, error)) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := file.CheckTarget(path, remote.Settings{}, true); err != nil {
		return err
	}
	settings, snapshot, err := take()
	if err != nil {
		return err
	}
	return writeBackup(path, settings, snapshot)
}

// WriteDownload keeps the download in a file, because a client may have much less memory than a replica.
func (w *backupWriter) WriteDownload(path string, from remote.Downloader) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := file.CheckTarget(path, remote.Settings{}, true); err != nil {
		return err
	}
	d, err := newDownload(path)
	if err != nil {
		return err
	}
	defer d.discard()
	if err := from.Download(d.begin); err != nil {
		return err
	}
	a, err := archive.Open(d.file, codec.Latest)
	if err != nil {
		return err
	}
	snapshot, found := a.Snapshots[archive.Event].(remote.Streamed)
	if !found {
		return &broker.ArgumentError{Argument: "broker", Reason: "is gone, because its cluster was reset"}
	}
	return writeBackup(path, a.Settings[archive.Event], snapshot)
}

// writeBackup writes a snapshot as the backup of a file (FI-09).
func writeBackup(path string, settings remote.Settings, snapshot remote.Streamed) (err error) {
	defer remote.CatchBlockError(&err)
	instant, err := file.NewInstant(settings, snapshot, 0)
	if err != nil {
		return err
	}
	dropExpired := instant.Machine.(remote.Expirer).ExpiryCall(codec.Latest)
	instant.Machine.(remote.FileMachine).Replay(remote.Entry{Time: time.Now(), Level: codec.Latest, Call: dropExpired})
	if _, err := instant.Machine.Fit(settings); err != nil {
		return err
	}
	return instant.Write(path, settings, true, func(int64) error { return nil })
}

// A download is a temporary file beside a backup. Its errors name the backup.
type download struct {
	file *os.File
	path string // of the backup
}

func newDownload(path string) (*download, error) {
	f, err := osfile.CreateTemp(path)
	if cause := osfile.WrongPath(err); cause != nil {
		return nil, osfile.InvalidPath(path, "cannot be opened for writing: "+cause.Error())
	}
	if err != nil {
		return nil, osfile.WriteError(strconv.Quote(path), err)
	}
	_ = os.Remove(f.Name()) // so that a kill leaves no records behind; on Windows, only discard can do that
	return &download{f, path}, nil
}

// begin empties the file.
func (d *download) begin() (io.Writer, error) {
	if err := d.file.Truncate(0); err != nil {
		return nil, osfile.WriteError(strconv.Quote(d.path), err)
	}
	return io.NewOffsetWriter(d, 0), nil
}

func (d *download) WriteAt(p []byte, offset int64) (int, error) {
	n, err := d.file.WriteAt(p, offset)
	if err != nil {
		return n, osfile.WriteError(strconv.Quote(d.path), err)
	}
	return n, nil
}

func (d *download) discard() {
	_ = d.file.Close()
	_ = osfile.Remove(d.file.Name())
}
