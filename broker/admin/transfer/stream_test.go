package transfer

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/file"
	"github.com/eventbroker/eventbroker/broker/internal/archive"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/conformance/kit/natstest"
)

// fileOfSize returns a closed file with this many megabytes of records.
func fileOfSize(t *testing.T, megabytes int) Home {
	h, b := create(t, file.Options{})
	must(b.Create("t", 2))
	for i := range 10 * megabytes {
		must(b.Publish("t", i%2, strings.Repeat("x", 100_000)))
	}
	require.NoError(t, b.Close())
	return h
}

// heapGrowth returns by how much the live heap has grown at most, measured after each 5 MB of each step.
func heapGrowth(t *testing.T, run func(Options) (Summary, error)) int {
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}
	before := heap()
	var last Progress
	var heaps []int
	must(run(Options{Timeout: testTimeout, Progress: func(p Progress) {
		if p.Step != last.Step || p.Done/5e6 != last.Done/5e6 {
			heaps = append(heaps, heap())
		}
		last = p
	}}))
	require.Greater(t, len(heaps), 10)
	return slices.Max(heaps) - before
}

func TestCopy_HoldsFewRecordsInMemory(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	const megabytes = 40
	source := fileOfSize(t, megabytes)
	for _, from := range []Home{source, asArchive(t, source)} {
		assert.Less(t, heapGrowth(t, func(o Options) (Summary, error) {
			return Copy(t.Context(), from, newFile(t), Changes{MaxBytes: new(int64(1e9))}, o)
		}), megabytes*1_000_000/2)
	}
}

// The replicas are programs, and the test is not parallel, because it measures the heap of this process.
func TestCluster_CopiesHoldFewRecordsInMemory(t *testing.T) {
	const megabytes = 40
	c := natstest.New(t, 1, natstest.Options{})
	first, second := Home{URL: c.URL(), Name: "first"}, Home{URL: c.URL(), Name: "second"}
	for _, h := range []Home{first, second} {
		natstest.StartReplica(t, h.URL, h.Name)
	}
	source, backup := fileOfSize(t, megabytes), newFile(t)
	for i, run := range []func(Options) (Summary, error){
		func(o Options) (Summary, error) { return Copy(t.Context(), source, first, Changes{}, o) },
		func(o Options) (Summary, error) { return Copy(t.Context(), first, second, Changes{}, o) },
		func(o Options) (Summary, error) { return Backup(t.Context(), second, backup.Path, o) },
	} {
		assert.Less(t, heapGrowth(t, run), megabytes*1_000_000/2, i)
	}
	assert.EqualValues(t, 10*megabytes, must(Check(t.Context(), backup.Path, Options{})).Event.Records)
}

func TestCluster_ADownloadLeavesNoFile(t *testing.T) {
	c := natstest.New(t, 1, natstest.Options{})
	source, _ := startReplica(t, c, "orders")
	copyTo(t, fileOfSize(t, 1), source, Changes{})
	to := newFile(t)
	folder := filepath.Dir(to.Path)
	for i, temporary := range []string{folder, filepath.Join(folder, "missing")} {
		t.Setenv("TMPDIR", temporary)
		t.Setenv("TMP", temporary)
		target, _ := startReplica(t, c, fmt.Sprint("copy", i))
		copyTo(t, source, target, Changes{Partitions: &Partitions{"t": 1}})
		assert.Len(t, must(open(t, target).Peek("t", "", 0, 0, event.MaxPage)), 10)
	}
	for _, step := range []Step{Reading, Checking} {
		ctx, interrupt := context.WithCancel(t.Context())
		_, err := Backup(ctx, source, to.Path, Options{Timeout: testTimeout, Progress: func(p Progress) {
			if p.Step == step {
				interrupt()
			}
		}})
		interrupt()
		require.ErrorIs(t, err, context.Canceled)
	}
	require.Empty(t, filesOf(to))
	assert.Len(t, filesOf(copyTo(t, source, to, Changes{})), 1)
}

func TestDownload_StartsAgainFromNothing(t *testing.T) {
	for _, d := range []*download{must(newDownload(newFile(t), false)), {}} {
		must(io.WriteString(d, "of the lost replica"))
		require.NoError(t, d.reset())
		must(io.WriteString(d, "new"))
		assert.Equal(t, "new", string(must(io.ReadAll(io.NewSectionReader(d, 0, 100)))))
		d.discard()
	}
}

