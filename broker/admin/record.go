package admin

import (
	"encoding/base64"
	"time"
	"unicode/utf8"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A Record is a record, a pending or delayed record, or a dead letter, in a form that JSON keeps whole.
type Record struct {
	Partition int        `json:"partition"`
	Offset    int64      `json:"offset"`
	Time      *time.Time `json:"time"` // nil for a record from publish
	Key       string     `json:"key"`
	Headers   []Header   `json:"headers"`
	Payload   string     `json:"payload"`
	Size      int        `json:"size"`     // bytes of the whole payload
	Cut       bool       `json:"cut"`      // a text or the list of headers is incomplete
	Encoding  string     `json:"encoding"` // "utf-8", or "base64" if the key, payload or a header's value is binary

	ID         string     `json:"id,omitempty"` // never cut, and never in base64
	Attempt    int        `json:"attempt,omitempty"`
	Delivery   int64      `json:"delivery,omitempty"`
	Member     string     `json:"member,omitempty"`
	Since      *time.Time `json:"since,omitempty"`
	RestsUntil *time.Time `json:"rests_until,omitempty"`
	Reason     string     `json:"reason,omitempty"`
	FailedAt   *time.Time `json:"failed_at,omitempty"`
	Due        *time.Time `json:"due,omitempty"`
	Sequence   int64      `json:"sequence,omitempty"` // orders delayed records with the same Due
}

// A Header is a header of a [Record].
type Header struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// NewRecord converts a record. Unless limit is 0, the key, the payload and the headers keep at most this many bytes
// each.
func NewRecord(r event.ConsumerRecord, limit int) Record {
	made := Record{
		Partition: r.Partition,
		Offset:    r.Offset,
		Time:      optional(r.Time()),
		Headers:   []Header{},
		Size:      len(r.Payload),
		Encoding:  "utf-8",
		ID:        r.ID(),
		Attempt:   r.Attempt,
		Delivery:  r.Delivery,
	}
	cut := func(text string, room int) string {
		if limit == 0 || len(text) <= room {
			return text
		}
		least := max(room-utf8.UTFMax+1, 0)
		for room > least && !utf8.RuneStart(text[room]) {
			room--
		}
		made.Cut = true
		return text[:room]
	}
	made.Key = cut(r.Key(), limit)
	made.Payload = cut(r.Payload, limit)
	room := limit
	for name, value := range r.Headers() {
		room -= len(name)
		if limit != 0 && room < 0 {
			made.Cut = true
			break
		}
		made.Headers = append(made.Headers, Header{name, cut(value, room)})
		room -= len(value)
	}
	made.encode()
	return made
}

// encode changes to base64 if JSON would replace some bytes.
func (r *Record) encode() {
	texts := []*string{&r.Key, &r.Payload}
	for i := range r.Headers {
		texts = append(texts, &r.Headers[i].Value)
	}
	for _, text := range texts {
		if !utf8.ValidString(*text) {
			r.Encoding = "base64"
		}
	}
	for _, text := range texts {
		if r.Encoding == "base64" {
			*text = base64.StdEncoding.EncodeToString([]byte(*text))
		}
	}
}

// NewPending is [NewRecord] for a pending record.
func NewPending(p event.PendingRecord, limit int) Record {
	r := NewRecord(p.Record, limit)
	r.Member = p.Member
	r.Since = optional(p.Since)
	r.RestsUntil = optional(p.RestsUntil)
	r.Reason = p.Reason
	return r
}

// NewDelayed is [NewRecord] for a delayed record.
func NewDelayed(d event.DelayedRecord, limit int) Record {
	r := NewRecord(d.Record, limit)
	r.Due = new(time.UnixMilli(CursorAfter(d).due).UTC())
	r.Sequence = d.Sequence
	return r
}

// NewLetter is [NewRecord] for a dead letter. It keeps the whole reason.
func NewLetter(f event.Failure, limit int) Record {
	r := NewRecord(f.Record, limit)
	r.Member = f.Member
	r.Reason = f.Reason
	r.FailedAt = optional(f.Time)
	return r
}
