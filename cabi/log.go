package main

// #include "shim.h"
import "C"

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A broker in memory has no logger of its own. Its entries go to the queue of the process, or to standard error.
func init() { slog.SetDefault((&connectionLog{isOpen: true}).logger()) }

// putEntry gives an entry to the caller, or writes it to standard error if log is nil. The C function
// has set log's level to EB_LOG_NONE.
func putEntry(log *C.eb_log, e *notice.Entry) {
	if e != nil {
		putLine(log, e.Level, e.String())
	}
}

func putLine(log *C.eb_log, level slog.Level, text string) {
	text = shorten(text, C.EB_LOG_SIZE-1)
	if log == nil {
		writeStandardError("eventbroker: " + text + "\n")
		return
	}
	log.level = C.EB_LOG_WARNING
	log.len = C.int64_t(len(text))
	if level >= slog.LevelError {
		log.level = C.EB_LOG_ERROR
	}
	copy(unsafe.Slice((*byte)(unsafe.Pointer(&log.text)), C.EB_LOG_SIZE), text+"\x00")
}

// shorten returns at most size bytes of the text, and ends it with dots if it was longer.
func shorten(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size-len("...")], "") + "..."
}

// A connectionLog gets the log entries of a file or a cluster. While the connection opens, it joins them, because an
// eb_log holds only one line. Later entries go to the queue of the broker.
type connectionLog struct {
	mu     sync.Mutex // guards the other fields, because the goroutines of the connection log, too
	lines  []string
	level  slog.Level // the highest of the lines
	isOpen bool
	broker uint64 // its handle, or 0 if it has failed to open
}

func (l *connectionLog) logger() *slog.Logger { return slog.New(logHandler{to: l}) }

func (l *connectionLog) add(line logLine) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isOpen {
		queueLine(l.broker, line)
		return
	}
	l.lines = append(l.lines, line.text)
	l.level = max(l.level, line.level)
}

// endOpening gives the joined entries to the caller, like putEntry.
func (l *connectionLog) endOpening(broker uint64, log *C.eb_log) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.lines) > 0 {
		putLine(log, l.level, strings.Join(l.lines, "; "))
	}
	l.lines = nil
	l.isOpen = true
	l.broker = broker
}

// A logHandler is the [slog.Handler] of a connectionLog.
type logHandler struct {
	to         *connectionLog
	attributes []slog.Attr
}

func (logHandler) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelWarn }

func (h logHandler) Handle(_ context.Context, r slog.Record) error {
	e := notice.Entry{Message: r.Message, Attributes: slices.AppendSeq(slices.Clone(h.attributes), r.Attrs)}
	text := e.Message
	if len(e.Attributes) > 0 {
		text = e.String()
	}
	h.to.add(logLine{r.Level, text})
	return nil
}

func (h logHandler) WithAttrs(more []slog.Attr) slog.Handler {
	return logHandler{h.to, slices.Concat(h.attributes, more)}
}

func (h logHandler) WithGroup(string) slog.Handler { return h }

// A reporter is an event broker or a pub-sub broker.
type reporter interface{ ReportUnhandled() notice.Unhandled }

//export shim_go_report_unhandled
func shim_go_report_unhandled(handle C.uint64_t, log *C.eb_log) (result C.int64_t) {
	defer recoverPanic(&result)
	entries := []*entry{handles.get(uint64(handle))}
	if handle == 0 {
		flushLogQueues()
		entries = handles.all()
	}
	putEntry(log, reportUnhandled(entries...))
	return refuseNoWait(handle)
}

// closeAndWarn closes the value of an entry, and queues its warning about unhandled records. It returns the error of
// an event broker's file.
func closeAndWarn(e *entry, closeValue func()) error {
	if _, ok := e.value.(reporter); ok {
		// Only one thread gets the warning. The others wait, because they would end the queue too early.
		e.closing.Lock()
		defer e.closing.Unlock()
	}
	if b, ok := e.value.(*event.Broker); ok { // its Close would write the warning to Go's log
		warning, err := b.CloseWithWarning()
		queueEntry(e.handle, warning)
		return err
	}
	closeValue()
	queueEntry(e.handle, reportUnhandled(e))
	return nil
}

// reportUnhandled returns one warning for all brokers among the entries, or nil.
func reportUnhandled(entries ...*entry) *notice.Entry {
	all := notice.Unhandled{}
	for _, e := range entries {
		if e == nil || e.poison.Load() != nil { // a panic may have left a lock locked
			continue
		}
		if b, ok := e.value.(reporter); ok {
			for group, records := range b.ReportUnhandled() {
				all[group] += records
			}
		}
	}
	return all.Entry()
}
