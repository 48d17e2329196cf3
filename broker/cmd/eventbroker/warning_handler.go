package main

import (
	"context"
	"log/slog"
	"slices"
	"strings"

	"github.com/eventbroker/eventbroker/broker/internal/remote"
	"github.com/eventbroker/eventbroker/broker/notice"
)

// A warningHandler is a [slog.Handler] that prints the library's warnings like the command's own.
type warningHandler struct {
	app        *app
	attributes []slog.Attr
}

// logger returns the logger for the warnings of a broker.
func (a *app) logger() *slog.Logger { return slog.New(warningHandler{app: a}) }

func (warningHandler) Enabled(_ context.Context, level slog.Level) bool {
	return level >= slog.LevelWarn
}

func (h warningHandler) Handle(_ context.Context, r slog.Record) error {
	if r.Message == remote.NewFileMessage { // only create makes a file, and says that itself
		return nil
	}
	entry := notice.Entry{Message: r.Message, Attributes: slices.Clone(h.attributes)}
	advice := ""
	for attribute := range r.Attrs {
		if attribute.Key == "advice" {
			advice = "\n" + field("advice", attribute.Value.String())
		} else {
			entry.Attributes = append(entry.Attributes, attribute)
		}
	}
	text := entry.String()
	if len(entry.Attributes) == 0 {
		text = strings.TrimSuffix(text, ":")
	}
	h.app.warn("%s%s", text, advice)
	return nil
}

func (h warningHandler) WithAttrs(attributes []slog.Attr) slog.Handler {
	return warningHandler{h.app, slices.Concat(h.attributes, attributes)}
}

func (h warningHandler) WithGroup(string) slog.Handler { return h }
