package disk

import (
	"encoding/binary"
	"errors"
	"iter"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// A kind is the first byte in the body of a frame. The number of the topic follows, from 0 in the order of creation,
// and then the fields that are listed here. Numbers are unsigned varints, and a text has its length in front. A cursor
// is 1 for a group or else 0, and its name.
type kind byte

const (
	topicFrame   kind = 1 + iota // offset of the first message, retain, name
	messageFrame                 // offset, how many of the earliest messages it removes, payload
	// cursor, next, attempts, lost, again, retries, 1 if it keeps messages; the number of added dead letters, and for
	// each its ID, offset, attempts, payload and error; the number of dropped dead letters, and their IDs
	saveFrame
	forgetFrame // cursor
	jumpFrame   // no change, and without a topic; see [jump]
)

// The most bytes that the frames of [changesOf] have without their texts.
const (
	topicOverhead      = 48
	messageOverhead    = 28
	cursorOverhead     = 80
	deadLetterOverhead = cursorOverhead + 40
)

// A change is one call of a journal, and one frame of its log. Its kind says which fields it uses.
type change struct {
	kind  kind
	topic int64

	offset  int64
	retain  int
	removes int64
	text    string // the name of a topic, or a payload

	cursor   engine.CursorID
	progress engine.Progress
	add      []engine.DeadLetter
	drop     []int64
}

// changesOf returns the changes that lead from nothing to this state. A change is valid until the next one.
func changesOf(topics []engine.KeptTopic) iter.Seq[*change] {
	return func(yield func(*change) bool) {
		var c change
		goesOn := true
		emit := func(next change) {
			c = next
			goesOn = goesOn && yield(&c)
		}
		for number, t := range topics {
			topic := int64(number)
			emit(change{kind: topicFrame, topic: topic, offset: t.Earliest, retain: t.Options.Retain, text: t.Name})
			for i, payload := range t.Payloads {
				emit(change{kind: messageFrame, topic: topic, offset: t.Earliest + int64(i), text: payload})
			}
			for _, cursor := range t.Cursors {
				save := change{kind: saveFrame, topic: topic, cursor: cursor.ID, progress: cursor.Progress}
				emit(save)
				for i := range cursor.Letters { // a frame for each, so that no frame is long
					save.add = cursor.Letters[i : i+1]
					emit(save)
				}
			}
		}
	}
}

func (c *change) appendBody(b []byte) []byte {
	b = appendNumbers(append(b, byte(c.kind)), c.topic)
	switch c.kind {
	case topicFrame:
		return appendText(appendNumbers(b, c.offset, int64(c.retain)), c.text)
	case messageFrame:
		return appendText(appendNumbers(b, c.offset, c.removes), c.text)
	case forgetFrame:
		return appendCursor(b, c.cursor)
	}
	p := c.progress
	b = appendCursor(b, c.cursor)
	b = appendFlag(appendNumbers(b, p.Next, int64(p.Attempts), p.Lost, p.Again, int64(p.Retries)), p.Keeps)
	b = appendNumbers(b, int64(len(c.add)))
	for _, l := range c.add {
		b = appendText(appendText(appendNumbers(b, l.ID, l.Offset, int64(l.Attempts)), l.Payload), l.Error)
	}
	return appendNumbers(appendNumbers(b, int64(len(c.drop))), c.drop...)
}

func appendNumbers(b []byte, numbers ...int64) []byte {
	for _, n := range numbers {
		b = binary.AppendUvarint(b, uint64(n))
	}
	return b
}

func appendText(b []byte, text string) []byte {
	return append(appendNumbers(b, int64(len(text))), text...)
}

func appendFlag(b []byte, flag bool) []byte {
	if flag {
		return append(b, 1)
	}
	return append(b, 0)
}

func appendCursor(b []byte, id engine.CursorID) []byte {
	return appendText(appendFlag(b, id.Group), id.Name)
}

var errMalformed = errors.New("it is malformed")

// decodeChange returns the change in the body of a frame, which is not empty. The result shares no memory with it.
func decodeChange(body []byte) (change, error) {
	d := decoder{rest: body[1:]}
	c := change{kind: kind(body[0]), topic: d.number()}
	switch c.kind {
	case topicFrame:
		c.offset, c.retain, c.text = d.number(), int(d.number()), d.text()
	case messageFrame:
		c.offset, c.removes, c.text = d.number(), d.number(), d.text()
	case forgetFrame:
		c.cursor = d.cursor()
	case saveFrame:
		c.cursor = d.cursor()
		c.progress = engine.Progress{
			Next: d.number(), Attempts: int(d.number()), Lost: d.number(), Again: d.number(), Retries: int(d.number()),
			Keeps: d.number() == 1,
		}
		for range d.count() {
			c.add = append(c.add, engine.DeadLetter{
				ID: d.number(), Offset: d.number(), Attempts: int(d.number()), Payload: d.text(), Error: d.text(),
			})
		}
		for range d.count() {
			c.drop = append(c.drop, d.number())
		}
	default:
		d.failed = true
	}
	if d.failed || len(d.rest) > 0 {
		return change{}, errMalformed
	}
	return c, nil
}

// A decoder reads the fields of a body. If a field is missing, it sets failed and returns zero values.
type decoder struct {
	rest   []byte
	failed bool
}

func (d *decoder) number() int64 {
	n, size := binary.Uvarint(d.rest)
	if size <= 0 {
		d.failed = true
		return 0
	}
	d.rest = d.rest[size:]
	return int64(n)
}

// count reads the number of the items that follow. Each has at least one byte.
func (d *decoder) count() int64 {
	n := d.number()
	if n < 0 || n > int64(len(d.rest)) {
		d.failed = true
		return 0
	}
	return n
}

func (d *decoder) text() string {
	n := d.count()
	text := string(d.rest[:n])
	d.rest = d.rest[n:]
	return text
}

func (d *decoder) cursor() engine.CursorID {
	return engine.CursorID{Group: d.number() == 1, Name: d.text()}
}
