package main

// #include "shim.h"
import "C"

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"unsafe"

	"github.com/eventbroker/eventbroker/broker/event"
	"github.com/eventbroker/eventbroker/broker/event/private"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// The brokers, their files and their clusters write to Go's default logger.
func init() { slog.SetDefault(slog.New(logHandler{})) }

// A logLine is a log entry as C sees it.
type logLine struct {
	level C.int64_t // enum eb_log_level
	text  string    // fits into an eb_log
}

func newLogLine(e *notice.Entry) logLine {
	line := logLine{C.EB_LOG_WARNING, e.Message}
	if len(e.Attributes) > 0 {
		line.text = e.String()
	}
	line.text = shorten(line.text, C.EB_LOG_SIZE-1)
	switch {
	case e.OmitsStack:
		line.level = C.EB_LOG_NO_STACK
	case e.Level >= slog.LevelError:
		line.level = C.EB_LOG_ERROR
	case e.Level < slog.LevelWarn:
		line.level = C.EB_LOG_INFO
	}
	return line
}

func (l logLine) copyTo(log *C.eb_log) {
	log.level = l.level
	log.len = C.int64_t(len(l.text))
	copy(unsafe.Slice((*byte)(unsafe.Pointer(&log.text)), C.EB_LOG_SIZE), l.text+"\x00")
}

func (l logLine) print() { writeStandardError("eventbroker: " + l.text + "\n") }

// putEntry gives an entry to the caller, or to the queue if log is nil. It does nothing if e is nil; the C function has
// set log's level to EB_LOG_NONE.
func putEntry(log *C.eb_log, e *notice.Entry) {
	if e != nil { // workers call this for each record, so it must be small enough to be inlined
		putLine(log, e)
	}
}

func putLine(log *C.eb_log, e *notice.Entry) {
	if line := newLogLine(e); log != nil {
		line.copyTo(log)
	} else {
		processLog.add(line)
	}
}

// shorten returns at most size bytes of the text, and ends it with dots if it was longer.
func shorten(text string, size int) string {
	if len(text) <= size {
		return text
	}
	return strings.ToValidUTF8(text[:size-len("...")], "") + "..."
}

// A logHandler adds the entries of Go's log to the queue.
type logHandler struct{ attributes []slog.Attr }

func (logHandler) Enabled(_ context.Context, level slog.Level) bool { return level >= slog.LevelWarn }

func (h logHandler) Handle(_ context.Context, r slog.Record) error {
	attributes := slices.AppendSeq(slices.Clone(h.attributes), r.Attrs)
	putEntry(nil, &notice.Entry{Level: r.Level, Message: r.Message, Attributes: attributes})
	return nil
}

func (h logHandler) WithAttrs(more []slog.Attr) slog.Handler {
	return logHandler{slices.Concat(h.attributes, more)}
}

func (h logHandler) WithGroup(string) slog.Handler { return h }

//export shim_go_report_unhandled
func shim_go_report_unhandled(handle C.uint64_t, log *C.eb_log) (result C.int64_t) {
	defer recoverPanic(&result)
	if handle != 0 {
		putEntry(log, reportUnhandled(handles.get(uint64(handle))))
		return refuseNoWait(handle)
	}
	processLog.print()
	if warning := reportUnhandled(handles.all()...); log != nil {
		putEntry(log, warning)
	} else if warning != nil {
		newLogLine(warning).print() // the process may end before a thread takes it from the queue
	}
	return C.EB_OK
}

// closeAndWarn closes the value of an entry, and queues its warning about unhandled records. It returns the error of
// an event broker's file.
func closeAndWarn(e *entry, closeValue func()) error {
	switch e.value.(type) {
	case *event.Broker, *pubsub:
		// Only one thread gets the warning. The others wait, so that eb_write_log after any close finds it.
		e.closing.Lock()
		defer e.closing.Unlock()
	}
	if b, ok := e.value.(*event.Broker); ok {
		return private.CloseNow(b)
	}
	closeValue()
	putEntry(nil, reportUnhandled(e))
	return nil
}

// reportUnhandled returns one warning for all brokers among the entries, or nil.
func reportUnhandled(entries ...*entry) *notice.Entry {
	all := notice.Unhandled{}
	for _, e := range entries {
		if e == nil || e.poison.Load() != nil { // a panic may have left a lock locked
			continue
		}
		var left notice.Unhandled
		switch b := e.value.(type) {
		case *event.Broker:
			left = private.ReportUnhandled(b)
		case *pubsub:
			left = b.ReportUnhandled()
		}
		for group, records := range left {
			all[group] += records
		}
	}
	return all.Entry()
}
