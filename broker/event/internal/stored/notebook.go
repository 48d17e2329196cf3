package stored

import (
	"encoding/binary"
	"slices"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event/internal/base"
	"github.com/eventbroker/eventbroker/broker/event/internal/block"
	"github.com/eventbroker/eventbroker/broker/internal/codec"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// NotesLevel is the level from which a call of a file has notes.
const NotesLevel codec.Level = 6

// maxNotes limits the notes of one call. A call that has read more is cheaper as a checkpoint.
const maxNotes = 8 << 10

// A Notebook is the [remote.BlockReader] of a file's state machine. It notes what a change learns from blocks, and the
// journal stores these notes with the call. A replay takes the same facts from the notes. So it repeats no search, and
// has the same effect if a block is damaged by then.
//
// Blocks never change, so a note is only a shortcut: a replay that finds no note reads the block. Only a missing
// outdatedNote means that the search has found nothing.
type Notebook struct {
	blocks remote.BlockReader
	mode   notebookMode
	notes  []note
	last   int  // index of the note that the replay has used last
	hasGap bool // the change has read something that the notes lack
	buffer []byte

	lacksIDs bool // the notes have a newIDsNote
}

type notebookMode int

const (
	notebookClosed notebookMode = iota
	notebookTaking
	notebookRecalling
)

// A note has one fact. In a frame, it is the byte of its kind, the three numbers of its key, and the text in three
// parts: the beginning, the length of a payload that is left out, and the end. Numbers and lengths are uvarints.
type note struct {
	noteKey
	text    string
	payload int // index at which the payload of the text's [Record] begins, or 0 if the text has no Record
}

// A noteKey says what a note is about.
type noteKey struct {
	kind    noteKind
	a, b, c uint64
}

// The journal stores these values.
type noteKind byte

const (
	itemNote       noteKind = iota // the offset of a block, and an index => that item
	idNote                         // a hash => the place of that id in the runs
	newIDsNote                     // nothing; the runs lack each id of the call that has no idNote
	delayedNote                    // the offset of a run's last block, and a hash => the result of [Run.Find]
	startNote                      // the offset of a log's last block, and a [Start] => the result of [Start.Find]
	deadLetterNote                 // the offset of a block => the indexes of the dead letters that the call names
	dueNote                        // the offset of a run's last block, and a [DueTime] => the result of [Run.Search]
	numbersNote                    // the offset of a backlog's last block, and a limit => the result of [NumbersBelow]
	pendingNote                    // nothing => the result of [RecallPending]
	outdatedNote                   // the offset of the first block searched, and a hash => the deliveries found, if any
)

// NewNotebook returns a closed notebook, which only forwards.
func NewNotebook(blocks remote.BlockReader) *Notebook { return &Notebook{blocks: blocks} }

// Get implements [remote.BlockReader]. Like Hold and ReadOnce, it takes no note, so the change needs a checkpoint.
func (n *Notebook) Get(b remote.Block) (string, error) {
	n.hasGap = true
	return n.blocks.Get(b)
}

// Hold implements [remote.BlockHolder].
func (n *Notebook) Hold(b remote.Block) (string, error) {
	n.hasGap = true
	return remote.Hold(n.blocks, b)
}

// ReadOnce is for [remote.ReadOnce].
func (n *Notebook) ReadOnce(b remote.Block) (string, error) {
	n.hasGap = true
	return remote.ReadOnce(n.blocks, b)
}

// WithoutNotes returns a reader for what a replay does not need.
func WithoutNotes(from remote.BlockReader) remote.BlockReader {
	_, blocks := notebookOf(from)
	return blocks
}

// Take begins the notes of a change.
func (n *Notebook) Take() {
	n.mode = notebookTaking
	n.hasGap = false
}

// Recall begins a replay with these notes, which may be empty.
func (n *Notebook) Recall(encoded []byte) {
	n.mode = notebookRecalling
	n.hasGap = false
	n.last = 0
	for in := noteReader(encoded); in != ""; {
		key := noteKey{noteKind(in.next(1)[0]), in.number(), in.number(), in.number()}
		text := in.next(in.number())
		if payload, end := in.number(), in.next(in.number()); payload > 0 {
			text = withZeros(text, int(payload), end)
		}
		n.notes = append(n.notes, note{noteKey: key, text: text})
		n.lacksIDs = n.lacksIDs || key.kind == newIDsNote
	}
}

// Close ends Take or Recall.
func (n *Notebook) Close() {
	n.mode = notebookClosed
	if len(n.notes) > 0 {
		clear(n.notes) // otherwise they would keep their blocks in memory
		n.notes = n.notes[:0]
		n.lacksIDs = false
	}
}

// IsEmpty reports whether the change has needed no block, or the replay has no notes and has read no block.
func (n *Notebook) IsEmpty() bool { return len(n.notes) == 0 && !n.hasGap }

// Encode returns the notes since Take, and whether a replay needs no block with them. It returns no notes if their
// texts have more than maxBytes. The next Encode reuses the slice. Without payloads, a replay gets as many zeros, so
// the change must not have kept any payload in memory.
func (n *Notebook) Encode(withPayloads bool, maxBytes int) (encoded []byte, isComplete bool) {
	size := 0
	for i := range n.notes {
		size += len(n.notes[i].text) - n.notes[i].leftOut(withPayloads)
	}
	if n.hasGap || size > maxBytes { // no notes at all, because a newIDsNote would be wrong if an idNote were missing
		return nil, false
	}
	n.buffer = slices.Grow(n.buffer[:0], size+size/8)
	for i := range n.notes {
		n.buffer = n.notes[i].append(n.buffer, withPayloads)
	}
	return n.buffer, true
}

// DelayedSearches returns how often the current change or replay has searched a run for a delayed record.
func (n *Notebook) DelayedSearches() (count int) {
	for i := range n.notes {
		if n.notes[i].kind == delayedNote {
			count++
		}
	}
	return count
}

// leftOut returns how many bytes of the text a frame lacks.
func (n *note) leftOut(withPayload bool) int {
	if n.payload == 0 || withPayload {
		return 0
	}
	return len(decodeRecord(n.text[n.payload-lengthBytes:]).Payload())
}

func (n *note) append(dst []byte, withPayload bool) []byte {
	beginning, payload, end := n.text, n.leftOut(withPayload), ""
	if payload > 0 {
		beginning, end = n.text[:n.payload], n.text[n.payload+payload:]
	}
	dst = append(dst, byte(n.kind))
	for _, number := range [...]uint64{n.a, n.b, n.c, uint64(len(beginning))} {
		dst = binary.AppendUvarint(dst, number)
	}
	dst = binary.AppendUvarint(append(dst, beginning...), uint64(payload))
	return append(binary.AppendUvarint(dst, uint64(len(end))), end...)
}

// A noteReader has the rest of encoded notes. It panics if they are malformed, which the frame's checksum rules out.
type noteReader string

func (r *noteReader) next(length uint64) string {
	text := (*r)[:length]
	*r = (*r)[length:]
	return string(text)
}

func (r *noteReader) number() uint64 {
	number, length := binary.Uvarint([]byte((*r)[:min(len(*r), binary.MaxVarintLen64)]))
	r.next(uint64(length))
	return number
}

func withZeros(beginning string, zeros int, end string) string {
	text := make([]byte, len(beginning)+zeros+len(end))
	copy(text, beginning)
	copy(text[len(text)-len(end):], end)
	return unsafe.String(unsafe.SliceData(text), len(text))
}

// notebookOf returns the notebook, and the reader behind it. The notebook is nil if from is another reader.
func notebookOf(from remote.BlockReader) (*Notebook, remote.BlockReader) {
	if n, ok := from.(*Notebook); ok {
		return n, n.blocks
	}
	return nil, from
}

// find returns a fact of the current replay. A replay mostly asks in the order of the notes. n may be nil.
func (n *Notebook) find(key noteKey) (text string, found bool) {
	if n == nil || n.mode != notebookRecalling {
		return "", false
	}
	for range n.notes {
		if n.notes[n.last].noteKey == key {
			return n.notes[n.last].text, true
		}
		if n.last++; n.last == len(n.notes) {
			n.last = 0
		}
	}
	return "", false
}

// add notes a fact of the current change. n may be nil.
func (n *Notebook) add(fact note) {
	switch {
	case n == nil || n.mode != notebookTaking:
	case len(n.notes) > 0 && n.notes[len(n.notes)-1].noteKey == fact.noteKey:
	case len(n.notes) == maxNotes:
		n.hasGap = true
	default:
		n.notes = append(n.notes, fact)
	}
}

// addSearch notes the search for an id. Most ids are new, so one note stands for all that were not found. n may be nil.
func (n *Notebook) addSearch(fact note, found bool) {
	if found {
		n.add(fact)
	} else if n != nil && n.mode == notebookTaking && !n.lacksIDs {
		n.lacksIDs = true
		n.add(note{noteKey: noteKey{kind: newIDsNote}})
	}
}

// hasSearched reports whether the current replay knows that the runs lack each id without a note. n may be nil.
func (n *Notebook) hasSearched() bool { return n != nil && n.mode == notebookRecalling && n.lacksIDs }

// NoteGap says that the current change depends on something that a replay may not find.
func NoteGap(from remote.BlockReader) {
	if n, _ := notebookOf(from); n != nil && n.mode == notebookTaking {
		n.hasGap = true
	}
}

// recall returns the result of a search in blocks, which a replay does not repeat.
func recall(from remote.BlockReader, key noteKey, search func(blocks remote.BlockReader) string) string {
	n, blocks := notebookOf(from)
	text, found := n.find(key)
	if !found {
		text = search(blocks)
		n.add(note{noteKey: key, text: text})
	}
	return text
}

// recallNumber is recall for a number.
func recallNumber(from remote.BlockReader, key noteKey, search func(blocks remote.BlockReader) int64) int64 {
	return decodeNumber(recall(from, key, func(blocks remote.BlockReader) string {
		return string(appendNumber(nil, search(blocks)))
	}))
}

// RecallPending returns the result of the call's one search among the pending records. Only that result gets a note,
// although the search reads through from, because it may read very many records.
func RecallPending(from remote.BlockReader, search func() base.Position) base.Position {
	encoded := recall(from, noteKey{kind: pendingNote}, func(remote.BlockReader) string {
		if n, _ := notebookOf(from); n != nil {
			defer func(mode notebookMode) { n.mode = mode }(n.mode)
			n.mode = notebookClosed
		}
		at := search()
		return string(appendNumber(appendNumber(nil, int64(at.Partition)), at.Offset))
	})
	return base.Position{Partition: int(decodeNumber(encoded)), Offset: decodeNumber(encoded[numberBytes:])}
}

// readItem returns an item of a block with this many items. payload is as in a note.
func readItem(from remote.BlockReader, b remote.Block, count, index, payload int) (string, error) {
	n, blocks := notebookOf(from)
	key := noteKey{kind: itemNote, a: uint64(b.Offset), b: uint64(index)}
	if item, found := n.find(key); found {
		return item, nil
	}
	content, err := blocks.Get(b)
	if err != nil {
		return "", err
	}
	item := block.Item(content, count, index)
	n.add(note{key, item, payload})
	return item, nil
}

// readQueued is [block.Queue.At] with a note.
func readQueued(from remote.BlockReader, q *block.Queue, number int64, payload int) (string, error) {
	s := q.SpanOf(number)
	return readItem(from, s.Block, s.Count, int(number-s.First), payload)
}

// lastBlockOf identifies a queue that is not empty, also while a call removes its first items.
func lastBlockOf(q *block.Queue) uint64 { return uint64(q.Blocks[len(q.Blocks)-1].Offset) }
