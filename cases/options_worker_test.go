package cases_test

import (
	"fmt"
	"slices"
)

// Times in milliseconds.
const (
	minute = 60_000
	hour   = 60 * minute
	day    = 24 * hour
)

var workerOperations = []string{"serve", "consume"}

// withoutWrittenDefault has the options whose default is no value: a random name, no callback, or no limit. They
// select a path in workerPaths instead.
var withoutWrittenDefault = []string{"member", "on_assigned", "on_revoked", "on_error", "timeout"}

// A workerProbe shows the effect of one value of an option of serve and consume.
type workerProbe struct {
	option  string
	value   any
	name    string // of the value, in the id of the case
	beside  object // other options, which make the effect visible
	observe func(worker)
}

// workerProbes has each value that is a default, and some that a binding might take for one.
//
// The probes measure back-offs by the attempt that reaches retry_for, because a back-off that a step ends counts in
// full (SV-25). Attempts count, too, but would have to last ten seconds to change a result.
var workerProbes = []workerProbe{
	{"max_attempts", 3, "3", object{"backoff": day}, lastAttempt(3)},
	{"max_attempts", 3, "3-with-retry-for", object{"backoff": hour, "retry_for": day}, lastAttempt(3)},
	{"max_attempts", 0, "0", object{"backoff": day}, worker.retriesForever},
	{"retry_for", hour, "an-hour", object{"backoff": hour / 3, "jitter": false}, lastAttempt(4)},
	{
		"retry_for", hour, "an-hour-with-max-attempts",
		object{"backoff": hour, "jitter": false, "max_attempts": 3}, lastAttempt(2),
	},
	{"backoff", 100, "100", nil, worker.hasBackoff},
	{"max_backoff", 0, "0", object{"backoff": hour, "jitter": false, "retry_for": 3 * hour}, lastAttempt(4)},
	{
		"max_backoff", 10_000, "ten-seconds",
		object{"backoff": 10_000, "jitter": false, "retry_for": 30_000}, capsBackoff(4),
	},
	{
		"max_backoff", minute, "a-minute",
		object{"backoff": 30_000, "jitter": false, "retry_for": 210_000}, capsBackoff(5),
	},
	{"jitter", false, "off", object{"backoff": hour, "retry_for": hour}, lastAttempt(2)},
	{"jitter", true, "on", object{"backoff": hour, "retry_for": hour}, lastAttempt(3)},
	{"order", "partition", "partition", nil, refusesOrder("key")},
	{"order", "key", "key", nil, refusesOrder("partition")},

	// These values mean the same as a missing option behind every constructor.
	{"workers", 1, "1", nil, worker.holdsOneRecord},
	{"prefetch", 0, "0", nil, worker.holdsOneRecord},
	{"handler_timeout", 0, "0", nil, worker.holdsOneRecord},
	{"batches", list{2, 0}, "without-wait", object{"max_attempts": 1}, lastAttempt(1)},
}

// workerPaths has the options for which a binding starts other threads or makes other calls. They change no result
// of a probe.
var workerPaths = []struct {
	op, name string
	options  object
}{
	{"serve", "threads", object{"workers": 2, "prefetch": 8, "handler_timeout": day, "on_error": object{"ret": true}}},
	{"serve", "callbacks", object{
		"member": "m", "on_assigned": object{"ret": true}, "on_revoked": object{"ret": true},
	}},
	{"serve", "batches", object{
		"batches": list{2, 0}, "handler_timeout": day, "on_error": object{"ret": true},
	}},
	{"consume", "batches", object{"member": "m", "batches": list{2, 0}, "handler_timeout": day, "timeout": day}},
}

func (f *caseFile) writtenWorkerDefaults() {
	for _, p := range workerProbes {
		for _, op := range workerOperations {
			if !slices.Contains(optionNames(op), p.option) {
				continue
			}
			for _, c := range []constructor{specified, at} {
				f.begin(c, "SV-01, SV-11, AT-03", "a default of any constructor has its effect if it is written",
					"written", c.name, op, p.option, p.name)
				p.write(f, op, nil)
			}
		}
	}
}

