package transfer

import (
	"bytes"
	"os"
	"path/filepath"
)

// A download has the archive of a cluster. The errors of its writes belong to the target.
type download struct {
	file   *archiveFile // nil if it is in memory
	memory []byte
	size   int64
}

// newDownload creates a file beside the target, or for a cluster in the temporary folder. It uses memory if that folder
// is unusable, as in many containers.
func newDownload(to Home) (*download, error) {
	if to.URL != "" {
		f, _ := createArchiveFile(filepath.Join(os.TempDir(), "eventbroker"))
		return &download{file: f}, nil
	}
	f, err := createArchiveFile(to.Path)
	return &download{file: f}, ofTarget(err)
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
	if d.file == nil {
		d.memory = append(d.memory, p...)
	} else if _, err := d.file.WriteAt(p, d.size); err != nil {
		return 0, ofTarget(explainFile(d.file.path, err))
	}
	d.size += int64(len(p))
	return len(p), nil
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
