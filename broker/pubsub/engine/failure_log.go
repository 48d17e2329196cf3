package engine

import (
	"log/slog"
	"time"

	"github.com/eventbroker/eventbroker/broker/notice"
)

// maxLines is how many retries a cursor logs in a minute, and also how many dead letters (PS-20).
const maxLines = 10

// A failureLog decides which failed attempts of a cursor are logged. The topic's lock guards it.
type failureLog struct {
	minuteEnd time.Time

	// The failures of this minute. They are counted apart, so that retries cannot hide a dead letter.
	retries     int
	deadLetters int

	last loggedFailure // the next line leaves out its stack if it has the same failure
}

type loggedFailure struct {
	offset int64
	reason string
}

// describe counts a failed attempt, and returns its warning, or nil if the line is left out.
func (l *failureLog) describe(d *Delivery, reason string, isDeadLetter bool) *notice.Entry {
	if now := time.Now(); !now.Before(l.minuteEnd) {
		*l = failureLog{minuteEnd: now.Add(time.Minute)}
	}
	failures := &l.retries
	then := "retry"
	if isDeadLetter {
		failures = &l.deadLetters
		then = "dead letter"
	}
	*failures++
	if *failures > maxLines {
		return nil
	}
	attributes := []slog.Attr{
		slog.String("topic", d.Topic),
		slog.String("subscription", d.to.name),
		slog.Int64("offset", d.Offset),
		slog.Int("attempt", d.Attempt),
		slog.String("then", then),
	}
	if *failures == maxLines {
		attributes = append(attributes, slog.String("detail", "more such lines are left out for up to a minute"))
	}
	logged := loggedFailure{d.Offset, validText(reason)}
	isRepeated := logged == l.last
	l.last = logged
	// The error is last, because the C interface cuts a long line.
	attributes = append(attributes, slog.String("error", logged.reason))
	return &notice.Entry{
		Level: slog.LevelWarn, Message: "handler failed", Attributes: attributes, OmitsStack: isRepeated,
	}
}
