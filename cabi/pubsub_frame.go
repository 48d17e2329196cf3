package main

import (
	"encoding/binary"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/pubsub/engine"
)

// deliverySize is sizeof(eb_pubsub_delivery).
const deliverySize = 56

func putDelivery(buf unsafe.Pointer, token uint64, d *engine.Delivery) {
	putMessage(buf, token, d, d.Offset, d.Payload, d.Attempt)
}

// putMessage writes the delivery with another message.
func putMessage(buf unsafe.Pointer, token uint64, d *engine.Delivery, offset int64, payload string, attempt int) {
	frame := unsafe.Slice((*byte)(buf), deliverySize+len(d.Topic)+len(payload))
	needsThread, _ := boolResult(d.Spare, nil)
	putWords(frame, int64(token), int64(d.Tag.(*subscriber).cookie), offset, int64(attempt), needsThread,
		int64(len(d.Topic)), int64(len(payload)))
	n := copy(frame[deliverySize:], d.Topic)
	copy(frame[deliverySize+n:], payload)
}

// deadLetterSize is sizeof(eb_pubsub_dead_letter).
const deadLetterSize = 24

func putDeadLetters(frame []byte, deadLetters []engine.DeadLetter) {
	texts := frame[len(deadLetters)*deadLetterSize:]
	for i, l := range deadLetters {
		header := frame[i*deadLetterSize:]
		binary.LittleEndian.PutUint64(header, uint64(l.Offset))
		binary.LittleEndian.PutUint64(header[8:], uint64(l.Attempts))
		binary.LittleEndian.PutUint32(header[16:], uint32(len(l.Payload)))
		binary.LittleEndian.PutUint32(header[20:], uint32(len(l.Error)))
		texts = texts[copy(texts, l.Payload):]
		texts = texts[copy(texts, l.Error):]
	}
}

// statusSize is sizeof(eb_pubsub_subscription_status).
const statusSize = 32

func putStatus(frame []byte, s engine.Status) {
	putWords(frame, s.Offset, int64(s.Attempts), s.Lost, int64(len(s.Reason)))
	copy(frame[statusSize:], s.Reason)
}

func putWords(frame []byte, words ...int64) {
	for i, word := range words {
		binary.LittleEndian.PutUint64(frame[8*i:], uint64(word))
	}
}
