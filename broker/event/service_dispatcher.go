package event

import (
	"cmp"
	"context"

	"github.com/eventbroker/eventbroker/broker"
	"github.com/eventbroker/eventbroker/broker/event/service"
	"github.com/eventbroker/eventbroker/broker/holder"
	"github.com/eventbroker/eventbroker/broker/internal/handler"
)

// A dispatcher passes the deliveries of a service or a loop to the user's handler.
type dispatcher struct {
	rules *service.Service
	topic string

	handler      Handler
	batchHandler BatchHandler
	batches      *BatchOptions // nil for single records
}

// A handling is a record that a handler gets. The handler of a batch has the context of its first record.
type handling struct {
	delivery service.Delivery
	record   HeldRecord
	handlerContext
}

// Value lets the goroutines that have the context count as the handler, as long as that runs.
func (h *handling) Value(key any) any {
	if key == (holder.Key{}) && h.Err() == nil {
		return h.delivery.Thread()
	}
	return h.handlerContext.Value(key)
}

func (h *handling) Cancel(cause error) { h.cancel(cause) }

func (h *handling) Prepare() { h.record.read(&h.delivery) }

func (d *dispatcher) newDelivery() *service.Delivery {
	h := new(handling)
	h.delivery.Handler = h
	h.record.Topic = d.topic
	h.record.rules = d.rules
	return &h.delivery
}

// check validates the arguments that newService does not get.
func (d *dispatcher) check() error {
	if d.handler == nil && d.batchHandler == nil {
		return &broker.ArgumentError{Argument: "handler", Reason: "is nil"}
	}
	if d.batches != nil {
		return cmp.Or(d.rules.CheckBatches(d.batches.Size, d.batches.Wait), checkUnit("wait", d.batches.Wait))
	}
	return nil
}

// call calls the handler with the record, or with the batch if it is not nil. It returns the handler's error, unless
// that error rejects the record (SV-33).
func (d *dispatcher) call(ctx context.Context, h *handling, batch []*service.Delivery) (err error) {
	if batch == nil {
		err = d.handler(ctx, &h.record)
	} else {
		records := make(Batch, len(batch))
		for i, delivery := range batch {
			records[i] = &delivery.Handler.(*handling).record
		}
		err = d.batchHandler(ctx, records)
	}
	switch {
	case err == nil || !isRejection(err):
		return err
	case len(batch) > 1: // the error does not say which record is bad
		Batch{&h.record}.RetryBecause(handler.Text(err))
	default:
		h.record.RejectBecause(handler.Text(err))
	}
	return nil
}
