package main

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/internal/payloads"
	"github.com/eventbroker/eventbroker/broker/internal/remote"
)

// maxBatchBytes ends a batch, because a process holds several copies of it during the call.
const maxBatchBytes = 1 << 20

// A batcher collects the records of send, so that many share a call and a sync. They have the same results as single
// sends: all records before a refused record are sent, and none after it.
type batcher struct {
	target *target
	flags  *sendFlags

	pending  []inputRecord // read, but not sent
	bytes    int           // of pending
	maxBytes int
	perCall  int // the most records of the next call; a refusal halves it, and a success doubles it

	result  sendResult
	failure *sendFailure // once it is set, nothing more is sent
}

// An inputRecord is a record with its place in the input.
type inputRecord struct {
	payload string
	options event.SendOptions
	at      payloads.Position
}

func newBatcher(t *target, f *sendFlags) *batcher {
	b := &batcher{target: t, flags: f, maxBytes: maxBatchBytes, perCall: event.MaxBatch, result: f.newResult()}
	// A broker that is not full yet takes a whole batch, also beyond its max_bytes.
	if most := f.input.limits.MaxBytes; most > 0 {
		b.maxBytes = int(min(maxBatchBytes, most/100))
	}
	return b
}

// add adds a record, and sends the batch if that is full.
func (b *batcher) add(ctx context.Context, payload string, at payloads.Position) error {
	o, err := b.flags.optionsFor(payload)
	if err != nil {
		return err
	}
	b.pending = append(b.pending, inputRecord{payload, o, at})
	b.bytes += broker.RecordBytes + len(payload) + len(o.Key) + len(o.ID)
	for _, h := range o.Headers {
		b.bytes += len(h.Name) + len(h.Value)
	}
	if len(b.pending) == event.MaxBatch || b.bytes >= b.maxBytes {
		return b.flush(ctx)
	}
	return nil
}

// flush sends the pending records. If it fails, it sets the failure.
func (b *batcher) flush(ctx context.Context) error {
	emptied := b.pending[:0]
	for len(b.pending) > 0 && b.failure == nil {
		records := b.pending[:min(len(b.pending), b.perCall)]
		receipts, err := b.send(ctx, records)
		switch {
		case err == nil:
			for i, receipt := range receipts {
				b.result.add(receipt, records[i].options.ID)
			}
			b.pending = b.pending[len(records):]
			b.perCall = min(2*b.perCall, event.MaxBatch)
		case len(records) > 1 && maySucceedWithFewer(err):
			b.perCall = len(records) / 2
		default:
			b.failure = &sendFailure{cause: err, at: records[0].at, last: records[len(records)-1].at.Number}
		}
	}
	if b.failure != nil {
		return b.failure.cause
	}
	b.pending, b.bytes = emptied, 0
	return nil
}

// maySucceedWithFewer reports whether the broker has sent nothing of a batch, perhaps because of a later record.
func maySucceedWithFewer(err error) bool {
	refusals := []error{broker.ErrFull, broker.ErrInvalidArgument, broker.ErrDiskFull, broker.ErrDamaged}
	return slices.ContainsFunc(refusals, func(refusal error) bool { return errors.Is(err, refusal) })
}

// send makes one call. Only a single record waits for room, because a batch would hold back the records that fit.
func (b *batcher) send(ctx context.Context, records []inputRecord) ([]event.Receipt, error) {
	t := b.target
	if len(records) == 1 {
		receipt, err := t.Send(ctx, t.topic, records[0].payload, records[0].options)
		return []event.Receipt{receipt}, err
	}
	batch := make([]event.ProducerRecord, len(records))
	for i, r := range records {
		o := &r.options
		batch[i] = event.ProducerRecord{
			Payload: r.payload, Key: o.Key, Headers: o.Headers, Partition: o.Partition,
			Delay: o.Delay, ID: o.ID, Latest: o.Latest,
		}
	}
	if wait := b.flags.options.Timeout; wait > 0 && b.flags.hasIDs() { // for the late answer of a cluster
		ctx = remote.WithAnswerDeadline(ctx, time.Now().Add(wait))
	}
	return t.SendMany(ctx, t.topic, batch, event.SendManyOptions{})
}
