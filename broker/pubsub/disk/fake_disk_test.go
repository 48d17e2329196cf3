package disk_test

import (
	"bytes"
	"math/rand/v2"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/eventbroker/eventbroker/broker/internal/wal"
	"github.com/eventbroker/eventbroker/broker/pubsub"
	"github.com/eventbroker/eventbroker/broker/pubsub/disk"
)

// An event is a successful call of the system, or something that the program has learned.
type event struct {
	kind    kind
	offset  int64  // of a write; the new size, of a truncate
	data    []byte // of a write
	covers  int    // of a flush: the number of events before it began
	message pubsub.Message
}

type kind string

const (
	say      kind = "say" // a call has returned, or a handler has got the message
	write    kind = "write"
	truncate kind = "truncate"
	flush    kind = "flush"   // sync of the file
	rename   kind = "rename"  // rename to the path of the journal
	publish  kind = "publish" // sync of the folder, which makes a new name durable
)

// A fakeDisk records what journals do to their file. It passes on the writes, but no sync.
type fakeDisk struct {
	// before is called before each event, and makes it fail with its error. Of a failed write, the whole sectors in the
	// first half are written. It may be nil.
	before func(event) error

	limit atomic.Int64 // the size at which the disk is full; 0 for none

	mu     sync.Mutex
	events []event
}

type fakeDevice struct {
	wal.Device
	disk *fakeDisk
}

func (d *fakeDisk) wrap(device wal.Device) wal.Device { return fakeDevice{device, d} }

func (d *fakeDisk) openSmall(path string, options disk.Options) (*disk.Journal, error) {
	return disk.OpenSmall(path, options, d.wrap)
}

// openQuiet opens a journal that does nothing in the background, unless it gets megabytes.
func (d *fakeDisk) openQuiet(path string, options disk.Options) (*disk.Journal, error) {
	return disk.OpenWrapped(path, options, time.Hour, d.wrap)
}

func (d *fakeDisk) add(e event) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.events = append(d.events, e)
}

func (d *fakeDisk) recorded() []event {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clip(d.events)
}

func (d *fakeDisk) count(k kind) (n int) {
	for _, e := range d.recorded() {
		if e.kind == k {
			n++
		}
	}
	return n
}

// isSynced reports whether a flush has covered all writes.
func (d *fakeDisk) isSynced() bool {
	var simulated simulatedDisk
	for _, e := range d.recorded() {
		simulated.take(e)
	}
	return len(simulated.since) == 0
}

func (d *fakeDisk) ask(e event) error {
	if d.before == nil {
		return nil
	}
	return d.before(e)
}

func (f fakeDevice) WriteAt(data []byte, offset int64) (int, error) {
	refusal := f.disk.ask(event{kind: write, offset: offset, data: data})
	if refusal != nil {
		data = data[:max(0, (offset+int64(len(data))/2)/sector*sector-offset)]
	} else if limit := f.disk.limit.Load(); limit > 0 && offset+int64(len(data)) > limit {
		data, refusal = data[:max(0, limit-offset)], syscall.ENOSPC
	}
	if len(data) > 0 {
		must(f.Device.WriteAt(data, offset))
		f.disk.add(event{kind: write, offset: offset, data: bytes.Clone(data)})
	}
	return len(data), refusal
}

func (f fakeDevice) Truncate(size int64) error {
	e := event{kind: truncate, offset: size}
	if err := f.disk.ask(e); err != nil {
		return err
	}
	f.disk.add(e)
	return f.Device.Truncate(size)
}

func (f fakeDevice) Sync() error {
	e := event{kind: flush, covers: len(f.disk.recorded())}
	if err := f.disk.ask(e); err != nil {
		return err
	}
	runtime.Gosched() // lets others write during the sync
	f.disk.add(e)
	return nil
}

// nth returns a function that returns true for the nth event of the kind.
func nth(k kind, n int) func(event) bool {
	var mu sync.Mutex
	return func(e event) bool {
		mu.Lock()
		defer mu.Unlock()
		if e.kind == k {
			n--
		}
		return e.kind == k && n == 0
	}
}

// A simulatedDisk has everything that was flushed. After a loss of power, it may
// have any of the sectors written since then.
type simulatedDisk struct {
	flushed []byte
	since   []event // the field covers has the number of each event
	taken   int     // number of events
	said    int     // number of say events
}

const sector = 512

func (d *simulatedDisk) take(e event) {
	switch e.kind {
	case say:
		d.said++
	case flush:
		for len(d.since) > 0 && d.since[0].covers < e.covers {
			d.flushed = applyEvent(d.flushed, d.since[0], always)
			d.since = d.since[1:]
		}
	case write, truncate:
		e.covers = d.taken
		d.since = append(d.since, e)
	}
	d.taken++
}

func always() bool { return true }

// applyEvent changes the sectors for which the function returns true. The other sectors still make the file grow.
func applyEvent(file []byte, e event, wantSector func() bool) []byte {
	if e.kind == truncate {
		return resize(file, int(e.offset))
	}
	unit := sector
	if e.offset < wal.HeaderAreaSize && len(file) > wal.HeaderAreaSize {
		unit = sector / 2 // the two copies of a header also cover a torn sector
	}
	file = resize(file, max(len(file), int(e.offset)+len(e.data)))
	for at, data := int(e.offset), e.data; len(data) > 0; {
		n := min(len(data), unit-at%unit)
		if wantSector() {
			copy(file[at:], data[:n])
		}
		at, data = at+n, data[n:]
	}
	return file
}

func resize(file []byte, size int) []byte {
	return append(file[:min(len(file), size)], make([]byte, max(0, size-len(file)))...)
}

// crash returns a possible file after a loss of power at this moment: with none, all or some of the writes that were
// not flushed.
func (d *simulatedDisk) crash(rng *rand.Rand) []byte {
	never := func() bool { return false }
	coin := func() bool { return rng.IntN(2) == 0 }
	most := func() bool { return rng.IntN(len(d.since)+1) > 0 }
	wantEvent := []func() bool{never, always, always, coin, coin, most}[rng.IntN(6)]
	wantSector := []func() bool{always, coin}[rng.IntN(2)]
	file := slices.Clone(d.flushed)
	for _, e := range d.since {
		if wantEvent() {
			file = applyEvent(file, e, wantSector)
		}
	}
	if rng.IntN(4) == 0 { // the new size may also be missing
		file = file[:min(len(file), len(d.flushed))]
	}
	return file
}

// compactions counts how often the first copy of the header has got another beginning of the log.
func compactions(events []event) (n int) {
	var first []byte
	for _, e := range events {
		if e.kind == write && e.offset == 0 && !bytes.Equal(first, e.data[20:32]) {
			first = e.data[20:32]
			n++
		}
	}
	return max(n-1, 0)
}
