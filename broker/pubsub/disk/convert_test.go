package disk_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"
	bbolterrors "go.etcd.io/bbolt/errors"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// These tests write the old layouts themselves. ci/suites/released opens files that a release wrote.

func numbers(values ...int64) []byte { return must(binary.Append(nil, binary.BigEndian, values)) }

func flag(yes bool) []byte { return must(binary.Append(nil, binary.BigEndian, yes)) }

func oldCursorKey(topic int64, id engine.CursorID) []byte {
	return slices.Concat(numbers(topic), flag(id.Group), []byte{byte(len(id.Name))}, []byte(id.Name))
}

func putOldLetter(tx *bbolt.Tx, cursor []byte, l engine.DeadLetter, mark []byte) {
	putSealed(tx, "letters", slices.Concat(cursor, numbers(l.ID)), slices.Concat(
		numbers(l.Offset, int64(l.Attempts)), mark, numbers(int64(len(l.Payload))), []byte(l.Payload+l.Error)))
}

// writeOld writes the topics to a new file in layout 1 or 2. Its state before has no topics.
func writeOld(path string, layout int, topics []engine.KeptTopic) {
	options := bbolt.Options{NoGrowSync: true, NoFreelistSync: layout == 2}
	editFile(path, options, func(tx *bbolt.Tx) {
		for _, name := range []string{"topics", "messages", "cursors", "letters"} {
			must(tx.CreateBucket([]byte(name)))
		}
		putSealed(tx, "format", []byte("version"), fmt.Append(nil, "eventbroker pubsub ", layout))
		putTotal(tx, layout)
	})
	editFile(path, options, func(tx *bbolt.Tx) {
		for i, t := range topics {
			number := int64(i + 1)
			putSealed(tx, "topics", numbers(number), append(numbers(int64(t.Options.Retain)), t.Name...))
			for k, payload := range t.Payloads {
				putSealed(tx, "messages", numbers(number, t.Earliest+int64(k)), []byte(payload))
			}
			for _, c := range t.Cursors {
				key := oldCursorKey(number, c.ID)
				p := c.Progress
				progress := numbers(p.Next, int64(p.Attempts), p.Lost, p.Again, int64(p.Retries))
				putSealed(tx, "cursors", key, progress[:8+16*layout])
				for _, l := range c.Letters {
					putOldLetter(tx, key, l, flag(l.ID <= p.Again)[:2-layout])
				}
			}
		}
		putTotal(tx, layout)
	})
}

// putTotal writes the record "total" of layout 2.
func putTotal(tx *bbolt.Tx, layout int) {
	var total int64
	check(tx.ForEach(func(_ []byte, bucket *bbolt.Bucket) error {
		return bucket.ForEach(func(key, record []byte) error {
			if sum := int64(binary.BigEndian.Uint32(record)); string(key) != "total" {
				total += sum * sum
			}
			return nil
		})
	}))
	if layout == 2 {
		putSealed(tx, "format", []byte("total"), numbers(int64(tx.ID()), total))
	}
}

// oldState returns a state whose three cursors each have this number of dead letters. None, half
// and all of them are being redelivered.
func oldState(deadLetters int) []engine.KeptTopic {
	topic := engine.KeptTopic{
		Name:     "t",
		Options:  engine.TopicOptions{Retain: 9},
		Earliest: 4,
		Payloads: []string{"a", "", "c"},
	}
	for i := range 3 {
		c := engine.KeptCursor{
			ID:       engine.CursorID{Name: fmt.Sprint("c", i), Group: i == 2},
			Progress: engine.Progress{Next: 5, Attempts: 1, Lost: 3, Again: int64(i * deadLetters / 2), Retries: 2 * i},
		}
		for id := int64(1); id <= int64(deadLetters); id++ {
			l := engine.DeadLetter{
				ID:       id,
				Offset:   id % 4,
				Attempts: 7,
				Payload:  strings.Repeat("ü", int(id%100)),
				Error:    "no",
			}
			if id <= c.Progress.Again {
				l.Attempts = 0
			}
			if id == 1 && i > 0 {
				l.Attempts = c.Progress.Retries
			}
			c.Letters = append(c.Letters, l)
		}
		topic.Cursors = append(topic.Cursors, c)
	}
	return []engine.KeptTopic{topic, {Name: "empty"}}
}

func newOldFile(t testing.TB, layout, deadLetters int) (path string, state []engine.KeptTopic) {
	path = newPath(t)
	state = oldState(deadLetters)
	writeOld(path, layout, state)
	return path, state
}

const newFormat = "no database of bbolt"

