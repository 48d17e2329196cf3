package disk

import (
	"cmp"
	"log/slog"
	"os"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/address"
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
	if err := cmp.Or(checkMeant(path), checkLocal(path)); err != nil {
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

// checkMeant refuses what the event broker refuses as the name of a new file, such as "memory:" or "~/state.db".
func checkMeant(path string) error {
	if _, err := os.Lstat(path); err == nil || path == "" {
		return nil
	}
	return address.CheckFile(path)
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
	if err := j.log.recover(h, isTorn); err != nil {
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
	// A full disk must not keep subscribers from their messages.
	_ = j.advanceHeader()
	if len(j.state.topics) > 0 { // a converted file and a backup lack the room
		_ = j.locked(func() error { return j.log.grow(j.wantedSize()) })
		_ = j.syncAll()
	}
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
// the space that h leaves free must not be used while the disk has an older header. A sync alone is not enough: after a
// failed sync, the system still has the bytes, but would never try to write them again.
func (l *log) recover(h header, isTorn bool) error {
	if isTorn {
		if err := l.grow(l.run().end + jumpSize); err != nil {
			return err
		}
	}
	if err := l.rewrite(h.Length); err != nil {
		return err
	}
	for which := range int64(2) { // a sync follows each copy, so a loss of power can tear only one of them
		if err := l.writeHeader(which, h); err != nil {
			return err
		}
		if err := l.device.Sync(); err != nil {
			return err
		}
	}
	l.writes.Store(0)
	return nil
}

// rewrite writes the frames that follow this many bytes of the log again, and the end marker.
func (l *log) rewrite(skip int64) error {
	buffer := make([]byte, len(wal.Zeros))
	for _, run := range l.runs {
		for at := run.start + skip; at < run.end; at += int64(len(buffer)) {
			data := buffer[:min(int64(len(buffer)), run.end-at)]
			if _, err := l.device.ReadAt(data, at); err != nil {
				return err
			}
			if err := l.write(data, at); err != nil {
				return err
			}
		}
		skip = max(0, skip-(run.end-run.start))
	}
	return l.writeEndMarker()
}