func TestDownload_HasNoNameThatAKillWouldLeave(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("an open file keeps its name")
	}
	to := newFile(t)
	defer must(newDownload(to, false)).discard()
	assert.Empty(t, filesOf(to))
}

func TestDownload_ForAClusterGoesOnInMemoryIfItsFileFails(t *testing.T) {
	h := newFile(t)
	require.NoError(t, os.WriteFile(h.Path, []byte("first"), 0o600))
	d := &download{file: &archiveFile{File: must(os.Open(h.Path))}, size: 5} // it cannot be written
	_, err := io.WriteString(d, " second")
	require.ErrorAs(t, err, new(*TargetError))
	d.isForCluster = true
	must(io.WriteString(d, " second"))
	assert.Equal(t, "first second", string(must(io.ReadAll(io.NewSectionReader(d, 0, 100)))))
	assert.Empty(t, filesOf(h))
}

// The codec sorts the short name first.
func TestArchive_OfAStreamHasTheBytesOfTheCodec(t *testing.T) {
	t.Setenv("EVENTBROKER_TEST_FILE", "small") // so that every kind of record is in blocks, and in memory
	source, b := create(t, file.Options{Capacity: capacity})
	work(b, 1, 0)
	for _, topic := range []string{"aa", "z", strings.Repeat("b", 70), strings.Repeat("c", 130)} {
		must(b.Create(topic, 2))
		must(b.Publish(topic, 1, topic))
	}
	for _, path := range []string{asArchive(t, source).Path, firstSample.Path} {
		data := must(os.ReadFile(path))
		whole := must(archive.Read(bytes.NewReader(data), codec.Latest))
		streamed := must(archive.Open(bytes.NewReader(data), codec.Latest))
		for level := codec.Archives; level <= codec.Latest; level++ {
			var wanted, got bytes.Buffer
			err := whole.Write(&wanted, level)
			require.Equal(t, err, streamed.Write(&got, level), "a level may lack a field that is set")
			assert.True(t, err != nil || bytes.Equal(wanted.Bytes(), got.Bytes()), "%s at level %d", path, level)
		}
	}
}

// MV-04
func TestCheck_DoesNotFollowADamagedLength(t *testing.T) {
	const megabytes = 10
	from := asArchive(t, fileOfSize(t, megabytes))
	intact := must(os.ReadFile(from.Path))
	for _, text := range []string{"\x02t\x04", "\xc0\x9a\x0cxxx"} { // the topic and a payload, after their lengths
		at := bytes.Index(intact, []byte(text))
		damaged := bytes.Clone(intact)
		binary.PutVarint(damaged[at:], 1<<40)
		require.NoError(t, os.WriteFile(from.Path, damaged, 0o600))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		assert.NotEmpty(t, must(Check(t.Context(), from.Path, Options{})).Faults)
		runtime.ReadMemStats(&after)
		assert.Less(t, int(after.TotalAlloc-before.TotalAlloc), megabytes*1_000_000/2, "%q", text)
	}
}

// A replica reads an archive whole, and Copy streams it. Both must accept the same archives (MV-04).
func TestCopy_RefusesTheMalformedBackupsThatAReplicaRefuses(t *testing.T) {
	if testing.Short() {
		t.Skip("slow")
	}
	from := asArchive(t, usedFile(t))
	intact := must(os.ReadFile(from.Path))
	intact = intact[:len(intact)-crc32.Size]
	random := rand.New(rand.NewPCG(uint64(firstSeed)+1, 2))
	refused := 0
	for range 300 + 3000*rounds {
		data := bytes.Clone(intact)
		at := random.IntN(len(data))
		data[at] = byte(random.IntN(1 << random.IntN(9)))
		data = binary.LittleEndian.AppendUint32(data, crc32.ChecksumIEEE(data))
		a, wanted := archive.Read(bytes.NewReader(data), codec.Latest)
		if wanted == nil {
			_, wanted = a.Check(archive.Event)
		}
		require.NoError(t, os.WriteFile(from.Path, data, 0o600))
		if wanted != nil {
			refused++
			require.Error(t, copyError(t, from, newFile(t)), "byte %d: %v", at, wanted)
		} else {
			require.Empty(t, must(Check(t.Context(), from.Path, Options{})).Faults, "byte %d", at)
		}
	}
	assert.Greater(t, refused, 20)
}

