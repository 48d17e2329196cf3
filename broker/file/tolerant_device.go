package file

import (
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// A tolerantDevice reads zeros in place of the pages that the disk has lost. The checksums then show the damage. It is
// not safe for concurrent use.
type tolerantDevice struct {
	device
	lost space // the pages that have failed once; a failing disk may return them only sometimes
}

func (d *tolerantDevice) ReadAt(data []byte, offset int64) (int, error) {
	if all := (space{{offset, int64(len(data))}}); all.without(d.lost).size() == all.size() {
		if n, err := d.device.ReadAt(data, offset); !osfile.Unreadable(err) {
			return n, err
		}
	}
	for done := 0; done < len(data); {
		at := offset + int64(done)
		part := data[done:min(len(data), done+pageSize-int(at%pageSize))]
		n, err := d.readInPage(part, at)
		done += n
		if err != nil {
			return done, err
		}
	}
	return len(data), nil
}

func (d *tolerantDevice) readInPage(data []byte, offset int64) (int, error) {
	if !d.lost.has(offset) {
		if n, err := d.device.ReadAt(data, offset); !osfile.Unreadable(err) {
			return n, err
		}
		d.lost = newSpace(append(d.lost, extent{offset - offset%pageSize, pageSize}))
	}
	return copy(data, wal.Zeros[:]), nil
}
