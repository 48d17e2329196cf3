package remote

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/eventbroker/eventbroker/broker"
)

// A DamageError is a [broker.ErrDamaged] of the file or the pages of an event broker.
type DamageError struct {
	Path    string // empty if a state machine reports the damage
	Cause   string
	Content string // what the damaged part has, in the user's terms; may be empty

	InCluster bool
}

// DamageAdvice returns the end of every message about a damaged file or a lost page.
func DamageAdvice(inCluster bool) string {
	const format = "`eventbroker check %s` lists what is lost, and `eventbroker salvage %[1]s NEW` saves the rest"
	if inCluster {
		return fmt.Sprintf(format, "ADDRESS")
	}
	return fmt.Sprintf(format, "FILE")
}

func (e *DamageError) Error() string {
	text := e.Cause
	if e.Path != "" {
		text = fmt.Sprintf("%q: %s", e.Path, text)
	}
	if e.Content != "" {
		text += ", which has " + e.Content
	}
	return fmt.Sprintf("%s: %s; %s", broker.ErrDamaged, text, DamageAdvice(e.InCluster))
}

// Unwrap returns [broker.ErrDamaged].
func (*DamageError) Unwrap() error { return broker.ErrDamaged }

// InFile returns the [DamageError] of a state machine with the path of its file.
func (e *Error) InFile(path string) error {
	return fmt.Errorf("%w: %q%s", broker.ErrDamaged, path, strings.TrimPrefix(e.Text, broker.ErrDamaged.Error()))
}

// WithContent sets the Content of a [DamageError]. It returns other errors unchanged.
func WithContent(err error, format string, arguments ...any) error {
	if e, ok := errors.AsType[*DamageError](err); ok {
		return &DamageError{e.Path, e.Cause, fmt.Sprintf(format, arguments...), e.InCluster}
	}
	return err
}

// A Quarantine is no failure. It tells a service that a damaged block holds up these partitions from now on.
type Quarantine []int

func (q Quarantine) Error() string {
	return fmt.Sprint("a damaged block holds up the partitions ", []int(q))
}

// Damage says what is wrong with a file or a cluster, and what a salvage cannot keep. It is empty if all is sound.
type Damage struct {
	// Faults describes the damaged parts. A fault need not cost a record.
	Faults []string `json:"faults"`
	// Losses lists the records and dead letters in the damaged parts.
	Losses []Loss `json:"losses"`
	// Gaps are the periods whose calls may be lost. The records that these calls have sent cannot be listed.
	Gaps []Period `json:"gaps"`
	// Undone is the period of which only new topics, groups and records, pauses, and limits are kept, or nil. So the
	// groups get again what they have settled or skipped in this period, and its records may get other offsets.
	Undone *Period `json:"undone"`
	// Dropped counts the records of that period that are lost, because they had to wait for room and may have been
	// refused, or because their topic is lost.
	Dropped int64 `json:"dropped"`
	// Renumbered lists the partitions whose records get new offsets.
	Renumbered []Renumbering `json:"renumbered"`
}

// A Period includes both its ends. An end is zero if it is unknown.
type Period struct {
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
}

// A Loss is a number of records of one partition. A record that several groups lose is in a Loss of each.
type Loss struct {
	Kind      LossKind `json:"kind"`
	Topic     string   `json:"topic"`
	Group     string   `json:"group,omitempty"` // empty for delayed records and the history, and without groups
	Partition int      `json:"partition"`
	Count     int64    `json:"count"`

	Offsets []Range `json:"offsets,omitempty"`
	Key     string  `json:"key,omitempty"` // of held-back records; empty if that is lost, too
	Due     Period  `json:"due,omitzero"`  // of delayed records
	Sent    Period  `json:"sent,omitzero"` // the times of the intact records before and after the Offsets, if known
}

// A LossKind says what a [Loss] is about.
type LossKind string

// The kinds of losses.
const (
	LostRecords     LossKind = "records"      // exactly those with the Offsets
	LostHistory     LossKind = "history"      // likewise, but all groups had read them
	LostHeldBack    LossKind = "held_back"    // records of one key that are among the Offsets
	LostDelayed     LossKind = "delayed"      // records that are due within a period
	LostDeadLetters LossKind = "dead_letters" // including those that were being redelivered
	LostIDs         LossKind = "ids"          // at most this many; a record with such an id is no duplicate
)

// A Range of offsets includes both its ends.
type Range struct {
	First int64 `json:"first"`
	Last  int64 `json:"last"`
}

// A Renumbering says that the records of a partition begin at another offset, in the same order. Offsets have no
// holes, and must never name two records, so the new offsets follow the highest old offset.
type Renumbering struct {
	Topic     string `json:"topic"`
	Partition int    `json:"partition"`
	From      int64  `json:"from"` // the old offset of the first record that is kept
	To        int64  `json:"to"`   // its new offset
}
