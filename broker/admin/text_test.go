package admin

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/eventbroker/eventbroker/broker/event"
)

func TestNewRecord(t *testing.T) {
	headers := []event.Header{{Name: "a", Value: "123"}, {Name: "b", Value: "456"}}
	r := event.ConsumerRecord{Payload: "aäää", Attributes: event.NewAttributes("key", headers, time.UnixMilli(5))}
	whole := Record{
		Time:     new(time.UnixMilli(5).UTC()),
		Key:      "key",
		Headers:  []Header{{"a", "123"}, {"b", "456"}},
		Payload:  "aäää",
		Size:     7,
		Encoding: "utf-8",
	}
	assert.Equal(t, whole, NewRecord(r, 0))
	assert.Equal(t, whole, NewRecord(r, 8))

	cut := whole
	cut.Cut = true
	cut.Payload = "aä"
	cut.Headers = []Header{{"a", "123"}}
	assert.Equal(t, cut, NewRecord(r, 4), "no character is split")

	r.Payload = "\xff"
	binary := whole
	binary.Encoding = "base64"
	binary.Size = 1
	binary.Payload = "/w=="
	binary.Key = "a2V5"
	binary.Headers = []Header{{"a", "MTIz"}, {"b", "NDU2"}}
	assert.Equal(t, binary, NewRecord(r, 0))
}

func TestPrintable(t *testing.T) {
	assert.Equal(t, `é "日本" \x1b[2J\r\n\u202e\u009b\xff`+"\ufffd",
		Printable("é \"日本\" \x1b[2J\r\n\u202e\u009b\xff\ufffd"))
	const writing = "12\u202f000\u00a0€ 日\u3000本 می\u200cروم 👩\u200d🔧"
	assert.Equal(t, writing, Printable(writing))
}

func TestAge(t *testing.T) {
	for d, want := range map[time.Duration]string{
		-time.Hour:        "0 s",
		119 * time.Second: "119 s",
		2 * time.Minute:   "2 min",
		47 * time.Hour:    "47 h",
		48 * time.Hour:    "2 days",
	} {
		assert.Equal(t, want, Age(d))
	}
}
