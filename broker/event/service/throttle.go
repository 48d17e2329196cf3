package service

import (
	"log/slog"
	"strings"
	"sync"
	"time"
)

// The limits of a service's entries about records (SV-32).
const (
	throttlePeriod = time.Minute
	maxStacks      = 10   // in a period, for each kind of line
	maxRemembered  = 1024 // errors, and stacks
	summaryDelay   = 10 * time.Second
)

// loggedReasonBytes is as much of a reason as a dead letter keeps.
const loggedReasonBytes = 512

// A lineKind has a limit of its own, so that an outage hides neither another error nor a dead letter.
type lineKind int

const (
	knownErrorLine lineKind = iota
	newErrorLine
	deadLetterLine
	lossLine
	lineKinds
)

// maxLines has the limit of each kind in a period.
var maxLines = [lineKinds]int{knownErrorLine: 100, newErrorLine: 100, deadLetterLine: 1000, lossLine: 1000}

// A throttle decides which entries about records a service logs, and counts the others.
type throttle struct {
	state *state
	group Group

	mu            sync.Mutex    // guards everything below; the state's lock may be held before it
	periodEnd     time.Duration // see [state.now]
	lines, stacks [lineKinds]int

	errors recent[uint64]  // the results of errorClass that were logged
	shown  recent[stackOf] // the stacks that were logged

	leftOut, leftOutDeadLetters int
	lastError                   []byte      // of the lines that were left out
	timer                       *time.Timer // logs the summary; nil unless lines were left out
}

type stackOf struct {
	partition int
	offset    int64
	text      string
}

// A recent is a set that forgets everything when it is full. That only repeats some entries.
type recent[Key comparable] map[Key]bool

func (r *recent[Key]) add(key Key) {
	if *r == nil || len(*r) == maxRemembered {
		*r = recent[Key]{}
	}
	(*r)[key] = true
}

// admit reports whether the service logs a line that has no stack.
func (t *throttle) admit(kind lineKind) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.countLine(kind)
}

// admitFailure reports whether the service logs a failure of the record, and whether the entry has its stack. r is
// nil for a failure that has no stack.
func (t *throttle) admitFailure(r *Record, text string, result Result) (isLogged, hasStack bool) {
	text = prefix(text, loggedReasonBytes)
	t.mu.Lock()
	defer t.mu.Unlock()
	class := errorClass(text)
	kind := newErrorLine
	if result == deadLettered {
		kind = deadLetterLine
	} else if t.errors[class] {
		kind = knownErrorLine
	}
	if !t.countLine(kind) {
		t.lastError = append(t.lastError[:0], text...)
		return false, false
	}
	text = strings.Clone(text) // the C interface reuses its memory
	t.errors.add(class)
	if r == nil {
		return true, false
	}
	stack := stackOf{r.Partition, r.Offset, text}
	if t.shown[stack] || t.stacks[kind] == maxStacks {
		return true, false
	}
	t.stacks[kind]++
	t.shown.add(stack)
	return true, true
}

// errorClass returns a hash of the text without its digits, because the errors of an outage often name their records.
func errorClass(text string) (hash uint64) {
	for _, c := range []byte(text) {
		if c < '0' || c > '9' {
			hash = hash*31 + uint64(c)
		}
	}
	return hash
}

// countLine reports whether the limit allows another line. The caller holds the throttle's lock.
func (t *throttle) countLine(kind lineKind) bool {
	if now := t.state.now(); now >= t.periodEnd {
		t.periodEnd = now + throttlePeriod
		clear(t.lines[:])
		clear(t.stacks[:])
	}
	if t.lines[kind] < maxLines[kind] {
		t.lines[kind]++
		return true
	}
	t.leftOut++
	if kind == deadLetterLine {
		t.leftOutDeadLetters++
	}
	if t.timer == nil {
		t.timer = time.AfterFunc(summaryDelay, t.logSummary)
	}
	return false
}

// logSummary says how many lines were left out since the last summary, if any were.
func (t *throttle) logSummary() {
	t.state.mu.Lock() // first, so that the service cannot end between the count and its notice
	defer t.state.mu.Unlock()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.timer == nil {
		return
	}
	entry := t.group.describeLeftOut(t.leftOut, t.leftOutDeadLetters)
	if len(t.lastError) > 0 {
		entry.Attributes = append(entry.Attributes, slog.String("last_error", string(t.lastError)))
	}
	t.state.addNotice(Notice{Entry: entry})
	t.timer.Stop()
	t.timer = nil
	t.leftOut = 0
	t.leftOutDeadLetters = 0
	t.lastError = nil
}
