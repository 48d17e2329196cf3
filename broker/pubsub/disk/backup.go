package disk

import (
	"cmp"
	"errors"
	"os"

	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker/internal/osfile"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// Backup writes the state of a broker to a new file at path, from which [Open] can open
// it. b is a *pubsub.Broker, with or without a journal. Other goroutines may use the
// broker: the file has its state at one instant. When Backup returns nil, the file is on
// the disk.
//
// If path names an earlier backup, the new one replaces it when it is complete.
//
// It fails with
//   - [broker.ErrClosed] if the broker is closed;
//   - [broker.ErrInvalidArgument] if no file can be created at path, or if the file there is
//     damaged, does not belong to a broker, or was written by a newer version;
//   - [broker.ErrInUse] if a broker has the file at path open;
//   - [broker.ErrDiskFull] if there is no room, and [broker.ErrStorage] if the system fails to
//     write. Then an earlier backup remains.
func Backup(b interface {
	State() ([]engine.KeptTopic, error)
}, path string) error {
	topics, err := b.State()
	if err != nil {
		return err
	}
	return untilInPlace(path, func() error { return backup(topics, path) })
}

func backup(topics []engine.KeptTopic, path string) error {
	l, err := lockPath(path)
	if err != nil {
		return err
	}
	defer l.release()
	if l.info.Size() > 0 {
		_, _, err := l.findState()
		if errors.As(err, new(newerError)) {
			return readError(path, err)
		}
		if err != nil {
			return osfile.InvalidPath(path, "is not the file of a broker, or it is damaged")
		}
	}
	return l.replace(topics, l.moveIn)
}

// replace replaces the locked file with a journal that has these topics. It writes the journal under another name, and
// calls install with that name when it is complete. So there is never an incomplete file at the path.
func (l *lock) replace(topics []engine.KeptTopic, install func(name string) error) error {
	if err := l.writeAndInstall(topics, install); err != nil {
		if l.created && l.info.Size() == 0 {
			_ = l.remove()
		}
		return openError(l.path, err)
	}
	return osfile.SyncFolder(l.absolute)
}

func (l *lock) writeAndInstall(topics []engine.KeptTopic, install func(name string) error) error {
	file, err := osfile.CreateTemp(l.absolute)
	if err != nil {
		return err
	}
	l.copyPermissions(file)
	err = recoverPanic(func() error { return write(file, topics) })
	if err == nil {
		err = install(file.Name())
	}
	if err != nil {
		_ = osfile.Remove(file.Name())
	}
	return err
}

// write writes a journal to an empty file and closes it.
func write(file *os.File, topics []engine.KeptTopic) error {
	db, err := openBolt(file)
	if err != nil {
		return err
	}
	w := writer{db: db}
	w.begin()
	w.format()
	for i, t := range topics {
		w.topic(uint64(i+1), t)
	}
	w.commit()
	w.begin() // so that both meta pages have the whole state
	w.commit()
	if w.err == nil {
		w.err = db.Sync()
	}
	return cmp.Or(w.err, db.Close())
}

// A writer writes records to a new file. It commits after about maxChange bytes, because
// bbolt keeps uncommitted records in memory. After an error it does nothing more.
type writer struct {
	db *bbolt.DB
	change
	size int // bytes in this change
	err  error
}

const maxChange = 4 << 20

func (w *writer) begin() {
	if w.err == nil {
		w.tx, w.err = w.db.Begin(true)
		w.size = 0
	}
}

func (w *writer) commit() {
	if w.err == nil {
		w.err = w.finish()
	}
	if w.err == nil {
		w.err = w.tx.Commit()
	}
	if w.err != nil && w.tx != nil {
		_ = w.tx.Rollback() // otherwise Close would wait for it
	}
}

func (w *writer) put(bucket, key, body []byte) {
	w.size += len(key) + len(body)
	if w.size > maxChange {
		w.commit()
		w.begin()
	}
	if w.err == nil {
		w.tx.Bucket(bucket).FillPercent = fill
		w.err = w.change.put(bucket, key, body)
	}
}

// format creates the buckets of an empty journal.
func (w *writer) format() {
	for _, name := range buckets {
		if w.err == nil {
			_, w.err = w.tx.CreateBucket(name)
		}
	}
	w.put(formatBucket, versionKey, versionBody())
}

func (w *writer) topic(number uint64, t engine.KeptTopic) {
	w.put(topicBucket, topicKey(number), topicBody(t.Name, t.Options))
	for i, payload := range t.Payloads {
		w.put(messageBucket, messageKey(number, t.Earliest+int64(i)), []byte(payload))
	}
	for _, c := range t.Cursors {
		key := cursorKey(number, c.ID)
		w.put(cursorBucket, key, progressBody(c.Progress))
		for _, l := range c.Letters {
			w.put(deadLetterBucket, deadLetterKey(key, l.ID), deadLetterBody(l))
		}
	}
}
