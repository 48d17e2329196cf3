//go:build linux || darwin || windows

package crash

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/eventbroker/eventbroker/broker/event"
)

// A ledger checks the lines of all processes, in the order in which they were written.
type ledger struct {
	mu       sync.Mutex // guards the rest
	accounts map[string]*account
	sent     map[string]int // key => n of the last send that has returned
	cursors  map[stream]cursor
	letters  map[letter]bool // rejected, and not discarded
	repeated int             // records that came again after a kill
	problems []string
	warning  string // that a test expects, or ""

	// verbs has the further lines that a test expects. Each function gets the words after its verb, with mu held.
	verbs map[string]func(words []string)
}

// An account is what the ledger knows about a process.
type account struct {
	role     string
	prefetch int
	doomed   bool // it may have been killed
	ready    bool
	records  int // sent or settled; with prefetch, begun
	repeated int // records that it had begun, and that came again
}

// A stream is the records of one key, as one group gets them.
type stream struct{ group, key string }

// A cursor is the last delivery of a stream.
type cursor struct {
	n       int
	worker  string
	settled bool
}

type letter struct {
	stream
	n int
}

func newLedger() *ledger {
	return &ledger{accounts: map[string]*account{}, sent: map[string]int{}, cursors: map[stream]cursor{}, letters: map[letter]bool{}}
}

func (l *ledger) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

func (l *ledger) complain(format string, args ...any) {
	if len(l.problems) < 60 {
		l.problems = append(l.problems, fmt.Sprintf(format, args...))
	}
}

func (l *ledger) enter(line string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	words := append(strings.Fields(line), "", "", "", "")
	name, verb, key := words[0], words[1], words[2]
	n, _ := strconv.Atoi(words[3])
	switch a := l.accounts[name]; {
	case a != nil && verb == "ready":
		a.ready = true
	case a != nil && verb == "sent":
		a.records++
		l.sent[key] = n
	case a != nil && verb == "took":
		if a.prefetch > 0 && !isRejected(n) {
			a.records++
		}
		l.took(name, stream{a.role, key}, n)
	case a != nil && verb == "settled":
		a.records++
		l.settled(name, stream{a.role, key}, n)
	case a != nil && l.verbs[verb] != nil:
		a.records++
		l.verbs[verb](words[2:])
	case strings.Contains(line, "waiting for the file") && strings.Contains(line, "holds the lock"):
		// A worker with prefetch may log this after two seconds without the lock, which happens on a busy machine.
	case expectedEntry.MatchString(line), l.warning != "" && strings.HasSuffix(line, l.warning):
	default:
		l.complain("%s", line)
	}
}

func (l *ledger) took(worker string, s stream, n int) {
	switch last := l.cursors[s]; {
	case n > last.n+1:
		l.complain("lost or overtaken: %s took %v %d after %d", worker, s, n, last.n)
	case n < last.n:
		l.complain("out of order: %s took %v %d after %d", worker, s, n, last.n)
	case n == last.n && last.settled:
		l.complain("repeated: %s took %v %d, which %s had settled", worker, s, n, last.worker)
	case n == last.n && (last.worker == worker || !l.accounts[last.worker].doomed):
		l.complain("repeated: %s took %v %d from the living %s", worker, s, n, last.worker)
	case n == last.n:
		l.repeat(last.worker)
	}
	l.cursors[s] = cursor{n: n, worker: worker}
	if isRejected(n) {
		l.letters[letter{s, n}] = true
	}
}

// repeat counts a record that has come again. A killed worker leaves behind one for each handler. With prefetch,
// each handler's thread and the timer may also have been in a call with gathered acknowledgements (SV-24).
func (l *ledger) repeat(worker string) {
	l.repeated++
	a := l.accounts[worker]
	a.repeated++
	if a.repeated > handlers+(handlers+1)*a.prefetch {
		l.complain("repeated: %d records of %s, which has the prefetch %d", a.repeated, worker, a.prefetch)
	}
}

func (l *ledger) settled(worker string, s stream, n int) {
	// The next handler may have begun before this line was written.
	if last := l.cursors[s]; last.n == n {
		if last.worker != worker {
			l.complain("repeated: %s took %v %d, which %s had settled", last.worker, s, n, worker)
		}
		l.cursors[s] = cursor{n, last.worker, true}
	}
}

// balance checks an idle group: it has got each record that was sent, and has exactly the rejected ones as
// dead letters. It may also have got the record during whose send a publisher was killed.
func (l *ledger) balance(group string, failures []event.Failure) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for key, sent := range l.sent {
		if got := l.cursors[stream{group, key}].n; got < sent {
			l.complain("lost: group %s got %d of the %d records of %s", group, got, sent, key)
		}
	}
	for s, last := range l.cursors {
		if last.n > l.sent[s.key]+1 {
			l.complain("invented: %v %d was never sent", s, last.n)
		}
	}
	listed := map[letter]bool{}
	for _, f := range failures {
		it := letterOf(group, f.Record)
		if !l.letters[it] || listed[it] || f.Record.Payload != payload(it.key, it.n) {
			l.complain("the dead letter %v is unexpected, double or changed", it)
		}
		listed[it] = true
	}
	for it := range l.letters {
		if it.group == group && !listed[it] {
			l.complain("lost: the dead letter %v", it)
		}
	}
}

func letterOf(group string, r event.ConsumerRecord) letter {
	return letter{stream{group, r.Key()}, number(r.Payload)}
}

// expectedEntry matches what workers log about their rejections and about kills, and Java's line before each entry. A
// summary with a last_error does not match, because no handler may fail.
var expectedEntry = regexp.MustCompile(`(new dead letter|record comes again after a lost process):? topic=|` +
	`lines were left out.* dead_letters=\d+\s*$|io\.github\.eventbroker\.Log write\s*$`)
