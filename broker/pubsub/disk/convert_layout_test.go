package disk_test

import (
	"encoding/binary"
	"hash/crc32"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

func sealed(key, body []byte) []byte {
	sum := crc32.Checksum(slices.Concat(key, body), crc32.MakeTable(crc32.Castagnoli))
	return append(binary.BigEndian.AppendUint32(nil, sum), body...)
}

// putSealed stores a record with its checksum, and creates the bucket if it is missing.
func putSealed(tx *bbolt.Tx, bucket string, key, body []byte) {
	check(must(tx.CreateBucketIfNotExists([]byte(bucket))).Put(key, sealed(key, body)))
}

// editFile changes a file in one transaction of bbolt.
func editFile(path string, options bbolt.Options, edit func(*bbolt.Tx)) {
	options.PageSize = 4096
	options.NoSync = true
	db := must(bbolt.Open(path, 0o600, &options))
	check(db.Update(func(tx *bbolt.Tx) error {
		edit(tx)
		return nil
	}))
	check(db.Close())
}

func TestConvert_UnknownVersion(t *testing.T) {
	for _, version := range []string{"", "2", "eventbroker pubsub 0", "eventbroker pubsub 3", "eventbroker queue 2"} {
		path := newPath(t)
		writeOld(path, 1, nil)
		editFile(path, bbolt.Options{}, func(tx *bbolt.Tx) {
			putSealed(tx, "format", []byte("version"), []byte(version))
		})
		requireRefused(t, path, version)
	}
}

// requireRefused checks that Open refuses the file as damaged and does not change it.
func requireRefused(t *testing.T, path, why string) {
	before := must(os.ReadFile(path))
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrDamaged, why)
	require.Equal(t, before, must(os.ReadFile(path)), why)
}
