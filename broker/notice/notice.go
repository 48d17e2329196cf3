// Package notice is for the bindings of other languages. It has the entries that brokers and services want logged. The
// library decides what an entry says, and each language writes it to its usual log.
package notice

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// An Entry is one line of a log. Functions return nil if there is nothing to log.
type Entry struct {
	Level      slog.Level
	Message    string
	Attributes []slog.Attr
	OmitsStack bool // the stack of its failure was logged before, or too many stacks were
}

// Log writes the entry, with the attributes of a stack, to [slog.Default]. It does nothing if e is nil.
func (e *Entry) Log(more ...slog.Attr) {
	if e != nil { // workers call this for each record
		e.LogTo(slog.Default(), more...)
	}
}

// LogTo is [Entry.Log] with another logger.
func (e *Entry) LogTo(logger *slog.Logger, more ...slog.Attr) {
	if e != nil {
		defer func() { _ = recover() }() // a worker must go on, and there is no other place to report the panic
		if e.OmitsStack {
			more = nil
		}
		logger.LogAttrs(context.Background(), e.Level, e.Message, slices.Concat(e.Attributes, more)...)
	}
}

// String returns the message, a colon, and the attributes as key=value. A value is quoted unless it
// is a plain word, so the text of a user's error cannot begin another line.
func (e *Entry) String() string {
	var line strings.Builder
	line.WriteString(e.Message + ":")
	for _, a := range e.Attributes {
		value := a.Value.String()
		quoted := strconv.Quote(value)
		if len(quoted) != len(value)+2 || value == "" || strings.ContainsAny(value, " =") {
			value = quoted
		}
		line.WriteString(" " + a.Key + "=" + value)
	}
	return line.String()
}

// Unhandled has the records that are lost with a broker: "topic/group" => their number, which is not 0.
type Unhandled map[string]int

// listedGroups is the largest number of groups that a warning names.
const listedGroups = 3

// Entry returns the warning, or nil if no record is lost.
func (u Unhandled) Entry() *Entry {
	if len(u) == 0 {
		return nil
	}
	records := 0
	for _, n := range u {
		records += n
	}
	names := slices.Sorted(maps.Keys(u))
	if len(names) > listedGroups {
		names = append(names[:listedGroups], "and "+strconv.Itoa(len(names)-listedGroups)+" more")
	}
	return &Entry{Level: slog.LevelWarn, Message: "records were not handled", Attributes: []slog.Attr{
		slog.Int("records", records), slog.String("groups", strings.Join(names, ", ")),
	}}
}