func (f *caseFile) workerPairs() {
	for _, path := range workerPaths {
		for _, p := range workerProbes {
			needsOwners := p.value == "key" && path.options["on_assigned"] != nil         // SV-08
			prefetchesBatches := p.option == "batches" && path.options["prefetch"] != nil // SV-40
			if needsOwners || prefetchesBatches || path.options[p.option] != nil || !slices.Contains(optionNames(path.op), p.option) {
				continue
			}
			f.begin(at, "SV-01, SV-11", "other options do not hide this option",
				"pair", path.op, path.name, "and", p.option, p.name)
			p.write(f, path.op, path.options)
		}
	}
}

func (p workerProbe) write(f *caseFile, op string, more object) {
	f.step("[create, t, 2], returns: true")
	f.step("[publish, t, 0, a], returns: 0")
	p.observe(worker{f, op, merged(more, p.beside, object{p.option: p.value})})
}

// A worker adds the steps of a service or a loop. Its topic has one record.
type worker struct {
	*caseFile
	op      string
	options object
}

// fail lets this many attempts fail, and ends the back-offs between them.
func (w worker) fail(attempts int) {
	if w.op == "serve" {
		w.step("[serve, s, t, g, [{do: [[gate, x]], ret: throw}], %s], returns: null", w.options)
		w.step("[open, x], returns: null")
		for range attempts - 1 {
			w.step("[until, [retry_record_now, t, g, 0, 0], true], returns: null")
		}
		w.step("[reached, x, %s], returns: null", attempts)
		w.step("[stop, s, null], returns: []")
		return
	}
	for attempt := 1; attempt <= attempts; attempt++ {
		if attempt > 1 {
			w.step("[retry_now, t, g], returns: 1")
		}
		w.step("[consume, s, t, g, [{ret: throw}], %s], returns: %s", w.options, fmt.Sprint("a#", attempt))
	}
}

func lastAttempt(attempt int) func(worker) {
	return func(w worker) {
		w.fail(attempt)
		w.step("[progress, t, g], returns: {members: 0, partitions: [[1, 0, 1], [0, 0, 0]]}")
	}
}

// retriesForever goes beyond the default limit of time.
func (w worker) retriesForever() {
	w.fail(3)
	w.step("[progress, t, g], returns: {members: 0, partitions: [[0, 3, 0], [0, 0, 0]]}")
}

func (w worker) refuses(more object) {
	w.step("[%s, r, t, h, [{ret: throw}], %s], raises: invalid_argument", w.op, merged(w.options, more))
}

func (w worker) accepts(more object) {
	w.options = merged(w.options, more)
	w.fail(1)
}

// hasBackoff finds the back-off as the lowest valid max_backoff, because it is too short to be measured.
func (w worker) hasBackoff() {
	backoff := w.options["backoff"].(int)
	w.refuses(object{"max_backoff": backoff - 1})
	w.accepts(object{"max_backoff": backoff})
}

// capsBackoff also tries a longer first back-off, which a missing max_backoff would allow.
func capsBackoff(attempts int) func(worker) {
	return func(w worker) {
		w.refuses(object{"backoff": w.options["max_backoff"].(int) + 1})
		lastAttempt(attempts)(w)
	}
}

// refusesOrder shows that a new group gets the written order, and that a group with the other order is refused.
func refusesOrder(other string) func(worker) {
	return func(w worker) {
		w.step("[create_group, t, h, %s], returns: true", other)
		w.refuses(nil)
		w.accepts(nil)
		w.step("[create_group, t, g, %s], raises: invalid_argument", other)
	}
}

// holdsOneRecord shows that a blocked handler keeps its record, and that no second handler begins meanwhile.
func (w worker) holdsOneRecord() {
	w.step("[start, [%s, s, t, g, [{do: [[gate, x]]}], %s]], returns: null", w.op, w.options)
	w.step("[reached, x, 1], returns: null")
	w.step("[publish, t, 1, b], returns: 0")
	w.pause(9)
	w.step("[handled, s], returns: [[0, 0, a, 1]]")
	w.step("[open, x], returns: null")
	w.step("[until, [wait_idle, t, g], null], returns: null")
	w.step("[handled, s], returns: [[0, 0, a, 1], [1, 0, b, 1]]")
}
