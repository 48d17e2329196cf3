package disk

import (
	"errors"
	"fmt"

	"go.etcd.io/bbolt"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

var (
	errTooShort  = errors.New("it is too short")
	errMisplaced = errors.New("it does not fit the records before it")
)

// A loader builds the topics from the records of a file.
type loader struct {
	topics  []engine.KeptTopic // topic number minus 1 => topic
	names   map[string]bool    // the names of all topics so far
	cursors map[string]int     // key of a cursor => index in Cursors of its topic

	checkOnly bool // whether messages get empty payloads, to save memory
}

// maxDeadLetterID is the largest ID of a dead letter that a file may have, so that there are always
// larger IDs.
const maxDeadLetterID = 1 << 62

func (l *loader) load(tx *bbolt.Tx) ([]engine.KeptTopic, error) {
	l.names = map[string]bool{}
	l.cursors = map[string]int{}
	for _, step := range []struct {
		bucket []byte
		take   func(key, body *reader) error
	}{
		{topicBucket, l.topic}, {messageBucket, l.message}, {cursorBucket, l.cursor}, {deadLetterBucket, l.deadLetter},
	} {
		if err := each(tx, step.bucket, step.take); err != nil {
			return nil, err
		}
	}
	return l.topics, nil
}

// each calls the function take for every record of a bucket, in the order of the
// keys.
func each(tx *bbolt.Tx, bucket []byte, take func(key, body *reader) error) error {
	return tx.Bucket(bucket).ForEach(func(key, record []byte) error {
		body, err := unseal(key, record)
		if err == nil {
			err = take(&reader{rest: key}, &reader{rest: body})
		}
		if err != nil {
			return fmt.Errorf("record %x of %s: %w", key, bucket, err)
		}
		return nil
	})
}

func (l *loader) topic(key, body *reader) error {
	number := key.int()
	retain := body.int()
	if key.failed || body.failed {
		return errTooShort
	}
	name := string(body.rest)
	if number != int64(len(l.topics))+1 || l.names[name] || !isName(name) {
		return errMisplaced
	}
	l.names[name] = true
	options := engine.TopicOptions{Retain: int(retain)}
	l.topics = append(l.topics, engine.KeptTopic{Name: name, Options: options})
	return nil
}

// isName reports whether a topic can have the name with some options.
func isName(name string) bool {
	limits := broker.Limits{KafkaLimits: true}
	return limits.CheckName("topic", name) == nil
}

// message adds a message. The offsets of a topic must have no gap.
func (l *loader) message(key, body *reader) error {
	topic := l.readTopic(key)
	offset := key.int()
	if key.failed {
		return errTooShort
	}
	leavesGap := topic != nil && len(topic.Payloads) > 0 && offset != end(topic)
	if topic == nil || offset < 0 || leavesGap {
		return errMisplaced
	}
	if len(topic.Payloads) == 0 {
		topic.Earliest = offset
	}
	if l.checkOnly {
		body.rest = nil
	}
	topic.Payloads = append(topic.Payloads, string(body.rest))
	return nil
}

func (l *loader) cursor(key, body *reader) error {
	name := string(key.rest)
	topic := l.readTopic(key)
	id := key.cursor()
	progress := body.progress()
	if key.failed || body.failed {
		return errTooShort
	}
	least := min(progress.Next, int64(progress.Attempts), progress.Lost, progress.Again, int64(progress.Retries))
	if topic == nil || least < 0 || progress.Next > end(topic) || progress.Again > maxDeadLetterID {
		return errMisplaced
	}
	l.cursors[name] = len(topic.Cursors)
	topic.Cursors = append(topic.Cursors, engine.KeptCursor{ID: id, Progress: progress})
	return nil
}

func (l *loader) deadLetter(key, body *reader) error {
	name := string(key.rest[:max(0, len(key.rest)-8)])
	topic := l.readTopic(key)
	key.cursor() // skips the cursor, which name holds
	id := key.int()
	deadLetter := body.deadLetter(id)
	if key.failed || body.failed {
		return errTooShort
	}
	index, known := l.cursors[name]
	if topic == nil || !known || id < 1 || id > maxDeadLetterID {
		return errMisplaced
	}
	cursor := &topic.Cursors[index]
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

// end returns the offset of the topic's next message.
func end(topic *engine.KeptTopic) int64 { return topic.Earliest + int64(len(topic.Payloads)) }
