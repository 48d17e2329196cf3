package disk

import (
	"errors"
	"fmt"
	"io"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

var (
	errTooShort   = errors.New("it is too short")
	errOutOfPlace = errors.New("it does not fit the records before it")
)

// A loader builds the topics from the records of an old file. It leaves most of their validation to [checkState].
type loader struct {
	layout  int
	topics  []engine.KeptTopic // topic number minus 1 => topic
	cursors map[string]int     // key of a cursor => index in Cursors of its topic
}

// load returns the topics of a state that was checked.
func (m meta) load(file io.ReaderAt) ([]engine.KeptTopic, error) {
	l := loader{layout: m.layout, cursors: map[string]int{}}
	for _, step := range []struct {
		bucket []byte
		take   func(key, body *reader) error
	}{
		{topicBucket, l.topic}, {messageBucket, l.message}, {cursorBucket, l.cursor}, {deadLetterBucket, l.deadLetter},
	} {
		c, root, err := m.openBucket(file, step.bucket)
		if err != nil {
			return nil, err
		}
		err = c.each(root, func(key, record []byte) error {
			body, err := unseal(key, record)
			if err == nil {
				err = step.take(&reader{rest: key}, &reader{rest: body})
			}
			if err != nil {
				return fmt.Errorf("record %x of %s: %w", key, step.bucket, err)
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return l.topics, nil
}

func (l *loader) topic(key, body *reader) error {
	number := key.int()
	options := engine.TopicOptions{Retain: int(body.int())}
	if key.failed || body.failed {
		return errTooShort
	}
	if number != int64(len(l.topics))+1 {
		return errOutOfPlace
	}
	l.topics = append(l.topics, engine.KeptTopic{Name: string(body.rest), Options: options})
	return nil
}

// message adds a message. The offsets of a topic must have no gap.
func (l *loader) message(key, body *reader) error {
	topic := l.readTopic(key)
	offset := key.int()
	if key.failed {
		return errTooShort
	}
	if topic != nil && len(topic.Payloads) == 0 {
		topic.Earliest = offset
	}
	if topic == nil || offset != topic.Earliest+int64(len(topic.Payloads)) {
		return errOutOfPlace
	}
	topic.Payloads = append(topic.Payloads, string(body.rest))
	return nil
}

func (l *loader) cursor(key, body *reader) error {
	name := string(key.rest)
	topic := l.readTopic(key)
	id := key.cursor()
	progress := engine.Progress{Next: body.int(), Attempts: int(body.int()), Lost: body.int()}
	if l.layout != firstLayout {
		progress.Again, progress.Retries = body.int(), int(body.int())
	}
	if key.failed || body.failed {
		return errTooShort
	}
	if topic == nil {
		return errOutOfPlace
	}
	l.cursors[name] = len(topic.Cursors)
	topic.Cursors = append(topic.Cursors, engine.KeptCursor{ID: id, Progress: progress})
	return nil
}

func (l *loader) deadLetter(key, body *reader) error {
	name := key.rest[:max(0, len(key.rest)-8)]
	topic := l.readTopic(key)
	key.cursor() // skips the cursor, which name holds
	deadLetter := engine.DeadLetter{ID: key.int(), Offset: body.int(), Attempts: int(body.int())}
	isRedelivered := l.layout == firstLayout && body.byte() == 1
	deadLetter.Payload = string(body.bytes(body.int()))
	deadLetter.Error = string(body.rest)
	if key.failed || body.failed {
		return errTooShort
	}
	index, known := l.cursors[string(name)]
	if topic == nil || !known {
		return errOutOfPlace
	}
	cursor := &topic.Cursors[index]
	if isRedelivered {
		if earlier := cursor.Letters; len(earlier) == 0 {
			cursor.Progress.Retries = deadLetter.Attempts
		} else if earlier[len(earlier)-1].ID != cursor.Progress.Again { // the redelivered ones come first
			return errOutOfPlace
		}
		cursor.Progress.Again = deadLetter.ID
	}
	cursor.Letters = append(cursor.Letters, deadLetter)
	return nil
}

// readTopic reads the number of a topic and returns the topic, or nil if it does
// not exist.
func (l *loader) readTopic(key *reader) *engine.KeptTopic {
	number := key.int()
	if number < 1 || number > int64(len(l.topics)) {
		return nil
	}
	return &l.topics[number-1]
}
