package progress

import (
	"fmt"
	"math"
	"time"

	"github.com/eventbroker/eventbroker/broker/event"
)

// never is the time of an event that has not happened. All times count from the start of the run.
const never time.Duration = math.MaxInt64

// A behavior is what a handler does at the end of its work on a record.
type behavior int

const (
	healthy behavior = iota
	failing
	killing
	rejected
	leaving  // leaves its loop, and the process then closes its connection
	closing  // closes the connection
	stalling // waits until its process has been stopped and killed
)

// quits reports whether the handler ends its process cleanly.
func (b behavior) quits() bool { return b == leaving || b == closing || b == stalling }

// A record has its behavior and duration in one group. It is an ordinary record for the other groups of its topic.
type record struct {
	key        string
	stage      stage
	behavior   behavior
	takes      time.Duration
	takesLater time.Duration // in mail, if billing sends it on; 0 for an ordinary job
	delay      time.Duration
	padding    int // bytes
}

// A task is a record as one group sees it. A redelivery is a new task.
type task struct {
	record
	position     event.Position // the offset is negative while it is unknown
	isRedelivery bool

	offered    time.Duration // when its send began; never if that has failed
	due        time.Duration // when it was sent, plus its delay
	handled    time.Duration // when a handler last succeeded
	dead       time.Duration // when it became a dead letter
	reason     string        // of the dead letter
	isRejected bool          // by the operator

	failures  int             // attempts that ended with an error
	losses    []*crash        // of a process that held it
	lostAfter time.Duration   // for how long its handler had run at the last of them
	returns   []time.Duration // the exits of processes that may have held it
}

func newTask(r record, now time.Duration) *task {
	return &task{record: r, position: event.Position{Offset: -1}, offered: now, due: never, handled: never, dead: never}
}

func (k *task) settled() time.Duration { return min(k.handled, k.dead) }

// failedReturns returns how many of the task's returns until this time may have been failed attempts.
func (k *task) failedReturns(until time.Duration) (count int) {
	for _, at := range k.returns {
		if at <= until {
			count++
		}
	}
	return max(count-freeReturns, 0)
}

// isIsolatedByReturns reports whether returns may have made the task a suspect.
func (k *task) isIsolatedByReturns() bool { return k.failedReturns(never) >= 2 }

func (k *task) String() string {
	return fmt.Sprintf("%s/%s(%d:%d)", k.stage.group(), k.key, k.position.Partition, k.position.Offset)
}

// An attempt is one call of a handler, with a record or a batch.
type attempt struct {
	process      *process
	stage        stage
	tasks        []*task
	numbers      []int // of the attempt, by the broker's count, for each task
	takes        time.Duration
	began, ended time.Duration
	hasFailed    bool
	leavesLoop   bool
	isReturn     bool // an exit has ended it
}