// versionOf returns the record "version" as bbolt finds it, and checks all records with bbolt.
func versionOf(t testing.TB, path string) (version string) {
	db, err := bbolt.Open(path, 0, &bbolt.Options{ReadOnly: true})
	if errors.Is(err, bbolterrors.ErrInvalid) {
		return newFormat
	}
	require.NoError(t, err)
	require.NoError(t, db.View(func(tx *bbolt.Tx) error {
		version = string(tx.Bucket([]byte("format")).Get([]byte("version"))[4:])
		return tx.ForEach(func(_ []byte, bucket *bbolt.Bucket) error { // Check would panic at a replaced meta page
			return bucket.ForEach(func(key, record []byte) error {
				if !bytes.Equal(record, sealed(key, record[4:])) {
					return fmt.Errorf("record %x is damaged", key)
				}
				return nil
			})
		})
	}))
	require.NoError(t, db.Close())
	return version
}

// A file in an old layout opens with all its content, and can then be changed (PS-15).
func TestConvert(t *testing.T) {
	for i, deadLetters := range []int{2, 2, 600, 600} {
		path, state := newOldFile(t, 1+i%2, deadLetters)
		j := open(t, path, disk.Options{})
		same(t, state, must(j.Load()))
		_, err := disk.Open(path, disk.Options{})
		require.ErrorIs(t, err, broker.ErrInUse)
		require.NoError(t, j.Append("empty", 0, "new", 0))
		state[1].Payloads = []string{"new"}
		j, kept := reopen(t, j, path)
		same(t, state, kept)
		require.NoError(t, j.Close())
		require.Equal(t, newFormat, versionOf(t, path))
	}
}

// The file stays the same one, so it keeps its permissions and all its names.
func TestConvert_Links(t *testing.T) {
	path, state := newOldFile(t, 1, 2)
	hard := newPath(t)
	symbolic := newPath(t)
	require.NoError(t, errors.Join(os.Chmod(path, 0o640), os.Link(path, hard)))
	symlink(t, path, symbolic)
	mode := must(os.Stat(path)).Mode()
	j, kept := reopen(t, open(t, symbolic, disk.Options{}), symbolic)
	same(t, state, kept)
	require.NoError(t, j.Close())
	require.Equal(t, newFormat, versionOf(t, hard))
	require.Equal(t, path, must(os.Readlink(symbolic)))
	require.Equal(t, mode, must(os.Stat(path)).Mode())
}

// Of several goroutines that open an old file at the same time, only one converts it.
func TestConvert_Race(t *testing.T) {
	for range rounds(t, 4) {
		path, state := newOldFile(t, 1, 2)
		var wait sync.WaitGroup
		for range 4 {
			wait.Go(func() {
				j, err := disk.Open(path, disk.Options{})
				for errors.Is(err, broker.ErrInUse) {
					j, err = disk.Open(path, disk.Options{})
				}
				if assert.NoError(t, err) {
					assert.Empty(t, difference(state, must(j.Load())))
					assert.NoError(t, j.Close())
				}
			})
		}
		wait.Wait()
	}
}

// The header of a page can count only 65,534 free pages.
func TestConvert_LongFreelist(t *testing.T) {
	const free = 70_000
	path, state := newOldFile(t, 1, 2)
	editFile(path, bbolt.Options{}, func(*bbolt.Tx) {})
	content := must(os.ReadFile(path))
	meta := content[4096*newestMeta(content)+16:][:64]
	order := binary.NativeEndian
	end := order.Uint64(meta[40:])
	overflow := uint64(free * 8 / 4096)
	header := order.AppendUint16(order.AppendUint16(order.AppendUint64(nil, end), 0x10), 0xFFFF)
	list := order.AppendUint64(order.AppendUint32(header,
		uint32(overflow)), free)
	for i := range uint64(free) {
		list = order.AppendUint64(list, end+overflow+1+i)
	}
	order.PutUint64(meta[32:], end)
	order.PutUint64(meta[40:], end+overflow+1+free)
	sum := fnv.New64a()
	must(sum.Write(meta[:56]))
	order.PutUint64(meta[56:], sum.Sum64())
	require.NoError(t, os.WriteFile(path, append(content[:4096*end], list...), 0o600))
	require.NoError(t, os.Truncate(path, int64(4096*(end+overflow+1+free)))) // the free pages are a hole
	j, kept := reopen(t, open(t, path, disk.Options{}), path)
	same(t, state, kept)
	require.NoError(t, j.Close())
}

// newestMeta returns the number of the meta page with the later transaction.
func newestMeta(content []byte) int {
	if binary.NativeEndian.Uint64(content[64:]) > binary.NativeEndian.Uint64(content[4096+64:]) {
		return 0
	}
	return 1
}

// An old file with a flipped bit, or without its end, is refused and not changed, or has its
// state. If the last meta page is damaged, or in layout 2 any page of the last call, that is the state before.
func TestConvert_Damaged(t *testing.T) {
	quiet(t)
	damageOld(t, 1)
	damageOld(t, 2)
}