func TestCopy_NoticesABackupThatChangesMeanwhile(t *testing.T) {
	from, to := asArchive(t, fileOfSize(t, 1)), newFile(t)
	changed := bytes.ReplaceAll(must(os.ReadFile(from.Path)), []byte("xxxx"), []byte("yyyy"))
	_, err := Copy(t.Context(), from, to, Changes{}, Options{Progress: func(p Progress) {
		if p.Step == Writing && changed != nil {
			assert.NoError(t, os.WriteFile(from.Path, changed, 0o600))
			changed = nil
		}
	}})
	require.ErrorIs(t, err, broker.ErrDamaged)
	assert.Empty(t, filesOf(to))
}

// copyWithLog copies a file with 1 MB of records, and returns the warnings.
func copyWithLog(t *testing.T, target Home) (string, error) {
	var log strings.Builder
	o := Options{Timeout: testTimeout, Logger: slog.New(slog.NewTextHandler(&log, nil))}
	copied, err := Copy(t.Context(), fileOfSize(t, 1), target, Changes{}, o)
	if err == nil {
		assert.EqualValues(t, 10, copied.Event.Records)
	}
	return log.String(), err
}

// MV-02
func TestCluster_RefusesACopyThatExceedsItsRoom(t *testing.T) {
	t.Parallel()
	const quota = "jetstream {max_file: %d}"
	for text, c := range map[string]struct {
		servers int
		natstest.Options
	}{
		`2,000,\d+ bytes on 1 server, but the NATS account has at most [\d,]+ of 1,500,000 free`: {
			1, natstest.Options{Account: fmt.Sprintf(quota, 1_500_000)}},
		`6,00\d,\d+ bytes on 3 servers, but the NATS account has at most [\d,]+ of 4,500,000 free`: {
			3, natstest.Options{Account: fmt.Sprintf(quota, 4_500_000)}},
		`2,000,\d+ bytes on 1 server, but the NATS server has at most [\d,]+ of 1,500,000 free`: {
			1, natstest.Options{JetStream: "max_file_store: 1500000"}},
	} {
		target, _ := startReplica(t, natstest.New(t, c.servers, c.Options), "orders")
		err := copyError(t, fileOfSize(t, 2), target)
		require.ErrorIs(t, err, broker.ErrDiskFull)
		require.ErrorAs(t, err, new(*TargetError))
		assert.Regexp(t, text, err.Error())

		// The refused copy has taken no room, so a smaller one may begin. It races with the reserve and the pages.
		log, err := copyWithLog(t, target)
		assert.Regexp(t, "the copy and its snapshots may fill the NATS.*other accounts.* free_at_most=", log)
		saved, readErr := Backup(t.Context(), target, newFile(t).Path, Options{Timeout: testTimeout})
		if err != nil {
			require.ErrorIs(t, err, broker.ErrDiskFull)
			require.ErrorContains(t, readErr, "no broker")
			continue
		}
		require.NoError(t, readErr)
		assert.EqualValues(t, 10, saved.Event.Records)
	}
}

func TestCluster_TakesACopyIntoRoomThatAnotherStreamHasOnlyReserved(t *testing.T) {
	t.Parallel()
	c := natstest.New(t, 1, natstest.Options{JetStream: "max_file_store: 100000000"})
	target, _ := startReplica(t, c, "orders")
	conn := must(nats.Connect(c.URL()))
	defer conn.Close()
	js := must(jetstream.New(conn))
	must(js.CreateStream(t.Context(), jetstream.StreamConfig{Name: "other", MaxBytes: 99_900_000}))
	assert.Empty(t, must(copyWithLog(t, target)))
}

func TestCluster_TakesACopyFromAUserWhoMayNotAskForRoom(t *testing.T) {
	t.Parallel()
	c := natstest.New(t, 1, natstest.Options{Logins: "orders"})
	target, _ := startReplica(t, c, "orders")
	target.URL = natstest.As("client", target.URL)
	log := must(copyWithLog(t, target))
	assert.Contains(t, log, "the copy goes on unchecked")
	assert.Contains(t, log, "$JS.API.INFO")
}
