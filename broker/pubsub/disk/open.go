package disk

import (
	"bytes"
	"cmp"
	"log/slog"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/internal/wal"
)

// Open opens the journal at path. If the file does not exist or is empty, Open
// creates a journal there. The folder must exist.
//
// If the file has an older format, Open converts it atomically. The version that wrote the
// file cannot open it afterwards.
//
// It fails, and does not change what the file stores, with
//   - [broker.ErrInvalidArgument] if no file can be opened or created at path, if the
//     file was written by a newer version, or if both Sync and NoSync are set;
//   - [broker.ErrInUse] if the file is open, in this process or another;
//   - [broker.ErrDamaged] if the file is damaged or not a journal;
//   - [broker.ErrDiskFull] if there is no room for a new file or for the conversion;
//   - [broker.ErrStorage] if the system fails to read or write.
func Open(path string, options Options) (*Journal, error) { return open(path, options, defaultTuning) }

func open(path string, options Options, t tuning) (journal *Journal, err error) {
	if options.Sync && options.NoSync {
		return nil, &broker.ArgumentError{Argument: "NoSync", Reason: "cannot be combined with Sync"}
	}
	if err := checkLocal(path); err != nil {
		return nil, err
	}
	err = untilInPlace(path, func() error {
		l, err := lockPath(path)
		if err != nil {
			return err
		}
		journal = &Journal{lock: l, options: options, tuning: t}
		if err := journal.open(); err != nil {
			l.removeIfNew()
			l.release()
			return err
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return journal, nil
}

// open reads the locked file, and prepares it for changes.
func (j *Journal) open() error {
	device, path := j.lock.device, j.lock.path
	if j.tuning.wrap != nil {
		device = j.tuning.wrap(device)
	}
	area, err := j.lock.prepare(device)
	if err != nil {
		return err
	}
	h, err := decodeHeader(area)
	if err != nil {
		return readError(path, err)
	}
	info, err := j.lock.file.Stat()
	if err != nil {
		return openError(path, err)
	}
	var isTorn bool
	if j.log, j.state, isTorn, err = replay(device, info.Size(), h); err != nil {
		return readError(path, err)
	}
	if err := j.log.recover(area, h, isTorn); err != nil {
		return osfile.WriteError(path, err)
	}
	// The last process may have died before it synced the file's name.
	if err := osfile.SyncFolder(j.lock.absolute); err != nil {
		return err
	}
	if isTorn && info.Size() > wal.HeaderAreaSize { // a shorter file was still being created
		slog.Warn("the last changes in the file are incomplete, and are cut off", slog.String("path", path))
	}
	j.syncer = wal.NewSyncer(j.sync)
	j.maintaining.Lock()
	defer j.maintaining.Unlock()
	j.compactWhileDue()
	_ = j.advanceHeader() // a full disk must not keep subscribers from their messages
	return j.failure()
}

// prepare gives an empty or old file the current format, and returns its header area.
func (l *lock) prepare(device wal.Device) ([]byte, error) {
	area, err := readHeaderArea(device)
	switch {
	case err != nil:
		return nil, openError(l.path, err)
	case isBlank(area):
		err = l.create(device)
	case isOldFormat(area):
		err = l.convert(device, area)
	default:
		return area, nil
	}
	if err != nil {
		return nil, err
	}
	if area, err = readHeaderArea(device); err != nil {
		return nil, openError(l.path, err)
	}
	return area, nil
}

// isBlank reports whether the file is empty, or a loss of power has left only zeros of the first write of create.
func isBlank(area []byte) bool { return wal.IsBlank(area) && len(area)%wal.HeaderSize == 0 }

// create writes an empty log. The first sector alone is a valid file, so it comes first.
func (l *lock) create(device wal.Device) error {
	h := header{First: newJump(wal.HeaderAreaSize)}
	_, err := device.WriteAt(h.encode(), 0)
	if err = cmp.Or(err, device.Sync()); err == nil {
		_, err = wal.Fill(device, wal.HeaderSize, wal.HeaderAreaSize)
	}
	if err == nil {
		_, err = writeSnapshot(device, h.First, nil, nil)
	}
	if err != nil {
		_ = device.Truncate(0)
		return osfile.WriteError(l.path, err)
	}
	return nil
}

// recover makes the disk have what a replay has found, with an end marker and two equal copies of the header h.
//
// The last process may have died before it synced. Handlers must not get its messages before the disk has them, and
// the space that h leaves free must not be used while the disk has an older header.
func (l *log) recover(area []byte, h header, isTorn bool) error {
	l.header = h
	if err := l.device.Sync(); err != nil {
		return err
	}
	var err error
	if isTorn {
		if err = l.grow(l.run().end + jumpSize); err == nil {
			err = l.writeEndMarker()
		}
	}
	for which := range int64(2) { // at most one copy differs
		if has := area[min(int64(len(area)), which*wal.PageSize):]; err == nil && !bytes.HasPrefix(has, h.encode()) {
			err = l.writeHeader(which, h)
		}
	}
	if err != nil || l.writes.Swap(0) == 0 {
		return err
	}
	return l.device.Sync()
}
