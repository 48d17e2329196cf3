package main

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/schollz/progressbar/v3"
	"golang.org/x/term"
)

// A progress shows how far a long run is: with a bar on a terminal, otherwise with a line
// now and then. It is not safe for concurrent use.
type progress interface {
	at(steps int64)
	end()
}

// progressTo returns a progress towards this number of steps, or towards the end of the time
// if within is not 0.
func progressTo(w io.Writer, steps int64, within time.Duration) progress {
	if isTerminal(w) {
		return newBar(w, "steps", steps, within)
	}
	return newLines(w, "steps", time.Minute)
}

// progressOf returns a progress towards this number of things, such as "cases".
func progressOf(w io.Writer, count int, things string) progress {
	unit := fmt.Sprintf("of %d %s", count, things)
	if isTerminal(w) {
		return newBar(w, unit, int64(count), 0)
	}
	return newLines(w, unit, 15*time.Second)
}

func isTerminal(w io.Writer) bool {
	f, is := w.(*os.File)
	return is && term.IsTerminal(int(f.Fd()))
}

type bar struct {
	*progressbar.ProgressBar
	unit   string // follows the number
	began  time.Time
	within time.Duration
}

func newBar(w io.Writer, unit string, steps int64, within time.Duration) *bar {
	out := steps
	if within > 0 {
		out = within.Milliseconds()
	}
	return &bar{progressbar.NewOptions64(out,
		progressbar.OptionSetWriter(w), progressbar.OptionThrottle(100*time.Millisecond), progressbar.OptionClearOnFinish(),
		progressbar.OptionSetPredictTime(true), progressbar.OptionFullWidth()), unit, time.Now(), within}
}

func (b *bar) at(steps int64) {
	b.Describe(fmt.Sprintf("%d %s", steps, b.unit))
	if b.within > 0 {
		steps = time.Since(b.began).Milliseconds()
	}
	_ = b.Set64(min(steps, b.GetMax64())) // ignore a terminal that cannot show the bar
}

func (b *bar) end() { _ = b.Finish() }

type lines struct {
	w           io.Writer
	unit        string // follows the number
	every       time.Duration
	began, said time.Time
}

func newLines(w io.Writer, unit string, every time.Duration) *lines {
	now := time.Now()
	return &lines{w: w, unit: unit, every: every, began: now, said: now}
}

func (l *lines) at(steps int64) {
	if time.Since(l.said) >= l.every {
		l.said = time.Now()
		_, _ = fmt.Fprintf(l.w, "%s: %d %s\n", time.Since(l.began).Round(time.Second), steps, l.unit)
	}
}

func (l *lines) end() {}
