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

// putSealed stores a record with its checksum, and creates the bucket if it is missing.
func putSealed(tx *bbolt.Tx, bucket string, key, body []byte) {
	sum := crc32.Checksum(slices.Concat(key, body), crc32.MakeTable(crc32.Castagnoli))
	check(must(tx.CreateBucketIfNotExists([]byte(bucket))).Put(key,
		append(binary.BigEndian.AppendUint32(nil, sum), body...)))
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

// A file of a newer version is refused as such. It is not changed, although its previous
// state has a layout that this version could open (PS-15).
func TestOpen_NewerLayout(t *testing.T) {
	for name, edit := range map[string]func(*bbolt.Tx){
		"only the version": func(*bbolt.Tx) {},
		"other buckets and records": func(tx *bbolt.Tx) {
			check(tx.DeleteBucket([]byte("cursors")))
			for i := range int64(300) { // so that the version is below branch pages
				check(must(tx.CreateBucket(numbers(i))).Put([]byte("key"), []byte("no checksum")))
				check(tx.Bucket([]byte("format")).Put(numbers(i), make([]byte, 50)))
			}
		},
	} {
		for _, noFreelist := range []bool{false, true} {
			path := newPath(t)
			require.NoError(t, open(t, path, disk.Options{}).Close())
			editFile(path, bbolt.Options{NoFreelistSync: noFreelist}, func(tx *bbolt.Tx) {
				putSealed(tx, "format", []byte("version"), []byte("eventbroker pubsub 10"))
				edit(tx)
			})
			before := must(os.ReadFile(path))
			_, openErr := disk.Open(path, disk.Options{})
			for _, err := range []error{openErr, disk.Backup(newScript(1), path)} {
				require.Equal(t, "path", argumentOf(err), "%s: %v", name, err)
				require.NotErrorIs(t, err, broker.ErrDamaged, name)
				require.Regexp(t, "newer version .* layout 10, .* upgrade", err.Error(), name)
			}
			require.Equal(t, before, must(os.ReadFile(path)), name)
		}
	}
}

func TestOpen_UnknownVersion(t *testing.T) {
	for _, version := range []string{"", "3", "eventbroker pubsub 0", "eventbroker pubsub two", "eventbroker queue 3"} {
		path := newPath(t)
		writeOld(path, nil)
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
