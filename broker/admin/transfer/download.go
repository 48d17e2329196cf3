package transfer

import (
	"bytes"
	"os"
	"path/filepath"
)

// A download has the archive of a cluster. The errors of its writes belong to the target.
type download struct {
	file         *archiveFile // nil if it is in memory
	memory       []byte
	size         int64
	isForCluster bool
}

// newDownload creates a file beside the target, or for a cluster in the temporary folder. It uses memory if that folder
// is unusable or full, as in many containers.
func newDownload(to Home, isBackup bool) (*download, error) {
	d := &download{isForCluster: to.URL != ""}
	if d.isForCluster {
		to.Path = filepath.Join(os.TempDir(), "eventbroker")
	}
	var err error
	if d.file, err = createArchiveFile(to.Path); err != nil && !d.isForCluster {
		return nil, ofTarget(err)
	}
	if d.file != nil && !isBackup {
		_ = os.Remove(d.file.Name()) // so that a kill leaves no records behind; on Windows, only discard can do that
	}
	return d, nil
}

func (d *download) reset() error {
	d.size = 0
	d.memory = d.memory[:0]
	if d.file == nil {
		return nil
	}
	return ofTarget(d.file.Truncate(0))
}

func (d *download) Write(p []byte) (int, error) {
	if d.file != nil {
		_, err := d.file.WriteAt(p, d.size)
		if err != nil && d.isForCluster {
			err = d.moveToMemory()
		}
		if err != nil {
			return 0, ofTarget(explainFile(d.file.path, err))
		}
	}
	if d.file == nil {
		d.memory = append(d.memory, p...)
	}
	d.size += int64(len(p))
	return len(p), nil
}

func (d *download) moveToMemory() error {
	d.memory = make([]byte, d.size)
	if _, err := d.file.ReadAt(d.memory, 0); err != nil {
		return err
	}
	d.discard()
	d.file = nil
	return nil
}

func (d *download) ReadAt(p []byte, offset int64) (int, error) {
	if d.file == nil {
		return bytes.NewReader(d.memory).ReadAt(p, offset)
	}
	return d.file.ReadAt(p, offset)
}

// discard removes the file. d may be nil.
func (d *download) discard() {
	if d != nil && d.file != nil {
		d.file.discard()
	}
}
