package disk

import (
	"cmp"
	"errors"
	"log/slog"
	"os"

	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/internal/osfile"
)

// Open opens the journal at path. If the file does not exist or is empty, Open
// creates a journal there. The folder must exist, and the process must be allowed to
// create files in it.
//
// If the file has an older layout, Open converts it atomically. The version that wrote the
// file cannot open it afterwards.
//
// It fails, and does not change what the file stores, with
//   - [broker.ErrInvalidArgument] if no file can be opened or created at path, or if the
//     file was written by a newer version;
//   - [broker.ErrInUse] if the file is open, in this process or another;
//   - [broker.ErrDamaged] if the file is damaged or not a journal;
//   - [broker.ErrDiskFull] if there is no room for a new file or for the conversion;
//   - [broker.ErrStorage] if the system fails to read or write.
func Open(path string, options Options) (journal *Journal, err error) {
	if options.Sync && options.NoSync {
		return nil, &broker.ArgumentError{Argument: "NoSync", Reason: "cannot be combined with Sync"}
	}
	if err := checkLocal(path); err != nil {
		return nil, err
	}
	err = untilInPlace(path, func() (err error) {
		journal, err = open(path, options)
		return err
	})
	return journal, err
}

func open(path string, options Options) (*Journal, error) {
	l, err := lockPath(path)
	if err != nil {
		return nil, err
	}
	if l.info.Size() == 0 {
		defer l.release()
		return nil, cmp.Or(l.create(), errReplaced) // then the new file is opened
	}
	journal, err := l.open(options)
	if err != nil {
		l.release()
	}
	return journal, err
}

// open opens the journal in the locked file.
func (l *lock) open(options Options) (*Journal, error) {
	state, undone, err := l.findState()
	if err != nil {
		return nil, readError(l.path, err)
	}
	if undone { // bbolt uses the newest meta page that is valid
		if _, err := l.file.WriteAt(make([]byte, pageSize), (1-state.page())*pageSize); err != nil {
			return nil, writeError(l.path, err)
		}
		slog.Warn("the last call in the file is incomplete or damaged, and is undone", slog.String("path", l.path))
	}
	if state.alone { // nothing shows whether the other page was the newer one; the next change overwrites it
		slog.Warn("a header of the file is damaged, so its last call may be undone", slog.String("path", l.path))
	}
	// The last process may have died before it synced the file's name or its last change.
	// The next change overwrites pages of the state before that, which may be all that the disk has.
	if options.Sync {
		if err := l.file.Sync(); err != nil {
			return nil, writeError(l.path, err)
		}
		if err := osfile.SyncFolder(l.absolute); err != nil {
			return nil, err
		}
	}
	j := &Journal{
		path:        l.path,
		lock:        l,
		options:     options,
		transaction: state.transaction,
		total:       state.total,
		topics:      map[string]uint64{},
	}
	if err := j.openDB(); err != nil {
		return nil, err
	}
	err = j.run(func(db *bbolt.DB) error {
		return db.View(func(tx *bbolt.Tx) error { return j.checkFormat(tx, state.layout) })
	})
	if err != nil && !errors.Is(err, errReplaced) {
		err = damagedError(l.path, err)
	}
	if err == nil && state.layout == firstLayout {
		err = j.migrate()
	}
	if err != nil {
		if j.db != nil {
			_ = j.db.Close()
		}
		return nil, err
	}
	return j, nil
}

func (l *lock) findState() (state meta, undone bool, err error) {
	return findState(l.file, l.info.Size(), l.sizeOnDisk())
}

// openDB opens the file with bbolt, which wants to lock it through its own descriptor.
func (j *Journal) openDB() error {
	file, err := osfile.OpenFile(j.lock.absolute, os.O_RDWR, 0)
	if err != nil {
		return openError(j.path, err)
	}
	if err := j.lock.lend(); err != nil {
		return errors.Join(openError(j.path, err), file.Close())
	}
	db, err := openBolt(file)
	if errors.Is(err, bbolterrors.ErrTimeout) {
		return inUseError(j.path)
	}
	if err != nil {
		return openError(j.path, err)
	}
	if err := j.lock.takeBack(file); err != nil {
		_ = db.Close()
		return lockError(j.path, err)
	}
	j.db = db
	j.dbFile = file
	return nil
}

// openBolt opens a file with bbolt. If that fails, it closes the file.
//
// Without NoFreelistSync, each change would write the list of free pages, which never
// gets shorter. bbolt would sync the new pages and then the meta page that refers to them.
// The order does not matter here, because findState undoes a change of which a page is
// missing, so update syncs both at once.
func openBolt(file *os.File) (db *bbolt.DB, err error) {
	err = recoverPanic(func() (err error) {
		db, err = bbolt.Open(file.Name(), 0, &bbolt.Options{
			OpenFile:       func(string, int, os.FileMode) (*os.File, error) { return file, nil },
			Timeout:        1, // do not wait for the lock
			PageSize:       pageSize,
			FreelistType:   bbolt.FreelistMapType,
			NoFreelistSync: true,
			NoSync:         true,
			NoGrowSync:     true,
		})
		return err
	})
	if err != nil {
		_ = unlockFile(file) // after a panic the file is still mapped, which would keep the lock
		_ = file.Close()
		return nil, err
	}
	return db, nil
}

// checkFormat fails if the file lacks a bucket, or if it was changed since it was checked.
func (j *Journal) checkFormat(tx *bbolt.Tx, layout int) error {
	isOtherFile := !j.lock.isInPlace() || uint64(tx.ID()) != j.transaction
	if isOtherFile || (layout != firstLayout && j.checkUnchanged(tx) != nil) {
		return errReplaced
	}
	for _, name := range buckets {
		if tx.Bucket(name) == nil {
			return errForeign
		}
	}
	return nil
}

var (
	errMoved   = errors.New("the file was removed, renamed, replaced or truncated while it was open")
	errChanged = errors.New("another program has changed the file while it was open")
)

// checkUnchanged fails if the file is not as the last change left it.
func (j *Journal) checkUnchanged(tx *bbolt.Tx) error {
	format := tx.Bucket(formatBucket)
	last := totalBody(j.transaction, j.total)
	if format == nil || string(format.Get(totalKey)) != string(seal(totalKey, last)) {
		return errChanged
	}
	return nil
}
