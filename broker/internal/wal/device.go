package wal

import (
	"io"
	"os"
)

// A Device is an open file. Tests replace it to imitate faults.
type Device interface {
	io.ReaderAt
	io.WriterAt
	Truncate(size int64) error
	Sync() error
}

// A DataFile is a [Device] that syncs only what is needed to read it.
type DataFile struct{ *os.File }

// Zeros must not be changed. It is short, because Linux caches a long write in large pages, in which each short write
// is slow.
var Zeros [16 << 10]byte

// Fill writes zeros, and returns how far it has come. Then a full disk shows before the space is needed,
// and later syncs need not write the size of the file.
func Fill(device io.WriterAt, from, to int64) (int64, error) {
	for from < to {
		n := min(to-from, int64(len(Zeros))-from%int64(len(Zeros)))
		if _, err := device.WriteAt(Zeros[:n], from); err != nil {
			return from, err
		}
		from += n
	}
	return from, nil
}
