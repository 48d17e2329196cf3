package web

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"slices"
	"sync"

	"github.com/eventbroker/eventbroker/broker/admin"
	"github.com/eventbroker/eventbroker/broker/event"
)

// maxTickets is the number of counts that can wait for their confirmation.
const maxTickets = 16

// A ticket holds the dead letters that were counted, so that a confirmation affects no later dead letters.
// The highest number alone is not enough, because a record that was long in flight becomes a dead letter with a low
// number.
type ticket struct {
	id, topic, group string
	numbers          []int64
}

type tickets struct {
	mutex sync.Mutex // guards open
	open  []ticket   // the oldest first
}

func (t *tickets) add(added ticket) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	if len(t.open) == maxTickets {
		t.open = slices.Delete(t.open, 0, 1)
	}
	t.open = append(t.open, added)
}

// take removes a ticket and returns it.
func (t *tickets) take(id string) (ticket, error) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	i := slices.IndexFunc(t.open, func(open ticket) bool { return open.id == id })
	if i < 0 {
		return ticket{}, refusal{http.StatusGone,
			"this count was used or has expired, so nothing was changed; try again"}
	}
	taken := t.open[i]
	t.open = slices.Delete(t.open, i, i+1)
	return taken, nil
}

type counted struct {
	Count int `json:"count"`
}

// count is [Handler.reasons] with a ticket for the counted dead letters.
func (h *Handler) count(ctx context.Context, query url.Values) (any, error) {
	t := ticket{id: rand.Text(), topic: query.Get("topic"), group: query.Get("group")}
	result, err := newTally(func(yield func(event.Failure, error) bool) {
		for deadLetter, err := range h.letters(ctx, query, 0) {
			t.numbers = append(t.numbers, deadLetter.Record.Delivery)
			if !yield(deadLetter, err) {
				return
			}
		}
	})
	if err != nil {
		return nil, err
	}
	h.tickets.add(t)
	result.Ticket = t.id
	return result, nil
}

func (h *Handler) redeliver(ctx context.Context, query url.Values) (any, error) {
	return h.repair(ctx, query, admin.Redeliver)
}

func (h *Handler) discard(ctx context.Context, query url.Values) (any, error) {
	return h.repair(ctx, query, admin.Discard)
}

// cancel cancels the delayed record with the parameter "id", and counts 1 if it has found the record. With
// "keep_id=true", the topic remembers the id.
func (h *Handler) cancel(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	switch keepID := query.Get("keep_id"); keepID {
	case "true":
		return countOne(h.broker.CancelKeepingID(query.Get("topic"), query.Get("id")))
	case "false", "":
		return countOne(h.broker.Cancel(query.Get("topic"), query.Get("id")))
	default:
		return nil, invalid("keep_id must be true or false, not %.40q", keepID)
	}
}

// endDelay makes the delayed record with the parameter "id" due now, or all with "all=true", and counts them.
func (h *Handler) endDelay(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	if query.Get("all") != "true" {
		return countOne(h.broker.EndDelay(query.Get("topic"), query.Get("id")))
	}
	if query.Has("id") {
		return nil, invalid("all excludes an id")
	}
	n, err := h.broker.EndDelays(query.Get("topic"))
	return counted{Count: n}, err
}

// forget forgets the parameter "id", and counts 1 if the topic has remembered it.
func (h *Handler) forget(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	return countOne(h.broker.Forget(query.Get("topic"), query.Get("id")))
}

// pause pauses the group, and counts 1 if it was not paused.
func (h *Handler) pause(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	return countOne(h.broker.Pause(query.Get("topic"), query.Get("group")))
}

// resume resumes the group, and counts 1 if it was paused.
func (h *Handler) resume(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	return countOne(h.broker.Resume(query.Get("topic"), query.Get("group")))
}

// retry ends and counts the back-offs of the group, or only the back-off of the record at "partition" and "offset".
func (h *Handler) retry(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	if !query.Has("partition") && !query.Has("offset") {
		n, err := h.broker.RetryNow(query.Get("topic"), query.Get("group"))
		return counted{Count: n}, err
	}
	partition, offset, err := position(query)
	if err != nil {
		return nil, err
	}
	return countOne(h.broker.RetryRecordNow(query.Get("topic"), query.Get("group"), partition, offset))
}

// reject makes a dead letter of the pending record at "partition" and "offset", and counts 1 if there was one.
func (h *Handler) reject(_ context.Context, query url.Values) (any, error) {
	defer h.overviewCache.invalidate()
	partition, offset, err := position(query)
	if err != nil {
		return nil, err
	}
	return countOne(h.broker.Reject(query.Get("topic"), query.Get("group"), partition, offset))
}

// position returns the parameters "partition" and "offset". Both must be given.
func position(query url.Values) (int, int64, error) {
	if query.Get("partition") == "" || query.Get("offset") == "" {
		return 0, 0, invalid("a record needs a partition and an offset")
	}
	partition, partitionErr := number("partition", query.Get("partition"), event.MaxPartitions-1)
	offset, offsetErr := number("offset", query.Get("offset"), math.MaxInt64)
	return int(partition), offset, cmp.Or(partitionErr, offsetErr)
}

// countOne counts 1 if a call has changed something.
func countOne(changed bool, err error) (any, error) {
	if !changed {
		return counted{}, err
	}
	return counted{Count: 1}, nil
}

// repair applies the change to the dead letters that the query selects, and returns how many it has found.
func (h *Handler) repair(
	ctx context.Context, query url.Values,
	change func(context.Context, *event.Broker, string, string, []int64) (int, error),
) (any, error) {
	t, err := h.selected(query)
	if err != nil {
		return nil, err
	}
	defer h.overviewCache.invalidate()
	n, err := change(ctx, h.broker, t.topic, t.group, t.numbers)
	if err != nil && n > 0 {
		err = fmt.Errorf("after %d of %d dead letters: %w", n, len(t.numbers), err)
	}
	return counted{Count: n}, err
}

// selected returns the dead letters to change. The query names either a ticket, or one dead letter by its delivery
// number.
func (h *Handler) selected(query url.Values) (ticket, error) {
	if query.Has("ticket") {
		return h.tickets.take(query.Get("ticket"))
	}
	if query.Get("delivery") == "" {
		return ticket{}, invalid("a change needs a ticket or a delivery")
	}
	delivery, err := number("delivery", query.Get("delivery"), math.MaxInt64)
	return ticket{topic: query.Get("topic"), group: query.Get("group"), numbers: []int64{delivery}}, err
}