func damageOld(t *testing.T, layout int) {
	original, state := newOldFile(t, layout, 20)
	v := sample{content: must(os.ReadFile(original)), now: state}
	strict := sample{now: state, earlier: state}
	if layout == 2 {
		strict = v
	}
	path := newPath(t)
	flip := func(at int) {
		damaged := slices.Clone(v.content)
		bit := rand.IntN(8)
		damaged[at] ^= 1 << bit
		if at/4096 == newestMeta(v.content) {
			require.NoError(t, v.checkDamaged(path, damaged), "bit %d of byte %d", bit, at)
		} else {
			require.NoError(t, strict.checkDamaged(path, damaged), "bit %d of byte %d", bit, at)
		}
	}
	for page := range pagesOf(v.content) {
		for _, at := range []int{0, 8, 10, 12, 16, 24, 32} { // the header, and the first records or free pages
			flip(4096*page + at)
		}
		require.NoError(t, strict.checkDamaged(path, v.content[:4096*page+1]), "%d pages", page)
	}
	for range rounds(t, 20) {
		flip(rand.IntN(len(v.content)))
	}
}

// Records with correct checksums that no broker can have written are found before the file is changed.
func TestConvert_WrongRecords(t *testing.T) {
	cursor := oldCursorKey(1, engine.CursorID{Name: "c0"})
	for why, edit := range map[string]func(*bbolt.Tx){
		"a gap between messages": func(tx *bbolt.Tx) { putSealed(tx, "messages", numbers(1, 99), nil) },
		"a short cursor":         func(tx *bbolt.Tx) { putSealed(tx, "cursors", cursor, numbers(5, 0)) },
		"a short dead letter": func(tx *bbolt.Tx) {
			putSealed(tx, "letters", slices.Concat(cursor, numbers(1)), numbers(0, 1))
		},
		"a short key":           func(tx *bbolt.Tx) { putSealed(tx, "letters", []byte{1}, make([]byte, 25)) },
		"a redelivery too late": func(tx *bbolt.Tx) { putOldLetter(tx, cursor, engine.DeadLetter{ID: 9}, flag(true)) },
		"a missing bucket":      func(tx *bbolt.Tx) { check(tx.DeleteBucket([]byte("letters"))) },
	} {
		path, _ := newOldFile(t, 1, 2)
		editFile(path, bbolt.Options{}, edit)
		requireRefused(t, path, why)
	}
}

// A list of free pages that names a page with records shows that the pages are not of one state.
func TestConvert_WrongFreelist(t *testing.T) {
	path := newPath(t)
	payload := strings.Repeat("payload ", 300)
	writeOld(path, 1, []engine.KeptTopic{{Name: "t", Payloads: []string{payload}}})
	content := must(os.ReadFile(path))
	list := binary.NativeEndian.Uint64(pageOf(content, newestMeta(content))[48:])
	binary.NativeEndian.PutUint64(pageOf(content, int(list))[16:], uint64(strings.Index(string(content), payload)/4096))
	require.NoError(t, os.WriteFile(path, content, 0o600))
	requireRefused(t, path, "the page of a message is free")
}

func TestBackup_ReplacesOldLayout(t *testing.T) {
	path, _ := newOldFile(t, 1, 2)
	require.NoError(t, disk.Backup(newScript(1), path))
	j := open(t, path, disk.Options{})
	require.Empty(t, must(j.Load()))
	require.NoError(t, j.Close())
}

// In layout 2, a loss of power may have taken any page of the last call. The conversion undoes that call, and warns.
func TestConvert_LastCallIsUndone(t *testing.T) {
	logged := quiet(t)
	path, state := newOldFile(t, 2, 2)
	editFile(path, bbolt.Options{NoFreelistSync: true}, func(tx *bbolt.Tx) {
		putSealed(tx, "messages", numbers(2, 0), []byte("the last message"))
		putTotal(tx, 2)
	})
	whole := must(os.ReadFile(path))
	same(t, state, must(loadFile(path, bytes.ReplaceAll(whole, []byte("last message"), []byte("lost message")))))
	require.Contains(t, logged.String(), "WARN the last call in the file is incomplete or damaged")
	whole[4096*newestMeta(whole)+32] ^= 1
	same(t, state, must(loadFile(path, whole)))
	require.Contains(t, logged.String(), "WARN a header of the file is damaged")
}

// Without sync, a loss of power left some pages of layout 2 as they were before. Their checksums are right.
func TestConvert_OldPages(t *testing.T) {
	path, _ := newOldFile(t, 2, 2)
	for _, payload := range []string{"one", "two"} { // so that neither meta page has an intact state
		editFile(path, bbolt.Options{NoFreelistSync: true}, func(tx *bbolt.Tx) {
			putTotal(tx, 2)
			putSealed(tx, "messages", numbers(2, 0), []byte(payload))
		})
	}
	requireRefused(t, path, "the total is that of other records")
}

// A file that claims to be huge is refused before it takes as much memory.
func TestConvert_Sparse(t *testing.T) {
	path, _ := newOldFile(t, 2, 2)
	allowHoles(t, path)
	require.NoError(t, os.Truncate(path, 1<<40))
	_, err := disk.Open(path, disk.Options{})
	require.ErrorIs(t, err, broker.ErrDamaged)
}
